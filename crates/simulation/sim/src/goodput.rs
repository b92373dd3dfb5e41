//! Counts attempts for goodput and ETTR, with the same types and rules as a replay.

use switchyard_model::{FailureCause, GpuFault, Oracle, Outcome, SimTime};
use switchyard_scheduler::metrics::{AttemptUsage, GoodputTally, Resource, ResourceTime};

use crate::cluster_state::{Cause, Entry, Evidence, JobRecord, JobState};
use crate::context::SimContext;
use crate::hardware::LiveHardware;
use crate::wire::AttemptId;

impl SimContext {
    /// Counts the attempt that this entry has just ended, if any.
    pub(crate) fn count_attempt(&mut self, entry: &Entry) {
        let (part, outcome, at, cause) = match *entry {
            Entry::Finish { job, attempt, outcome, at } => (AttemptId { job, attempt }, outcome, at, None),
            Entry::Requeue { job, attempt, cause, at } => {
                let part = AttemptId { job, attempt };
                self.progress.stop(part, at);
                let is_failure = matches!(cause, Cause::Lost { .. });
                (part, if is_failure { Outcome::NodeFail } else { Outcome::Preempted }, at, Some(cause))
            }
            _ => return,
        };
        let state = self.recorder.cluster_state();
        let Some(mut usage) = state.job(part.job).and_then(|record| self.usage(record, at, Some(outcome)))
        else {
            if state.was_suspended(part.job, part.attempt) {
                self.recorder.usage_totals.credit_all(part.job, part.attempt);
            }
            return;
        };
        usage.is_requeued = cause.is_some();
        usage.cause = self.progress.cause(part).unwrap_or(match cause {
            Some(Cause::Lost {
                evidence: Evidence::DeadGpu { fault: GpuFault::MemoryError, .. }, ..
            }) => FailureCause::Hbm,
            Some(Cause::Lost { evidence: Evidence::DeadGpu { .. }, .. }) => FailureCause::Gpu,
            _ => FailureCause::Other,
        });
        self.goodput.add(&usage);
        self.note_service_eviction(part, &usage, at);
        if matches!(outcome, Outcome::NodeFail | Outcome::Preempted) {
            self.recorder.usage_totals.credit(part.job, part.attempt, &usage.time);
        }
    }

    /// The tally so far, including the attempts that are running.
    pub(crate) fn goodput_so_far(&self) -> GoodputTally {
        let (mut tally, state) = (self.goodput.clone(), self.recorder.cluster_state());
        let records = self.progress.jobs().filter_map(|job| state.job(job));
        for record in records.filter(|record| record.state == JobState::Running) {
            self.usage(record, self.now, None).iter().for_each(|usage| tally.add(usage));
        }
        tally
    }

    /// How the job's latest attempt has spent its time until `end`. `None` if the job has no checkpoint settings, or is a model replica.
    fn usage(&self, record: &JobRecord, end: SimTime, outcome: Option<Outcome>) -> Option<AttemptUsage> {
        let (part, state) = (AttemptId::of(record), self.recorder.cluster_state());
        let progress = self.progress.with_losses(part).filter(|_| !self.is_model_replica(part.job))?;
        let units = Resource::main(&self.fleet.capacity()).amount(&record.placement.total());
        let stop = self.progress.stopped_at(part).filter(|stop| *stop <= end);
        let until = stop.unwrap_or(end);
        let kept = match outcome {
            None if stop.is_none() => progress.work_done(until),
            None | Some(Outcome::NodeFail | Outcome::Preempted | Outcome::Cancelled) => {
                self.progress.saved_by(part, state)?.max(progress.saved_by(until))
            }
            // Launches take time, so the job's own clock runs a little past the end of its work.
            Some(_) => progress.work_done(until).min(Oracle::new().runtime(self.truths.get(&part.job)?)),
        };
        let mut usage =
            AttemptUsage::keeping(units, &progress, until, outcome, kept.max(progress.checkpoint()));
        if matches!(outcome, Some(Outcome::Completed | Outcome::Failed | Outcome::TimeLimit)) {
            usage.time.slowdown += std::mem::take(&mut usage.time.lost);
        }
        // Unlike a replay, the control plane needs time to notice that a job has stopped.
        usage.time.lost += ResourceTime::of(units, end.since(until));
        usage.length += end.since(until);
        let profile = |live: &LiveHardware| live.profiles.choose(&record.spec, self.truths.get(&part.job)?);
        usage.tier = self.hardware.as_deref().and_then(profile).map(|_| self.fleet.tier(&record.placement));
        Some(usage)
    }
}
