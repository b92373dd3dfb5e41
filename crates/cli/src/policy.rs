//! The policy that the command line describes: one with a name or that of a `slurm.conf`, with what is changed in it.

use switchyard_experiment::form::Form;
pub(crate) use switchyard_experiment::site_files::{OF_CONF, policy_of as of_conf};
use switchyard_kube::Profile;
use switchyard_scheduler::{Policy, UnknownPolicy};
use switchyard_workload::SlurmConf;
use switchyard_workload::kubernetes::{DEFAULT_SCHEDULER, read_scheduler_configuration};

use crate::experiment::cell::Cell;
use crate::failure::{Failure, refuse};
use crate::options::policy::{PolicyArgs, PolicyChangeArgs};
use crate::{open, show};

/// The names of the policy that `--scheduler-config` defines.
const OWN: [&str; 2] = ["kube-scheduler-own", "K0-own"];

/// A named policy. One called [`OWN`] has the default profile until it is [configured](configure).
pub(crate) fn named(name: &str) -> Result<Policy, UnknownPolicy> {
    let policy = Policy::named(if OWN.contains(&name) { "kube-scheduler" } else { name })?;
    Ok(Policy { name: name.into(), ..policy })
}

fn is_own(policy: &Policy) -> bool {
    policy.name.split('+').next().is_some_and(|base| OWN.contains(&base))
}

/// Gives [`OWN`] the profile of `--scheduler-config`, and returns notes about that file.
pub(crate) fn configure(policy: &mut Policy, args: &PolicyChangeArgs) -> Result<Vec<String>, Failure> {
    let is_own = is_own(policy);
    let Some(profile) = policy.discipline.profile_mut().filter(|_| is_own) else { return Ok(Vec::new()) };
    let Some(path) = &args.scheduler_config else {
        return refuse!("{} requires --scheduler-config FILE", policy.name);
    };
    let (own, notes) =
        read_scheduler_configuration(&open::name_of(path), &open::text_of(path)?, DEFAULT_SCHEDULER)?;
    // What parameters such as speed=60 have set stays.
    let Profile { pops_from_backoff, preemption, attempt_micros, speed, .. } = *profile;
    *profile =
        Profile { pops_from_backoff, preemption: preemption && own.preemption, attempt_micros, speed, ..own };
    Ok(notes)
}

pub(crate) fn check_config_is_used<'a>(
    args: &PolicyChangeArgs,
    policies: impl IntoIterator<Item = &'a Policy>,
) -> Result<(), Failure> {
    if args.scheduler_config.is_some() && !policies.into_iter().any(is_own) {
        return refuse!("--scheduler-config defines the policy {}, but that policy is not selected", OWN[0]);
    }
    Ok(())
}

pub(crate) fn compose(args: &PolicyArgs, conf: Option<&SlurmConf>) -> Result<Policy, Failure> {
    let mut cell = Cell::new(base(args, conf)?, Form::default());
    cell.change(&args.changes)?;
    check_config_is_used(&args.changes, [&cell.policy])?;
    cell.notes.iter().for_each(|note| show::say(note));
    Ok(cell.policy)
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
