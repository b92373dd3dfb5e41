//! The node records in the cluster state, including the resources that jobs hold.

use serde::{Deserialize, Serialize};
use switchyard_model::{Fleet, GpuSet, NodeShare, Resources};

/// The state of a node, as the control plane sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeState {
    /// The node hasn't reported since the cluster was set up.
    Joining,
    /// The node is reporting and accepts jobs.
    Up,
    /// The node has been silent for a while. Its jobs may still be running, but it gets no new ones.
    Suspect,
    /// The node's lease has expired, so nothing is running on it.
    Down,
}

/// A node's record in the cluster state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeRecord {
    /// Its state.
    pub state: NodeState,
    /// The node's current incarnation, or 0 before its first report.
    pub incarnation: u32,
    /// Whether the operator has drained the node, so that no new job starts on it.
    pub drained: bool,
    pub(super) used: Resources,
    pub(super) used_gpus: GpuSet,
}

impl NodeRecord {
    /// The resources and GPUs allocated to jobs.
    pub const fn taken(&self) -> (Resources, GpuSet) {
        (self.used, self.used_gpus)
    }

    /// Whether jobs may start on this node.
    pub fn takes_jobs(&self) -> bool {
        self.state == NodeState::Up && !self.drained
    }

    /// The resources that jobs hold on the node.
    pub const fn used(&self) -> Resources {
        Resources { gpus: self.used_gpus.len(), ..self.used }
    }

    /// Whether no job holds any of the node's resources.
    pub fn is_idle(&self) -> bool {
        self.used() == Resources::default()
    }
}

/// Whether a node is up and has this share free, by the cluster state.
pub(super) fn has_room(nodes: &[NodeRecord], fleet: &Fleet, share: &NodeShare) -> bool {
    let (Some(record), Some(node)) = (nodes.get(share.node.index()), fleet.node(share.node)) else {
        return false;
    };
    record.takes_jobs()
        && !record.used_gpus.overlaps(share.gpus)
        && share.gpus.minus(GpuSet::first(node.capacity.gpus)).is_empty()
        && record.used.cpus.saturating_add(share.cpus) <= node.capacity.cpus
        && record.used.memory_mib.saturating_add(share.memory_mib) <= node.capacity.memory_mib
}
