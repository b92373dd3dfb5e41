//! Runs the scene to the end of the visitor's job, once with each placement and with all of their actions.

use switchyard_actions::timeline::is_flooded;
use switchyard_controls::scenes::nvl72::RackJob;
use switchyard_model::{Outcome, SimDuration, SimTime};
use switchyard_sim::{JobState, Progress, Scenario, Stretch, StretchKind, World};

use crate::scenes::Run;

/// A trial gives up this long after the last action. All the other jobs could have run again by then.
const HORIZON: SimDuration = SimDuration::from_secs(12 * 3_600);
/// About a millisecond of events.
const SLICE: u64 = 800;

/// What becomes of the job with one placement.
#[derive(Clone, Debug, Default)]
pub(super) struct Trial {
    pub stretches: Vec<Stretch>,
    /// When it completes, if it does.
    pub end: Option<SimTime>,
    /// How many racks its last attempt used. Not every scheduler does what the job asks for.
    pub racks: usize,
}

impl Trial {
    fn of(world: &World) -> Option<Trial> {
        let job = world.cluster_state().job(RackJob::ID)?;
        let racks = world.fleet().racks().iter();
        Some(Trial {
            stretches: world.progress_strip(RackJob::ID)?.stretches,
            end: (job.state == JobState::Finished(Outcome::Completed)).then_some(job.ended_at),
            racks: racks.filter(|rack| job.placement.nodes().any(|node| rack.nodes.contains(&node))).count(),
        })
    }

    /// Whole minutes from submission to completion.
    pub(super) fn total(&self) -> Option<u64> {
        Some(minutes(self.end?.since(self.stretches.first()?.from)))
    }

    /// Whole minutes in the queue.
    pub(super) fn wait(&self) -> u64 {
        let pending = self.stretches.iter().filter(|stretch| stretch.kind == StretchKind::Pending);
        minutes(pending.fold(SimDuration::ZERO, |sum, stretch| sum + stretch.until.since(stretch.from)))
    }
}

pub(super) fn minutes(duration: SimDuration) -> u64 {
    (duration.as_secs_f64() / 60.0).round() as u64
}

#[derive(Debug)]
pub(super) struct Trials {
    nodes: u32,
    /// The scenario to run, which has the visitor's actions as its interventions.
    scenario: Scenario,
    running: Option<World>,
    results: Vec<Trial>,
}

impl Trials {
    pub(super) fn new(run: Run<'_>, job: RackJob) -> Self {
        let scenario = Scenario { interventions: run.time.course(), ..run.source.scenario.clone() };
        Trials { nodes: job.nodes, scenario, running: None, results: Vec::new() }
    }

    /// Whether these trials are still valid for this run and job. They cover both placements, so they outlast a switch between the
    /// two.
    pub(super) fn are_for(&self, run: Run<'_>, job: RackJob) -> bool {
        let (own, other) = (&self.scenario, &run.source.scenario);
        (self.nodes, own.seed, &own.policy, &own.timing)
            == (job.nodes, other.seed, &other.policy, &other.timing)
            && run.time.course() == own.interventions
    }

    /// The trials for one rack and for two, once both are known.
    pub(super) fn results(&self) -> Option<&[Trial; 2]> {
        self.results.first_chunk()
    }

    /// Runs one slice of a trial. Returns `false` if there was nothing left to do.
    pub(super) fn advance(&mut self) -> bool {
        if self.results().is_some() {
            return false;
        }
        let Some(world) = &mut self.running else {
            let job = RackJob { nodes: self.nodes, racks: self.results.len() as u32 + 1 };
            match job.applied_to(self.scenario.clone()).loaded_world() {
                Ok(world) => self.running.insert(world).stop_checking(),
                Err(_) => self.results.push(Trial::default()),
            }
            return true;
        };
        let gives_up = world.run_until(self.scenario.last_moment() + HORIZON, SLICE) == Progress::Reached
            || is_flooded(world);
        if gives_up
            || world
                .cluster_state()
                .job(RackJob::ID)
                .is_some_and(|job| matches!(job.state, JobState::Finished(_)))
        {
            self.results.push(Trial::of(world).unwrap_or_default());
            self.running = None;
        }
        true
    }
}
