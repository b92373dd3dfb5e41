//! Elections (Raft paper, section 5.2), with a pre-vote (Raft thesis, section 9.6).
//!
//! 1. When its election timer fires, a replica asks the voters whether they *would* vote for it. This pre-vote changes no
//!    term, so a replica that can't win doesn't depose a healthy leader.
//! 2. If a majority would, it becomes a candidate. It increments its term, votes for itself and requests votes.
//! 3. With the votes of a majority, it becomes the leader. If the votes are split, its timer fires again after a random
//!    timeout.
//!
//! `follower.rs` has the voter's side: one vote per term, and only for a candidate whose log is at least as up to date.
//! A voter that has heard from a leader within the election timeout refuses all others, which is *leader stickiness*. The
//! exception is a candidate to which the leader has transferred its leadership.
//!
//! `enforces(rule)` is always true, except in experiments that [break a rule](crate::Rule) on purpose. `is_basic` is only
//! true in [Figure 2's protocol](RawNode::use_basic_protocol), which leaves out the optimizations.

use std::collections::BTreeMap;

use rand::Rng;

use crate::decision::DecisionReason;
use crate::message::{Body, PeerId, Term};
use crate::quorum::Outcome;
use crate::raw_node::{RawNode, RoleState};
use crate::rule::Rule;
use crate::unstable::TermAndVote;

/// The votes received in one campaign. Only each voter's first reply counts.
#[derive(Debug, Clone, Default)]
pub(crate) struct Tally {
    votes: BTreeMap<PeerId, bool>,
}

impl Tally {
    pub(crate) fn record_vote(&mut self, voter: PeerId, granted: bool) {
        self.votes.entry(voter).or_insert(granted);
    }

    /// The voters that granted (or refused) their vote, in ascending order.
    pub(crate) fn voters_with(&self, granted: bool) -> Vec<PeerId> {
        self.votes.iter().filter(|(_, vote)| **vote == granted).map(|(&voter, _)| voter).collect()
    }
}

impl<R: Rng> RawNode<R> {
    /// Fires the election timer now, so that the replica starts an election under the usual rules. It has no effect on a
    /// leader.
    pub fn campaign(&mut self) {
        if matches!(self.role, RoleState::Leader(_)) {
            return;
        }
        if !self.may_lead() {
            self.restart_timer();
            return;
        }
        if self.enforces(Rule::PreVote) {
            self.become_pre_candidate();
        } else {
            self.become_candidate(false);
        }
    }

    /// Starts a pre-vote. The term and vote don't change, since it may have already voted in this term.
    fn become_pre_candidate(&mut self) {
        self.leader = None;
        self.restart_timer();
        let mut tally = Tally::default();
        // If `campaign` is called while this replica still hears from a leader, it refuses its own pre-vote, as any voter would.
        tally.record_vote(self.config.id, !self.is_sticky_against(self.config.id));
        self.role = RoleState::PreCandidate(tally);
        let (last_index, last_term) = (self.log.last_index(), self.log.last_term());
        for to in self.other_voters() {
            self.send(to, Body::PreVote { last_index, last_term });
        }
        self.conclude_pre_vote();
    }

    /// Increments the term, votes for itself and requests votes. Its own vote counts once it is durable. Does
    /// nothing if the term would overflow. `transfer` marks a leadership transfer.
    pub(crate) fn become_candidate(&mut self, transfer: bool) {
        self.restart_timer();
        let Some(term) = self.term_and_vote.term.checked_add(1) else { return };
        self.term_and_vote = TermAndVote { term, vote: Some(self.config.id) };
        self.leader = None;
        self.role = RoleState::Candidate(Tally::default());
        let (last_index, last_term) = (self.log.last_index(), self.log.last_term());
        for to in self.other_voters() {
            self.send(to, Body::Vote { last_index, last_term, transfer });
        }
    }

    pub(crate) fn on_pre_vote_reply(&mut self, from: PeerId, campaign_term: Term, granted: bool) {
        if let RoleState::PreCandidate(tally) = &mut self.role
            && self.term_and_vote.term.checked_add(1) == Some(campaign_term)
        {
            tally.record_vote(from, granted);
            self.conclude_pre_vote();
        }
    }

    pub(crate) fn on_vote_reply(&mut self, from: PeerId, campaign_term: Term, granted: bool) {
        let is_current = self.term_and_vote.term == campaign_term || !self.enforces(Rule::CurrentVotes);
        if let RoleState::Candidate(tally) = &mut self.role
            && is_current
        {
            tally.record_vote(from, granted);
            self.conclude_vote();
        }
    }

    /// Counts a candidate's own vote if it is durable. Called when a write completes.
    pub(crate) fn count_own_vote(&mut self) {
        let is_durable = self.log.unstable.durable_term_and_vote() == self.term_and_vote
            || !self.enforces(Rule::DurableVotes);
        if let RoleState::Candidate(tally) = &mut self.role
            && is_durable
        {
            tally.record_vote(self.config.id, true);
            self.conclude_vote();
        }
    }

    fn outcome(&self, tally: &Tally) -> Outcome {
        if !self.enforces(Rule::ElectionMajority) && !tally.voters_with(true).is_empty() {
            return Outcome::Won;
        }
        self.membership().vote_result(&tally.votes)
    }

    fn conclude_pre_vote(&mut self) {
        let RoleState::PreCandidate(tally) = &self.role else {
            return;
        };
        match self.outcome(tally) {
            Outcome::Won => self.become_candidate(false),
            Outcome::Lost => self.become_follower(),
            Outcome::Pending => {}
        }
    }

    fn conclude_vote(&mut self) {
        let RoleState::Candidate(tally) = &self.role else {
            return;
        };
        match self.outcome(tally) {
            Outcome::Won => self.become_leader(),
            Outcome::Lost if !self.is_basic => self.step_down(DecisionReason::LostElection),
            Outcome::Lost | Outcome::Pending => {}
        }
    }
}
