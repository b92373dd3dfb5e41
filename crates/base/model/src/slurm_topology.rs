//! The blocks or switches that Slurm's topology plugins schedule by, and the weights of the nodes.
//!
//! # The `topology` key of a cluster file
//!
//! - **`block_sizes`:** The base size, then larger sizes, each 2, 4, 8, ... times the one before. With this key,
//!   `units` are blocks. Without it, they are switches.
//! - **`units`:** The base blocks or switches, in order. Each has a `name`, and optionally `nodes` (numbered
//!   from 0) and `parent` (the index of the switch above it).
//! - **`weights`:** One weight for each node. The default is 1.
//! - **`by_partition`:** Topologies that some partitions use instead. Each has the names of its `partitions`, and
//!   its own `block_sizes` and `units`. With this key, nothing is derived from the racks, and a topology without
//!   `units` is flat.

mod rows;

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{Domains, Fleet, NodeId};

pub use rows::TopologyRow;

/// The contents of a `topology.conf`. It describes blocks if `block_sizes` is set, and a tree of switches otherwise.
///
/// The default is empty, in which case the topology is derived from the racks. See [`Fleet::blocks`] and [`Fleet::tree`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Topology {
    /// The size of a base block in nodes, then the larger sizes, each a power-of-two multiple of the one before.
    /// If this is set, the units are blocks, and otherwise switches.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(inner(range(min = 1))))]
    pub block_sizes: Vec<u32>,
    /// The base blocks or the switches. Their order breaks ties, and decides which blocks form larger ones.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub units: Vec<TopologyUnit>,
    /// Each node's weight, in node order. Nodes beyond the end of the list have weight 1. Nodes with lower weights are
    /// allocated first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub weights: Vec<u32>,
    /// The topologies that some partitions use instead of this one. If there are any, nothing is derived from the racks, and a
    /// topology without units is flat.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub by_partition: Vec<PartitionTopology>,
}

/// The blocks or switches of some partitions (Slurm: `Topology=` on a `PartitionName` line). Without units, it is flat.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct PartitionTopology {
    /// The names of the partitions.
    pub partitions: Vec<Arc<str>>,
    /// The sizes of its blocks. If this is set, its units are blocks, and otherwise switches.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(inner(range(min = 1))))]
    pub block_sizes: Vec<u32>,
    /// Its base blocks or switches, in order.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub units: Vec<TopologyUnit>,
}

impl PartitionTopology {
    /// Gives these partitions the blocks or switches of `topology`.
    pub fn new(partitions: Vec<Arc<str>>, topology: Topology) -> Self {
        PartitionTopology { partitions, block_sizes: topology.block_sizes, units: topology.units }
    }

    /// Its blocks or switches, on nodes with these weights.
    pub fn with_weights(&self, weights: &[u32]) -> Topology {
        let (block_sizes, units) = (self.block_sizes.clone(), self.units.clone());
        Topology { block_sizes, units, weights: weights.to_vec(), by_partition: Vec::new() }
    }
}

/// A base block or a switch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "topology_unit"))]
#[serde(deny_unknown_fields)]
pub struct TopologyUnit {
    /// Its name.
    pub name: Arc<str>,
    /// The nodes of a block or a leaf switch.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeId>,
    /// The switch above it, as an index into `units`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub parent: Option<u32>,
}

impl TopologyUnit {
    /// A unit with these nodes, below the switch `parent`.
    pub fn new(name: &str, nodes: Vec<NodeId>, parent: Option<u32>) -> Self {
        TopologyUnit { name: name.into(), nodes, parent }
    }
}

impl Topology {
    /// The maximum number of levels in a tree of switches.
    pub const LEVELS_MAX: usize = 32;

    /// Whether it has no block sizes, units, weights or topologies for partitions.
    pub const fn is_empty(&self) -> bool {
        self.block_sizes.is_empty()
            && self.units.is_empty()
            && self.weights.is_empty()
            && self.by_partition.is_empty()
    }

    /// Whether its units are blocks.
    pub const fn has_blocks(&self) -> bool {
        !self.block_sizes.is_empty()
    }

    /// Whether these are valid `block_sizes`.
    pub fn are_block_sizes(sizes: &[u32]) -> bool {
        let doubles = |[smaller, larger]: &[u32; 2]| {
            larger > smaller && larger.is_multiple_of(*smaller) && (larger / smaller).is_power_of_two()
        };
        !sizes.contains(&0) && sizes.array_windows().all(doubles)
    }

    /// A unit and the switches above it, from the bottom up.
    pub fn path_up(&self, unit: usize) -> impl Iterator<Item = usize> {
        let parent = |unit: &usize| Some(self.units.get(*unit)?.parent? as usize);
        std::iter::successors(Some(unit), parent).take(Self::LEVELS_MAX + 1)
    }

    /// Validates the topology for a cluster with this many nodes.
    pub(crate) fn check(&self, nodes: usize) -> Result<(), String> {
        if !Self::are_block_sizes(&self.block_sizes) {
            return Err(
                "block_sizes must be positive, and each must be 2, 4, 8, ... times the one before".into()
            );
        }
        if self.weights.len() > nodes {
            return Err(format!("weights has {} entries, but there are {nodes} nodes", self.weights.len()));
        }
        for (index, own) in self.by_partition.iter().enumerate() {
            own.with_weights(&[])
                .check(nodes)
                .map_err(|problem| format!("by_partition[{index}].{problem}"))?;
        }
        let mut is_listed = vec![false; nodes];
        for (index, TopologyUnit { nodes: members, parent, .. }) in self.units.iter().enumerate() {
            let problem = |problem: String| Err(format!("units[{index}].{problem}"));
            for node in members {
                match is_listed.get_mut(node.index()) {
                    Some(is_listed) if !*is_listed => *is_listed = true,
                    Some(_) => {
                        return problem(format!("nodes includes node {node}, which is already listed"));
                    }
                    None => {
                        return problem(format!(
                            "nodes includes node {node}, but the highest node index is {}",
                            nodes - 1
                        ));
                    }
                }
            }
            let Some(parent) = parent else { continue };
            if self.has_blocks() {
                return problem("parent is set, but blocks have no parent".into());
            }
            if self.units.get(*parent as usize).is_none_or(|parent| !parent.nodes.is_empty()) {
                return problem("parent must be the index of a unit without nodes".into());
            }
            if self.path_up(index).count() > Self::LEVELS_MAX {
                return problem(format!(
                    "parent leads to a loop, or to more than {} levels",
                    Self::LEVELS_MAX
                ));
            }
        }
        Ok(())
    }
}

impl Fleet {
    /// The topology from the cluster's description, which may be empty.
    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    /// The blocks for `topology/block`. Unless the description lists them, each NVLink domain of several nodes is a block, and so is
    /// each other rack. Unless it gives their sizes, there is one size, that of the largest block.
    pub fn blocks(&self) -> Topology {
        let mut topology = self.topology().clone();
        if topology.has_blocks() && !topology.units.is_empty() || !topology.by_partition.is_empty() {
            return topology;
        }
        let groups = self.racks().iter().flat_map(|rack| {
            let class = rack.nodes.first().and_then(|node| self.node(*node)).map(|node| node.class as usize);
            match class.and_then(|class| self.domains.get(class)) {
                Some(&Domains::Nodes { nodes }) if nodes > 1 => rack.nodes.chunks(nodes as usize),
                _ => rack.nodes.chunks(usize::MAX),
            }
        });
        let block = |(number, nodes): (u32, &[NodeId])| {
            TopologyUnit::new(&format!("block{number}"), nodes.to_vec(), None)
        };
        topology.units = (1..).zip(groups).map(block).collect();
        if !topology.has_blocks() {
            topology.block_sizes.extend(topology.units.iter().map(|block| block.nodes.len() as u32).max());
        }
        topology
    }

    /// The switches for `topology/tree`. Unless the description lists them, each rack has a leaf switch, below the switch above that
    /// rack, and a core switch connects those if there are several.
    pub fn tree(&self) -> Topology {
        let own = self.topology();
        if !own.has_blocks() && !own.units.is_empty() || !own.by_partition.is_empty() {
            return own.clone();
        }
        let (leaves, spines) = (self.racks().len() as u32, self.switches());
        let core = (spines > 1).then_some(leaves + spines);
        let mut units = Vec::new();
        for (number, rack) in (1..).zip(self.racks()) {
            units.push(TopologyUnit::new(
                &format!("leaf{number}"),
                rack.nodes.clone(),
                Some(leaves + rack.switch),
            ));
        }
        units.extend(
            (1..=spines).map(|number| TopologyUnit::new(&format!("spine{number}"), Vec::new(), core)),
        );
        units.extend(core.map(|_| TopologyUnit::new("core", Vec::new(), None)));
        Topology { units, weights: own.weights.clone(), ..Topology::default() }
    }
}
