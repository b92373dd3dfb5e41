//! The resources that count against quota, and how much of them a job takes from which flavor.

use crate::Usage;

/// An amount of a resource, in the units of [`Usage`], or in whole units of a named resource. No sum of quotas or
/// requests overflows it.
pub(super) type Amount = i128;

/// The index of a ResourceFlavor.
pub(super) type FlavorId = usize;

/// A resource that counts against quota. The variants are in the order in which explanations prefer them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Resource {
    Gpu,
    /// Any other resource that a queue covers, by its index in [`Names`](super::config::Names).
    Named(u32),
    Cpu,
    Memory,
    Pods,
}

impl Resource {
    /// The resources that a [`Usage`] counts.
    pub(super) const BASIC: [Resource; 4] = [Resource::Gpu, Resource::Cpu, Resource::Memory, Resource::Pods];

    /// Its place in a list of the basic resources followed by the named ones.
    pub(super) const fn index(self) -> usize {
        match self {
            Resource::Gpu => 0,
            Resource::Cpu => 1,
            Resource::Memory => 2,
            Resource::Pods => 3,
            Resource::Named(index) => Resource::BASIC.len() + index as usize,
        }
    }

    /// The [`Amount`] that a quantity of 1 stands for.
    pub(super) const fn unit(self) -> f64 {
        match self {
            Resource::Gpu | Resource::Cpu => 1000.0,
            _ => 1.0,
        }
    }

    pub(super) fn of(self, usage: Usage) -> Amount {
        Amount::from(match self {
            Resource::Gpu => usage.gpu_milli,
            Resource::Cpu => usage.cpu_milli,
            Resource::Memory => usage.memory_bytes,
            Resource::Pods => usage.pods,
            Resource::Named(_) => 0,
        })
    }
}

/// The flavor and resource that a quota is set for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Key {
    pub(super) resource: Resource,
    pub(super) flavor: FlavorId,
}

/// The quota that a job holds or requests, sorted by key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Claim(Vec<(Key, Amount)>);

impl Claim {
    pub(super) fn of(key: Key, amount: Amount) -> Claim {
        Claim(vec![(key, amount)])
    }

    pub(super) fn add(&mut self, key: Key, amount: Amount) {
        let place = self.0.partition_point(|(other, _)| *other < key);
        match self.0.get_mut(place) {
            Some((other, sum)) if *other == key => *sum += amount,
            _ if amount == 0 => {}
            _ => self.0.insert(place, (key, amount)),
        }
    }

    pub(super) fn get(&self, key: Key) -> Amount {
        self.items().find(|(other, _)| *other == key).map_or(0, |(_, amount)| amount)
    }

    /// The amounts that aren't zero, GPUs first.
    pub(super) fn items(&self) -> impl Iterator<Item = (Key, Amount)> {
        self.0.iter().copied()
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Whether both take some resource from the same flavor.
    pub(super) fn overlaps(&self, other: &Claim) -> bool {
        self.items().any(|(key, _)| other.get(key) != 0)
    }
}

/// The flavors of a job. Each pod set, given by its index, has one for each resource group that it uses.
#[derive(Clone, Debug, Default)]
pub(super) struct Assignment(pub(super) Vec<(usize, FlavorId)>);

impl Assignment {
    pub(super) fn of_set(&self, set: usize) -> impl Iterator<Item = FlavorId> + Clone {
        self.0.iter().filter(move |(own, _)| *own == set).map(|(_, flavor)| *flavor)
    }
}
