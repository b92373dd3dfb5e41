//! Resource totals, and their integrals over time.

use std::iter::Sum;
use std::ops::{Add, AddAssign, Sub};

use switchyard_model::{CompactPlacement, NodeShare, Resources, SimDuration};

/// An exact amount of resource time, such as CPU-seconds, GPU-seconds, MiB-seconds or node-seconds.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize,
)]
pub struct ResourceTime(u128);

impl ResourceTime {
    /// The resource time of holding `amount` for `length`.
    pub const fn of(amount: u64, length: SimDuration) -> ResourceTime {
        ResourceTime(amount as u128 * length.as_micros() as u128)
    }

    /// In resource-microseconds.
    pub const fn as_micros(self) -> u128 {
        self.0
    }

    /// In resource-seconds.
    pub fn as_secs_f64(self) -> f64 {
        self.0 as f64 / 1e6
    }

    /// In resource-hours.
    pub fn as_hours_f64(self) -> f64 {
        self.0 as f64 / 3.6e9
    }

    /// This amount as a fraction of `whole`, or 0 if `whole` is zero.
    pub fn share_of(self, whole: ResourceTime) -> f64 {
        if whole.0 == 0 { 0.0 } else { self.0 as f64 / whole.0 as f64 }
    }
}

impl Add for ResourceTime {
    type Output = ResourceTime;
    fn add(self, rhs: ResourceTime) -> ResourceTime {
        ResourceTime(self.0.saturating_add(rhs.0))
    }
}

impl AddAssign for ResourceTime {
    fn add_assign(&mut self, rhs: ResourceTime) {
        *self = *self + rhs;
    }
}

/// Subtraction saturates at zero.
impl Sub for ResourceTime {
    type Output = ResourceTime;
    fn sub(self, rhs: ResourceTime) -> ResourceTime {
        ResourceTime(self.0.saturating_sub(rhs.0))
    }
}

impl Sum for ResourceTime {
    fn sum<I: Iterator<Item = ResourceTime>>(items: I) -> ResourceTime {
        items.fold(ResourceTime::default(), Add::add)
    }
}

/// A kind of resource that nodes allocate to jobs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Resource {
    /// CPUs.
    Cpus,
    /// GPUs.
    Gpus,
    /// Memory in MiB.
    Memory,
}

impl Resource {
    /// Every resource.
    pub const ALL: [Resource; 3] = [Resource::Cpus, Resource::Gpus, Resource::Memory];

    /// The resource by which a cluster with this capacity is measured: GPUs if it has any, and otherwise CPUs.
    pub const fn main(capacity: &Resources) -> Resource {
        if capacity.gpus > 0 { Resource::Gpus } else { Resource::Cpus }
    }

    /// The name used in exports.
    pub const fn name(self) -> &'static str {
        match self {
            Resource::Cpus => "cpus",
            Resource::Gpus => "gpus",
            Resource::Memory => "memory",
        }
    }

    /// The amount of this resource in `resources`.
    pub const fn amount(self, resources: &Resources) -> u64 {
        match self {
            Resource::Cpus => resources.cpus as u64,
            Resource::Gpus => resources.gpus as u64,
            Resource::Memory => resources.memory_mib,
        }
    }

    /// The amount of this resource in a placement.
    pub(super) fn held(self, placement: &CompactPlacement) -> u64 {
        self.amount(&placement.total())
    }

    /// The amount of this resource in a node's share.
    pub(super) const fn given(self, share: &NodeShare) -> u64 {
        self.amount(&share.resources())
    }
}
