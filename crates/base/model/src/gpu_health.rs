//! Faults of individual GPUs.

use serde::{Deserialize, Serialize};

use crate::GpuSet;

/// A fault that keeps a GPU from being used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GpuFault {
    /// An uncorrectable ECC memory error (Xid 48). The GPU must be reset before it can be used again.
    MemoryError,
    /// The GPU has fallen off the bus (Xid 79), and is unusable until its node reboots.
    OffBus,
    /// Another failed part, such as an NVSwitch, keeps jobs from starting on the GPU until that part is repaired.
    Unavailable,
}

/// The broken GPUs of a node, by fault.
// A GPU in both sets is `Unavailable`. A third set would change the digest of every run with a broken GPU.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct GpuFaults {
    memory_errors: GpuSet,
    off_bus: GpuSet,
}

impl GpuFaults {
    /// The GPUs with this fault.
    pub const fn with(self, fault: GpuFault) -> GpuSet {
        match fault {
            GpuFault::MemoryError => self.memory_errors.minus(self.off_bus),
            GpuFault::OffBus => self.off_bus.minus(self.memory_errors),
            GpuFault::Unavailable => GpuSet(self.off_bus.0 & self.memory_errors.0),
        }
    }

    /// The GPUs with any fault.
    pub const fn all(self) -> GpuSet {
        self.memory_errors.union(self.off_bus)
    }

    /// Whether no GPU has a fault.
    pub const fn is_empty(self) -> bool {
        self.all().is_empty()
    }

    /// The fault of the node's GPU number `slot`, if it has one.
    pub const fn of(self, slot: u32) -> Option<GpuFault> {
        match (self.off_bus.contains(slot), self.memory_errors.contains(slot)) {
            (true, true) => Some(GpuFault::Unavailable),
            (true, false) => Some(GpuFault::OffBus),
            (false, true) => Some(GpuFault::MemoryError),
            (false, false) => None,
        }
    }

    /// Returns a copy in which GPU number `slot` has this fault. `None` marks the GPU as healthy.
    #[must_use]
    pub const fn set(self, slot: u32, fault: Option<GpuFault>) -> GpuFaults {
        let one = if slot < 64 { GpuSet(1 << slot) } else { GpuSet(0) };
        let (memory_errors, off_bus) = (self.memory_errors.minus(one), self.off_bus.minus(one));
        match fault {
            Some(GpuFault::MemoryError) => GpuFaults { memory_errors: memory_errors.union(one), off_bus },
            Some(GpuFault::OffBus) => GpuFaults { memory_errors, off_bus: off_bus.union(one) },
            Some(GpuFault::Unavailable) => GpuFaults { memory_errors, off_bus }.with_unavailable(one),
            None => GpuFaults { memory_errors, off_bus },
        }
    }

    /// Returns a copy in which each of `gpus` is [unavailable](GpuFault::Unavailable), unless it already has another fault.
    #[must_use]
    pub const fn with_unavailable(self, gpus: GpuSet) -> GpuFaults {
        let more = gpus.minus(self.all());
        GpuFaults { memory_errors: self.memory_errors.union(more), off_bus: self.off_bus.union(more) }
    }

    /// The number and fault of each broken GPU, in ascending order.
    pub fn iter(self) -> impl Iterator<Item = (u32, GpuFault)> {
        self.all().slots().filter_map(move |slot| Some((slot, self.of(slot)?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_gpu_has_one_fault_at_a_time() {
        let faults = GpuFaults::default().set(5, Some(GpuFault::MemoryError));
        let worse = faults.set(5, Some(GpuFault::OffBus)).set(2, Some(GpuFault::MemoryError));
        assert_eq!((faults.of(5), faults.all()), (Some(GpuFault::MemoryError), GpuSet(0b10_0000)));
        let all: Vec<_> = worse.iter().collect();
        assert_eq!(all, [(2, GpuFault::MemoryError), (5, GpuFault::OffBus)]);
        assert!(worse.set(5, None).set(2, None).is_empty());
        assert!(worse.set(64, Some(GpuFault::OffBus)) == worse, "there is no such place");
    }
}
