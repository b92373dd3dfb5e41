//! Builds the whole simulated cluster from a scenario and the settings that override it, and runs it.

mod advance;
mod events;
mod overrides;

use std::path::Path;
use std::sync::Arc;

pub use advance::{expects_harm, run_to_end, run_until};
pub use events::event_kind;
use switchyard_inputs::{Error, Session, load, open};
use switchyard_scheduler::Policy;
use switchyard_settings::{RunSpec, Unused};
use switchyard_sim::{Scenario, ScenarioError, WorkloadSource, World};
use switchyard_workload::{ReadOptions, Report, Workload};

use crate::prepared::with_legacy_environment;
use crate::setting::Customize;
use crate::unused;

/// A scenario that is ready to run.
pub struct Prepared {
    /// With the settings applied.
    pub scenario: Scenario,
    /// At time zero.
    pub world: World,
    /// How the jobs were changed to fit the cluster.
    pub fitted: Report,
    pub unused: Vec<Unused>,
}

/// Applies `spec` to the scenario from the file at `path`, and reads its trace if it has one.
pub fn prepare(
    mut scenario: Scenario,
    path: &Path,
    spec: &RunSpec,
    customize: Option<Customize<'_>>,
    session: &mut Session,
) -> Result<Prepared, Error> {
    let refused = |source: ScenarioError| Error::invalid(path, &source);
    scenario.seed = spec.seed.or(spec.failure_seed).unwrap_or(scenario.seed);
    let (scenario, trace) = with_trace(scenario, path, session)?;
    let build = |scenario: &Scenario| Ok(World::from_scenario(scenario, trace.clone()).map_err(refused)?.0);
    let scenario = overrides::apply(scenario, spec, customize, &build, session)?;
    let (world, fitted) = World::from_scenario(&scenario, trace).map_err(refused)?;
    let unused = overrides::unused(&scenario, spec, &world);
    unused::say(&unused, session);
    Ok(Prepared { scenario, world, fitted, unused })
}

/// Makes the scenario start with this policy.
pub fn start_with(scenario: &mut Scenario, policy: Policy) {
    scenario.policy = Arc::clone(&policy.name);
    if Policy::named(&scenario.policy).is_err() {
        scenario.policies.retain(|own| own.name != policy.name);
        scenario.policies.push(policy);
    }
}

/// Reads the trace that the scenario names, if it names one.
fn with_trace(
    scenario: Scenario,
    path: &Path,
    session: &mut Session,
) -> Result<(Scenario, Option<Workload>), Error> {
    let WorkloadSource::Trace { file, .. } = scenario.jobs() else { return Ok((scenario, None)) };
    let path = path.parent().unwrap_or(Path::new("")).join(&**file);
    let name = open::name_of(&path);
    let bytes = session.table_of(&path)?;
    let (workload, report) = switchyard_workload::read(&name, &bytes, &ReadOptions::default())?;
    let mut workload = load::reported(&name, (workload, &report), session);
    let objects = scenario.queues().map_or(&[][..], |queues| &queues.objects);
    if let Some(note) = switchyard_workload::drop_assumed_cpus(&mut workload, &report, objects) {
        session.say(note.to_owned());
    }
    Ok((with_legacy_environment(scenario, &name, &bytes)?, Some(workload)))
}
