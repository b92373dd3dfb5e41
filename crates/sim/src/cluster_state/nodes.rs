//! What the cluster state holds of the nodes, and what jobs have taken of them.

use serde::{Deserialize, Serialize};
use switchyard_model::{Fleet, GpuSet, NodeShare, Resources};

/// What the control plane holds of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum NodeState {
    /// Has not reported since the cluster was set up.
    Joining,
    /// Reports; takes jobs.
    Up,
    /// Silent for a while. Its jobs may run or not; it takes no new ones.
    Suspect,
    /// Its lease has ended: nothing runs there.
    Down,
}

/// What stands in the cluster state about a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeRecord {
    /// Its state.
    pub state: NodeState,
    /// Its current life; 0 before it first reported.
    pub incarnation: u32,
    /// Whether the operator has taken it out of service: nobody new starts there.
    pub drained: bool,
    pub(super) used: Resources,
    pub(super) used_gpus: GpuSet,
}

impl NodeRecord {
    /// What jobs have taken of it.
    pub(crate) const fn taken(&self) -> (Resources, GpuSet) {
        (self.used, self.used_gpus)
    }

    /// Whether jobs may start there.
    pub fn takes_jobs(&self) -> bool {
        self.state == NodeState::Up && !self.drained
    }

    /// What jobs hold of it.
    pub const fn used(&self) -> Resources {
        Resources { gpus: self.used_gpus.len(), ..self.used }
    }

    /// Whether no job holds anything of it.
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
