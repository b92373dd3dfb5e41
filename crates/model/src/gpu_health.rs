//! What can be wrong with single GPUs of a node.

use serde::{Deserialize, Serialize};

use crate::GpuSet;

/// A fault that keeps a GPU from being used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GpuFault {
    /// An uncorrectable memory error (ECC, Xid 48): it has to be reset before it can be used again.
    MemoryError,
    /// It has fallen off the bus (Xid 79): gone until its node boots.
    OffBus,
    /// A failed part, such as an NVSwitch, keeps jobs from starting on it until that part is repaired.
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

    /// All that are broken.
    pub const fn all(self) -> GpuSet {
        self.memory_errors.union(self.off_bus)
    }

    /// Whether none is.
    pub const fn is_empty(self) -> bool {
        self.all().is_empty()
    }

    /// What is wrong with the GPU at this place of its node, if anything is.
    pub const fn of(self, slot: u32) -> Option<GpuFault> {
        match (self.off_bus.contains(slot), self.memory_errors.contains(slot)) {
            (true, true) => Some(GpuFault::Unavailable),
            (true, false) => Some(GpuFault::OffBus),
            (false, true) => Some(GpuFault::MemoryError),
            (false, false) => None,
        }
    }

    /// The same once this befalls the GPU at this place, or nothing is wrong with it any more.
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

    /// Marks those of `gpus` as [unavailable](GpuFault::Unavailable) that have no other fault.
    #[must_use]
    pub const fn with_unavailable(self, gpus: GpuSet) -> GpuFaults {
        let more = gpus.minus(self.all());
        GpuFaults { memory_errors: self.memory_errors.union(more), off_bus: self.off_bus.union(more) }
    }

    /// All broken GPUs with their faults, by place.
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
