//! A whole run, computed ahead, so that a frame can say how it ends and compare it with another.

use std::collections::BTreeSet;

use switchyard_engine::metric::live::mean_wait;
use switchyard_model::{JobId, Placement, SimDuration, SimTime};
use switchyard_sim::{Attempt, Intervention, JobState, World};

use crate::description::{Kind, Series};
use crate::words::Window;

/// How many times a chart's value is read.
const SAMPLES: u64 = 360;

/// A world that applies a list of actions as its time passes.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    pub(crate) world: World,
    applied: usize,
}

impl Run {
    pub(crate) const fn new(world: World) -> Run {
        Run { world, applied: 0 }
    }

    pub(crate) fn advance(&mut self, until: SimTime, actions: &[Intervention]) {
        while let Some(action) = actions.get(self.applied).filter(|action| action.at <= until) {
            self.world.run_until(action.at, u64::MAX);
            // As in a scenario, an impossible action, such as killing a dead node, is skipped.
            let _ = self.world.apply(action.command.clone());
            self.applied += 1;
        }
        self.world.run_until(until, u64::MAX);
    }
}

/// A run at its end.
#[derive(Clone, Debug)]
pub(crate) struct Outcome {
    pub(crate) world: World,
    /// The times in seconds at which the figure's [`value`] changes, each with the new value.
    pub(crate) steps: Vec<(f64, f64)>,
}

impl Outcome {
    pub(crate) fn of(
        world: World,
        actions: &[Intervention],
        window: Window,
        kind: Kind,
        yours: Option<JobId>,
    ) -> Outcome {
        let mut run = Run::new(world);
        let mut steps: Vec<(f64, f64)> = Vec::new();
        if matches!(kind, Kind::Chart(_) | Kind::Raft) {
            for at in (0..=SAMPLES).map(|index| window.part(index, SAMPLES)) {
                run.advance(at, actions);
                let is_new =
                    |value: &f64| steps.last().is_none_or(|(_, last)| last.to_bits() != value.to_bits());
                if let Some(value) = value(&run.world, kind, yours).filter(is_new) {
                    steps.push((at.as_secs_f64(), value));
                }
            }
        }
        run.advance(window.until, actions);
        Outcome { world: run.world, steps }
    }

    /// When and where the job starts next, at or after `since`.
    pub(crate) fn start_after(&self, job: JobId, since: SimTime) -> Option<(SimTime, &Placement)> {
        let attempt = attempts(&self.world).find(|attempt| attempt.job == job && attempt.from >= since)?;
        Some((attempt.from, placement(&self.world, attempt)?))
    }

    pub(crate) fn start(&self, job: JobId) -> Option<SimTime> {
        self.start_after(job, SimTime::ZERO).map(|(at, _)| at)
    }

    /// The jobs that others were backfilled ahead of.
    pub(crate) fn overtaken(&self) -> impl Iterator<Item = JobId> {
        attempts(&self.world).filter_map(|attempt| Some(self.world.passed(attempt.job, attempt.number)?.job))
    }
}

/// What a figure knows beyond the present.
#[derive(Clone, Debug)]
pub(crate) struct Outlook {
    pub(crate) own: Outcome,
    /// The run with one thing changed, and that change in words, such as "without backfill".
    pub(crate) baseline: Option<(Outcome, &'static str)>,
    /// The longest time limit on the slider that lets the reader's job start early, and the run with that limit.
    pub(crate) longest_fit: Option<(SimDuration, Outcome)>,
    /// The jobs that are overtaken in this run or its baseline, and are therefore drawn as reserved.
    pub(crate) overtaken: BTreeSet<JobId>,
}

impl Outlook {
    pub(crate) fn new(own: Outcome, baseline: Option<(Outcome, &'static str)>) -> Outlook {
        let mut overtaken = BTreeSet::new();
        overtaken.extend(own.overtaken().chain(baseline.iter().flat_map(|(outcome, _)| outcome.overtaken())));
        Outlook { own, baseline, longest_fit: None, overtaken }
    }
}

pub(crate) fn attempts(world: &World) -> impl Iterator<Item = &Attempt> {
    (0..world.attempts().len()).filter_map(|index| world.attempts().get(index))
}

pub(crate) fn placement<'a>(world: &'a World, attempt: &'a Attempt) -> Option<&'a Placement> {
    attempt.lost.as_deref().or_else(|| Some(&world.cluster_state().job(attempt.job)?.placement))
}

/// The pending jobs in queue order. Those that the scheduler hasn't seen yet come last.
pub(crate) fn queue(world: &World) -> Vec<JobId> {
    let is_pending =
        |job: &JobId| world.cluster_state().job(*job).is_some_and(|record| record.state == JobState::Pending);
    let planned = world.plan().into_iter().flat_map(|plan| &plan.waiting);
    let mut jobs: Vec<JobId> = planned.map(|waiting| waiting.job).filter(is_pending).collect();
    if jobs.len() < world.pending_queue().len() {
        let unseen: Vec<JobId> = world.pending_queue().iter().filter(|job| !jobs.contains(job)).collect();
        jobs.extend(unseen);
    }
    jobs
}

/// What a chart shows now, where a job's position is its place in the queue from 1, or 0 once it has started. For a Raft figure, it
/// is the oldest term in which the reader's job is stored.
fn value(world: &World, kind: Kind, yours: Option<JobId>) -> Option<f64> {
    match kind {
        Kind::Chart(Series::Pending) => Some(world.counts().pending.into()),
        Kind::Chart(Series::Utilization) => {
            Some(100.0 * f64::from(world.busy_units()) / f64::from(world.units().max(1)))
        }
        Kind::Chart(Series::Wait) => Some(mean_wait(world).unwrap_or_default().as_secs_f64() / 60.0),
        Kind::Chart(Series::Position) => {
            let job = world.cluster_state().job(yours?)?.spec.id;
            Some(queue(world).iter().position(|other| *other == job).map_or(0.0, |index| index as f64 + 1.0))
        }
        Kind::Raft => {
            crate::logs::copies(world, yours?).iter().map(|(_, term)| *term).min().map(|term| term as f64)
        }
        _ => None,
    }
}
