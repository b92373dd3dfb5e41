//! The entries of the replicated log. New variants go last: the log and the digest know them by their places.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    AdvanceReservation, GpuFault, GpuFaults, JobId, JobSpec, NodeId, Outcome, Placement, SimDuration, SimTime,
};
use switchyard_queues::{Admission, Queues};
use switchyard_scheduler::BoundPod;

use super::{Eviction, NodeReason, NodeState, Order, Preempted, queues_as_text};

/// What a client asks of the control plane.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Op {
    /// Take this job.
    Submit(Arc<JobSpec>),
    /// Switch backfill on or off.
    SetBackfill(bool),
    /// Schedule by the policy of this name.
    SetPolicy(Arc<str>),
    /// Do something about one job or node.
    Order {
        order: Order,
        /// When it was asked.
        at: SimTime,
    },
    /// From the leader, in place of [`Op::Submit`]: it could not save the script of this job, and refuses it.
    Unsaved(JobId),
    /// Give these time limits to those of these jobs that still wait.
    SetLimits(Vec<(JobId, SimDuration)>),
    /// Take this node out of service, and note why.
    Drain { node: NodeId, reason: NodeReason },
    /// Add this advance reservation to the site.
    CreateReservation(Box<AdvanceReservation>),
    /// Remove the advance reservation with this name.
    DeleteReservation(Arc<str>),
    /// Replace the queues of Kueue, Volcano and KAI.
    SetQueues(#[serde(with = "queues_as_text")] Arc<Queues>),
    /// Turn reclaim on or off in all queues.
    SetReclaim(bool),
}

/// A request with its name: `seq` counts up within a session, so that a retry is known for what it is.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// Who asks.
    pub session: u64,
    /// Its how-manieth request this is, from 1.
    pub seq: u64,
    /// What is asked.
    pub op: Op,
}

/// What a client is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// It is in the cluster state for good.
    Accepted,
    /// There is a job with this number already.
    DuplicateJob,
    /// There is no policy of this name.
    NoSuchPolicy,
    /// The cluster state has an [`OrderError`].
    NotPossible,
    /// An I/O error: the script could not be saved, and the job has no number.
    NotSaved,
}

/// Why a node's state is changed, or a job requeued: silence alone is never enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Evidence {
    /// The node reported.
    Report,
    /// Nothing was heard since then. Good for suspicion, not for more.
    Silence {
        /// When its last report came in, or when this leader began to listen.
        since: SimTime,
    },
    /// Its lease must have ended: an agent stops its jobs by then at the latest.
    LeaseEnded {
        /// The end of the last lease that it can hold.
        at: SimTime,
    },
    /// It came back as a new incarnation, which starts without jobs.
    NewIncarnation {
        /// The new incarnation.
        incarnation: u32,
    },
    /// The node reported that the process died with one of its GPUs.
    DeadGpu {
        /// The GPU's place in the node.
        slot: u32,
        /// What befell it.
        fault: GpuFault,
    },
}

/// Why a job that runs goes back to the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Cause {
    /// A node under it was lost.
    Lost {
        node: NodeId,
        /// How that is known.
        evidence: Evidence,
    },
    /// The operator ordered it.
    Ordered,
    /// It had to make room for another job.
    Preempted,
}

/// One line of the replicated log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Entry {
    /// A client's request.
    Request(Request),
    /// The leader's scheduler starts a job.
    Start {
        job: JobId,
        /// Its how-manieth attempt, from 1.
        attempt: u32,
        placement: Placement,
        /// When this was decided.
        at: SimTime,
        /// Whether it passed a job that waits before it.
        backfilled: bool,
    },
    /// All parts of a job have ended.
    Finish {
        job: JobId,
        attempt: u32,
        /// How it ended.
        outcome: Outcome,
        /// When its last part ended.
        at: SimTime,
    },
    /// A running job goes back to the queue.
    Requeue {
        job: JobId,
        /// The attempt that is over.
        attempt: u32,
        cause: Cause,
        /// When this was decided.
        at: SimTime,
    },
    /// A node changes its state.
    Node {
        node: NodeId,
        /// The life that this is about: a node's restarts and self-fencings are counted.
        incarnation: u32,
        /// Its state from now on.
        state: NodeState,
        /// See [`Evidence`].
        evidence: Evidence,
        /// When this was decided.
        at: SimTime,
    },
    /// Just these GPUs of a node are broken, as it reported: nobody starts on them.
    Gpus {
        node: NodeId,
        /// The life in which it reported.
        incarnation: u32,
        /// What is wrong with them.
        faults: GpuFaults,
        /// When this was decided.
        at: SimTime,
    },
    /// A running job has to make room. It holds its nodes until all its parts have ended.
    Preempt { job: JobId, attempt: u32, terms: Preempted },
    /// Under Kubernetes, just these pods of a waiting job are bound. They are given back before it starts.
    Bind {
        job: JobId,
        pods: Vec<BoundPod>,
        /// When this was decided.
        at: SimTime,
    },
    /// Kueue grants quota to a job. The job holds it until this attempt ends or the quota is revoked.
    Admit {
        job: JobId,
        /// The attempt that it is for, starting at 1.
        attempt: u32,
        admission: Admission,
        /// When this was decided.
        at: SimTime,
    },
    /// A job no longer holds quota.
    Revoke {
        job: JobId,
        /// `None` if it wasn't evicted: for example, it was put on hold or the policy changed.
        eviction: Option<Eviction>,
    },
}

impl Entry {
    /// As bytes for the log.
    pub fn encode(&self) -> Option<Arc<[u8]>> {
        postcard::to_stdvec(self).ok().map(Into::into)
    }

    /// From the bytes of the log.
    pub fn decode(data: &[u8]) -> Option<Entry> {
        postcard::from_bytes(data).ok()
    }
}
