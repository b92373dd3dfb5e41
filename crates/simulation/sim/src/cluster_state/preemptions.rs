//! Preemptions in the cluster state, with everything that a new leader needs to complete one.

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, JobSpec, PerMille, PreemptMode, SimDuration, SimTime};
use switchyard_scheduler::Preempt;

use super::{Applied, ClusterState, JobRecord, JobState};
use crate::wire::Allowance;

/// Slurm's controller works in whole seconds.
const SECOND: SimDuration = SimDuration::from_secs(1);

/// Marks the terms of a suspension, because a new field would change the digests of stored runs. It counts as all of the work.
const SUSPENSION: PerMille = PerMille(u16::MAX);

/// The terms on which an attempt is preempted. They still apply if the policy changes in the meantime.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Preempted {
    /// The preempting job. `None` if the preemption happened before the run began. It is the victim itself if a
    /// custom scheduler has preempted it, so read it with [`preemptor`](Self::preemptor).
    pub by: Option<JobId>,
    /// When it was decided.
    pub at: SimTime,
    /// The end of the grace time.
    pub until: SimTime,
    /// How long the job is ineligible after it is requeued. `None` if it is canceled instead.
    pub requeue_delay: Option<SimDuration>,
    /// The fraction of the job's work that is kept.
    pub checkpoint: PerMille,
}

/// What preempted a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Preemptor {
    /// Another job, which needs its resources.
    Job(JobId),
    /// A custom scheduler.
    Scheduler,
    /// The preemption happened before the run began.
    Unknown,
}

impl Preempted {
    pub(crate) fn new(
        victim: &JobSpec,
        mode: PreemptMode,
        rules: &Preempt,
        at: SimTime,
        until: SimTime,
    ) -> Self {
        let requeues = mode == PreemptMode::Requeue && !victim.terms.no_requeue;
        Preempted {
            by: None,
            at,
            until,
            requeue_delay: requeues.then_some(rules.requeue_delay),
            checkpoint: rules.checkpoint,
        }
    }

    /// The terms of a custom scheduler's preemption, after which the job can start again at once.
    pub(crate) const fn by_custom_scheduler(self, victim: JobId, is_suspension: bool) -> Self {
        let returns = is_suspension || self.requeue_delay.is_some();
        Preempted {
            by: Some(victim),
            requeue_delay: if returns { Some(SimDuration::ZERO) } else { None },
            checkpoint: if is_suspension { SUSPENSION } else { self.checkpoint },
            ..self
        }
    }

    /// What preempted `victim`, the job that these terms apply to.
    pub fn preemptor(&self, victim: JobId) -> Preemptor {
        self.by.map_or(Preemptor::Unknown, |by| {
            if by == victim { Preemptor::Scheduler } else { Preemptor::Job(by) }
        })
    }

    /// Whether a custom scheduler has suspended the job, so that it keeps all of its work and needs no restart.
    pub fn is_suspension(&self) -> bool {
        self.checkpoint == SUSPENSION
    }

    /// What becomes of the job.
    pub const fn mode(&self) -> PreemptMode {
        if self.requeue_delay.is_some() { PreemptMode::Requeue } else { PreemptMode::Cancel }
    }
}

/// How a preempted job went back to the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Requeued {
    /// The attempt that was preempted.
    pub attempt: u32,
    /// Its new submit time.
    pub submitted: SimTime,
    /// The earliest time at which the job may start again, or zero if there is no delay.
    pub not_before: SimTime,
    /// The time that all its attempts spent on work that checkpoints saved.
    pub kept: SimDuration,
}

impl ClusterState {
    /// The terms of this attempt's preemption, if it was preempted.
    pub fn preemption(&self, job: JobId, attempt: u32) -> Option<&Preempted> {
        self.extras.preemptions.get(&(job, attempt)).map(|(terms, _)| terms)
    }

    /// Whether a custom scheduler has preempted this attempt.
    pub(crate) fn is_custom_preemption(&self, job: JobId, attempt: u32) -> bool {
        self.preemption(job, attempt).is_some_and(|terms| terms.preemptor(job) == Preemptor::Scheduler)
    }

    /// Whether this attempt was requeued after a suspension.
    pub(crate) fn was_suspended(&self, job: JobId, attempt: u32) -> bool {
        let preemption = self.extras.preemptions.get(&(job, attempt));
        preemption.is_some_and(|(terms, requeued)| terms.is_suspension() && requeued.is_some())
    }

    /// Whether an attempt begins with a restart.
    pub(crate) fn needs_restart(&self, job: JobId, attempt: u32) -> bool {
        attempt > 1 && !self.was_suspended(job, attempt - 1)
    }

    /// The job's last return to the queue after a preemption.
    pub(crate) fn requeued(&self, job: JobId) -> Option<Requeued> {
        let attempts = 1..=self.job(job)?.attempt;
        attempts.rev().find_map(|attempt| self.extras.preemptions.get(&(job, attempt))?.1)
    }

    /// The time that the job has spent on work that checkpoints saved. At the nominal rate, the job is that much shorter.
    pub fn checkpointed(&self, job: JobId) -> SimDuration {
        self.requeued(job).map_or(SimDuration::ZERO, |requeued| requeued.kept)
    }

    /// The limit that the nodes of a running job enforce. Checkpointed work counts towards it.
    pub(crate) fn limit_on_nodes(&self, record: &JobRecord) -> SimDuration {
        let JobSpec { id, limit, .. } = *record.spec;
        let graced = |terms: &Preempted| terms.until.since(record.started_at) + self.checkpointed(id);
        self.preemption(id, record.attempt).map_or(limit, graced).min(limit)
    }

    /// The limit that a job's nodes enforce in a run with hardware or reliability settings.
    pub(crate) fn allowance(&self, record: &JobRecord) -> Allowance {
        let terms = self.preemption(record.spec.id, record.attempt);
        Allowance { work: record.spec.limit, grace: terms.map(|terms| terms.until.since(record.started_at)) }
    }

    pub(super) fn apply_preempt(&mut self, job: JobId, attempt: u32, terms: Preempted) -> Applied {
        if self.job(job).is_none_or(|record| record.state != JobState::Running || record.attempt != attempt) {
            return Applied::Stale;
        }
        // A new leader may choose the same victim; its grace time does not begin again.
        if self.preemption(job, attempt).is_some() {
            return Applied::Duplicate;
        }
        self.extras.preemptions.insert((job, attempt), (terms, None));
        Applied::Done
    }

    /// Records the requeue of a preempted attempt. Under Kueue, Volcano and KAI, the job `keeps_place` in the queue.
    /// Otherwise, it counts as submitted again.
    pub(super) fn note_requeue(&mut self, job: JobId, attempt: u32, at: SimTime, keeps_place: bool) {
        let (Some(record), Some(&terms)) = (self.job(job), self.preemption(job, attempt)) else { return };
        let submitted = self.requeued(job).map_or(record.spec.submit, |before| before.submitted);
        let delay = terms.requeue_delay.unwrap_or_default();
        let after_delay = at + delay + SECOND;
        let (submitted, not_before) = match keeps_place {
            _ if terms.preemptor(job) == Preemptor::Scheduler => (at, SimTime::ZERO),
            true => (submitted, if delay.is_zero() { SimTime::ZERO } else { after_delay }),
            false => (if submitted == at { at + SECOND } else { at }, after_delay),
        };
        let kept = self.checkpointed(job) + terms.checkpoint.of(terms.at.since(record.started_at));
        self.extras
            .preemptions
            .insert((job, attempt), (terms, Some(Requeued { attempt, submitted, not_before, kept })));
    }
}
