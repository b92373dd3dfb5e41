//! Builds the policy that the command line describes, which can come from a `slurm.conf` or a scheduler configuration.

use switchyard_inputs::options::InputArgs;
use switchyard_inputs::site_files::policy_of;
use switchyard_inputs::{Error, Session, open, refuse};
use switchyard_kube::Profile;
use switchyard_scheduler::Policy;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{CONFIGURED_POLICY, OF_CONF, PolicySpec, RunSpec, Variant};
use switchyard_workload::SlurmConf;
use switchyard_workload::kubernetes::{DEFAULT_SCHEDULER, read_scheduler_configuration};

/// The policy with the modifications of each of `specs`. Without a name, it is that of the `slurm.conf`.
pub fn build(
    name: Option<&PolicySpec>,
    specs: &[&RunSpec],
    form: JobChanges,
    input: &InputArgs,
    conf: Option<&SlurmConf>,
    session: &Session,
) -> Result<Variant, Error> {
    let name = name.cloned().unwrap_or_else(|| PolicySpec::named(OF_CONF));
    let (conf_policy, conf_notes) = conf.filter(|_| name.base == OF_CONF).map(policy_of).transpose()?.unzip();
    let mut variant = name.variant(conf_policy.as_ref(), form).map_err(Error::Question)?;
    variant.notes.splice(..0, conf_notes.unwrap_or_default());
    variant.apply(specs).map_err(Error::Question)?;
    if name.needs_config() {
        variant.notes.extend(configure(&mut variant.policy, input, session)?);
    }
    Ok(variant)
}

/// Gives the policy the profile of `--scheduler-config`, and returns notes about that file.
fn configure(policy: &mut Policy, input: &InputArgs, session: &Session) -> Result<Vec<String>, Error> {
    let Some(profile) = policy.discipline.profile_mut() else { return Ok(Vec::new()) };
    let Some(path) = &input.scheduler_config else {
        return refuse!("{} requires --scheduler-config FILE", policy.name);
    };
    let (own, notes) =
        read_scheduler_configuration(&open::name_of(path), &session.text_of(path)?, DEFAULT_SCHEDULER)?;
    // Keep what parameters such as speed=60 have set.
    let Profile { pops_from_backoff, preemption, attempt_micros, speed, .. } = *profile;
    *profile =
        Profile { pops_from_backoff, preemption: preemption && own.preemption, attempt_micros, speed, ..own };
    Ok(notes)
}

pub fn check_config_is_used<'a>(
    input: &InputArgs,
    policies: impl IntoIterator<Item = &'a Policy>,
) -> Result<(), Error> {
    let is_configured =
        |policy: &Policy| policy.name.split('+').next().is_some_and(|base| CONFIGURED_POLICY.contains(&base));
    if input.scheduler_config.is_some() && !policies.into_iter().any(is_configured) {
        return refuse!(
            "--scheduler-config defines the policy {}, but that policy is not selected",
            CONFIGURED_POLICY[0]
        );
    }
    Ok(())
}
