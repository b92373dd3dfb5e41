//! The parts of a cluster that can be selected and acted on.

use serde::{Deserialize, Serialize};
use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};

use crate::wires::Wire;

/// The GPUs that a node's face has room for.
pub const SLOTS_PER_NODE: usize = 8;

/// A selectable object in the scene.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "thing"))]
#[serde(rename_all = "snake_case")]
pub enum Thing {
    Node(NodeId),
    /// A GPU of a node, or a share of its CPUs: see [`Slots`](crate::slots::Slots).
    Slot(NodeId, u8),
    /// A replica of the control plane.
    Replica(ReplicaId),
    /// A pending job in the queue.
    Job(JobId),
    Rack(RackId),
    /// The switch on top of a rack, which carries heartbeats and commands.
    Leaf(RackId),
    /// A spine switch that connects the top-of-rack switches, numbered from 0.
    Spine(u8),
    /// The signal light at the front of the queue.
    Signal,
    /// The shared file system.
    Storage,
    /// The accounting daemon and its database.
    Accounting,
    /// A part of a hardware preset other than a GPU: an NVSwitch, a GPU's NVLinks, a NIC, or a leaf or spine of the compute network.
    Part(Part),
    /// A MIG instance, by its number among the GPUs that the scheduler sees on its node.
    Mig(NodeId, u8),
    /// A wire of the management network.
    Wire(Wire),
}

impl Thing {
    pub const fn of_part(part: Part) -> Self {
        match part {
            Part::Gpu(node, gpu) => Thing::Slot(node, gpu as u8),
            _ => Thing::Part(part),
        }
    }

    /// The hardware part that this object corresponds to, if any.
    pub const fn part(self) -> Option<Part> {
        match self {
            Thing::Slot(node, slot) => Some(Part::Gpu(node, slot as u32)),
            Thing::Part(part) => Some(part),
            _ => None,
        }
    }

    /// The node that this object is or belongs to.
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Thing::Node(node)
            | Thing::Slot(node, _)
            | Thing::Mig(node, _)
            | Thing::Part(
                Part::Gpu(node, _) | Part::NvSwitch(node, _) | Part::NvLink(node, _) | Part::Nic(node, _),
            ) => Some(node),
            _ => None,
        }
    }
}

/// The most racks that stand in an arc around the control plane. A larger cluster is drawn as a data hall.
pub const RACKS_IN_FIRST_ROW: usize = 8;
/// In a data hall, this many racks form a group that the camera can zoom in on.
pub const RACKS_PER_POD: usize = 64;
pub const ROWS_PER_POD: usize = 4;

/// The length of a data hall's rows. A single pod has rows of equal length, so that its last row isn't nearly empty.
pub const fn racks_per_row(racks: usize) -> usize {
    let longest = RACKS_PER_POD / ROWS_PER_POD;
    if racks < RACKS_PER_POD { racks.div_ceil(racks.div_ceil(longest)) } else { longest }
}
