//! Proposes entries, and replicates the scheduler's state along with them.

use switchyard_scheduler::SchedulerState;

use super::Core;
use crate::cluster_state::Entry;

#[derive(Clone, Debug, Default)]
pub(super) struct Proposer {
    /// The scheduler's state after its last pass.
    pub(super) decided: SchedulerState,
    /// The state that the replicas will have once all proposals are applied.
    proposed: SchedulerState,
}

impl Proposer {
    /// A proposer for a new leader, whose replica has this state.
    pub(super) fn new(state: &SchedulerState) -> Proposer {
        Proposer { decided: state.clone(), proposed: state.clone() }
    }

    /// Logs a change of the scheduler's state that no entry has carried yet, so that a new leader keeps its promises.
    pub(super) fn propose_state(&mut self, core: &mut Core) -> bool {
        self.decided == self.proposed || self.propose(core, &Entry::Plan)
    }

    /// Appends an entry to the log. Returns `false` if Raft refuses it, as it does during a leadership transfer.
    pub(super) fn propose(&mut self, core: &mut Core, entry: &Entry) -> bool {
        let change = self.decided.change_since(&self.proposed);
        let is_accepted = entry.encode_with(change.as_ref()).is_some_and(|data| core.propose(data).is_ok());
        if is_accepted {
            self.proposed = self.decided.clone();
        }
        is_accepted
    }
}
