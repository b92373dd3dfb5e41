//! Leadership transfer (Raft thesis, section 3.10). The leader brings the target's log up to date and tells it to start an
//! election, in which leader stickiness doesn't apply. Sending that request therefore ends the leader's lease.

use rand::Rng;

use crate::error::{StepError, TransferError};
use crate::leader::LeaderState;
use crate::message::{Body, Index, Payload, PeerId, Term};
use crate::raw_node::{RawNode, RoleState};
use crate::rule::Rule;

/// The state of a leadership transfer.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Transfer {
    /// The target, and the tick when the transfer began. Proposals are refused while this is set.
    target: Option<(PeerId, u64)>,
    /// The last log index when the target was last told to campaign. It can win until a majority holds a
    /// later entry, so the leader has no lease until then, even if the transfer was aborted.
    told_at: Option<Index>,
}

impl Transfer {
    pub(crate) fn target(&self) -> Option<PeerId> {
        self.target.map(|(target, _)| target)
    }

    /// The target, if it was told to campaign when the log ended at `last`. Appending another entry would
    /// make it lose that election.
    pub(crate) fn candidate(&self, last: Index) -> Option<PeerId> {
        self.target().filter(|_| self.told_at == Some(last))
    }

    /// Aborts the transfer unless its target is one of `voters`.
    pub(crate) fn abort_unless_among(&mut self, voters: &[PeerId]) {
        self.target.take_if(|(target, _)| !voters.contains(target));
    }

    /// Whether the target may have been elected, which invalidates this leader's lease.
    pub(crate) fn ends_lease(&self, commit: Index) -> bool {
        self.told_at.is_some_and(|told_at| commit <= told_at)
    }
}

impl<R: Rng> RawNode<R> {
    /// Transfers leadership to `target`. The leader brings the target's log up to date, then tells it to start an election.
    /// Proposals are rejected until the target is the leader or an election timeout has passed.
    ///
    /// # Errors
    /// Returns an error if this replica isn't the leader, or if `target` isn't a voter or is about to stop being one.
    pub fn transfer(&mut self, target: PeerId) -> Result<(), TransferError> {
        // A voter of the outgoing configuration alone would have to step down as soon as it leads.
        let may_lead = target != self.config.id && self.membership().voters.contains(&target);
        let RoleState::Leader(leader_state) = &mut self.role else {
            return Err(TransferError::NotLeader { leader: self.leader });
        };
        if !may_lead {
            return Err(TransferError::NotAnotherVoter { target });
        }
        leader_state.transfer.target = Some((target, self.clock));
        self.hand_over();
        Ok(())
    }

    /// Tells the target to campaign if it has the whole log. Safe to repeat in case the message is lost.
    pub(crate) fn hand_over(&mut self) {
        let last = self.log.last_index();
        if let RoleState::Leader(LeaderState { transfer, progress, .. }) = &mut self.role
            && let Some(target) = transfer.target()
            && progress.get(&target).is_some_and(|progress| progress.matched == last)
        {
            transfer.told_at = Some(last);
            self.send(target, Body::TimeoutNow { last_index: last });
        }
    }

    /// Aborts a transfer that hasn't finished within an election timeout.
    pub(crate) fn watch_transfer(&mut self) {
        let RoleState::Leader(LeaderState { transfer, .. }) = &mut self.role else {
            return;
        };
        let limit = u64::from(self.config.election_ticks);
        if transfer.target.is_some_and(|(_, since)| self.clock - since >= limit) {
            transfer.target = None;
            // Once this entry is committed, the target can't win any more.
            self.append_own(Payload::Nothing);
        }
    }

    /// Campaigns at the request of the leader of `term`, unless entries were appended since the request.
    pub(crate) fn on_timeout_now(
        &mut self,
        from: PeerId,
        term: Term,
        last_index: Index,
    ) -> Result<(), StepError> {
        let is_timely = term == self.term_and_vote.term && last_index == self.log.last_index();
        if self.may_lead() && (is_timely || !self.enforces(Rule::TimelyTransfers)) {
            self.accept_leader(from, term)?;
            self.become_candidate(true);
        }
        Ok(())
    }
}
