//! The nodes that jobs with the same constraints may use, and the capacity of those nodes when idle.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, GpuSet, JobConstraints, Node, NodeId, Resources, Shape, SharedSort, Site};

use super::NamedNeeds;
use crate::Request;
use crate::request::parts_on;

/// A set of nodes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSet {
    bits: Vec<u64>,
    len: u32,
}

impl NodeSet {
    /// The nodes of `fleet` for which `may` returns true.
    pub(crate) fn of(fleet: &Fleet, mut may: impl FnMut(NodeId) -> bool) -> NodeSet {
        let mut set = NodeSet { bits: vec![0; fleet.nodes().len().div_ceil(64)], len: 0 };
        for node in fleet.nodes().iter().map(|node| node.id).filter(|&node| may(node)) {
            if let Some(word) = set.bits.get_mut(node.index() / 64) {
                *word |= 1 << (node.index() % 64);
                set.len += 1;
            }
        }
        set
    }

    /// Whether `node` is in the set.
    pub fn contains(&self, node: NodeId) -> bool {
        self.bits.get(node.index() / 64).is_some_and(|word| word >> (node.index() % 64) & 1 == 1)
    }

    /// The lowest-numbered node in the set whose ID is at least `from`.
    pub(crate) fn next(&self, from: NodeId) -> Option<NodeId> {
        let mut at = from.index() / 64;
        let mut word = self.bits.get(at)? & u64::MAX << (from.index() % 64);
        while word == 0 {
            at += 1;
            word = *self.bits.get(at)?;
        }
        u32::try_from(at).ok().map(|at| NodeId(at * 64 + word.trailing_zeros()))
    }

    /// The first node from `from` on that is not in the set. It may lie past the end of the fleet.
    pub(crate) fn next_outside(&self, from: NodeId) -> NodeId {
        let mut at = from.0 / 64;
        let outside = |at: u32| !self.bits.get(at as usize).copied().unwrap_or(0);
        let mut word = outside(at) & u64::MAX << (from.0 % 64);
        while word == 0 {
            at += 1;
            word = outside(at);
        }
        NodeId(at * 64 + word.trailing_zeros())
    }

    /// The nodes in ascending order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        let mut from = Some(NodeId(0));
        std::iter::from_fn(move || {
            let node = self.next(from?)?;
            from = node.0.checked_add(1).map(NodeId);
            Some(node)
        })
    }

    /// The number of nodes.
    pub const fn len(&self) -> u32 {
        self.len
    }

    /// Whether the set is empty.
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Whether the two sets have a node in common.
    pub(crate) fn meets(&self, other: &NodeSet) -> bool {
        self.bits.iter().zip(&other.bits).any(|(a, b)| a & b != 0)
    }
}

/// The nodes that a job may use, grouped by their resources.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Machines {
    /// The eligible nodes, or `None` if all nodes are eligible.
    pub(crate) only: Option<NodeSet>,
    /// Each distinct node capacity, with its node count.
    pub(crate) kinds: Vec<(Resources, u32)>,
    /// The total capacity of these nodes.
    pub(crate) total: Resources,
    /// Each kind of NVSwitch domain: its per-node capacity (counting only that domain's GPUs) and node count.
    domains: Vec<(Resources, u32)>,
    /// An ID that is unique among this cluster's node sets. 0 is the set of all nodes.
    pub(crate) id: u32,
    /// The named resources that this set's jobs need. The capacities in the other fields are what is left after taking them.
    pub(crate) named: Option<Arc<NamedNeeds>>,
}

impl Machines {
    pub(crate) fn new(fleet: &Fleet, only: Option<NodeSet>, named: Option<Arc<NamedNeeds>>) -> Machines {
        let mut kinds: Vec<(Resources, u32)> = Vec::new();
        let mut total = Resources::default();
        let needs = named.as_deref().unwrap_or(NamedNeeds::NONE);
        let idle = |node: NodeId| {
            let may = only.as_ref().is_none_or(|only| only.contains(node));
            may.then(|| needs.usable_if_idle(fleet, node, GpuSet::default()))?
        };
        for (capacity, _) in fleet.nodes().iter().filter_map(|node| idle(node.id)) {
            total = total.plus(&capacity);
            match kinds.iter_mut().find(|(kind, _)| *kind == capacity) {
                Some((_, count)) => *count += 1,
                None => kinds.push((capacity, 1)),
            }
        }
        let domains = domains(fleet, idle);
        Machines { only, kinds, total, domains, id: 0, named }
    }

    /// How many of the nodes or tasks in `shape` a single NVSwitch domain could hold.
    pub(crate) fn most_in_one_domain(&self, shape: &Shape) -> u32 {
        let room = |(capacity, nodes): &(Resources, u32)| parts_on(shape, capacity).saturating_mul(*nodes);
        self.domains.iter().map(room).max().unwrap_or(0)
    }

    /// Whether `node` is in the set.
    pub fn contains(&self, node: NodeId) -> bool {
        self.only.as_ref().is_none_or(|only| only.contains(node))
    }

    /// The number of nodes.
    pub fn count(&self) -> u32 {
        self.kinds.iter().map(|(_, count)| count).sum()
    }

    /// Whether the two sets have a node in common.
    pub(crate) fn meets(&self, other: &Machines) -> bool {
        match (&self.only, &other.only) {
            (Some(a), Some(b)) => a.meets(b),
            (Some(some), None) | (None, Some(some)) => !some.is_empty(),
            (None, None) => true,
        }
    }

    /// The minimum number of these nodes that can hold `request`.
    pub(crate) fn least_nodes(&self, request: &Request) -> u32 {
        let most = self.kinds.iter().map(|(capacity, _)| parts_on(&request.shape, capacity)).max();
        request.parts().div_ceil(most.unwrap_or(1).max(1))
    }

    /// The minimum resources that a whole-node job takes. For GPUs, this is its request, because its nodes' other GPUs
    /// may have failed.
    pub(crate) fn least_whole(&self, request: &Request) -> Resources {
        let fitting = || self.kinds.iter().filter(|(capacity, _)| parts_on(&request.shape, capacity) > 0);
        let smallest = fitting().map(|(capacity, _)| *capacity).reduce(|a, b| a.min(&b));
        // If tasks fit several node classes, the minimum total depends on which classes they get.
        let is_sure = fitting().count() == 1 || matches!(request.shape, Shape::Nodes { .. });
        match smallest.filter(|_| is_sure) {
            Some(smallest) => {
                Resources { gpus: request.total.gpus, ..smallest.scaled(self.least_nodes(request)) }
            }
            None => request.total,
        }
    }
}

/// The distinct NVSwitch domain configurations, as per-node capacity and node count. `idle` returns the resources that
/// a job can use on an idle node, or `None` if the node isn't eligible.
fn domains(fleet: &Fleet, idle: impl Fn(NodeId) -> Option<(Resources, GpuSet)>) -> Vec<(Resources, u32)> {
    let mut kinds = Vec::new();
    for domain in fleet.domains() {
        let mut nodes = domain.nodes.clone().map(NodeId).filter_map(&idle);
        let Some((first, gpus)) = nodes.next() else { continue };
        let node = Resources { gpus: first.gpus.min(domain.gpus.intersection(gpus).len()), ..first };
        let kind = (node, u32::try_from(1 + nodes.count()).unwrap_or(u32::MAX));
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    kinds
}

/// The job constraints that decide which nodes it may use.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct NodeRequirements {
    partition: Option<usize>,
    reservation: Option<usize>,
    features: Vec<Arc<str>>,
    needs: NamedNeeds,
}

impl NodeRequirements {
    fn admits(&self, node: &Node, fleet: &Fleet, site: &Site) -> bool {
        let models = &self.needs.gpu_models;
        let in_partition = self.partition.and_then(|place| site.partitions.get(place));
        let in_partition = in_partition.and_then(|partition| partition.nodes.as_ref());
        let reserved = self.reservation.and_then(|place| site.reservations.get(place));
        in_partition.is_none_or(|nodes| nodes.contains(&node.id))
            && reserved.is_none_or(|reservation| reservation.nodes.contains(&node.id))
            && self.features.iter().all(|choice| has_one_of(node, choice))
            && (models.is_empty()
                || node.gpu_model.as_ref().is_some_and(|model| models.contains(model))
                || !fleet.gpus_of_models(node.id, models).is_empty())
            && self.needs.usable_if_idle(fleet, node.id, GpuSet::default()).is_some()
    }
}

/// Whether the node has one of the features that are joined by `|`.
fn has_one_of(node: &Node, choice: &str) -> bool {
    choice.split('|').any(|feature| node.features.iter().any(|known| **known == *feature))
}

/// Caches the eligible nodes for each distinct set of requirements.
#[derive(Clone, Debug)]
pub(super) struct MachineSetCache {
    all: Arc<Machines>,
    some: BTreeMap<NodeRequirements, Arc<Machines>>,
    /// Whether any job so far has needed named resources.
    pub(super) has_named: bool,
}

impl MachineSetCache {
    pub(super) fn new(fleet: &Fleet) -> MachineSetCache {
        MachineSetCache {
            all: Arc::new(Machines::new(fleet, None, None)),
            some: BTreeMap::new(),
            has_named: false,
        }
    }

    pub(super) const fn all(&self) -> &Arc<Machines> {
        &self.all
    }

    /// Whether every job so far may use all nodes, and none runs in an advance reservation.
    pub(super) fn is_uniform(&self) -> bool {
        self.some.iter().all(|(needs, machines)| machines.only.is_none() && needs.reservation.is_none())
    }

    /// The nodes for a job with these GPU models, features and named resources, in this partition and advance reservation.
    pub(super) fn get(
        &mut self,
        fleet: &Fleet,
        site: &Site,
        terms: &JobConstraints,
        partition: Option<usize>,
        reservation: Option<usize>,
    ) -> Arc<Machines> {
        let sorted = |mut names: Vec<Arc<str>>| {
            names.shared_sort();
            names.dedup();
            names
        };
        let features = sorted(terms.features.clone());
        let needs =
            NamedNeeds { resources: terms.resources.clone(), gpu_models: sorted(terms.gpu_models.clone()) };
        let requirements = NodeRequirements { partition, reservation, features, needs };
        if let Some(known) = self.some.get(&requirements) {
            return Arc::clone(known);
        }
        let needs = &requirements.needs;
        let nodes = NodeSet::of(fleet, |id| {
            fleet.node(id).is_some_and(|node| requirements.admits(node, fleet, site))
        });
        // If each node has a single GPU model, filtering the nodes is enough to satisfy a request for a model.
        let is_mixed =
            |node| fleet.gpus_of_models(node, &needs.gpu_models) != fleet.gpus_of_models(node, &[]);
        let named =
            (!needs.resources.is_empty() || nodes.iter().any(is_mixed)).then(|| Arc::new(needs.clone()));
        self.has_named |= named.is_some();
        let machines = match nodes.len() as usize == fleet.nodes().len() && named.is_none() {
            true => Arc::clone(&self.all),
            false => self.numbered(Machines::new(fleet, Some(nodes), named)),
        };
        self.some.insert(requirements, Arc::clone(&machines));
        machines
    }

    /// Reuses an equal set or numbers a new one, since different requirements can select the same nodes.
    fn numbered(&self, machines: Machines) -> Arc<Machines> {
        let same =
            self.some.values().find(|other| other.only == machines.only && other.named == machines.named);
        let next = || self.some.values().map(|other| other.id).max().unwrap_or(0) + 1;
        same.map_or_else(|| Arc::new(Machines { id: next(), ..machines }), Arc::clone)
    }
}
