//! Why a replica refused a vote, rejected an append or stepped down, as recorded by the code that decided.

use rand::Rng;

use crate::message::{Index, PeerId, Term};
use crate::raw_node::RawNode;
use crate::status::Role;

/// A refusal or a step-down, with its reason. See [`RawNode::record_decisions`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Decision {
    /// The replica that decided.
    pub by: PeerId,
    /// What it did.
    pub kind: DecisionKind,
    /// Why it did that.
    pub reason: DecisionReason,
}

/// What a replica decided.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields need no more than their names")]
pub enum DecisionKind {
    /// It refused its vote in this term.
    RefusedVote { candidate: PeerId, term: Term, is_pre_vote: bool },
    /// It rejected entries, a snapshot or a heartbeat.
    RejectedAppend { leader: PeerId },
    /// It stopped being the leader or a candidate of this term.
    SteppedDown { role: Role, term: Term },
}

/// The rule behind a [`Decision`]. `ours` is the deciding replica's value, and `theirs` is the one in the message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields need no more than their names")]
pub enum DecisionReason {
    /// The message is from an earlier term.
    StaleTerm { ours: Term, theirs: Term },
    /// It has voted for this replica in the same term.
    AlreadyVoted(PeerId),
    /// This replica already leads the term.
    TermHasLeader(PeerId),
    /// Leader stickiness binds it to this leader. After a restart, it doesn't know to which.
    LeaderIsRecent(Option<PeerId>),
    /// Its own log is more up to date, going by the last entries.
    LogIsNewer { ours: (Term, Index), theirs: (Term, Index) },
    /// Its log ends before the append's previous entry.
    MissingEntry(Index),
    /// Its log has another term at the append's previous entry.
    ConflictingEntry { index: Index, ours: Term, theirs: Term },
    /// It saw this later term.
    HigherTerm(Term),
    /// Too many voters refused it.
    LostElection,
    /// It hasn't heard from a quorum for an election timeout.
    LostQuorum,
    /// A write to its disk is taking too long.
    DiskStalled,
    /// It is no longer a voter.
    Removed,
}

impl<R: Rng> RawNode<R> {
    /// Keeps each later [`Decision`] until [`RawNode::take_decisions`] is called.
    pub fn record_decisions(&mut self) {
        self.decisions.get_or_insert_default();
    }

    /// The decisions that were recorded since the last call, oldest first.
    pub fn take_decisions(&mut self) -> Vec<Decision> {
        self.decisions.as_mut().map(std::mem::take).unwrap_or_default()
    }

    pub(crate) fn record_decision(&mut self, kind: DecisionKind, reason: DecisionReason) {
        if let Some(decisions) = &mut self.decisions {
            decisions.push(Decision { by: self.config.id, kind, reason });
        }
    }

    /// Becomes a follower. A pre-candidate has claimed nothing, so only leaders and candidates record this.
    pub(crate) fn step_down(&mut self, reason: DecisionReason) {
        if let role @ (Role::Leader | Role::Candidate) = self.role() {
            self.record_decision(DecisionKind::SteppedDown { role, term: self.term() }, reason);
        }
        self.become_follower();
    }
}
