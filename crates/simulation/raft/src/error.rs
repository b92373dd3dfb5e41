//! The errors that a replica's methods return.

use crate::config::ConfigError;
use crate::message::{Index, PeerId, Term};

/// Why a replica could not be started.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum NewError {
    /// The configuration is invalid.
    #[error("invalid configuration: {0}")]
    Config(#[from] ConfigError),
    /// The restored log has a gap, or doesn't begin at index 1 or right after the snapshot.
    #[error("restored log: expected entry {expected} but found entry {found}; the disk has lost data")]
    Gap {
        /// The expected index.
        expected: Index,
        /// The index that was found instead.
        found: Index,
    },
    /// The restored log and snapshot don't match.
    #[error(
        "restored log: the snapshot's entry {index} of term {term} is missing; the log and the snapshot were not written together"
    )]
    SnapshotOffLog {
        /// The last entry in the snapshot.
        index: Index,
        term: Term,
    },
    /// The terms in the restored log decrease.
    #[error(
        "restored log: entry {index} has term {term} after term {previous}; the disk reordered its writes"
    )]
    FallingTerm {
        index: Index,
        term: Term,
        /// The term of the previous entry, or 1 for the first entry.
        previous: Term,
    },
    /// The log has entries from a later term than the hard state's.
    #[error(
        "restored hard state: term {term} is behind the log's last term {last_term}; they were not written together"
    )]
    TermBehindLog {
        /// The hard state's term.
        term: Term,
        /// The log's last term.
        last_term: Term,
    },
    /// The log ends before the commit index.
    #[error(
        "restored log: the last entry is {last_index}, but the commit index is {commit}; the disk has lost data"
    )]
    CommitBeyondLog {
        /// The hard state's commit index.
        commit: Index,
        /// The log's last index.
        last_index: Index,
    },
}

/// The reason that a message was rejected. The replica's log and vote are unchanged.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum StepError {
    /// The message is addressed to another replica.
    #[error("message for replica {to} was delivered to {id}; check the routing")]
    WrongRecipient {
        to: PeerId,
        /// The replica that received it.
        id: PeerId,
    },
    /// The message claims to come from this replica itself. Messages from unknown replicas are accepted, because this
    /// replica may not know yet that they have joined.
    #[error("message from replica {id} to itself; two replicas have the same id, or the routing is wrong")]
    OwnMessage {
        /// The replica.
        id: PeerId,
    },
    /// A message of this kind can't have term 0.
    #[error("{kind} from {from} has term 0, but terms start at 1")]
    NoTerm {
        /// The sender.
        from: PeerId,
        /// The kind of message.
        kind: &'static str,
    },
    /// The entries in an append message aren't consecutive, or have impossible terms.
    #[error(
        "append from {from}: the entry at position {place} is inconsistent with the previous entry or the sender's term"
    )]
    MalformedEntries {
        /// The sender.
        from: PeerId,
        /// The position of the entry in the message, starting at 0.
        place: usize,
    },
    /// The snapshot has no voters, or ends at an entry that no leader of this term could have committed.
    #[error("snapshot from {from} at entry {index} has no voters, or an invalid index or term")]
    MalformedSnapshot {
        /// The sender.
        from: PeerId,
        /// The index of the snapshot's last entry.
        index: Index,
    },
    /// Two replicas claim to be the leader of the same term. Some replica has violated the protocol or lost durable data.
    #[error("{from} and {leader} both claim to be the leader of term {term}; a vote was lost or cast twice")]
    SecondLeader {
        /// The sender.
        from: PeerId,
        /// The leader known so far.
        leader: PeerId,
        term: Term,
    },
    /// A leader tried to overwrite an entry that this replica knows to be committed.
    #[error(
        "leader {from} of term {term} would overwrite entry {index}, which is committed here; committed data was lost"
    )]
    CommittedConflict {
        /// The sender.
        from: PeerId,
        term: Term,
        /// The first entry it would replace.
        index: Index,
    },
    /// A reply refers to something that this leader never sent.
    #[error("{kind} from {from} replies to a request that was never sent")]
    UnaskedAnswer {
        /// The sender.
        from: PeerId,
        /// The kind of message.
        kind: &'static str,
    },
}

/// The reason that a proposal was rejected.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Only the leader accepts proposals.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// The current leader, if known.
        leader: Option<PeerId>,
    },
    /// The leader is transferring leadership, and accepts no proposals in the meantime.
    #[error("leadership is being transferred to replica {target}; retry there shortly")]
    HandingOver {
        /// The target of the transfer.
        target: PeerId,
    },
    /// The command is empty, so it would be indistinguishable from an entry without a command.
    #[error("the proposal is empty; it must contain at least one byte")]
    Empty,
}

/// The reason that a read could not be started.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// No leader is known.
    #[error("no leader is known; try again later")]
    NoLeader,
}

/// The reason that a leadership transfer could not be started.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum TransferError {
    /// Only the leader can transfer leadership.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// The current leader, if known.
        leader: Option<PeerId>,
    },
    /// The target isn't eligible to become the leader.
    #[error("cannot transfer leadership to replica {target}; choose another voter")]
    NotAnotherVoter { target: PeerId },
}

/// The reason that a membership change could not be started.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChangeError {
    /// Only the leader can change the membership.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// The current leader, if known.
        leader: Option<PeerId>,
    },
    /// Another membership change is still in progress.
    #[error("the membership change at entry {index} is still in progress; try again once it is committed")]
    UnderWay {
        /// The log index of that change.
        index: Index,
    },
    /// The leader hasn't committed an entry in its term yet.
    #[error("the leader has not committed an entry in term {term} yet; try again shortly")]
    TooEarly {
        /// The leader's term.
        term: Term,
    },
    /// The replica to remove isn't in the group.
    #[error("replica {id} is not a member, so it cannot be removed")]
    UnknownMember {
        /// The replica.
        id: PeerId,
    },
    /// The change would leave no voters.
    #[error("the change would leave no voters; keep or add at least one")]
    NoVoters,
    /// The change would have no effect.
    #[error("the change would not alter the membership")]
    NothingToChange,
}

/// The reason that the log could not be compacted.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CompactError {
    /// The snapshot's index hasn't been applied yet.
    #[error(
        "cannot snapshot at entry {index}, because entries are only applied up to {applied}; use the index of the last applied entry"
    )]
    NotApplied {
        /// The snapshot's index.
        index: Index,
        /// The index of the last entry that was returned for applying.
        applied: Index,
    },
    /// A snapshot with the same or a later index already exists.
    #[error(
        "cannot snapshot at entry {index}, because there is already a snapshot at entry {newest}; use a later index"
    )]
    NotNewer {
        /// The snapshot's index.
        index: Index,
        /// The index of the newest snapshot, or 0 if there is none.
        newest: Index,
    },
}

fn ask(leader: Option<PeerId>) -> String {
    match leader {
        Some(id) => format!("try replica {id}"),
        None => "no leader is known, so try again later".to_owned(),
    }
}
