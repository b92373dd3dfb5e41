//! Which of a node's schedulable GPUs, or CPUs, each slot of the picture stands for.

use switchyard_fabric::Device;
use switchyard_model::NodeId;
use switchyard_sim::World;

use crate::thing::SLOTS_PER_NODE;

/// A slot is one physical GPU with all its MIG instances. On a node with more GPUs or CPUs than slots, it is a share of them.
#[derive(Clone, Copy, Debug)]
pub struct Slots<'a> {
    units: u32,
    physical: u32,
    /// Empty on a cluster without a hardware preset.
    devices: &'a [Device],
}

impl<'a> Slots<'a> {
    pub fn of(world: &'a World, node: NodeId) -> Self {
        let capacity = world.fleet().node(node).map(|node| node.capacity).unwrap_or_default();
        let units = if capacity.gpus > 0 { capacity.gpus } else { capacity.cpus };
        let with_mig = world.fabric().filter(|fabric| !fabric.hardware().mig.is_empty());
        let devices = with_mig.map_or(&[][..], |fabric| fabric.devices(node));
        let has_mig = devices.iter().any(|device| device.mig.is_some());
        let physical = devices.iter().map(|device| device.gpu + 1).max().filter(|_| has_mig).unwrap_or(units);
        Slots { units, physical, devices: if has_mig { devices } else { &[] } }
    }

    pub fn count(&self) -> usize {
        (self.physical as usize).min(SLOTS_PER_NODE)
    }

    /// The number of the physical GPU that a unit is, or is part of.
    pub fn gpu_of(&self, unit: u32) -> u32 {
        self.devices.get(unit as usize).map_or(unit, |device| device.gpu)
    }

    /// The slot that shows a unit.
    pub fn of_unit(&self, unit: u32) -> u8 {
        let physical = self.gpu_of(unit);
        if physical < self.physical && self.physical as usize <= SLOTS_PER_NODE {
            return physical as u8;
        }
        let slot = (u64::from(physical) * self.count() as u64).checked_div(self.physical.into());
        u8::try_from(slot.unwrap_or(0)).unwrap_or(u8::MAX)
    }

    pub fn is_instance(&self, unit: u32) -> bool {
        self.devices.get(unit as usize).is_some_and(|device| device.mig.is_some())
    }

    /// The units that a slot shows, in ascending order.
    pub fn units(&self, slot: u8) -> Vec<u32> {
        (0..self.units).filter(|unit| self.of_unit(*unit) == slot).collect()
    }
}
