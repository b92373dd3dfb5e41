//! What happened, as an onlooker would tell it: a closed list.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{FailureCause, GpuFaults, GpuSet, JobId, NodeId, Outcome, ReplicaId, SimTime};
use switchyard_raft::Term;

use crate::cluster_state::{Cause, Eviction, Order, Preempted};
use crate::command::Command;
use crate::disk::{Damage, WriteError};
use crate::operations::Finding;

/// Something worth telling.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Event {
    /// Someone from outside did this.
    Intervened(Command),
    /// A replica won an election.
    LeaderElected { replica: ReplicaId, term: Term },
    /// A leader gave up: it lost touch with the majority, or another one took over.
    LeaderStoodDown { replica: ReplicaId, term: Term },
    /// Other replicas take part from now on.
    Regrouped {
        /// Those whose votes count.
        voters: Vec<ReplicaId>,
        /// Those that are catching up.
        learners: Vec<ReplicaId>,
    },
    /// A replica answered the operator's question.
    Answered {
        replica: ReplicaId,
        /// How many jobs it has accepted.
        accepted: u32,
        /// The last one.
        newest: Option<JobId>,
    },
    /// A replica's process stopped because it can't write any more.
    DiskFailed {
        /// Whose disk.
        replica: ReplicaId,
        /// What it was told.
        error: WriteError,
    },
    /// A replica cut off the end of its log: a write that was under way when power was lost, and never acknowledged.
    TornTailCut {
        replica: ReplicaId,
        /// How much.
        bytes: u64,
    },
    /// A replica can't trust its disk, and stays down.
    DiskDistrusted {
        replica: ReplicaId,
        /// What it found.
        damage: Damage,
    },
    /// A job is in the cluster state for good.
    JobAccepted(JobId),
    /// The control plane decided to start a job.
    JobPlaced {
        job: JobId,
        /// Its how-manieth attempt.
        attempt: u32,
        /// Whether it passed a job that waits before it.
        backfilled: bool,
    },
    /// A job has ended on all its nodes, and that is in the cluster state.
    JobFinished { job: JobId, outcome: Outcome },
    /// A job goes back to the queue.
    JobRequeued {
        job: JobId,
        /// The attempt that is over.
        attempt: u32,
        cause: Cause,
    },
    /// A node's agent could not renew its lease and stopped everything.
    NodeFencedItself {
        node: NodeId,
        /// How many jobs it stopped.
        stopped: u32,
    },
    /// The control plane takes reports from a node again, or for the first time.
    NodeUp(NodeId),
    /// A node was silent for a while.
    NodeSuspect(NodeId),
    /// A node's lease has ended.
    NodeDown(NodeId),
    /// GPUs of a node broke or came back, and the control plane knows it.
    GpusChanged {
        node: NodeId,
        /// Those that broke, with their faults.
        broke: GpuFaults,
        /// Those that work again.
        mended: GpuSet,
    },
    /// The operator's order about one job or node is in the cluster state for good.
    Ordered(Order),
    /// Backfill is on or off from now on.
    BackfillSet(bool),
    /// Jobs are scheduled by the policy of this name from now on.
    PolicySet(Arc<str>),
    /// The leader can't reach the accounting: records wait from now on.
    AccountingSilent,
    /// What had to wait is in the accounting's database.
    AccountingCaughtUp {
        /// How many records.
        records: u32,
    },
    /// The user who submitted this job was told of an I/O error; it isn't in the cluster state.
    SubmissionRefused(JobId),
    /// A running job has to make room for another.
    JobPreempted { job: JobId, attempt: u32, terms: Preempted },
    /// Under Kubernetes, more pods of a job are bound, and wait for the others.
    PodsBound {
        job: JobId,
        /// How many are bound now.
        pods: u32,
    },
    /// A daemon has found something.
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
    /// Whether people find their way in the story by it: what was done from outside, and who leads. There are few of these.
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

/// An event and its moment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Record {
    /// When.
    pub at: SimTime,
    /// What.
    pub event: Event,
}
