//! Follower behavior: accepting a leader, appending its entries, and granting or refusing votes.
//!
//! `enforces(rule)` is always true, except in experiments that [break a rule](crate::Rule) on purpose. `is_basic` is only
//! true in [Figure 2's protocol](RawNode::use_basic_protocol), which leaves out the optimizations.

use rand::Rng;

use crate::decision::{DecisionKind, DecisionReason};
use crate::error::StepError;
use crate::message::{AppendOutcome, Body, Entry, Index, PeerId, Term};
use crate::raw_node::{LeaderStickiness, RawNode, RoleState};
use crate::rule::Rule;

/// There is no leader before the first tick, so no real round is 0.
pub(crate) const NO_ROUND: u64 = 0;

impl<R: Rng> RawNode<R> {
    /// Follows the sender of a leader's message, adopting its term if that is higher. Returns false if the
    /// sender's term is stale.
    pub(crate) fn accept_leader(&mut self, from: PeerId, term: Term) -> Result<bool, StepError> {
        if let Some(reason) = self.stale_term(term) {
            self.record_decision(DecisionKind::RejectedAppend { leader: from }, reason);
            return Ok(false);
        }
        self.advance_term(term);
        if let Some(leader) = self.leader.filter(|&leader| leader != from) {
            return Err(StepError::SecondLeader { from, leader, term });
        }
        if !matches!(self.role, RoleState::Follower { .. }) {
            self.step_down(DecisionReason::TermHasLeader(from));
        }
        self.leader = Some(from);
        self.timer.elapsed = 0;
        self.stickiness = Some(LeaderStickiness { to: Some(from), since: self.clock });
        Ok(true)
    }

    /// Appends the leader's entries if the logs match at `prev_index`, and replies either way.
    pub(crate) fn on_append(
        &mut self,
        from: PeerId,
        prev_index: Index,
        prev_term: Term,
        entries: Vec<Entry>,
        commit: Index,
        round: u64,
    ) -> Result<(), StepError> {
        if !self.log.agrees_at(prev_index, prev_term) {
            let reason = match self.log.term_at(prev_index) {
                Some(ours) => DecisionReason::ConflictingEntry { index: prev_index, ours, theirs: prev_term },
                None => DecisionReason::MissingEntry(prev_index),
            };
            self.record_decision(DecisionKind::RejectedAppend { leader: from }, reason);
            let at_most = prev_index.min(self.log.last_index());
            let hint_index = self.log.conflict_hint(at_most, prev_term);
            let hint_term = self.log.term_at(hint_index).unwrap_or(0);
            let outcome = AppendOutcome::Rejected { prev_index, hint_index, hint_term };
            self.send(from, Body::AppendReply { outcome, round });
            return Ok(());
        }
        let last_new_index = entries.last().map_or(prev_index, |entry| entry.index);
        if !self.enforces(Rule::CutOnlyConflicts) {
            self.log.truncate_after(prev_index);
        }
        self.log.merge(entries).map_err(|conflict| StepError::CommittedConflict {
            from,
            term: self.term_and_vote.term,
            index: conflict.index,
        })?;
        if let RoleState::Follower { verified } = &mut self.role {
            *verified = if self.is_basic { last_new_index } else { last_new_index.max(*verified) };
        }
        self.commit_verified(commit);
        let index = if self.enforces(Rule::ExactAcks) { last_new_index } else { self.log.last_index() };
        let outcome = AppendOutcome::Accepted { index };
        self.send(from, Body::AppendReply { outcome, round });
        Ok(())
    }

    /// Tells a stale leader the current term. The reply has no round, because the same replica may be leading
    /// the current term when it arrives, and must not count it as contact with a follower.
    pub(crate) fn refuse_old_append(&mut self, from: PeerId, prev_index: Index) {
        let outcome = AppendOutcome::Rejected { prev_index, hint_index: 0, hint_term: 0 };
        self.send(from, Body::AppendReply { outcome, round: NO_ROUND });
    }

    /// Adopts the leader's commit index, but only as far as this log is known to match the leader's.
    fn commit_verified(&mut self, commit: Index) {
        if let RoleState::Follower { verified } = self.role {
            let limit = if self.enforces(Rule::VerifiedCommits) { verified } else { Index::MAX };
            self.log.commit_to(commit.min(limit));
        }
    }

    /// Whether this replica must refuse to vote for `candidate`, because a leader's lease may depend on it.
    ///
    /// The leader itself is exempt, since it only requests votes after stepping down.
    pub(crate) fn is_sticky_against(&self, candidate: PeerId) -> bool {
        if !self.enforces(Rule::LeaderStickiness) {
            return false;
        }
        let election_ticks = u64::from(self.config.election_ticks);
        if let RoleState::Leader(leader_state) = &self.role {
            return self.quorum_silence(leader_state) < election_ticks;
        }
        self.stickiness.is_some_and(|stickiness| {
            stickiness.to != Some(candidate) && self.clock - stickiness.since < election_ticks
        })
    }

    fn stale_term(&self, theirs: Term) -> Option<DecisionReason> {
        (theirs < self.term()).then(|| DecisionReason::StaleTerm { ours: self.term(), theirs })
    }

    fn recent_leader(&self, candidate: PeerId) -> Option<DecisionReason> {
        let leader = self.leader.or(self.stickiness.and_then(|stickiness| stickiness.to));
        self.is_sticky_against(candidate).then_some(DecisionReason::LeaderIsRecent(leader))
    }

    /// The reason to refuse a candidate whose log ends with this entry, unless that is up to date.
    fn newer_log(&self, last_term: Term, last_index: Index) -> Option<DecisionReason> {
        let is_newer =
            !self.log.candidate_is_up_to_date(last_term, last_index) && self.enforces(Rule::UpToDateVotes);
        let ours = (self.log.last_term(), self.log.last_index());
        is_newer.then_some(DecisionReason::LogIsNewer { ours, theirs: (last_term, last_index) })
    }

    /// Replies whether it would grant a vote in the term after `term`, without changing its term or vote.
    pub(crate) fn on_pre_vote(&mut self, from: PeerId, term: Term, last_term: Term, last_index: Index) {
        let Some(campaign_term) = term.checked_add(1) else {
            return;
        };
        let refusal =
            self.stale_term(term).or(self.recent_leader(from)).or(self.newer_log(last_term, last_index));
        if let Some(reason) = refusal {
            self.record_decision(
                DecisionKind::RefusedVote { candidate: from, term: campaign_term, is_pre_vote: true },
                reason,
            );
        }
        self.send(from, Body::PreVoteReply { granted: refusal.is_none(), campaign_term });
    }

    /// Grants at most one vote per term. Adopts a higher term first, unless leader stickiness applies.
    pub(crate) fn on_vote(
        &mut self,
        from: PeerId,
        term: Term,
        last_term: Term,
        last_index: Index,
        transfer: bool,
    ) {
        let recent_leader = self.recent_leader(from).filter(|_| !transfer);
        if recent_leader.is_none() {
            self.advance_term(term);
        }
        let taken = match self.term_and_vote.vote {
            Some(vote) => (vote != from).then_some(DecisionReason::AlreadyVoted(vote)),
            None if self.is_basic || !self.enforces(Rule::OneVotePerTerm) => None,
            None => self.leader.map(DecisionReason::TermHasLeader),
        };
        let refusal =
            self.stale_term(term).or(recent_leader).or(taken).or(self.newer_log(last_term, last_index));
        if let Some(reason) = refusal {
            self.record_decision(
                DecisionKind::RefusedVote { candidate: from, term, is_pre_vote: false },
                reason,
            );
        } else {
            self.term_and_vote.vote = Some(from);
            self.timer.elapsed = 0;
        }
        self.send(from, Body::VoteReply { granted: refusal.is_none(), campaign_term: term });
    }
}
