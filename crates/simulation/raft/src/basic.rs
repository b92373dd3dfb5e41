//! Replication exactly as in Figure 2 of the Raft paper, for teaching.

use rand::Rng;

use crate::message::Index;
use crate::progress::{Progress, ProgressState};
use crate::raw_node::{RawNode, RoleState};

impl<R: Rng> RawNode<R> {
    /// Leaves out the optimizations that Figure 2 of the Raft paper doesn't have. Call it before any other method.
    ///
    /// - A new leader appends no empty entry, so earlier entries and reads wait for its first proposal.
    /// - A heartbeat is an append with all entries from the follower's next index on.
    /// - The next index advances only when an append is accepted, and goes back by one when it is rejected.
    /// - A candidate that can't win waits for its timer, and a refused request doesn't reset a timer.
    /// - A replica that hasn't voted may do so even if it knows the term's leader.
    ///
    /// Pre-vote, leader stickiness and check-quorum aren't in the figure either. [`Config::broken`](crate::Config::broken)
    /// turns those off.
    pub const fn use_basic_protocol(&mut self) {
        self.is_basic = true;
    }

    /// Makes an append due to every follower, even if the last one is unanswered.
    pub(crate) fn append_to_all(&mut self) {
        if let RoleState::Leader(leader_state) = &mut self.role {
            for progress in leader_state.progress.values_mut() {
                (progress.state, progress.waiting, progress.needs_probe) =
                    (ProgressState::Probe, false, true);
            }
        }
    }
}

impl Progress {
    /// Records that the follower accepted entries up to `index`, without starting to pipeline.
    pub(crate) fn on_basic_accepted(&mut self, index: Index) {
        self.matched = self.matched.max(index);
        self.next = self.next.max(index + 1);
        self.waiting &= index < self.last_probed;
    }
}
