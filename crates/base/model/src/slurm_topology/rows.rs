//! A topology as `scontrol show topology` lists it.

use std::sync::Arc;

use super::Topology;
use crate::{NodeId, SharedSort};

/// A line of `scontrol show topology`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields have Slurm's names")]
pub enum TopologyRow {
    /// A base block.
    Block { name: Arc<str>, index: usize, nodes: Vec<NodeId>, size: u32 },
    /// A larger block, and the base blocks that form it.
    Aggregate { blocks: Vec<Arc<str>>, index: usize, nodes: Vec<NodeId>, size: u32 },
    /// A switch, with all the nodes below it and the switches directly below it. Leaves are at level 0.
    Switch { name: Arc<str>, level: u32, nodes: Vec<NodeId>, switches: Vec<Arc<str>> },
}

impl Topology {
    /// The lines of `scontrol show topology`, in its order.
    pub fn rows(&self) -> Vec<TopologyRow> {
        match self.block_sizes.split_first() {
            Some((base, larger)) => self.block_rows(*base, larger),
            None => self.switch_rows(),
        }
    }

    fn block_rows(&self, base: u32, larger: &[u32]) -> Vec<TopologyRow> {
        let mut rows = Vec::new();
        for (index, block) in self.units.iter().enumerate() {
            let (name, nodes) = (Arc::clone(&block.name), block.nodes.clone());
            rows.push(TopologyRow::Block { name, index, nodes, size: base });
        }
        // Slurm numbers larger blocks by their first base block, but lists them by size.
        let mut aggregates = Vec::new();
        for first in 0..self.units.len() {
            for &size in larger {
                let span = (size / base.max(1)) as usize;
                if first.is_multiple_of(span) {
                    aggregates.push((
                        size,
                        rows.len() + aggregates.len(),
                        self.units[first..].iter().take(span),
                    ));
                }
            }
        }
        aggregates.shared_sort_by_key(|(size, index, _)| (*size, *index));
        rows.extend(aggregates.into_iter().map(|(size, index, members)| {
            let mut nodes: Vec<NodeId> = members.clone().flat_map(|block| &block.nodes).copied().collect();
            nodes.shared_sort();
            let blocks = members.map(|block| Arc::clone(&block.name)).collect();
            TopologyRow::Aggregate { blocks, index, nodes, size }
        }));
        rows
    }

    fn switch_rows(&self) -> Vec<TopologyRow> {
        let mut below = vec![(0, Vec::new(), Vec::new()); self.units.len()];
        for (index, unit) in self.units.iter().enumerate() {
            for (height, above) in (0..).zip(self.path_up(index)) {
                let Some((level, nodes, switches)) = below.get_mut(above) else { continue };
                *level = height.max(*level);
                nodes.extend_from_slice(&unit.nodes);
                switches.extend((height == 1).then(|| Arc::clone(&unit.name)));
            }
        }
        let rows = self.units.iter().zip(below).map(|(unit, (level, mut nodes, switches))| {
            nodes.shared_sort();
            TopologyRow::Switch { name: Arc::clone(&unit.name), level, nodes, switches }
        });
        rows.collect()
    }
}
