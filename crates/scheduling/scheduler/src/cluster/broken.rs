//! Failed GPUs. No job is placed on one, and a job that held one releases only its working GPUs.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{GpuSet, NodeId, Resources};

use super::{Change, Cluster, Running};

impl Cluster {
    /// Marks `gpus` as failed and all other GPUs of the node as working. Jobs on failed GPUs stay there until they
    /// finish or are requeued.
    pub fn set_broken(&mut self, node: NodeId, gpus: GpuSet) {
        let Some(machine) = self.fleet.node(node) else { return };
        let all = GpuSet::first(machine.capacity.gpus);
        let gpus = gpus.intersection(all);
        if gpus == self.broken(node) {
            return;
        }
        let broken = Arc::make_mut(&mut self.broken);
        match gpus.is_empty() {
            true => broken.remove(&node),
            false => broken.insert(node, gpus),
        };
        let mut held = GpuSet::default();
        for running in self.running.values_mut() {
            held = held.union(running.renounce(node, gpus));
        }
        let Some(state) = self.nodes.get_mut(node.index()) else { return };
        let before = state.free;
        state.free_gpus = all.minus(gpus).minus(held);
        state.free.gpus = state.free_gpus.len();
        if state.available {
            self.free = self.free.minus(&before).plus(&state.free);
        }
        self.journal.note(Change::Service(node));
    }

    /// The node's failed GPUs.
    pub fn broken(&self, node: NodeId) -> GpuSet {
        self.broken.get(&node).copied().unwrap_or_default()
    }

    /// The number of failed GPUs on nodes that are in service.
    pub fn broken_in_service(&self) -> u32 {
        self.broken.iter().filter(|(node, _)| self.is_available(**node)).map(|(_, gpus)| gpus.len()).sum()
    }

    /// Whether every node is in service and has no failed GPUs.
    pub(crate) fn is_whole(&self) -> bool {
        self.unavailable == 0 && self.broken.is_empty()
    }

    pub(crate) const fn all_broken(&self) -> &Arc<BTreeMap<NodeId, GpuSet>> {
        &self.broken
    }

    /// The node's total resources, excluding its failed GPUs.
    pub(crate) fn capacity_of(&self, node: NodeId) -> Resources {
        let capacity = self.fleet.node(node).map(|node| node.capacity).unwrap_or_default();
        without(capacity, self.broken(node))
    }
}

/// What is left of a node without its broken GPUs.
pub(crate) const fn without(capacity: Resources, broken: GpuSet) -> Resources {
    Resources { gpus: capacity.gpus.saturating_sub(broken.len()), ..capacity }
}

impl Running {
    /// Removes the node's failed GPUs from what the job will release, and returns the GPUs that it was originally given
    /// there.
    fn renounce(&mut self, node: NodeId, broken: GpuSet) -> GpuSet {
        let given = self.was_given.as_ref().unwrap_or(&self.placement);
        let Some(given) = given.share_of(node).map(|share| share.gpus) else { return GpuSet::default() };
        if self.was_given.is_none() && given.overlaps(broken) {
            self.was_given = Some(self.placement.clone());
        }
        if let Some(share) = self.placement.0.iter_mut().find(|share| share.node == node) {
            share.gpus = given.minus(broken);
        }
        given
    }
}
