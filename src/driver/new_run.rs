//! Starts a run: a yard, a kept run, an imported trace, or the current one again.

use std::sync::Arc;

use switchyard_model::{FleetSpec, SimTime};
use switchyard_sim::{Command, Scenario, ScenarioError, WorkloadSource, World};
use switchyard_view::intent::{FleetChoice, Intent};
use switchyard_view::intent_error::IntentError;
use switchyard_view::kept_run::KeptRun;
use switchyard_view::sizes::{page_scenario, yard_of};
use switchyard_view::summary::RunSummary;
use switchyard_workload::Workload;

use super::Simulation;

/// The run that an intent asks for, if it asks for one.
pub(super) fn requested(intent: &Intent, current: &Simulation) -> Result<Option<Simulation>, IntentError> {
    Ok(Some(match intent {
        Intent::NewRun { seed, nodes } => build(yard_of(*nodes, *seed), Some(*nodes))?,
        Intent::TakeUp(run) => kept(run)?,
        Intent::RunImported { fleet } => imported(current, *fleet)?,
        Intent::RunAgain { seed, backfill } => again(current, *seed, *backfill)?,
        _ => return Ok(None),
    }))
}

/// The visitor's settings outlast a run.
pub(super) fn replace(current: &mut Simulation, mut next: Simulation) {
    next.playback.set_speed(current.playback.speed);
    next.slurm_conf = current.slurm_conf.take();
    next.scene_builder.colour_by(current.scene_builder.job_colours().by);
    next.time.set_bound(current.time.bound());
    *current = next;
}

fn build(
    (scenario, trace): (Scenario, Option<Workload>),
    yard: Option<Option<u32>>,
) -> Result<Simulation, IntentError> {
    let (world, _) = World::from_scenario(&scenario, trace).map_err(cannot_run)?;
    Ok(Simulation::new(scenario, world, yard))
}

fn cannot_run(error: ScenarioError) -> IntentError {
    IntentError::CannotRun(error.to_string())
}

fn kept(run: &KeptRun) -> Result<Simulation, IntentError> {
    let mut next = build(run.scenario(), Some(run.nodes))?;
    let at = SimTime::from_micros(run.at_micros);
    next.playback.seek = Some(at);
    next.playback.stop_at = run.paused.then_some(at);
    Ok(next)
}

fn imported(current: &Simulation, fleet: FleetChoice) -> Result<Simulation, IntentError> {
    let import = current.import.as_ref().ok_or(IntentError::NothingImported)?;
    let (workload, _) = import.outcome.as_ref().map_err(|_| IntentError::NothingImported)?;
    let name: Arc<str> = import.file.as_str().into();
    let slurm_conf = current.slurm_conf.as_ref().filter(|_| fleet == FleetChoice::Described);
    let usual = page_scenario(current.world().seed());
    let scenario = Scenario {
        fleet: match slurm_conf {
            Some(slurm_conf) => Some(slurm_conf.fleet.clone()),
            None => (fleet == FleetChoice::Yard).then(FleetSpec::yard),
        },
        policy: slurm_conf.map_or(usual.policy, |slurm_conf| Arc::clone(&slurm_conf.policy.name)),
        policies: slurm_conf.map(|slurm_conf| slurm_conf.policy.clone()).into_iter().collect(),
        name: Arc::clone(&name),
        workload: WorkloadSource::Trace { file: name, as_is: slurm_conf.is_some() },
        ..usual
    };
    build((scenario, Some(workload.clone())), None)
}

fn again(current: &Simulation, seed: u64, backfill: bool) -> Result<Simulation, IntentError> {
    let old = current.world();
    let mut next = match current.yard {
        Some(nodes) => build(yard_of(nodes, seed), current.yard)?,
        None => {
            let scenario = Scenario { seed, ..current.scenario.clone() };
            let world =
                World::new(&scenario, old.fleet().clone(), old.jobs().to_vec()).map_err(cannot_run)?;
            Simulation::new(scenario, world, None)
        }
    };
    // Commands, not a changed scenario, so that a kept run has them. At the newest moment they begin no branch to name.
    if next.world().setting().policy != old.setting().policy {
        next.time.apply(Command::SetPolicy(Arc::clone(&old.setting().policy)), "")?;
    }
    if next.world().asked_setting().backfill != backfill {
        next.time.apply(Command::SetBackfill(backfill), "")?;
    }
    next.previous = RunSummary::of(old);
    Ok(next)
}
