//! The checks of Raft's safety properties, for replicas that run outside a world.

use rand::Rng;
use switchyard_raft::{Index, PeerId, RawNode, Ready, Restored, Role};

use super::consensus::Consensus;
use super::{Findings, Violation};
use crate::cluster_state::replica_of;

/// Checks a group of replicas whose writes are durable at once, and that take no snapshots. It doesn't check progress.
#[derive(Clone, Debug)]
pub struct RaftChecker {
    consensus: Consensus,
    findings: Findings,
}

impl RaftChecker {
    /// A checker for this many voters, whose IDs count from 0.
    pub fn new(voters: u32) -> Self {
        RaftChecker { consensus: Consensus::new(voters, voters), findings: Findings::default() }
    }

    /// Records that a replica starts from this state.
    pub fn started(&mut self, peer: PeerId, restored: &Restored) {
        self.consensus.starts(peer, Ok(restored), false, &mut self.findings);
    }

    /// Records that a replica has crashed.
    pub fn stopped(&mut self, peer: PeerId) {
        self.consensus.stops(replica_of(peer));
    }

    /// Checks a replica and the work that it has just returned. Call this after every input, even if there is no work.
    pub fn observe<R: Rng>(&mut self, node: &RawNode<R>, ready: &Ready) {
        let (RaftChecker { consensus, findings }, replica) = (self, replica_of(node.id()));
        if node.role() != Role::Leader {
            consensus.leader_stood_down(replica);
        } else if consensus.leads(replica) != Some(node.term()) {
            consensus.leader_elected(node.id(), node.term(), findings);
        }
        ready.messages.iter().for_each(|message| consensus.sends(message, findings));
        if let Some(persist) = &ready.persist {
            consensus.writes(replica, persist, findings);
            consensus.synced(replica);
            persist.messages.iter().for_each(|message| consensus.sends(message, findings));
        }
        consensus.check_state(replica, node, findings);
        ready.committed.iter().for_each(|entry| consensus.applies(replica, entry, findings));
    }

    /// The highest index that any leader has committed.
    pub fn committed(&self) -> Index {
        self.consensus.committed()
    }

    /// The first few violations of each invariant since the last call, oldest first.
    pub fn take_violations(&mut self) -> Vec<Violation> {
        std::mem::take(&mut self.findings.violations)
    }
}
