//! The failed GPUs in the cluster state, as their nodes reported them.

use switchyard_model::{GpuFaults, NodeId};

use super::{Applied, ClusterState};

impl ClusterState {
    /// The committed faults of a node's GPUs.
    pub fn gpu_faults(&self, node: NodeId) -> GpuFaults {
        self.gpus.get(&node).copied().unwrap_or_default()
    }

    pub(super) fn apply_gpus(&mut self, node: NodeId, incarnation: u32, faults: GpuFaults) -> Applied {
        // Ignore reports from an earlier incarnation, since a reboot restores all GPUs.
        if self.nodes.get(node.index()).is_none_or(|record| incarnation < record.incarnation) {
            return Applied::Stale;
        }
        if self.gpu_faults(node) == faults {
            return Applied::Duplicate;
        }
        match faults.is_empty() {
            true => self.gpus.remove(&node),
            false => self.gpus.insert(node, faults),
        };
        Applied::Done
    }
}
