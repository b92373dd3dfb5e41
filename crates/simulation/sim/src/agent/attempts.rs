//! The progress of attempts that write checkpoints, or do not run at the nominal rate throughout.
//!
//! Speed belongs to the whole job, so all nodes of an attempt follow one [`Progress`]. Without hardware and reliability settings,
//! most attempts are never slowed down or sped up. They have no entry here, and their progress follows from their start.

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::OrdMap;
use switchyard_model::{
    CheckpointTimer, FailureCause, JobId, Oracle, Progress, Rate, Reliability, SimDuration, SimTime, Truth,
};

use crate::cluster_state::{ClusterState, Entry, JobRecord};
use crate::wire::AttemptId;

#[derive(Clone, Copy, Debug)]
struct Attempt {
    start: SimTime,
    progress: Progress,
    /// The work that silent faults have cost. Nodes only notice it when their timers fire, so it is not in `progress`.
    lost: SimDuration,
    /// The checkpoint that it wrote when it was preempted, if its rate was set after that.
    saved: Option<SimDuration>,
    /// The work that its periodic checkpoints had saved when it stopped.
    saved_at_stop: Option<SimDuration>,
    /// How many of its nodes have not launched it yet.
    unlaunched: usize,
    /// How many of its nodes have not ended it yet, if that is tracked.
    unended: Option<usize>,
    /// The failure that stopped it, if that was a part or a random or recorded failure.
    cause: Option<FailureCause>,
}

impl Attempt {
    const fn new(start: SimTime, progress: Progress) -> Self {
        Attempt {
            start,
            progress,
            lost: SimDuration::ZERO,
            saved: None,
            saved_at_stop: None,
            unlaunched: 0,
            unended: None,
            cause: None,
        }
    }

    const fn nominal(start: SimTime, truth: &Truth, checkpoint: SimDuration) -> Self {
        Attempt::new(start, Progress::resume(start, Oracle::new().runtime(truth), checkpoint))
    }

    /// The checkpoint that the attempt wrote on preemption, if it was preempted.
    fn saved(&self, part: AttemptId, state: &ClusterState) -> Option<SimDuration> {
        let terms = state.preemption(part.job, part.attempt)?;
        self.saved.or_else(|| Some(self.progress.checkpoint_at(terms.at, terms.checkpoint)))
    }
}

/// The latest attempts of the jobs that have checkpoint settings, whose rate was set, or that a silent fault has slowed down.
#[derive(Clone, Debug, Default)]
pub(crate) struct AttemptProgress {
    attempts: BTreeMap<AttemptId, Attempt>,
    /// The checkpoint settings of all jobs, if the run has hardware or reliability settings.
    settings: Option<Arc<Reliability>>,
    /// The checkpoint settings of jobs that have their own interval.
    own_settings: OrdMap<JobId, Arc<Reliability>>,
    /// When attempts lost their first process. The control plane learns of that later, but no more work is saved.
    stops: OrdMap<AttemptId, SimTime>,
    /// Where the attempts that follow a suspension took up their job's checkpoint cycle.
    timers: OrdMap<AttemptId, CheckpointTimer>,
}

impl AttemptProgress {
    /// Follows every attempt, with these checkpoint settings.
    pub(crate) fn for_all_jobs(reliability: &Reliability) -> Self {
        let mut settings = reliability.clone();
        settings.fault_trace = Vec::new();
        AttemptProgress { settings: Some(Arc::new(settings)), ..AttemptProgress::default() }
    }

    /// Gives one job its own checkpoint interval. Zero means that it writes no checkpoints.
    pub(crate) fn set_interval(&mut self, job: JobId, interval: SimDuration) {
        let mut settings = self.settings.as_deref().cloned().unwrap_or_default();
        settings.checkpoint = Some(interval).filter(|interval| !interval.is_zero());
        self.own_settings.insert(job, Arc::new(settings));
    }

    /// The job's checkpoint settings.
    pub(crate) fn settings(&self, job: JobId) -> Option<&Reliability> {
        self.own_settings.get(&job).or(self.settings.as_ref()).map(|settings| &**settings)
    }

    /// The progress on a node that launched the attempt at `since`. It lags behind the job's by the time that the launch took.
    pub(crate) fn on_node(
        &self,
        part: AttemptId,
        since: SimTime,
        truth: &Truth,
        kept: SimDuration,
    ) -> Progress {
        let Some(&Attempt { start, mut progress, .. }) = self.attempts.get(&part) else {
            return Attempt::nominal(since, truth, kept).progress;
        };
        if self.settings(part.job).is_some() {
            progress.delay(since.since(start));
        } else {
            progress.lose(since.since(start));
        }
        progress
    }

    /// Makes the new `progress` of an attempt continue its job's checkpoint cycle, if it follows a suspension.
    pub(crate) fn continued(&self, part: AttemptId, progress: Progress) -> Progress {
        self.timers.get(&part).map_or(progress, |timer| progress.with_timer(*timer))
    }

    /// The work that silent faults have cost an attempt.
    pub(crate) fn lost(&self, part: AttemptId) -> SimDuration {
        self.attempts.get(&part).map_or(SimDuration::ZERO, |attempt| attempt.lost)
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
        attempt.saved = attempt.saved(AttemptId::of(job), state);
        // Behind a partition, a job can be over long before the control plane hears of it.
        if attempt.saved_at_stop.is_none() && attempt.unended != Some(0) {
            attempt.progress.set_rate(now, rate);
        }
    }

    fn entry(&mut self, job: &JobRecord, truth: &Truth, state: &ClusterState) -> &mut Attempt {
        let nominal = || Attempt::nominal(job.started_at, truth, state.checkpointed(job.spec.id));
        self.attempts.entry(AttemptId::of(job)).or_insert_with(nominal)
    }

    /// One more node has launched the attempt.
    pub(super) fn launched(&mut self, part: AttemptId) {
        if let Some(attempt) = self.attempts.get_mut(&part) {
            attempt.unlaunched = attempt.unlaunched.saturating_sub(1);
        }
    }

    /// The attempt has come to its end on one more node.
    pub(super) fn ended(&mut self, part: AttemptId) {
        if let Some(Attempt { unended: Some(nodes), .. }) = self.attempts.get_mut(&part) {
            *nodes = nodes.saturating_sub(1);
        }
    }

    /// A process of the attempt has stopped before its end, so the attempt saves nothing more.
    pub(crate) fn stop(&mut self, part: AttemptId, now: SimTime) {
        let has_settings = self.settings(part.job).is_some();
        if let Some(attempt) = self.attempts.get_mut(&part).filter(|_| has_settings)
            && attempt.saved_at_stop.is_none()
        {
            let mut progress = attempt.progress;
            progress.lose(attempt.lost);
            // A job that never launched on all of its nodes has done no work. Otherwise, its progress stops at its end.
            let at = if attempt.unlaunched > 0 { attempt.start } else { now.min(progress.ends_at()) };
            let saved = if attempt.unlaunched > 0 { progress.checkpoint() } else { progress.saved_by(at) };
            attempt.saved_at_stop = Some(saved);
            self.stops.insert(part, at);
        }
    }

    /// Notes why an attempt is about to stop, unless it has stopped already.
    pub(crate) fn blame(&mut self, part: AttemptId, cause: FailureCause) {
        if let Some(attempt) = self.attempts.get_mut(&part).filter(|attempt| attempt.saved_at_stop.is_none())
        {
            attempt.cause = Some(cause);
        }
    }

    pub(crate) fn cause(&self, part: AttemptId) -> Option<FailureCause> {
        self.attempts.get(&part)?.cause
    }

    /// The unfinished jobs that have started.
    pub(crate) fn jobs(&self) -> impl Iterator<Item = JobId> {
        self.attempts.keys().map(|part| part.job).filter(|job| self.settings(*job).is_some())
    }

    /// The progress of an attempt with checkpoint settings, less what silent faults have cost it.
    pub(crate) fn with_losses(&self, part: AttemptId) -> Option<Progress> {
        let attempt = self.attempts.get(&part).filter(|_| self.settings(part.job).is_some())?;
        let mut progress = attempt.progress;
        progress.lose(attempt.lost);
        Some(progress)
    }

    /// Whether all jobs have checkpoint settings.
    pub(crate) const fn follows_all_jobs(&self) -> bool {
        self.settings.is_some()
    }

    /// When the attempt stopped working, if it has checkpoint settings and was stopped before its end.
    pub(crate) fn stopped_at(&self, part: AttemptId) -> Option<SimTime> {
        self.stops.get(&part).copied()
    }

    /// The work that the job has saved once this attempt is over.
    pub(crate) fn saved_by(&self, part: AttemptId, state: &ClusterState) -> Option<SimDuration> {
        let attempt = self.attempts.get(&part)?;
        let is_saved = state.requeued(part.job).is_some_and(|requeued| requeued.attempt == part.attempt);
        let on_preemption = attempt.saved(part, state).filter(|_| is_saved);
        Some(on_preemption.max(attempt.saved_at_stop).unwrap_or(attempt.progress.checkpoint()))
    }

    /// Follows an entry that `state` has just applied: passes a job's checkpoint on to its next attempt, and forgets jobs that end.
    pub(crate) fn entry_applied(
        &mut self,
        entry: &Entry,
        state: &ClusterState,
        truths: &BTreeMap<JobId, Truth>,
    ) {
        match *entry {
            Entry::Start { job, attempt, at, ref placement, .. } => {
                let previous = AttemptId { job, attempt: attempt.saturating_sub(1) };
                let (saved, Some(truth)) = (self.saved_by(previous, state), truths.get(&job)) else { return };
                let next = match (self.settings(job), saved) {
                    (Some(settings), saved) => {
                        let runtime = Oracle::new().runtime(truth);
                        let progress = settings.progress(
                            at,
                            runtime,
                            saved.unwrap_or_default(),
                            state.needs_restart(job, attempt),
                        );
                        if let Some(earlier) = self.attempts.remove(&previous)
                            && let Some(terms) = state.preemption(job, previous.attempt)
                            && state.was_suspended(job, previous.attempt)
                            && let timer = earlier.progress.timer_at(terms.at)
                            && timer != CheckpointTimer::default()
                        {
                            self.timers.insert(AttemptId { job, attempt }, timer);
                        }
                        let progress = self.continued(AttemptId { job, attempt }, progress);
                        let nodes = placement.0.len();
                        Attempt { unlaunched: nodes, unended: Some(nodes), ..Attempt::new(at, progress) }
                    }
                    (None, Some(saved)) => Attempt::nominal(at, truth, saved),
                    (None, None) => return,
                };
                self.attempts.insert(AttemptId { job, attempt }, next);
            }
            Entry::Finish { job, attempt, .. } => {
                let all = AttemptId { job, attempt: 0 }..=AttemptId { job, attempt };
                self.attempts.extract_if(all, |_, _| true).for_each(drop);
            }
            _ => {}
        }
    }
}

impl AttemptId {
    /// The job's latest attempt.
    pub(crate) fn of(job: &JobRecord) -> AttemptId {
        AttemptId { job: job.spec.id, attempt: job.attempt }
    }
}
