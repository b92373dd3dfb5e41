//! Applies the settings to a scenario.

use std::sync::Arc;

use switchyard_inputs::site_files::give_rights;
use switchyard_inputs::{Error, Session, demand as services, queues, refuse};
use switchyard_model::Reliability;
use switchyard_settings::job_changes::JobChanges;
use switchyard_settings::{Group, JobOrigin, OF_CONF, PolicySpec, RunSpec, Unused, Usage, Variant};
use switchyard_sim::{Scenario, World};

use crate::conditions;
use crate::run_source::conditions_of;
use crate::setting::Customize;

/// Builds the world of a scenario. Some settings depend on its cluster, which may be sized to fit the workload.
pub(super) type Build<'a> = &'a dyn Fn(&Scenario) -> Result<World, Error>;

/// The scenario with the values that `spec` sets, and its own for the rest.
pub(super) fn apply(
    mut scenario: Scenario,
    spec: &RunSpec,
    customize: Option<Customize<'_>>,
    build: Build<'_>,
    session: &mut Session,
) -> Result<Scenario, Error> {
    let without_failures =
        |scenario: &Scenario| build(&scenario.clone().with_reliability(Reliability::default()));
    // A scenario's own hardware keeps its setting. Hardware that is added here starts without failover.
    let adds_hardware = scenario.hardware().is_none() && spec.hardware().is_some();
    if let Some(is_on) = spec.nic_failover.or(adds_hardware.then_some(false)) {
        scenario = scenario.with_nic_failover(is_on);
    }
    if spec.price.is_some() {
        scenario = scenario.with_price(spec.price);
    }
    if spec.hardware == Some(None) {
        scenario = scenario.on_hardware(None);
    }
    if spec.hardware().is_some() || spec.nodes.is_some() {
        let Some(hardware) = spec.hardware().or(scenario.hardware()).cloned() else {
            return refuse!("--nodes requires --hardware, or a scenario with hardware");
        };
        let nodes = match spec.nodes {
            Some(nodes) => nodes,
            None => without_failures(&scenario)?.fleet().nodes().len() as u32,
        };
        scenario =
            scenario.with_hardware(hardware, nodes).map_err(|error| Error::Question(error.to_string()))?;
    }
    if let Some(profiles) = spec.profiles.clone().filter(|_| scenario.hardware().is_some()) {
        scenario = scenario.with_profiles(profiles);
    }
    if spec.has_any(Group::Failures) {
        let own = scenario.reliability().cloned().unwrap_or_default();
        let world = without_failures(&scenario)?;
        scenario = scenario.with_reliability(conditions::reliability(own, spec, world.fleet(), session)?);
    }
    if spec.has_any(Group::Queues) {
        let own = scenario.queues().map(|queues| (**queues).clone()).unwrap_or_default();
        scenario = scenario.with_queues(queues::of(spec, own, session)?);
    }
    if spec.services.is_some() {
        let mut all = scenario.services().to_vec();
        spec.apply_to_services(&mut all);
        services::complete(&mut all, session)?;
        scenario = scenario.with_services(all);
    }
    if spec.has_any(Group::Policy) || customize.is_some() {
        scenario = with_policy(scenario, spec, customize, build, session)?;
    }
    Ok(scenario)
}

fn with_policy(
    mut scenario: Scenario,
    spec: &RunSpec,
    customize: Option<Customize<'_>>,
    build: Build<'_>,
    session: &mut Session,
) -> Result<Scenario, Error> {
    let defined = |name: &str| scenario.policies.iter().find(|policy| *policy.name == *name);
    let mut variant = match (&spec.policy, defined(&scenario.policy)) {
        (Some(policy), _) if policy.needs_config() => return refuse!("{policy} only works in a replay"),
        (Some(policy), _) => policy.variant(defined(OF_CONF), JobChanges::default()),
        (None, Some(own)) => Ok(Variant::new(own.clone(), JobChanges::default())),
        (None, None) => PolicySpec::named(&scenario.policy).variant(None, JobChanges::default()),
    }
    .map_err(Error::Question)?;
    variant.apply(&[spec]).map_err(Error::Question)?;
    if let Some(customize) = customize {
        variant.policy = customize(variant.policy)?;
    }
    if variant.form != JobChanges::default() {
        return refuse!(
            "the scenario describes the jobs, so its policy can't change their limits, load or shake"
        );
    }
    variant.notes.iter().for_each(|note| session.say(note.clone()));
    if variant.grants_preemption {
        let mut environment = scenario.environment();
        if let Some(note) =
            give_rights(Arc::make_mut(&mut environment.site), build(&scenario)?.jobs(), &variant.policy)
        {
            if scenario.services().is_empty() {
                session.say(note);
            }
            scenario = scenario.with_environment(environment);
        }
    }
    super::start_with(&mut scenario, variant.policy);
    Ok(scenario)
}

/// The settings that have no effect on the scenario, under any of the policies that it can switch to.
pub(super) fn unused(scenario: &Scenario, spec: &RunSpec, world: &World) -> Vec<Unused> {
    // Here, both seeds replace the scenario's, which also decides network delays and elections.
    let mut spec = spec.clone();
    spec.seed = None;
    spec.failure_seed = None;
    let conditions = conditions_of(scenario);
    let initial = world.policy();
    let policies = scenario.policies.iter().chain([&initial]);
    let usage = |policy| Usage::new(&spec, policy, &conditions, JobOrigin::File, world.fleet().has_gpus());
    Unused::find(&policies.map(usage).collect::<Vec<_>>())
}
