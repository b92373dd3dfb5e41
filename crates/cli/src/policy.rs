//! The policy that the command line describes: one with a name or that of a `slurm.conf`, with what is changed in it.

pub(crate) use switchyard_experiment::site_files::{OF_CONF, policy_of as of_conf};
use switchyard_scheduler::{Policy, SettingNote};
use switchyard_workload::SlurmConf;

use crate::failure::Failure;
use crate::options::policy::{PolicyArgs, PolicyChangeArgs};
use crate::show;

pub(crate) fn compose(args: &PolicyArgs, conf: Option<&SlurmConf>) -> Result<Policy, Failure> {
    let (policy, notes) = changed(base(args, conf)?, &args.changes)?;
    notes.iter().for_each(|note| show::say(&format!("{note}.")));
    Ok(policy)
}

/// The policy with these changes, and what there is to say about them.
pub(crate) fn changed(
    policy: Policy,
    args: &PolicyChangeArgs,
) -> Result<(Policy, Vec<SettingNote>), Failure> {
    let mut policy = with_parts(policy, args)?;
    let notes = set_parameters(&mut policy, args)?;
    policy.check()?;
    Ok((policy, notes))
}

/// The policy with other parts.
pub(crate) fn with_parts(mut policy: Policy, args: &PolicyChangeArgs) -> Result<Policy, Failure> {
    if let Some(name) = &args.order {
        policy = policy.with_order(name)?;
    }
    if let Some(name) = &args.discipline {
        policy = policy.with_discipline(name)?;
    }
    if let Some(name) = &args.placement {
        policy = policy.with_placement(name)?;
    }
    Ok(policy)
}

/// Rights to preempt, and parameters; they need the parts that they belong to.
pub(crate) fn set_parameters(
    policy: &mut Policy,
    args: &PolicyChangeArgs,
) -> Result<Vec<SettingNote>, Failure> {
    let mut keys: Vec<String> = args.params.iter().map(|(key, _)| key.to_ascii_lowercase()).collect();
    keys.extend(args.preempt.map(|_| "preempttype".to_owned()));
    keys.sort_unstable();
    if let Some([key, _]) = keys.array_windows().find(|[key, next]| key == next) {
        return Err(Failure::RepeatedParameter { key: key.clone() });
    }
    let mut notes = Vec::new();
    if let Some(right) = args.preempt {
        notes.extend(policy.set("PreemptType", right.type_name())?);
    }
    for (key, value) in &args.params {
        notes.extend(policy.set(key, value)?);
    }
    Ok(notes)
}

/// The named policy counts where both are given; then the file describes machines and partitions only.
fn base(args: &PolicyArgs, conf: Option<&SlurmConf>) -> Result<Policy, Failure> {
    match (&args.policy, conf) {
        (Some(policy), None) => Ok(policy.clone()),
        (Some(policy), Some(conf)) => {
            let name = &conf.name;
            show::say(&format!("{name}: its scheduler settings are ignored because --policy is set."));
            Ok(policy.clone())
        }
        (None, Some(conf)) => {
            let (policy, notes) = of_conf(conf)?;
            notes.iter().for_each(|note| show::say(note));
            Ok(policy)
        }
        (None, None) => Ok(Policy::named("fcfs")?),
    }
}
