//! Leadership transfer (Raft thesis, section 3.10). The leader brings the target's log up to date and tells it to start an
//! election, in which leader stickiness doesn't apply. Sending that request therefore ends the leader's lease.

use rand::Rng;

use crate::error::{StepError, TransferError};
use crate::leader::LeaderState;
use crate::message::{Body, Index, Payload, PeerId, Term};
use crate::raw_node::{RawNode, RoleState};
use crate::rule::Rule;

/// Where a leader stands with handing over.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Transfer {
    /// To whom, and the tick at which it began. No proposals are taken meanwhile.
    target: Option<(PeerId, u64)>,
    /// The end of the log when the target was last told to stand. It can win until a majority holds more than that, so until
    /// then there is no lease, even if the transfer has been given up.
    told_at: Option<Index>,
}

impl Transfer {
    pub(crate) fn target(&self) -> Option<PeerId> {
        self.target.map(|(target, _)| target)
    }

    /// The target, if it was told to stand with a log that ends at `last`. One more entry would make it lose that election.
    pub(crate) fn candidate(&self, last: Index) -> Option<PeerId> {
        self.target().filter(|_| self.told_at == Some(last))
    }

    /// Gives the transfer up unless its target is one of `voters`.
    pub(crate) fn abort_unless_among(&mut self, voters: &[PeerId]) {
        self.target.take_if(|(target, _)| !voters.contains(target));
    }

    /// Whether somebody may have been elected with this leader's own blessing.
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

    /// Tells the target to stand, if it holds the whole log. May be repeated: the message may be lost.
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

    /// A target that doesn't make it within an election timeout never will.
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

    /// The leader of `term` wants this replica to take over. That holds only as long as nothing was appended since.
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
