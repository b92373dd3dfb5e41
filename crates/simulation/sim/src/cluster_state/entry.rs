//! The entries of the replicated log. Add new variants at the end, because the log and the digest identify them by
//! position.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{
    AdvanceReservation, GpuFault, GpuFaults, JobId, JobSpec, NodeId, Outcome, Placement, SimDuration, SimTime,
};
use switchyard_queues::{Admission, Queues};
use switchyard_scheduler::{BoundPod, StateChange};

use super::{Eviction, NodeReason, NodeState, Order, Preempted, queues_as_text};

/// What a client asks of the control plane.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Op {
    /// Submit this job.
    Submit(Arc<JobSpec>),
    /// Switch backfill on or off.
    SetBackfill(bool),
    /// Schedule by the policy of this name.
    SetPolicy(Arc<str>),
    /// Carry out an operator's order.
    Order {
        order: Order,
        /// When the order was given.
        at: SimTime,
    },
    /// The leader logs this in place of [`Op::Submit`] when it can't save the job's script, which rejects the job.
    Unsaved(JobId),
    /// Set the time limits of those of these jobs that are still pending.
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

/// A client request. `session` and `seq` identify it, so that a retry can be recognized.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Request {
    /// The client's session.
    pub session: u64,
    /// The request's sequence number within the session, starting at 1.
    pub seq: u64,
    /// The requested operation.
    pub op: Op,
}

/// The reply to a client request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    /// The request was committed.
    Accepted,
    /// A job with this ID already exists.
    DuplicateJob,
    /// There is no policy of this name.
    NoSuchPolicy,
    /// The cluster state rejected the order with an `OrderError`.
    NotPossible,
    /// The job's script couldn't be saved because of an I/O error, so the job wasn't accepted.
    NotSaved,
}

/// The evidence for changing a node's state or requeuing a job. Silence alone never justifies a requeue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Evidence {
    /// The node reported.
    Report,
    /// The node has been silent. This is enough to mark it suspect, but not down.
    Silence {
        /// When its last report came in, or when this leader began to listen.
        since: SimTime,
    },
    /// The node's lease must have expired, so its agent has stopped its jobs.
    LeaseEnded {
        /// The end of the last lease that it can hold.
        at: SimTime,
    },
    /// The node came back as a new incarnation, which starts without jobs.
    NewIncarnation {
        /// The new incarnation.
        incarnation: u32,
    },
    /// The node reported that the process died with one of its GPUs.
    DeadGpu {
        /// The GPU's index in the node, starting at 0.
        slot: u32,
        /// The GPU's fault.
        fault: GpuFault,
    },
}

/// The reason that a running job is requeued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Cause {
    /// One of the job's nodes was lost.
    Lost {
        node: NodeId,
        /// The evidence for the loss.
        evidence: Evidence,
    },
    /// The operator ordered it.
    Ordered,
    /// The job was preempted.
    Preempted,
}

/// An entry in the replicated log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Entry {
    /// A client's request.
    Request(Request),
    /// The leader's scheduler starts a job.
    Start {
        job: JobId,
        /// The attempt number, starting at 1.
        attempt: u32,
        placement: Placement,
        /// When this was decided.
        at: SimTime,
        /// Whether the job was backfilled.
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
        /// The number of the attempt that ended.
        attempt: u32,
        cause: Cause,
        /// When this was decided.
        at: SimTime,
    },
    /// A node changes its state.
    Node {
        node: NodeId,
        /// The node's incarnation, which increases each time that it restarts or fences itself.
        incarnation: u32,
        /// Its state from now on.
        state: NodeState,
        /// See [`Evidence`].
        evidence: Evidence,
        /// When this was decided.
        at: SimTime,
    },
    /// A node reported its complete set of failed GPUs. No job starts on them.
    Gpus {
        node: NodeId,
        /// The incarnation that sent the report.
        incarnation: u32,
        /// The faults of the node's GPUs.
        faults: GpuFaults,
        /// When this was decided.
        at: SimTime,
    },
    /// A running job is preempted. It holds its nodes until all its parts have ended.
    Preempt { job: JobId, attempt: u32, terms: Preempted },
    /// Under Kubernetes, sets which pods of a pending job are bound. They are released before the job starts.
    Bind {
        job: JobId,
        pods: Vec<BoundPod>,
        /// When this was decided.
        at: SimTime,
    },
    /// Kueue grants quota to a job. The job holds it until this attempt ends or the quota is revoked.
    Admit {
        job: JobId,
        /// The number of the attempt that gets the quota, starting at 1.
        attempt: u32,
        admission: Admission,
        /// When this was decided.
        at: SimTime,
    },
    /// A job no longer holds quota.
    Revoke {
        job: JobId,
        /// Why the job was evicted. `None` if it lost its quota otherwise, such as by a hold or a policy change.
        eviction: Option<Eviction>,
    },
    /// A pass changed nothing but the scheduler's own state, such as its reservations. Any entry carries that change.
    Plan,
}

impl Entry {
    /// Encodes the entry for the Raft log.
    pub fn encode(&self) -> Option<Arc<[u8]>> {
        self.encode_with(None)
    }

    /// Encodes the entry, followed by what has changed in the scheduler's state since the previous one.
    pub(crate) fn encode_with(&self, change: Option<&StateChange>) -> Option<Arc<[u8]>> {
        let mut data = postcard::to_vec(self).ok()?;
        if let Some(change) = change {
            data.extend(postcard::to_vec(change).ok()?);
        }
        Some(data.into())
    }

    /// Decodes an entry from the Raft log.
    pub fn decode(data: &[u8]) -> Option<Entry> {
        postcard::from_bytes(data).ok()
    }

    /// Decodes what [`encode_with`](Self::encode_with) writes.
    pub(crate) fn decode_with_change(data: &[u8]) -> Option<(Entry, Option<StateChange>)> {
        let (entry, rest) = postcard::take_from_bytes(data).ok()?;
        Some((entry, if rest.is_empty() { None } else { Some(postcard::from_bytes(rest).ok()?) }))
    }
}
