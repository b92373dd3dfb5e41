//! How a job in a replay is preempted, and how it leaves its nodes.

use std::cmp::Reverse;

use switchyard_model::{FailureCause, JobId, Outcome, PerMille, PreemptMode, SimDuration, SimTime};

use super::driver::{Driver, Live};
use super::{ReplayError, Span};
use crate::{ClusterError, Discipline, Preemption};

/// The extra wait after a job's requeue delay, because slurmctld compares times in whole seconds.
const SECOND: SimDuration = SimDuration::from_secs(1);
const ALL: PerMille = PerMille(1_000);

impl Driver {
    /// Notes that a job was preempted at `at`, which is when it writes its checkpoint. `None` if it is not running.
    pub(super) fn mark_preempted(&mut self, job: JobId, mode: PreemptMode, at: SimTime) -> Option<&mut Live> {
        let is_suspended = self.scheduler.suspends(job);
        let fraction = if is_suspended { ALL } else { self.saved_on_eviction() };
        let checkpoint = self.progress_of(job)?.checkpoint_at(at, fraction);
        let live = self.live.get_mut(&job)?;
        (live.preempted, live.checkpoint, live.is_suspended) = (Some(mode), checkpoint, is_suspended);
        self.spans.get_mut(live.span)?.preempted_at = Some(at);
        Some(live)
    }

    /// Preempts a job, and returns whether it has released its nodes immediately.
    pub(super) fn preempt(&mut self, preemption: Preemption) -> Result<bool, ReplayError> {
        let Preemption { victim, by, mode, grace } = preemption;
        let now = self.now;
        let Some(live) = self.mark_preempted(victim, mode, now) else {
            return Err(self.impossible(ClusterError::NotRunning { job: victim }));
        };
        (live.end, live.deadline) = (live.end.min(now + grace), live.deadline.min(now + grace));
        live.evicted_for = Some(by);
        let live = *live;
        if let Some(span) = self.spans.get_mut(live.span) {
            (span.end, span.outcome) = (live.end, Outcome::Preempted);
        }
        if live.end <= now {
            self.release(victim, live)?;
            return Ok(true);
        }
        // The scheduler only learns when the grace period ends, not when the job would end by itself.
        self.cluster.shorten(victim, now + grace).map_err(|source| self.impossible(source))?;
        self.ends.push(Reverse((live.end, victim)));
        Ok(false)
    }

    /// Releases a job's nodes now, and either finishes or requeues the job.
    pub(super) fn release(&mut self, job: JobId, live: Live) -> Result<(), ReplayError> {
        let now = self.now;
        self.note_service_eviction(job, live);
        let saved = self.close_attempt(job, live, FailureCause::Other, false);
        self.live.remove(&job);
        let progress = self.progress.remove(&job);
        let Some(&Span { start, outcome, preempted_at, .. }) = self.spans.get(live.span) else {
            return Err(self.impossible(ClusterError::NotRunning { job }));
        };
        let requeues = live.is_suspended
            || live.preempted == Some(PreemptMode::Requeue)
                && self.cluster.running_job(job).is_some_and(|running| !running.spec.terms.no_requeue);
        if !requeues {
            let outcome = if live.preempted.is_some() { Outcome::Preempted } else { outcome };
            return self.cluster.finish(job, outcome).map(drop).map_err(|source| self.impossible(source));
        }
        self.suspended.extend(live.is_suspended.then_some(live.span));
        let rules = self.policy().preempt.clone().unwrap_or_default();
        if let Some(planned) = self.index.get(&job).and_then(|&place| self.jobs.get_mut(place)) {
            if saved > planned.checkpoint {
                self.saved_by_victims.push((live.span, saved - planned.checkpoint));
            }
            planned.checkpoint = saved;
            planned.is_suspended = live.is_suspended;
            planned.timer = progress.filter(|_| live.is_suspended).map(|progress| progress.timer_at(now));
            let kept = if live.is_suspended { ALL } else { rules.checkpoint };
            planned.time_used += kept.of(preempted_at.unwrap_or(now).since(start));
        }
        match self.policy().discipline {
            Discipline::Custom => {
                self.cluster
                    .requeue_anew(job, now, SimTime::ZERO)
                    .map_err(|source| self.impossible(source))?;
                self.cluster.set_saved(job, saved);
            }
            discipline if discipline.queue_kind().is_some() => self.requeue_evicted(job)?,
            _ => self.requeue_after(job, rules.requeue_delay)?,
        }
        self.cluster.add_attained(job, now.since(start));
        Ok(())
    }

    /// Slurm counts a requeued job as submitted now, or a second later if it was submitted in this very second.
    fn requeue_after(&mut self, job: JobId, delay: SimDuration) -> Result<(), ReplayError> {
        let now = self.now;
        let submitted = match self.cluster.running_job(job) {
            Some(running) if running.submitted == now => now + SECOND,
            _ => now,
        };
        self.cluster
            .requeue_anew(job, submitted, now + delay + SECOND)
            .map_err(|source| self.impossible(source))
    }
}
