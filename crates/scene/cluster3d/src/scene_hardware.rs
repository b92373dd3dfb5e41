//! The hardware in the scene as plain data: how nodes are built, what is broken, the open node, and a job's traffic.

use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId};

use crate::scene_state::Run;

/// The parts of a GPU in which MIG instances are drawn. On most GPUs, each is one memory slot.
pub const MIG_SLOTS: u8 = 8;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct HardwareState {
    pub build: Build,
    /// The parts that are visibly slow or dead.
    pub faults: Vec<(Part, Condition)>,
    /// The MIG instances of all nodes, in the order of the nodes.
    pub instances: Vec<Instance>,
    /// The node that has been pulled out of its rack.
    pub open: Option<OpenNode>,
    /// The leaves and spines, while they are shown.
    pub network: Option<Network>,
}

impl HardwareState {
    pub fn condition(&self, part: Part) -> Option<Condition> {
        self.faults.iter().find(|(broken, _)| *broken == part).map(|(_, condition)| *condition)
    }

    pub fn instances_on(&self, node: NodeId) -> &[Instance] {
        let from = self.instances.partition_point(|instance| instance.node < node);
        let to = self.instances.partition_point(|instance| instance.node <= node);
        &self.instances[from..to]
    }

    pub fn open_node(&self) -> Option<NodeId> {
        self.open.as_ref().map(|open| open.id)
    }
}

/// What every GPU node has besides its GPUs. A cluster without a hardware preset has none of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Build {
    /// For each NVSwitch in a node, the links that one GPU has to it.
    pub links: Vec<u8>,
    /// The NVSwitches that have trays of their own in each rack, as in an NVL72.
    pub rack_switches: u8,
    /// The number of nodes in a full rack that has switch trays, such as an NVL72.
    pub rack_nodes: u8,
    pub nics: u8,
}

impl Build {
    /// Whether the GPUs have NVLinks.
    pub const fn has_nvlink(&self) -> bool {
        !self.links.is_empty() || self.rack_switches > 0
    }

    /// Whether the GPUs can reach each other only through PCIe.
    pub const fn is_pcie(&self) -> bool {
        self.nics > 0 && !self.has_nvlink()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    Slow,
    Dead,
}

/// A MIG instance.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Instance {
    pub node: NodeId,
    /// The GPU that it is part of.
    pub slot: u8,
    /// Its number among the GPUs that the scheduler sees on the node.
    pub unit: u8,
    /// The first of its memory slots, and how many it has.
    pub start: u8,
    pub size: u8,
    /// Its compute slices: 3 for a 3g instance.
    pub slices: u8,
    /// The memory slots of its whole GPU.
    pub gpu_slots: u8,
    pub run: Option<Run>,
    pub is_broken: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OpenNode {
    pub id: NodeId,
    /// For each GPU, the color of the job whose traffic is shown on its links.
    pub link_traffic: Vec<Option<u8>>,
    /// For each NIC, the color of the job whose traffic is shown on it.
    pub nic_traffic: Vec<Option<u8>>,
    /// The rates of the links between GPUs and of the NICs, in words.
    pub link_rate: String,
    pub nic_rate: String,
}

/// The switches above the racks, and one job's traffic through them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Network {
    pub job: Option<JobId>,
    /// The leaves and spines that are drawn. A large cluster has more of them than fit.
    pub leaves: Vec<u32>,
    pub spines: Vec<u32>,
    pub all_leaves: u32,
    pub all_spines: u32,
    /// The pairs of a rack's index and a drawn leaf that have a cable between them.
    pub cables: Vec<(usize, u32)>,
    pub flows: Vec<Flow>,
    /// The pairs of a leaf and a spine whose link carries the job's traffic.
    pub uplinks: Vec<(u32, u32)>,
    pub bottleneck: Option<Bottleneck>,
}

impl Network {
    pub fn waits_for(&self, part: Part) -> bool {
        self.bottleneck.as_ref().is_some_and(|bottleneck| bottleneck.part == part)
    }
}

/// The part that a job waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bottleneck {
    pub part: Part,
    pub title: String,
}

/// A job's traffic through one NIC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flow {
    pub node: NodeId,
    pub nic: u8,
    pub leaf: u32,
}
