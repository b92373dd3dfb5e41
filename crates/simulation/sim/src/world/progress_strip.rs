//! How a job has spent its time over all its attempts, and what it still has to do.

use switchyard_model::{self as model, JobId, Oracle, Outcome, SimDuration, SimTime};
use switchyard_scheduler::metrics::{Resource, ResourceTime};

use super::World;
use crate::attempts::Attempt;
use crate::cluster_state::{JobRecord, JobState};
use crate::wire::AttemptId;

/// The maximum number of stretches per attempt. Earlier checkpoints are merged into one, since they are too small to see.
const MOST_STRETCHES_PER_ATTEMPT: usize = 400;

/// What a job is doing during a [`Stretch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StretchKind {
    /// Waiting in the queue.
    Pending,
    /// Restarting from its last checkpoint.
    Restart,
    /// Computing work that a checkpoint has saved, or that the job has completed.
    Saved,
    /// Writing a checkpoint.
    Checkpoint,
    /// Computing work that an interruption would lose.
    Unsaved,
    /// Computing work that was lost, or holding its nodes after it had stopped.
    Lost,
    /// The rest of the job, if its speed stays as it is.
    Expected,
}

/// One piece of a [`ProgressStrip`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// What the job is doing.
    pub kind: StretchKind,
    /// When the stretch begins.
    pub from: SimTime,
    /// When it ends.
    pub until: SimTime,
}

/// A job's life from its submission to its end, or to its expected end while it is running.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProgressStrip {
    /// The stretches, in order and without gaps. Those after the present are a forecast.
    pub stretches: Vec<Stretch>,
    /// The GPU time of the [`Lost`](StretchKind::Lost) stretches (CPU time, on a cluster without GPUs).
    pub lost: ResourceTime,
    /// The GPUs (or CPUs) that the job holds or held last, or requests if it has never started.
    pub units: u32,
    /// How many times it was requeued.
    pub interruptions: u32,
    /// How many checkpoints it has written.
    pub checkpoints: u32,
    /// The share of its time on nodes that went into work that is not lost. `None` until it has started.
    pub ettr: Option<f64>,
    /// The share of its work that is done and not lost, from 0 to 1.
    pub done: f64,
}

impl ProgressStrip {
    fn end(&self) -> Option<SimTime> {
        self.stretches.last().map(|last| last.until)
    }

    /// Continues the strip until `until`.
    fn extend(&mut self, kind: StretchKind, from: SimTime, until: SimTime) {
        let from = self.end().unwrap_or(from);
        match self.stretches.last_mut() {
            _ if until <= from => {}
            Some(last) if last.kind == kind => last.until = until,
            _ => self.stretches.push(Stretch { kind, from, until }),
        }
    }
}

impl World {
    /// A job's progress over all its attempts. `None` until the job is accepted.
    pub fn progress_strip(&self, job: JobId) -> Option<ProgressStrip> {
        let (record, now) = (self.cluster_state().job(job)?, self.now());
        let resource = Resource::main(&self.fleet().capacity());
        let held =
            if record.placement.0.is_empty() { record.spec.shape.total() } else { record.placement.total() };
        let mut strip = ProgressStrip { units: resource.amount(&held) as u32, ..ProgressStrip::default() };
        let (mut productive, mut allocated) = (SimDuration::ZERO, SimDuration::ZERO);
        // A snapshot may show a start before the submission.
        let first = self.attempts().begun_before(record.spec.submit.min(record.started_at));
        for attempt in self.attempts().of_job(job, first).take(record.attempt as usize) {
            strip.extend(StretchKind::Pending, record.spec.submit, attempt.from);
            let (kept, lost) = self.add_attempt(&mut strip, record, attempt);
            let units =
                attempt.lost.as_ref().map_or(strip.units.into(), |held| resource.amount(&held.total()));
            strip.lost += ResourceTime::of(units, lost);
            strip.interruptions += u32::from(attempt.lost.is_some());
            productive += kept;
            allocated += attempt.until.unwrap_or(now).since(attempt.from);
        }
        strip.ettr = (!allocated.is_zero()).then(|| productive.as_secs_f64() / allocated.as_secs_f64());
        let truth = self.context.truths.get(&job)?;
        let (runtime, part, state) =
            (Oracle::new().runtime(truth), AttemptId::of(record), self.cluster_state());
        let done = match record.state {
            JobState::Finished(outcome) => {
                strip.extend(StretchKind::Pending, record.spec.submit, record.ended_at);
                if outcome == Outcome::Completed { runtime } else { productive }
            }
            JobState::Running if self.context.progress.stopped_at(part).is_none() => {
                let kept = state.checkpointed(job);
                let mut progress = self.context.progress.on_node(part, record.started_at, truth, kept);
                let deadline = match self.context.progress.settings(job) {
                    Some(_) => state.allowance(record).deadline(&progress, record.started_at),
                    None => record.started_at + (state.limit_on_nodes(record) - kept),
                };
                progress.lose(self.context.progress.lost(part));
                // A job that hangs has no expected end.
                let end =
                    Some(progress.ends_at().min(deadline)).filter(|end| *end < SimTime::MAX).unwrap_or(now);
                strip.extend(StretchKind::Restart, now, progress.resumes_at().min(end));
                strip.extend(StretchKind::Expected, now, end);
                progress.work_done(now)
            }
            JobState::Pending | JobState::Running => {
                strip.extend(StretchKind::Pending, record.spec.submit, now);
                self.context.progress.saved_by(part, state).unwrap_or_else(|| state.checkpointed(job))
            }
        };
        strip.done =
            if runtime.is_zero() { 1.0 } else { (done.as_secs_f64() / runtime.as_secs_f64()).min(1.0) };
        Some(strip)
    }

    /// Adds an attempt's stretches so far. Returns the time that it spent on work that is not lost, and the time that is lost.
    fn add_attempt(
        &self,
        strip: &mut ProgressStrip,
        record: &JobRecord,
        attempt: &Attempt,
    ) -> (SimDuration, SimDuration) {
        let (part, from) = (AttemptId { job: attempt.job, attempt: attempt.number }, attempt.from);
        let until = attempt.until.unwrap_or(self.now());
        let stop = self.context.progress.stopped_at(part);
        let stopped = stop.unwrap_or(until).min(until);
        let rhythm = self.context.rhythm(part, from);
        let is_complete = attempt.lost.is_none() && record.state == JobState::Finished(Outcome::Completed);
        let is_lost = !is_complete && (attempt.until.is_some() || stop.is_some());
        let kept_until = if is_lost { self.context.kept_until(part, from, until) } else { stopped };
        let mut stretches: Vec<_> =
            rhythm.stretches(stopped).rev().take(MOST_STRETCHES_PER_ATTEMPT).collect();
        stretches.reverse();
        strip.extend(StretchKind::Restart, from, rhythm.resumes_at().min(stopped));
        strip.extend(StretchKind::Saved, from, stretches.first().map_or(from, |first| first.from));
        for stretch in stretches {
            let kind = match stretch.kind {
                model::StretchKind::Restart => StretchKind::Restart,
                model::StretchKind::Write => StretchKind::Checkpoint,
                model::StretchKind::Unsaved if !is_complete && !is_lost => StretchKind::Unsaved,
                _ => StretchKind::Saved,
            };
            strip.extend(kind, from, stretch.to.min(kept_until));
        }
        let lost_from = strip.end().unwrap_or(from).max(from);
        strip.extend(StretchKind::Lost, from, until);
        strip.checkpoints += u32::try_from(rhythm.checkpoints_written(stopped)).unwrap_or(u32::MAX);
        let spent = rhythm.time_spent(kept_until);
        (spent.saved + spent.unsaved, until.since(lost_from))
    }
}
