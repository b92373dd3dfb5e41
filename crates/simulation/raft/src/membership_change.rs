//! Membership changes by joint consensus. A configuration takes effect when the leader appends it, and the
//! leader leaves the joint configuration once that is committed.

use std::sync::Arc;

use rand::Rng;

use crate::decision::DecisionReason;
use crate::error::ChangeError;
use crate::membership::{MemberChange, Membership};
use crate::message::{Index, Payload, PeerId, Term};
use crate::progress::Progress;
use crate::raw_node::{RawNode, RoleState};
use crate::rule::Rule;

impl<R: Rng> RawNode<R> {
    /// Starts a membership change, and returns the term and index of its log entry.
    ///
    /// The new configuration takes effect on each replica as soon as it is in that replica's log. A change of voters goes
    /// through a joint configuration (Raft thesis, section 4.3), which the leader ends automatically. A leader that is no
    /// longer a voter steps down once the change is committed.
    ///
    /// # Errors
    /// Returns an error if this replica isn't the leader, hasn't committed an entry in its term, has another change in
    /// progress, or if the new configuration is invalid.
    ///
    /// Once a leader has told the target of a transfer to start an election, it returns [`ChangeError::NotLeader`] with that
    /// target. Before then, a change that removes the target's vote aborts the transfer.
    pub fn change_members(&mut self, changes: &[MemberChange]) -> Result<(Term, Index), ChangeError> {
        let RoleState::Leader(leader_state) = &self.role else {
            return Err(ChangeError::NotLeader { leader: self.leader });
        };
        let (commit, index) = (self.log.commit(), self.log.members.current_index());
        if (index > commit || self.membership().is_joint()) && self.enforces(Rule::OneChangeAtATime) {
            return Err(ChangeError::UnderWay { index });
        }
        // Until this term has a committed entry, an earlier leader's configuration could still override this
        // one (Ongaro's single-server bug, 2015).
        if self.log.term_at(commit) != Some(self.term_and_vote.term) {
            return Err(ChangeError::TooEarly { term: self.term_and_vote.term });
        }
        let next = self.membership().changed(changes)?;
        if let Some(target) = leader_state.transfer.candidate(self.log.last_index()) {
            return Err(ChangeError::NotLeader { leader: Some(target) });
        }
        let next = if self.enforces(Rule::JointChanges) { next } else { next.without_outgoing() };
        Ok((self.term_and_vote.term, self.append_membership(next)))
    }

    fn append_membership(&mut self, membership: Membership) -> Index {
        if let RoleState::Leader(leader_state) = &mut self.role {
            leader_state.transfer.abort_unless_among(&membership.voters);
        }
        let index = self.append_own(Payload::Membership(Arc::new(membership)));
        let (others, last) = (self.others(), index - 1);
        if let RoleState::Leader(leader_state) = &mut self.role {
            for peer in others {
                leader_state.progress.entry(peer).or_insert_with(|| Progress::new(last));
            }
            leader_state.config_changed_at = self.clock;
            leader_state.is_settled = false;
        }
        index
    }

    /// Advances a membership change once the newest configuration is committed. Leaves a joint configuration,
    /// or notifies and drops the removed members, which may include the leader.
    pub(crate) fn settle_members(&mut self) {
        let RoleState::Leader(leader_state) = &self.role else {
            return;
        };
        if leader_state.is_settled || self.log.members.current_index() > self.log.commit() {
            return;
        }
        if self.membership().is_joint() {
            // Don't append during a transfer. The next leader leaves the joint configuration, or this one
            // does once the entry that aborts the transfer is committed.
            if leader_state.transfer.candidate(self.log.last_index()).is_none() {
                let next = self.membership().without_outgoing();
                self.append_membership(next);
            }
            return;
        }
        let remaining = self.others();
        let stays = self.membership().is_voter(self.config.id);
        if !stays || leader_state.progress.len() > remaining.len() {
            self.send_heartbeats();
        }
        if !stays {
            self.hand_over();
            self.step_down(DecisionReason::Removed);
        } else if let RoleState::Leader(leader_state) = &mut self.role {
            leader_state.progress.retain(|peer, _| remaining.binary_search(peer).is_ok());
            leader_state.is_settled = true;
        }
    }

    /// Whether this replica may campaign, which requires being a voter in a configuration that may still be
    /// in force. Until its removal is committed, it may be the only one that can win (Raft thesis, section
    /// 4.2.2).
    pub(crate) fn may_lead(&self) -> bool {
        let id = self.config.id;
        self.log.members.in_force(self.log.commit()).any(|membership| membership.is_voter(id))
    }

    /// The other members of all configurations that may still be in force, sorted. This includes members
    /// being removed, so that they learn of their removal.
    pub(crate) fn others(&self) -> Vec<PeerId> {
        let id = self.config.id;
        let in_force = self.log.members.in_force(self.log.commit());
        let mut others: Vec<PeerId> = in_force.flat_map(Membership::everyone).collect();
        others.sort_unstable();
        others.dedup();
        others.retain(|&member| member != id);
        others
    }

    /// The other voters, in ascending order.
    pub(crate) fn other_voters(&self) -> Vec<PeerId> {
        let mut voters = self.others();
        voters.retain(|&member| self.membership().is_voter(member));
        voters
    }
}
