//! The progress of attempts that do not run at the nominal rate throughout.
//!
//! Speed belongs to the whole job, so all nodes of an attempt follow one [`Progress`]. Most attempts are never slowed down
//! or sped up. They have no entry here, and their progress follows from their start.

use std::collections::BTreeMap;

use switchyard_model::{JobId, Oracle, Progress, Rate, SimDuration, SimTime, Truth};

use crate::cluster_state::{ClusterState, Entry, JobRecord};
use crate::wire::Part;

#[derive(Clone, Copy, Debug)]
struct Attempt {
    start: SimTime,
    progress: Progress,
    /// The work that silent faults have cost. Nodes only notice it when their timers fire, so it is not in `progress`.
    lost: SimDuration,
    /// The checkpoint that it wrote when it was preempted, if its rate was set after that.
    saved: Option<SimDuration>,
}

impl Attempt {
    const fn new(start: SimTime, truth: &Truth, checkpoint: SimDuration) -> Self {
        let progress = Progress::resume(start, Oracle::new().runtime(truth), checkpoint);
        Attempt { start, progress, lost: SimDuration::ZERO, saved: None }
    }

    /// The checkpoint that it wrote when it was preempted, if it was.
    fn saved(&self, part: Part, state: &ClusterState) -> Option<SimDuration> {
        let terms = state.preemption(part.job, part.attempt)?;
        self.saved.or_else(|| Some(self.progress.checkpoint_at(terms.at, terms.checkpoint)))
    }
}

/// The attempts whose rate was set or that a silent fault has slowed down, and the later attempts of their jobs.
#[derive(Clone, Debug, Default)]
pub(crate) struct AttemptProgress(BTreeMap<Part, Attempt>);

impl AttemptProgress {
    /// The progress on a node that launched the attempt at `since`. It lags behind the job's by the time that the launch took.
    pub(super) fn on_node(&self, part: Part, since: SimTime, truth: &Truth, kept: SimDuration) -> Progress {
        let Attempt { start, mut progress, .. } =
            self.0.get(&part).copied().unwrap_or_else(|| Attempt::new(since, truth, kept));
        progress.lose(since.since(start));
        progress
    }

    /// The work that silent faults have cost an attempt.
    pub(crate) fn lost(&self, part: Part) -> SimDuration {
        self.0.get(&part).map_or(SimDuration::ZERO, |attempt| attempt.lost)
    }

    /// A silent fault has cost the job's attempt the work that it would have done in `time`.
    pub(crate) fn lose(&mut self, job: &JobRecord, truth: &Truth, state: &ClusterState, time: SimDuration) {
        let attempt = self.entry(job, truth, state);
        attempt.lost += attempt.progress.rate().work_in(time);
    }

    /// The job's attempt runs at `rate` from `now` on.
    pub(crate) fn set_rate(
        &mut self,
        job: &JobRecord,
        truth: &Truth,
        state: &ClusterState,
        now: SimTime,
        rate: Rate,
    ) {
        let attempt = self.entry(job, truth, state);
        attempt.saved = attempt.saved(Part::of(job), state);
        attempt.progress.set_rate(now, rate);
    }

    fn entry(&mut self, job: &JobRecord, truth: &Truth, state: &ClusterState) -> &mut Attempt {
        let nominal = || Attempt::new(job.started_at, truth, state.checkpointed(job.spec.id));
        self.0.entry(Part::of(job)).or_insert_with(nominal)
    }

    /// Follows an entry that `state` has just applied: passes a job's checkpoint on to its next attempt, and forgets jobs that end.
    pub(crate) fn follow(&mut self, entry: &Entry, state: &ClusterState, truths: &BTreeMap<JobId, Truth>) {
        match *entry {
            Entry::Start { job, attempt, at, .. } => {
                let previous = Part { job, attempt: attempt.saturating_sub(1) };
                if let (Some(last), Some(truth)) = (self.0.get(&previous), truths.get(&job)) {
                    let is_saved =
                        state.requeued(job).is_some_and(|requeued| requeued.attempt == previous.attempt);
                    let saved = last.saved(previous, state).filter(|_| is_saved);
                    let next = Attempt::new(at, truth, saved.unwrap_or(last.progress.checkpoint()));
                    self.0.insert(Part { job, attempt }, next);
                }
            }
            Entry::Finish { job, .. } => self.0.retain(|part, _| part.job != job),
            _ => {}
        }
    }
}

impl Part {
    /// The job's latest attempt.
    pub(crate) fn of(job: &JobRecord) -> Part {
        Part { job: job.spec.id, attempt: job.attempt }
    }
}
