//! Which nodes are down, and which can't renew their leases.

use std::collections::BTreeSet;

use switchyard_actions::quorum::reaches;
use switchyard_model::{NodeId, ReplicaId, SimTime};
use switchyard_sim::{Endpoint, World};

use super::Trouble;

#[derive(Clone, Debug, Default)]
pub(crate) struct Nodes {
    pub down: BTreeSet<NodeId>,
    /// The nodes that have power, but no contact with a replica that leads or could lead.
    pub cut_off: BTreeSet<NodeId>,
    /// How many of the cut-off nodes still run jobs, and when the last of their leases ends.
    pub expiring: u64,
    pub last_lease: Option<SimTime>,
    /// How many of the cut-off nodes have lost their lease.
    pub fenced: u64,
    /// Whether any of the cut-off nodes runs a model replica.
    pub has_model_replicas: bool,
    /// How many nodes are neither down nor cut off, and how many of those take no new jobs.
    pub connected: u64,
    pub drained: u64,
}

impl Nodes {
    pub(super) fn of(world: &World, deciders: &[ReplicaId]) -> Self {
        let mut nodes = Nodes::default();
        for (node, agent) in (0..).map(NodeId).zip(world.agents()) {
            if !agent.is_up() {
                nodes.down.insert(node);
            } else if !world.is_paused(Endpoint::Node(node)) && reaches(world, Endpoint::Node(node), deciders)
            {
                nodes.connected += 1;
                nodes.drained +=
                    u64::from(world.cluster_state().node(node).is_some_and(|record| record.drained));
            } else {
                nodes.cut_off.insert(node);
                nodes.has_model_replicas |= agent.running().any(|part| world.is_model_replica(part.job));
                if agent.running().any(|part| !world.is_model_replica(part.job)) {
                    nodes.expiring += 1;
                    nodes.last_lease = nodes.last_lease.max(agent.lease_until());
                } else if agent.is_fenced() {
                    nodes.fenced += 1;
                }
            }
        }
        nodes
    }

    pub(crate) const fn with(&self, trouble: Trouble) -> &BTreeSet<NodeId> {
        match trouble {
            Trouble::Down => &self.down,
            Trouble::CutOff => &self.cut_off,
        }
    }
}
