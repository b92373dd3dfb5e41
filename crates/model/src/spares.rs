//! Hot spares: healthy nodes that take no jobs until another node fails.

use std::collections::BTreeSet;

use crate::{CollectTree, NodeId};

/// Keeps the number of nodes in service constant for as long as there are healthy spares.
///
/// A spare that replaces a node stays in service. The repaired node becomes a spare, unless the cluster is still short of nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SparePool {
    standby: BTreeSet<NodeId>,
    /// The number of failed nodes for which there was no spare.
    missing: u32,
}

impl SparePool {
    /// Sets aside the last `spares` of `nodes` nodes.
    pub fn new(nodes: u32, spares: u32) -> Self {
        SparePool { standby: (nodes.saturating_sub(spares)..nodes).map(NodeId).collect_tree(), missing: 0 }
    }

    /// The healthy spares.
    pub fn standby(&self) -> impl ExactSizeIterator<Item = NodeId> + '_ {
        self.standby.iter().copied()
    }

    /// Whether this node is a healthy spare.
    pub fn is_standby(&self, node: NodeId) -> bool {
        self.standby.contains(&node)
    }

    /// Notes that a healthy node has failed, and returns the spare that enters service in its place.
    pub fn fail(&mut self, node: NodeId) -> Option<NodeId> {
        if self.standby.remove(&node) {
            return None;
        }
        let replacement = self.standby.pop_first();
        self.missing += u32::from(replacement.is_none());
        replacement
    }

    /// Notes that a failed node is repaired. Returns `true` if it enters service, and `false` if it becomes a spare.
    pub fn repair(&mut self, node: NodeId) -> bool {
        if self.missing == 0 {
            self.standby.insert(node);
            return false;
        }
        self.missing -= 1;
        true
    }
}
