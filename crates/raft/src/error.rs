//! Why a replica refuses to start, to take a message, or to take a proposal.

use crate::config::ConfigError;
use crate::message::{Index, PeerId, Term};

/// Why a replica could not be started.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum NewError {
    /// The configuration makes no sense.
    #[error("invalid configuration: {0}")]
    Config(#[from] ConfigError),
    /// The restored log has a hole, or doesn't begin at index 1 or after the snapshot.
    #[error("restored log: expected entry {expected} but found entry {found}; the disk has lost data")]
    Gap {
        /// The index that should stand there.
        expected: Index,
        /// The index that does.
        found: Index,
    },
    /// Log and snapshot don't belong together.
    #[error(
        "restored log: the snapshot's entry {index} of term {term} is missing; the log and the snapshot were not written together"
    )]
    SnapshotOffLog {
        /// The last entry in the snapshot.
        index: Index,
        term: Term,
    },
    /// The terms in the restored log fall.
    #[error(
        "restored log: entry {index} has term {term} after term {previous}; the disk reordered its writes"
    )]
    FallingTerm {
        index: Index,
        term: Term,
        /// The term before it (1 at the beginning: terms start there).
        previous: Term,
    },
    /// The log has entries of a term that the hard state hasn't seen.
    #[error(
        "restored hard state: term {term} is behind the log's last term {last_term}; they were not written together"
    )]
    TermBehindLog {
        /// The hard state's term.
        term: Term,
        /// The log's last term.
        last_term: Term,
    },
    /// The log ends before what is known to be committed.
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

/// Why a message was refused. The log and the vote are as they were before.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum StepError {
    /// The message is for someone else.
    #[error("message for replica {to} was delivered to {id}; check the routing")]
    WrongRecipient {
        to: PeerId,
        /// Who got it.
        id: PeerId,
    },
    /// The message bears this replica's own name. (Strangers are heard: this replica may not know yet that they joined.)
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
    /// The entries of an append don't follow each other, or have impossible terms.
    #[error(
        "append from {from}: the entry at position {place} is inconsistent with the previous entry or the sender's term"
    )]
    MalformedEntries {
        /// The sender.
        from: PeerId,
        /// Which of the entries, from 0.
        place: usize,
    },
    /// A snapshot without voters, or of a place that no leader of this term can have committed.
    #[error("snapshot from {from} at entry {index} has no voters, or an invalid index or term")]
    MalformedSnapshot {
        /// The sender.
        from: PeerId,
        /// The last entry in it.
        index: Index,
    },
    /// Two replicas claim to lead the same term: the other one broke the rules, or its disk lied.
    #[error("{from} and {leader} both claim to be the leader of term {term}; a vote was lost or cast twice")]
    SecondLeader {
        /// The sender.
        from: PeerId,
        /// The leader known so far.
        leader: PeerId,
        term: Term,
    },
    /// A leader wants to replace an entry that is committed here.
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
    /// An answer speaks of something that this leader has never sent.
    #[error("{kind} from {from} replies to a request that was never sent")]
    UnaskedAnswer {
        /// The sender.
        from: PeerId,
        /// The kind of message.
        kind: &'static str,
    },
}

/// Why a proposal was not taken.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// Only the leader takes proposals.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// Whom to ask instead, if known.
        leader: Option<PeerId>,
    },
    /// The leader is handing over, and appends nothing meanwhile.
    #[error("leadership is being transferred to replica {target}; retry there shortly")]
    HandingOver {
        /// The next leader, if all goes well.
        target: PeerId,
    },
    /// An empty command can't be told from none.
    #[error("the proposal is empty; it must contain at least one byte")]
    Empty,
}

/// Why a read was not begun.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// There is nobody to ask.
    #[error("no leader is known; try again later")]
    NoLeader,
}

/// Why the leadership is not handed over.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum TransferError {
    /// Only the leader can hand over.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// Whom to ask instead, if known.
        leader: Option<PeerId>,
    },
    /// The target can't lead.
    #[error("cannot transfer leadership to replica {target}; choose another voter")]
    NotAnotherVoter { target: PeerId },
}

/// Why a change of the group was not begun.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChangeError {
    /// Only the leader changes the group.
    #[error("this replica is not the leader; {}", ask(*leader))]
    NotLeader {
        /// Whom to ask instead, if known.
        leader: Option<PeerId>,
    },
    /// Changes come one after the other.
    #[error("the membership change at entry {index} is still in progress; try again once it is committed")]
    UnderWay {
        /// Where it stands in the log.
        index: Index,
    },
    /// The leader has committed nothing in its term yet.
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
    /// Nobody would be left to vote.
    #[error("the change would leave no voters; keep or add at least one")]
    NoVoters,
    /// The group is like that already.
    #[error("the change would not alter the membership")]
    NothingToChange,
}

/// Why the log was not shortened.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CompactError {
    /// The state machine can't have been there yet.
    #[error(
        "cannot snapshot at entry {index}, because entries are only applied up to {applied}; use the index of the last applied entry"
    )]
    NotApplied {
        /// The snapshot's index.
        index: Index,
        /// Entries up to here were handed out to be applied.
        applied: Index,
    },
    /// There is a snapshot of that state or a later one.
    #[error(
        "cannot snapshot at entry {index}, because there is already a snapshot at entry {newest}; use a later index"
    )]
    NotNewer {
        /// The snapshot's index.
        index: Index,
        /// The index of the newest one (0: none).
        newest: Index,
    },
}

fn ask(leader: Option<PeerId>) -> String {
    match leader {
        Some(id) => format!("try replica {id}"),
        None => "no leader is known, so try again later".to_owned(),
    }
}
