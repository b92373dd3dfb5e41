//! What a scheduling pass decides.

use switchyard_model::{JobId, NodeId, Placement, PreemptMode, SimDuration, SimTime};

use crate::{PassingBy, Reason};

/// The outcome of one scheduling pass.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Plan {
    /// The jobs to start now, in the order in which they were chosen.
    pub starts: Vec<Start>,
    /// The running jobs to preempt, in the order in which they were chosen.
    pub preemptions: Vec<Preemption>,
    /// The reservations of pending jobs, in queue order. Under EASY, only the first job in the queue has one.
    pub reservations: Vec<Reservation>,
    /// The reason that each remaining job stays pending, in queue order.
    pub waiting: Vec<Waiting>,
}

impl Plan {
    /// The reservation of the first pending job in the queue.
    pub fn head_reservation(&self) -> Option<&Reservation> {
        self.reservations.first()
    }

    /// A plan that won't be carried out, so the jobs that it would start are waiting for the next pass.
    #[must_use]
    pub fn without_starts(self) -> Plan {
        let reason = || Reason::NotReached { passing: PassingBy::Cycle };
        let ready =
            self.starts.iter().map(|start| Waiting { job: start.job, reason: reason(), expected: None });
        Plan {
            reservations: self.reservations,
            waiting: ready.chain(self.waiting).collect(),
            ..Plan::default()
        }
    }
}

/// A job to start now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Start {
    /// The job.
    pub job: JobId,
    /// The nodes and GPUs allocated to the job.
    pub placement: Placement,
    /// Whether the job starts before one that is ahead of it in the queue.
    pub backfilled: bool,
}

/// A decision to preempt a running job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Preemption {
    /// The job to preempt.
    pub victim: JobId,
    /// The pending job that needs the victim's resources. A custom scheduler doesn't name one, so this is then the victim itself.
    pub by: JobId,
    /// What happens to the victim, such as being requeued or canceled.
    pub mode: PreemptMode,
    /// How long the victim may keep running.
    pub grace: SimDuration,
}

/// A planned start for a pending job, which backfill must not delay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reservation {
    /// The job.
    pub job: JobId,
    /// When the job fits if all jobs before it run to their time limits. For the first job in the queue, this is the
    /// shadow time.
    pub at: SimTime,
    /// The reserved nodes. It is empty if any nodes that are free at that time will do.
    pub nodes: Vec<NodeId>,
    /// The running jobs on the reserved nodes that have to end first.
    pub waits_for: Vec<JobId>,
}

impl Reservation {
    /// A reservation with only a time, for a plan without pending reasons.
    pub(crate) const fn bare(job: JobId, at: SimTime) -> Reservation {
        Reservation { job, at, nodes: Vec::new(), waits_for: Vec::new() }
    }
}

/// A job that stays pending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// The job.
    pub job: JobId,
    /// Why the job is pending.
    pub reason: Reason,
    /// The expected start, if all jobs run to their time limits and no new ones arrive. `None` if no known event lets
    /// the job start, or if it is too far back in the queue to estimate.
    pub expected: Option<SimTime>,
}
