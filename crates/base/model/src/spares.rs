//! Hot spares: healthy nodes that take no jobs until another node fails.

use std::collections::BTreeSet;

use crate::{CollectTree, NodeId};

/// Keeps the number of nodes in service constant for as long as there are healthy spares.
///
/// A spare that replaces a node stays in service. The repaired node becomes a spare, unless the cluster is still short of nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SparePool {
    standby: BTreeSet<NodeId>,
    failed: BTreeSet<NodeId>,
    /// The number of nodes that are in service at the start.
    regular: u32,
    /// How many nodes short of that the cluster is. It is negative while extra spares are in service.
    missing: i32,
}

impl SparePool {
    /// Sets aside the last `spares` of `nodes` nodes.
    pub fn new(nodes: u32, spares: u32) -> Self {
        let regular = nodes.saturating_sub(spares);
        SparePool { standby: (regular..nodes).map(NodeId).collect_tree(), regular, ..SparePool::default() }
    }

    /// The healthy spares.
    pub fn standby(&self) -> impl ExactSizeIterator<Item = NodeId> + '_ {
        self.standby.iter().copied()
    }

    /// Whether this node is a healthy spare.
    pub fn is_standby(&self, node: NodeId) -> bool {
        self.standby.contains(&node)
    }

    /// Whether this node was in service at the start.
    pub const fn is_regular(&self, node: NodeId) -> bool {
        node.0 < self.regular
    }

    /// Whether this node has failed and isn't repaired yet.
    pub fn has_failed(&self, node: NodeId) -> bool {
        self.failed.contains(&node)
    }

    /// Notes that a healthy node has failed, and returns the spare that enters service in its place.
    pub fn fail(&mut self, node: NodeId) -> Option<NodeId> {
        self.failed.insert(node);
        if self.standby.remove(&node) {
            return None;
        }
        let replacement = if self.missing < 0 { None } else { self.standby.pop_first() };
        self.missing += i32::from(replacement.is_none());
        replacement
    }

    /// Notes that a failed node is repaired. Returns `true` if it enters service, and `false` if it becomes a spare.
    pub fn repair(&mut self, node: NodeId) -> bool {
        self.failed.remove(&node);
        if self.missing <= 0 {
            self.standby.insert(node);
            return false;
        }
        self.missing -= 1;
        true
    }

    /// Puts an extra spare into service. It counts as the replacement for the next node that fails.
    pub fn activate(&mut self, spare: NodeId) {
        self.missing -= i32::from(self.standby.remove(&spare));
    }

    /// Activates and returns the spares that a job needs, given a test of whether it `fits` with some extra nodes, which are
    /// in ascending order. It activates none if even all of them aren't enough.
    pub fn activate_until(&mut self, fits: &mut dyn FnMut(&[NodeId]) -> bool) -> Vec<NodeId> {
        let mut needed: Vec<NodeId> = self.standby().collect();
        if !fits(&needed) {
            return Vec::new();
        }
        for index in (0..needed.len()).rev() {
            let spare = needed.remove(index);
            if !fits(&needed) {
                needed.insert(index, spare);
            }
        }
        needed.iter().for_each(|spare| self.activate(*spare));
        needed
    }
}
