//! Builds the policies of a request, which can come from a `slurm.conf`, a scheduler configuration or a scenario.

use switchyard_inputs::options::InputArgs;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_scheduler::Policy;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{CONFIGURED_POLICY, Defaults, Group, OF_CONF, PolicySpec, RunSpec, Variant, table};
use switchyard_sim::WorkloadSource;

use super::Inputs;
use crate::RunRequest;

impl RunRequest {
    /// The changes that the request makes to its jobs under every policy.
    pub fn job_changes(&self, inputs: &dyn Inputs) -> JobChanges {
        let mut changes = self.input.job_changes(&self.spec);
        if let Some(scenario) = inputs.scenario() {
            changes.scale |= scenario.fleet.is_some()
                && matches!(scenario.workload, WorkloadSource::Trace { as_is: false, .. });
            let hardware = self.spec.hardware.as_ref().map_or(scenario.hardware.as_ref(), Option::as_ref);
            changes.speedup = self.spec.speedup.as_ref().and_then(|speedup| speedup.on(hardware));
        }
        // In a link, the load belongs to the mix, so a policy's `+load` applies on top of it.
        changes.load.take_if(|_| self.defaults != Defaults::Command);
        changes
    }

    /// A policy with the request's modifications, and then those of `more`. Without a name, it is the policy of the scenario or
    /// the `slurm.conf`.
    pub fn variant(
        &self,
        name: Option<&PolicySpec>,
        more: &RunSpec,
        inputs: &dyn Inputs,
        session: &Session,
    ) -> Result<Variant, Error> {
        let implied = PolicySpec::named(inputs.scenario().map_or(OF_CONF, |scenario| &scenario.policy));

        let name = name.unwrap_or(&implied);
        let in_scenario = inputs
            .scenario()
            .and_then(|scenario| scenario.policies.iter().find(|policy| *policy.name == *name.base));
        let (defined, notes) = match in_scenario {
            Some(policy) => Some((policy.clone(), Vec::new())),
            None if name.base == OF_CONF => inputs.conf_policy()?,
            None => None,
        }
        .unzip();

        let mut changes = self.job_changes(inputs);
        more.apply_to_jobs(&mut changes);
        let mut variant =
            name.variant(defined.as_ref(), changes).map_err(|problem| match &self.input.scenario {
                Some(path) if *name == implied => Error::invalid(path, &problem),
                _ => Error::at(&table::POLICY)(Error::Usage(problem)),
            })?;
        variant.notes.splice(..0, notes.unwrap_or_default());
        // A scenario's own policy runs exactly as it is written, unless a setting changes it.
        if in_scenario.is_none() || self.spec.has_any(Group::Policy) || more.has_any(Group::Policy) {
            let modifier = self
                .spec
                .given()
                .find(|setting| setting.group == Group::Policy && **setting != table::POLICY);
            variant
                .apply(&[&self.spec, more])
                .map_err(Error::Usage)
                .map_err(Error::at(modifier.unwrap_or(&table::POLICY)))?;
        }
        if name.needs_config() {
            variant.notes.extend(inputs.apply_scheduler_config(&mut variant.policy, self, session)?);
        }
        Ok(variant)
    }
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
