//! The leader's side of skipping heartbeats on large clusters.

use switchyard_model::{NodeId, SimDuration, SimTime};

use super::LeaderController;
use crate::agent::Agent;
use crate::cluster_state::{ClusterState, NodeState};
use crate::timing::Timing;

impl LeaderController {
    /// Whether a heartbeat from this agent would change nothing but its lease.
    pub(crate) fn agrees_with(&self, agent: &Agent, cluster_state: &ClusterState) -> bool {
        let (node, incarnation) = agent.identity();
        let (Some(record), Some(liveness), Some(parts)) =
            (cluster_state.node(node), self.liveness_of.get(node.index()), self.parts.get(node.index()))
        else {
            return false;
        };
        (record.state, record.incarnation) == (NodeState::Up, incarnation)
            && liveness.lost.is_none()
            && !liveness.proposed
            && liveness.gpus.is_none()
            && cluster_state.gpu_faults(node) == agent.gpus()
            && agent.limits().eq(parts.iter().map(|(part, (_, limit))| (*part, *limit)))
            && !parts.keys().any(|part| self.stopping.contains_key(part))
    }

    /// Continues as if it had granted a heartbeat of this node at `at`.
    pub(crate) fn heard_from(&mut self, node: NodeId, at: SimTime, timing: &Timing) {
        let Some(liveness) = self.liveness_of.get_mut(node.index()) else { return };
        liveness.last_heard = liveness.last_heard.max(at);
        liveness.lease_bound = liveness.lease_bound.max(at + timing.lease_with_margin());
        self.next_deadline = self.next_deadline.min(at + SimDuration::from_micros(timing.suspect_micros));
    }
}
