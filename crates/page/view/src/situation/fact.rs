//! The facts that a caption can state.

use std::sync::Arc;

use switchyard_fabric::{Part, Traffic};
use switchyard_model::{JobId, NodeId, ReplicaId};
use switchyard_sim::Violation;
use switchyard_sim::faults::Fault;

use super::{Stage, Victim};
use crate::inference::Status;
use crate::log_conflict::LogConflict;
use crate::summary::RunSummary;

#[derive(Clone, Debug)]
pub(crate) enum Fact {
    ShowsBaseline,
    Finished(Box<RunSummary>),
    RunsTwice {
        job: JobId,
        old: NodeId,
        new: NodeId,
    },
    Violated(Violation),

    NoQuorum,
    NoHeartbeats,
    Voting,
    Elected(ReplicaId),
    /// The leader has a quorum, although other replicas are down or cut off.
    QuorumKept,
    LogsDiffer,
    EntryReplaced(LogConflict),

    /// Nodes are in trouble, but no job is recovering from that.
    Nodes(Trouble),
    /// These jobs are all at the same stage. The trouble is what interrupted any of them, if it persists.
    Recovering(Stage, Vec<Victim>, Option<Trouble>),
    Aborted(Part, Vec<Victim>),
    Slowed(Part, JobId, Box<Traffic>),
    Active(Fault),

    Backfill(bool),
    /// Backfill is off, and the first pending job holds up the others.
    Blocked,
    /// The job is running in the gap.
    Backfilled(JobId),
    Reclaim(bool),
    Policy(Arc<str>),
    Script,
    Evicted {
        victim: JobId,
        by: JobId,
        cause: switchyard_queues::Cause,
    },
    EvictionLoop(Vec<JobId>),
    /// A service has fewer model replicas ready than it needs.
    Shortfall(Box<Status>),

    /// The last action has made a difference to the queue.
    Compared,
    /// The last action repaired a fault after jobs had lost work.
    RepairedLate,
    /// The last action has no other consequence to report.
    Done,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trouble {
    Down,
    CutOff,
}

impl Fact {
    /// Whether it reports a fault or the recovery from one.
    pub(crate) const fn is_fault(&self) -> bool {
        matches!(
            self,
            Fact::NoQuorum
                | Fact::NoHeartbeats
                | Fact::Voting
                | Fact::Elected(_)
                | Fact::QuorumKept
                | Fact::Nodes(_)
                | Fact::Recovering(..)
                | Fact::Aborted(..)
                | Fact::Slowed(..)
                | Fact::RepairedLate
        )
    }
}
