//! The resources that count against quota, and how much of them a job takes from which flavor.

use crate::Usage;
use crate::manifest::GPU;
use crate::words::{GIB, cpus, gpus, memory, rounded};

/// In the units of [`Usage`]. It is wide enough that no sum of quotas or requests overflows.
pub(super) type Amount = i128;

/// The index of a ResourceFlavor.
pub(super) type FlavorId = usize;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Resource {
    Gpu,
    Cpu,
    Memory,
    Pods,
}

impl Resource {
    pub(super) const ALL: [Resource; 4] = [Resource::Gpu, Resource::Cpu, Resource::Memory, Resource::Pods];

    pub(super) fn named(name: &str) -> Option<Resource> {
        Resource::ALL.into_iter().find(|resource| resource.name() == name)
    }

    pub(super) const fn name(self) -> &'static str {
        match self {
            Resource::Gpu => GPU,
            Resource::Cpu => "cpu",
            Resource::Memory => "memory",
            Resource::Pods => "pods",
        }
    }

    /// The [`Amount`] that a quantity of 1 stands for.
    pub(super) const fn unit(self) -> f64 {
        match self {
            Resource::Gpu | Resource::Cpu => 1000.0,
            Resource::Memory | Resource::Pods => 1.0,
        }
    }

    pub(super) fn of(self, usage: Usage) -> Amount {
        Amount::from(match self {
            Resource::Gpu => usage.gpu_milli,
            Resource::Cpu => usage.cpu_milli,
            Resource::Memory => usage.memory_bytes,
            Resource::Pods => usage.pods,
        })
    }

    /// An amount in the unit that explanations use.
    pub(super) fn number(self, amount: Amount) -> f64 {
        let unit = if self == Resource::Memory { GIB } else { self.unit() };
        rounded(amount as f64 / unit)
    }

    /// "4 GPUs" or "1.5 GiB of memory".
    pub(super) fn describe(self, amount: Amount) -> String {
        let number = self.number(amount);
        match self {
            Resource::Gpu => gpus(number),
            Resource::Cpu => cpus(amount),
            Resource::Memory => memory(amount as f64),
            Resource::Pods => format!("{number} pod{}", if amount == 1 { "" } else { "s" }),
        }
    }
}

/// What a quota is set for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Key {
    pub(super) flavor: FlavorId,
    pub(super) resource: Resource,
}

/// The quota that a job holds or requests. Each resource comes from one flavor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Claim([(FlavorId, Amount); 4]);

impl Claim {
    pub(super) fn of(key: Key, amount: Amount) -> Claim {
        let mut claim = Claim::default();
        claim.set(key, amount);
        claim
    }

    pub(super) const fn set(&mut self, key: Key, amount: Amount) {
        self.0[key.resource as usize] = (key.flavor, amount);
    }

    /// The amounts that aren't zero, GPUs first.
    pub(super) fn items(&self) -> impl Iterator<Item = (Key, Amount)> {
        let items = Resource::ALL.into_iter().zip(&self.0).filter(|(_, (_, amount))| *amount != 0);
        items.map(|(resource, &(flavor, amount))| (Key { flavor, resource }, amount))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.items().next().is_none()
    }

    /// Whether both take some resource from the same flavor.
    pub(super) fn overlaps(&self, other: &Claim) -> bool {
        self.0.iter().zip(&other.0).any(|(mine, theirs)| mine.0 == theirs.0 && mine.1 != 0 && theirs.1 != 0)
    }
}
