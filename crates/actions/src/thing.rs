//! The parts of a cluster that can be selected and acted on.

use serde::{Deserialize, Serialize};
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};
use switchyard_sim::World;

/// GPU places on a tray: a 3 x 3 grid whose middle is the NVSwitch.
pub const SLOTS_PER_NODE: usize = 8;

/// What a pointer can point at.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Thing {
    /// A node (its tray).
    Node(NodeId),
    /// A slot of a node: what stands on it, or its empty plate.
    Slot(NodeId, u8),
    /// A replica of the control plane.
    Replica(ReplicaId),
    /// A pending job in the lane.
    Job(JobId),
    Rack(RackId),
    /// The leaf switch of a rack.
    Leaf(RackId),
    /// A spine switch, from 0.
    Spine(u8),
    /// The signal before the queue.
    Signal,
    /// The shared file system.
    Storage,
    /// The accounting daemon and its database.
    Accounting,
}

/// The GPUs that a slot of the picture stands for.
pub fn gpus_of_slot(world: &World, id: NodeId, slot: u8) -> std::ops::Range<u32> {
    units_of_slot(world.fleet().node(id).map_or(0, |node| node.capacity.gpus), slot)
}

/// The units that a slot of the picture stands for: one, or a share of many.
pub fn units_of_slot(units: u32, slot: u8) -> std::ops::Range<u32> {
    let slots = SLOTS_PER_NODE as u32;
    if units <= slots {
        return u32::from(slot)..u32::from(slot) + 1;
    }
    let at =
        |slot: u32| u32::try_from(u64::from(units) * u64::from(slot) / u64::from(slots)).unwrap_or(units);
    at(u32::from(slot))..at(u32::from(slot) + 1)
}

pub const RACKS_IN_FIRST_ROW: usize = 8;
