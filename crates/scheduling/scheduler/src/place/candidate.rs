//! Placement candidates: nodes, or single NVSwitch domains within a node, that have room for some of a job.

use switchyard_model::{Fleet, GpuSet, NodeId, Resources};

use crate::amount::Kind;

/// A node with room for at least one of the job's requested nodes or tasks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Candidate {
    pub(super) node: NodeId,
    /// How many of the job's requested nodes or tasks fit on this node. At least 1.
    pub(super) parts: u32,
    pub(super) free: Resources,
    /// The node's free GPUs that the job may use.
    pub(super) slots: GpuSet,
}

/// How many of the job's requested nodes or tasks each chosen node takes. Nodes are distinct, and each takes at least one.
pub(super) type Taken = Vec<(Candidate, u32)>;

/// Remaining resources as a sort key, most significant first.
pub(super) type Left = [u64; 3];

/// The order in which to compare resources: the scarcest one that `each` requests, then the others.
pub(super) fn order(each: &Resources) -> [Kind; 3] {
    let asked = Kind::ALL.into_iter().find(|kind| kind.of(each) > 0);
    match asked {
        Some(Kind::Gpus) => Kind::ALL,
        Some(Kind::Memory) => [Kind::Memory, Kind::Gpus, Kind::Cpus],
        Some(Kind::Cpus) | None => [Kind::Cpus, Kind::Gpus, Kind::Memory],
    }
}

impl Candidate {
    /// The node's free resources after allocating `each` `parts` times, as a sort key in the given `order`.
    pub(super) fn left(&self, each: &Resources, parts: u32, order: &[Kind; 3]) -> Left {
        let left = self.free.minus(&each.scaled(parts));
        order.map(|kind| kind.of(&left))
    }
}

/// A level of the topology.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Level {
    Node,
    /// An NVSwitch domain, which covers either whole nodes or some of one node's GPUs.
    Domain,
    Rack,
    Switch,
}

impl Level {
    /// The levels without NVSwitch domains, innermost first.
    pub(super) const TREE: [Level; 3] = [Level::Node, Level::Rack, Level::Switch];
    /// The levels with NVSwitch domains, innermost first.
    pub(super) const DOMAINS: [Level; 3] = [Level::Domain, Level::Rack, Level::Switch];

    /// The ID of the node, NVSwitch domain, rack or switch that contains the candidate at this level.
    pub(super) fn group(self, fleet: &Fleet, candidate: &Candidate) -> u64 {
        let node = candidate.node;
        let rack = || fleet.node(node).map(|node| node.rack);
        match self {
            Level::Node => u64::from(node.0),
            Level::Domain => {
                let slot = candidate.slots.0.trailing_zeros();
                fleet.domain_of(node, slot).map_or(0, |id| u64::from(id.node.0) << 32 | u64::from(id.part))
            }
            Level::Rack => rack().map_or(0, |rack| rack.0.into()),
            Level::Switch => rack().map_or(0, |rack| fleet.switch_of(rack).into()),
        }
    }

    /// Whether placement at this level compares how many of the job's nodes or tasks fit before it compares free
    /// resources. True for racks and switches.
    pub(super) const fn counts_parts(self) -> bool {
        matches!(self, Level::Rack | Level::Switch)
    }
}
