//! The names of resources, and what a job's pods count against the quota of a queue.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Rules;
use crate::kueue::claim::{Amount, Assignment, Claim, FlavorId, Key, Resource};
use crate::kueue::demand::{Demand, SetDemand};
use crate::manifest::GPU;
use crate::tree::QueueId;
use crate::words::{GIB, cpus, gpus, is_in_bytes, memory, named, rounded};

const BASIC_NAMES: [&str; 4] = [GPU, "cpu", "memory", "pods"];

/// The resources that any queue covers.
#[derive(Debug, Default)]
pub(in crate::kueue) struct Names {
    named: Vec<Arc<str>>,
    indexes: BTreeMap<Arc<str>, u32>,
}

impl Names {
    fn find(&self, name: &str) -> Option<Resource> {
        let basic = BASIC_NAMES.iter().position(|basic| *basic == name).map(|index| Resource::BASIC[index]);
        basic.or_else(|| self.indexes.get(name).copied().map(Resource::Named))
    }

    pub(super) fn intern(&mut self, name: &str) -> Resource {
        self.find(name).unwrap_or_else(|| {
            let index = self.named.len() as u32;
            self.named.push(name.into());
            self.indexes.insert(name.into(), index);
            Resource::Named(index)
        })
    }

    pub(in crate::kueue) fn all(&self) -> impl Iterator<Item = Resource> {
        Resource::BASIC.into_iter().chain((0..self.named.len() as u32).map(Resource::Named))
    }

    /// The number of resources, including the basic ones.
    pub(in crate::kueue) const fn len(&self) -> usize {
        BASIC_NAMES.len() + self.named.len()
    }

    pub(in crate::kueue) fn name(&self, resource: Resource) -> &str {
        match resource {
            Resource::Named(index) => &self.named[index as usize],
            basic => BASIC_NAMES[basic.index()],
        }
    }

    /// An amount in the unit that explanations use.
    pub(in crate::kueue) fn number(&self, resource: Resource, amount: Amount) -> f64 {
        rounded(amount as f64 / if is_in_bytes(self.name(resource)) { GIB } else { resource.unit() })
    }

    /// Formats an amount: "4 GPUs", "1.5 GiB of memory" or "8 google.com/tpu".
    pub(in crate::kueue) fn describe(&self, resource: Resource, amount: Amount) -> String {
        match resource {
            Resource::Gpu => gpus(self.number(resource, amount)),
            Resource::Cpu => cpus(amount),
            Resource::Memory => memory(amount as f64),
            Resource::Pods => format!("{amount} pod{}", if amount == 1 { "" } else { "s" }),
            Resource::Named(_) => named(self.name(resource), amount as f64),
        }
    }
}

/// What one pod set requests of a queue.
#[derive(Default)]
pub(in crate::kueue) struct Charge {
    /// The requests for each resource group that the pod set uses, starting with the group of its GPUs.
    pub(in crate::kueue) parts: Vec<Part>,
    /// The resources that need quota, but that the queue doesn't cover.
    pub(in crate::kueue) uncovered: Vec<String>,
}

/// Requests that come from the same flavor.
pub(in crate::kueue) struct Part {
    pub(in crate::kueue) group: usize,
    /// The requested amounts, sorted by resource.
    pub(in crate::kueue) amounts: Vec<(Resource, Amount)>,
}

impl Rules {
    /// What each pod set of a demand requests. A job that needs no quota still gets a flavor of the first group.
    pub(in crate::kueue) fn charges(&self, queue: QueueId, demand: &Demand<'_>) -> Vec<Charge> {
        let mut charges: Vec<Charge> = demand.sets.iter().map(|set| self.charge(queue, set)).collect();
        if charges.iter().all(|charge| charge.parts.is_empty()) {
            charges.iter_mut().for_each(|charge| charge.parts.push(Part { group: 0, amounts: Vec::new() }));
        }
        charges
    }

    fn charge(&self, queue: QueueId, set: &SetDemand<'_>) -> Charge {
        let (mut charge, pods) = (Charge::default(), Amount::from(set.pods));
        let mut add = |name: &str, amount: Amount, must_be_covered: bool| {
            if amount == 0 || self.settings.excluded.iter().any(|prefix| name.starts_with(prefix)) {
                return;
            }
            let covered = |resource| Some((resource, self.queues[queue].group_of(resource)?));
            match self.names.find(name).and_then(covered) {
                Some((resource, group)) => charge.add(group, resource, amount),
                None if must_be_covered && !self.settings.ignores_undeclared => {
                    charge.uncovered.push(name.to_owned());
                }
                None => {}
            }
        };
        if let Some(listed) = set.listed() {
            for (name, count) in self.settings.transformed(listed).iter() {
                add(name, Amount::from(count) * pods * if **name == *GPU { 1000 } else { 1 }, true);
            }
        } else {
            for resource in [Resource::Gpu, Resource::Cpu, Resource::Memory] {
                add(BASIC_NAMES[resource.index()], resource.of(set.total), true);
            }
            // A pod's extended resources also stand for host ports and Slurm's GRES, which Kueue never sees.
            for (name, count) in set.pod.extended.iter().filter(|(name, _)| ***name != *GPU) {
                add(name, Amount::from(count) * pods, false);
            }
        }
        add("pods", pods, false);
        charge
    }

    /// The flavors that a part chooses from.
    pub(in crate::kueue) fn choices(&self, queue: QueueId, part: &Part) -> &[FlavorId] {
        self.queues[queue].groups.get(part.group).map_or(&[], |group| &group.flavors)
    }

    /// What a job takes with these flavors.
    pub(in crate::kueue) fn claim(&self, queue: QueueId, flavors: &Assignment, demand: &Demand<'_>) -> Claim {
        let mut claim = Claim::default();
        for (set, charge) in demand.sets.iter().zip(self.charges(queue, demand)) {
            for part in &charge.parts {
                let (choices, mut own) = (self.choices(queue, part), flavors.of_set(set.index));
                let chosen = own.clone().find(|flavor| choices.contains(flavor));
                let retired = || own.find(|&flavor| !self.queues[queue].has_flavor(flavor));
                let Some(flavor) = chosen.or_else(retired).or(choices.first().copied()) else { continue };
                part.amounts
                    .iter()
                    .for_each(|&(resource, amount)| claim.add(Key { resource, flavor }, amount));
            }
        }
        claim
    }
}

impl Charge {
    fn add(&mut self, group: usize, resource: Resource, amount: Amount) {
        let mut part = match self.parts.iter().position(|part| part.group == group) {
            Some(place) => self.parts.remove(place),
            None => Part { group, amounts: Vec::new() },
        };
        part.amounts.insert(part.amounts.partition_point(|(other, _)| *other < resource), (resource, amount));
        let place = self.parts.partition_point(|other| other.amounts.first() < part.amounts.first());
        self.parts.insert(place, part);
    }
}
