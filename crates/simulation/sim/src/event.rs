//! The events that a run records for its event log.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{FailureCause, GpuFaults, GpuSet, JobId, NodeId, Outcome, ReplicaId, SimTime};
use switchyard_raft::Term;

use crate::cluster_state::{Cause, Eviction, Order, Preempted};
use crate::command::Command;
use crate::disk::{Damage, WriteError};
use crate::operations::Finding;

/// An event in a run's event log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Event {
    /// An external command was applied.
    Intervened(Command),
    /// A replica won an election.
    LeaderElected { replica: ReplicaId, term: Term },
    /// A leader stepped down, because it lost contact with a quorum or another leader took over.
    LeaderStoodDown { replica: ReplicaId, term: Term },
    /// The control plane's membership changed.
    Regrouped {
        /// The voting members.
        voters: Vec<ReplicaId>,
        /// The non-voting members, which are catching up.
        learners: Vec<ReplicaId>,
    },
    /// A replica answered the operator's question.
    Answered {
        replica: ReplicaId,
        /// How many jobs it has accepted.
        accepted: u32,
        /// The job that was accepted last.
        newest: Option<JobId>,
    },
    /// A replica's process stopped because it can't write any more.
    DiskFailed {
        /// The replica whose disk failed.
        replica: ReplicaId,
        /// The write error.
        error: WriteError,
    },
    /// A replica truncated a torn write from the end of its log. The write was in progress at a power loss, and was
    /// never acknowledged.
    TornTailCut {
        replica: ReplicaId,
        /// The number of bytes removed.
        bytes: u64,
    },
    /// A replica found damage on its disk, and stays down.
    DiskDistrusted {
        replica: ReplicaId,
        /// What it found.
        damage: Damage,
    },
    /// A job's submission was committed.
    JobAccepted(JobId),
    /// The control plane decided to start a job.
    JobPlaced {
        job: JobId,
        /// The attempt number, starting at 1.
        attempt: u32,
        /// Whether the job was backfilled.
        backfilled: bool,
    },
    /// A job ended on all its nodes, and its end was committed.
    JobFinished { job: JobId, outcome: Outcome },
    /// The job is requeued.
    JobRequeued {
        job: JobId,
        /// The number of the attempt that ended.
        attempt: u32,
        cause: Cause,
    },
    /// A node's agent could not renew its lease and stopped everything.
    NodeFencedItself {
        node: NodeId,
        /// How many jobs it stopped.
        stopped: u32,
    },
    /// The control plane marked a node as up.
    NodeUp(NodeId),
    /// A node was silent for a while.
    NodeSuspect(NodeId),
    /// A node's lease has ended.
    NodeDown(NodeId),
    /// The control plane learned that GPUs of a node failed or recovered.
    GpusChanged {
        node: NodeId,
        /// The GPUs that failed, with their faults.
        broke: GpuFaults,
        /// The GPUs that recovered.
        mended: GpuSet,
    },
    /// An operator's order was committed.
    Ordered(Order),
    /// Backfill is on or off from now on.
    BackfillSet(bool),
    /// Jobs are scheduled by the policy of this name from now on.
    PolicySet(Arc<str>),
    /// The leader can't reach accounting, so records start to queue.
    AccountingSilent,
    /// The queued records were written to the accounting database.
    AccountingCaughtUp {
        /// The number of records written.
        records: u32,
    },
    /// A submission was rejected with an I/O error, so the job isn't in the cluster state.
    SubmissionRefused(JobId),
    /// A running job was preempted.
    JobPreempted { job: JobId, attempt: u32, terms: Preempted },
    /// Under Kubernetes, more pods of a job are bound, and wait for the others.
    PodsBound {
        job: JobId,
        /// The number of the job's pods that are now bound.
        pods: u32,
    },
    /// A daemon reported a finding.
    Found(Finding),
    /// A node has failed, at random or as the fault trace says. The control plane does not know yet.
    NodeFailed { node: NodeId, cause: FailureCause },
    /// A node that had failed is repaired.
    NodeRepaired(NodeId),
    /// Kueue has granted quota to a pending job.
    JobAdmitted(JobId),
    /// Kueue has evicted a job that held quota but had not started.
    AdmissionRevoked { job: JobId, eviction: Eviction },
    /// These jobs keep evicting each other.
    EvictionLoop(Vec<JobId>),
    /// The queues were replaced.
    QueuesSet,
    /// Reclaim is on or off from now on.
    ReclaimSet(bool),
}

impl Event {
    /// Whether this is one of the few events that mark the timeline: external commands and changes of leadership.
    pub const fn is_landmark(&self) -> bool {
        matches!(
            self,
            Event::Intervened(_)
                | Event::LeaderElected { .. }
                | Event::LeaderStoodDown { .. }
                | Event::BackfillSet(_)
                | Event::PolicySet(_)
                | Event::QueuesSet
                | Event::ReclaimSet(_)
        )
    }
}

/// An event with its time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Record {
    /// When the event happened.
    pub at: SimTime,
    /// The event that happened.
    pub event: Event,
}
