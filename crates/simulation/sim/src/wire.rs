//! The messages of the simulated network.

use std::sync::Arc;

use switchyard_model::{
    GpuFault, GpuFaults, JobId, NodeId, NodeShare, Outcome, Progress, ReplicaId, SimDuration, SimTime,
};
use switchyard_raft::{ReadMode, Term};

use crate::cluster_state::{Reply, Request};

/// A message between two endpoints.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Wire {
    /// Between replicas.
    Raft(switchyard_raft::Message),
    /// From the login host: a request.
    Request(Request),
    /// To the login host: what became of request `seq`.
    Reply { seq: u64, reply: Reply },
    /// To the login host or a node: ask someone else.
    NotLeader { leader: Option<ReplicaId> },
    /// From the login host to any replica: how many jobs have you accepted, and which was the last?
    Ask { question: u64, by: ReadMode },
    /// To the login host: the reply to `Ask`.
    Answer { question: u64, accepted: u32, newest: Option<JobId> },
    /// To a replica's host: format the disk and start this generation, unless it has already started.
    Join { life: u32 },
    /// From a new leader to every node: report to me.
    Greeting { term: Term },
    /// From a node: a heartbeat with its current state.
    Report(Report),
    /// To a node: its report was heard.
    ReportAck(ReportAck),
    /// To a node: run your part of this job.
    Launch(LaunchOrder),
    /// To a node: stop your part of this job, and never start it.
    Kill { part: AttemptId },
    /// From a node: that part does not run here and never will again. It may have died with a GPU.
    Stopped { node: NodeId, part: AttemptId, with: Option<DeadGpu> },
    /// From a node: that part has ended.
    Ended { node: NodeId, part: AttemptId, outcome: Outcome, at: SimTime },
    /// To a node: the end of that part is in the cluster state; forget it.
    EndHeard { part: AttemptId },
}

/// The order to run a part of a job. It is given again when the time limit changes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LaunchOrder {
    pub part: AttemptId,
    /// The node incarnation that the order is for. An agent in another incarnation ignores it.
    pub incarnation: u32,
    pub share: NodeShare,
    pub limit: SimDuration,
    /// The time that earlier attempts spent on saved work. It counts toward the limit, and at the nominal rate it is the checkpoint.
    pub kept: SimDuration,
    /// Replaces `limit` and `kept` in a run with hardware or reliability settings.
    pub allowance: Allowance,
    /// The revision of the cluster state that has this limit. Needed because orders can arrive out of order.
    pub revision: u64,
}

/// A time limit that counts work, so that checkpoint writes, restarts and slow hardware don't use it up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Allowance {
    /// The job is stopped when it has done this much work over all its attempts.
    pub work: SimDuration,
    /// If it is being preempted, how long after its start it must stop.
    pub grace: Option<SimDuration>,
}

impl Allowance {
    /// When an attempt that started at `since` is stopped, if its rate stays as it is.
    pub(crate) fn deadline(self, progress: &Progress, since: SimTime) -> SimTime {
        progress.reaches(self.work).min(self.grace.map_or(SimTime::MAX, |grace| since + grace))
    }
}

/// A GPU whose fault killed a part of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DeadGpu {
    /// Its index in the node.
    pub slot: u32,
    pub fault: GpuFault,
}

/// One attempt of a job, as a node knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AttemptId {
    pub job: JobId,
    pub attempt: u32,
}

/// What a leader answers to a report.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ReportAck {
    pub incarnation: u32,
    /// When the report was sent, which is when a granted lease starts.
    pub sent_at: SimTime,
    pub verdict: LeaseDecision,
    /// Ended parts that the node may forget.
    pub acknowledged: Vec<AttemptId>,
}

/// The leader's decision on a node's lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LeaseDecision {
    Granted,
    /// The node's new incarnation isn't in the cluster state yet.
    Wait,
    /// The cluster state has marked this incarnation as over, because its last lease expired.
    Over,
}

/// What a node tells the leader.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Report {
    pub node: NodeId,
    pub incarnation: u32,
    /// The send time by the node's clock. The lease starts here, so that a slow reply can't extend it.
    pub sent_at: SimTime,
    /// Orders reports that were sent in the same microsecond. It is 0 without modeled hardware, which keeps released digests.
    pub number: u64,
    /// The running parts, with the time limits that the node knows.
    pub running: Arc<[(AttemptId, SimDuration)]>,
    /// Ended parts whose end the leader has not confirmed yet.
    pub ended: Arc<[(AttemptId, Outcome, SimTime)]>,
    /// What is wrong with its GPUs.
    pub gpus: GpuFaults,
}

/// The kind of a message, as views show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// Log entries, with how many.
    Append(u32),
    /// A snapshot, which replaces the compacted start of the log.
    Snapshot,
    /// A leader's heartbeat.
    Heartbeat,
    /// A follower's response to the leader.
    Answer,
    /// A vote or pre-vote request.
    VoteRequest,
    /// A response that grants or denies a vote.
    Vote,
    /// A client's request.
    Request,
    /// An answer to a client.
    Reply,
    /// A node's report.
    Report,
    /// The reply to a node's report, which grants a lease.
    Lease,
    /// A start order.
    Launch,
    /// A stop order, or its confirmation.
    Stop,
    /// The end of a job's part.
    Ended,
    /// Any other control message.
    Notice,
}

impl Wire {
    /// Whether a job's start waits for this message when nothing fails. Rejections don't count, because without latency
    /// they could bounce forever.
    pub(crate) const fn carries_schedule(&self) -> bool {
        use switchyard_raft::{AppendOutcome, Body};
        match self {
            Wire::Raft(message) => matches!(
                message.body,
                Body::Append { .. } | Body::AppendReply { outcome: AppendOutcome::Accepted { .. }, .. }
            ),
            Wire::Request(_) | Wire::Reply { .. } | Wire::Launch(_) | Wire::Ended { .. } => true,
            _ => false,
        }
    }

    pub(crate) fn kind(&self) -> MessageKind {
        use switchyard_raft::Body;
        match self {
            Wire::Raft(message) => match &message.body {
                Body::Append { entries, .. } => {
                    MessageKind::Append(u32::try_from(entries.len()).unwrap_or(u32::MAX))
                }
                Body::Snapshot { .. } => MessageKind::Snapshot,
                Body::Heartbeat { .. } | Body::Confirm { .. } => MessageKind::Heartbeat,
                Body::PreVote { .. } | Body::Vote { .. } => MessageKind::VoteRequest,
                Body::PreVoteReply { .. } | Body::VoteReply { .. } => MessageKind::Vote,
                Body::AppendReply { .. } | Body::HeartbeatReply { .. } => MessageKind::Answer,
                Body::ConfirmReply { .. } | Body::ReadReply { .. } => MessageKind::Answer,
                Body::Read { .. } | Body::TimeoutNow { .. } => MessageKind::Notice,
            },
            Wire::Request(_) | Wire::Ask { .. } => MessageKind::Request,
            Wire::Reply { .. } | Wire::Answer { .. } => MessageKind::Reply,
            Wire::NotLeader { .. } | Wire::Greeting { .. } | Wire::EndHeard { .. } | Wire::Join { .. } => {
                MessageKind::Notice
            }
            Wire::Report(_) => MessageKind::Report,
            Wire::ReportAck(_) => MessageKind::Lease,
            Wire::Launch(_) => MessageKind::Launch,
            Wire::Kill { .. } | Wire::Stopped { .. } => MessageKind::Stop,
            Wire::Ended { .. } => MessageKind::Ended,
        }
    }

    /// The message's contribution to the run's digest, apart from its endpoints. It is enough to tell where two runs
    /// diverge.
    pub(crate) fn fingerprint(&self) -> [u64; 2] {
        let of = |part: &AttemptId| part.job.0 ^ u64::from(part.attempt) << 48;
        match self {
            Wire::Raft(message) => raft_fingerprint(message),
            Wire::Request(request) => [request.seq, 1],
            Wire::Reply { seq, .. } => [*seq, 2],
            Wire::NotLeader { leader } => [leader.map_or(u64::MAX, |leader| leader.0.into()), 3],
            Wire::Greeting { term } => [*term, 4],
            Wire::Report(report) => [report.sent_at.as_micros(), 5 + (report.running.len() as u64) * 16],
            Wire::ReportAck(heard) => [heard.sent_at.as_micros(), 6 + heard.verdict as u64 * 16],
            Wire::Launch(order) => [of(&order.part), 7],
            Wire::Kill { part } => [of(part), 8],
            Wire::Stopped { part, .. } => [of(part), 9],
            Wire::Ended { part, at, .. } => [of(part), 10 + (at.as_micros() << 4)],
            Wire::EndHeard { part } => [of(part), 11],
            Wire::Join { life } => [u64::from(*life), 14],
            Wire::Ask { question, by } => [*question, 12 + (*by as u64) * 16],
            Wire::Answer { question, accepted, .. } => [*question, 13 + u64::from(*accepted) * 16],
        }
    }
}

/// A Raft message's term, kind, and log index or result, for the digest.
fn raft_fingerprint(message: &switchyard_raft::Message) -> [u64; 2] {
    use switchyard_raft::{AppendOutcome, Body};
    let (kind, about) = match &message.body {
        Body::PreVote { last_index, .. } => (1, *last_index),
        Body::PreVoteReply { granted, .. } => (2, u64::from(*granted)),
        Body::Vote { last_index, .. } => (3, *last_index),
        Body::VoteReply { granted, .. } => (4, u64::from(*granted)),
        Body::Append { prev_index, entries, commit, .. } => {
            (5, (prev_index + entries.len() as u64) ^ (commit << 28))
        }
        Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => (6, *index),
        Body::AppendReply { outcome: AppendOutcome::Rejected { hint_index, .. }, .. } => (7, *hint_index),
        Body::Heartbeat { commit, .. } => (8, *commit),
        Body::HeartbeatReply { round } => (9, *round),
        Body::Snapshot { snapshot, .. } => (10, snapshot.index),
        Body::Read { attempt, .. } => (11, *attempt),
        Body::ReadReply { index, .. } => (12, *index),
        Body::Confirm { round } => (13, *round),
        Body::ConfirmReply { round } => (14, *round),
        Body::TimeoutNow { last_index } => (15, *last_index),
    };
    [message.term, (about << 4) ^ (kind << 60)]
}
