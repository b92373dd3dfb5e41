//! Log entries, and the messages that replicas exchange.

use std::sync::Arc;

use crate::membership::Membership;
use crate::reads::ReadMode;
use crate::snapshot::Snapshot;

/// Identifies a replica. Never reuse an ID, even for the same replica after its disk has been wiped.
pub type PeerId = u64;
/// A Raft term. Each term has at most one leader, and the first term is 1.
pub type Term = u64;
/// A position in the log. The first entry has index 1, and 0 means "before the first entry".
pub type Index = u64;

/// One entry of the log.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Entry {
    /// The term in which a leader created the entry.
    pub term: Term,
    /// The entry's position in the log.
    pub index: Index,
    /// The contents.
    pub payload: Payload,
}

/// The contents of a log entry.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Payload {
    /// The no-op entry that a new leader appends at the start of its term.
    #[doc(alias = "Noop")]
    Nothing,
    /// A command to the state machine.
    Command(Arc<[u8]>),
    /// A new configuration, which takes effect at this entry. The state machine can ignore it.
    Membership(Arc<Membership>),
}

impl Entry {
    /// The entry's command, or an empty slice if it has none.
    #[must_use]
    pub fn command(&self) -> &[u8] {
        match &self.payload {
            Payload::Command(data) => data,
            Payload::Nothing | Payload::Membership(_) => &[],
        }
    }
}

/// A message from one replica to another. The network may lose, delay, duplicate and reorder messages.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Message {
    /// The sender.
    pub from: PeerId,
    /// The recipient.
    pub to: PeerId,
    /// The sender's term, which is durable before the message is sent.
    pub term: Term,
    /// The contents.
    pub body: Body,
}

/// The contents of a message.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Body {
    /// Asks whether the recipient would vote for the sender in the sender's next term. It changes no replica's term.
    PreVote {
        /// The last index of the sender's log.
        last_index: Index,
        /// The term of the entry at `last_index`.
        last_term: Term,
    },
    /// The reply to [`Body::PreVote`]. A rejection may carry a higher term, which the pre-candidate then adopts.
    PreVoteReply {
        /// Whether the sender would vote for the pre-candidate.
        granted: bool,
        /// The term for which the vote was requested.
        campaign_term: Term,
    },
    /// Requests a vote in the sender's term (the Raft paper's RequestVote).
    Vote {
        /// The last index of the candidate's log.
        last_index: Index,
        /// The term of the entry at `last_index`.
        last_term: Term,
        /// Whether the leader asked the sender to take over, in which case leader stickiness doesn't apply.
        transfer: bool,
    },
    /// The reply to [`Body::Vote`]. A granted vote is durable before the reply is sent.
    VoteReply {
        /// Whether the sender voted for the candidate.
        granted: bool,
        /// The term for which the vote was requested.
        campaign_term: Term,
    },
    /// Replicates the entries after `prev_index` (the Raft paper's AppendEntries). Without entries, it probes for where the
    /// logs match, or announces the commit index.
    Append {
        /// The index before the first of `entries`.
        prev_index: Index,
        /// The term of the leader's entry at `prev_index`.
        prev_term: Term,
        /// Entries with the indexes `prev_index + 1` and following.
        entries: Vec<Entry>,
        /// The leader's commit index, which may be beyond `entries`.
        commit: Index,
        /// The leader's tick count when it sent the message. The reply echoes it.
        round: u64,
    },
    /// The reply to [`Body::Append`] and [`Body::Snapshot`].
    AppendReply {
        /// Whether the follower accepted the message.
        outcome: AppendOutcome,
        /// The `round` of the append, or 0 in a reply to a leader of an earlier term.
        round: u64,
    },
    /// Sends the leader's snapshot to a follower that needs entries that have been compacted. The reply is a
    /// [`Body::AppendReply`].
    Snapshot {
        /// The leader's newest snapshot.
        snapshot: Snapshot,
        /// The leader's tick count when it sent the message. The reply echoes it.
        round: u64,
    },
    /// Tells a follower that the leader is still active.
    Heartbeat {
        /// The leader's commit index, capped at the last index that the follower is known to have.
        commit: Index,
        /// The leader's tick count when it sent the message. The reply echoes it.
        round: u64,
    },
    /// The reply to [`Body::Heartbeat`].
    HeartbeatReply {
        /// The `round` of the heartbeat, or 0 in a reply to a leader of an earlier term.
        round: u64,
    },
    /// Asks the leader for a read index, which is the index that the sender must apply before it serves a read.
    Read {
        /// The sender's ID for this request. It is never reused.
        attempt: u64,
        /// How the leader may confirm that it is still the leader.
        mode: ReadMode,
    },
    /// The reply to [`Body::Read`]. Only a leader replies.
    ReadReply {
        /// The `attempt` of the request.
        attempt: u64,
        /// The index that the reader must apply before it serves the read.
        index: Index,
    },
    /// Asks a follower to confirm that the sender is still the leader, so that it can serve reads.
    Confirm {
        /// Rounds are counted from 1 in each term.
        round: u64,
    },
    /// The reply to [`Body::Confirm`].
    ConfirmReply {
        /// The `round` of the request, or 0 in a reply to a leader of an earlier term.
        round: u64,
    },
    /// Tells the target of a leadership transfer to start an election immediately.
    TimeoutNow {
        /// The last index of the leader's log, and of the recipient's. If the recipient's log has grown since, the request
        /// is stale.
        last_index: Index,
    },
}

/// A follower's response to an append.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum AppendOutcome {
    /// The follower's log matches the leader's up to `index`, and is durable that far.
    Accepted {
        /// The append's `prev_index` plus its number of entries. It is never higher, even if the follower's log is longer,
        /// because later entries haven't been compared. After a snapshot, it is the follower's commit index.
        index: Index,
    },
    /// The follower has no entry at `prev_index`, or has one from a different term.
    Rejected {
        /// The `prev_index` of the rejected append.
        prev_index: Index,
        /// The highest index at which the logs might still match, as far as the follower can tell.
        hint_index: Index,
        /// The term of the follower's entry there (0 at index 0).
        hint_term: Term,
    },
}

impl Body {
    /// The name of the message type, as used in the Raft literature.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::PreVote { .. } => "pre-vote",
            Self::PreVoteReply { .. } => "pre-vote reply",
            Self::Vote { .. } => "vote",
            Self::VoteReply { .. } => "vote reply",
            Self::Append { .. } => "append",
            Self::AppendReply { .. } => "append reply",
            Self::Snapshot { .. } => "snapshot",
            Self::Heartbeat { .. } => "heartbeat",
            Self::HeartbeatReply { .. } => "heartbeat reply",
            Self::Read { .. } => "read",
            Self::ReadReply { .. } => "read reply",
            Self::Confirm { .. } => "confirm",
            Self::ConfirmReply { .. } => "confirm reply",
            Self::TimeoutNow { .. } => "timeout now",
        }
    }
}
