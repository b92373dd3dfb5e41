//! What KAI knows about the nodes: facts that only change with a node, and the GPUs that are free.

use std::cell::RefCell;

use switchyard_model::SharedSort;

use super::amount::{Amount, ONE_GPU};
use super::options::{DRA_LABEL, UNLABELED_GPU_MIB, gpu_memory_mib};
use super::topology::{DomainTree, Topology};
use crate::cluster::{Cluster, NodeState};

/// Facts about one node.
#[derive(Clone, Copy, Debug)]
pub(super) struct NodeFacts {
    /// The node's position when nodes are sorted by name, which breaks ties.
    pub(super) rank: u32,
    pub(super) is_schedulable: bool,
    pub(super) uses_dra: bool,
    pub(super) labeled_gpu_mib: Option<u32>,
}

impl NodeFacts {
    pub(super) fn gpu_mib(&self) -> u32 {
        self.labeled_gpu_mib.unwrap_or(UNLABELED_GPU_MIB)
    }
}

/// Facts about all nodes.
#[derive(Debug, Default)]
pub(super) struct NodeTable {
    pub(super) facts: Vec<NodeFacts>,
    /// Every node's index.
    pub(super) all: Vec<u32>,
    /// What the queues divide: the schedulable nodes, less the pods of other schedulers.
    pub(super) total: Amount,
    pub(super) smallest_gpu_mib: Option<u32>,
    pub(super) largest_gpu_mib: Option<u32>,
    pub(super) domain_trees: Vec<DomainTree>,
}

impl NodeTable {
    pub(super) fn new(cluster: &Cluster, topologies: &[Topology]) -> NodeTable {
        let mut names: Vec<&str> = cluster.nodes.iter().map(|state| &*state.node.name).collect();
        names.shared_sort();
        let facts = |state: &NodeState| NodeFacts {
            rank: names.partition_point(|name| **name < *state.node.name) as u32,
            is_schedulable: !state.node.unschedulable,
            uses_dra: state.node.labels.get(DRA_LABEL).is_some(),
            labeled_gpu_mib: gpu_memory_mib(&state.node),
        };
        let facts: Vec<NodeFacts> = cluster.nodes.iter().map(facts).collect();
        let schedulable = cluster.nodes.iter().filter(|state| !state.node.unschedulable);
        let offered = |state: &NodeState| Amount::from(state.capacity - state.other_usage());
        let sizes = || facts.iter().filter_map(|node| node.labeled_gpu_mib);
        NodeTable {
            all: (0..facts.len() as u32).collect(),
            total: schedulable.map(|state| offered(state).max(Amount::default())).sum(),
            smallest_gpu_mib: sizes().min(),
            largest_gpu_mib: sizes().max(),
            domain_trees: topologies.iter().map(|topology| DomainTree::new(topology, cluster)).collect(),
            facts,
        }
    }
}

impl std::ops::Index<u32> for NodeTable {
    type Output = NodeFacts;
    fn index(&self, node: u32) -> &NodeFacts {
        &self.facts[node as usize]
    }
}

/// The GPUs that no running or pipelined pod holds, including the unused parts of shared ones. Trials don't update it.
#[derive(Debug, Default)]
pub(super) struct FreeGpus {
    by_node: Vec<i64>,
    /// The nodes that have free GPUs, in ascending order.
    pub(super) nodes: Vec<u32>,
    pub(super) total: i64,
    /// The results of [`slots`](Self::slots) so far.
    slots: RefCell<Vec<(i64, i64)>>,
}

impl FreeGpus {
    pub(super) fn new(cluster: &Cluster, table: &NodeTable) -> FreeGpus {
        let nodes = cluster.nodes.iter().zip(&table.facts);
        let by_node: Vec<i64> = nodes.map(|(state, facts)| free_gpus(state, facts)).collect();
        let nodes = table.all.iter().copied().filter(|&node| by_node[node as usize] > 0).collect();
        FreeGpus { total: by_node.iter().sum(), nodes, by_node, slots: RefCell::default() }
    }

    pub(super) fn on(&self, node: u32) -> i64 {
        self.by_node[node as usize]
    }

    /// Takes note that the pods on a node have changed.
    pub(super) fn update(&mut self, node: u32, cluster: &Cluster, table: &NodeTable) {
        let free = free_gpus(&cluster.nodes[node as usize], &table[node]);
        self.total += free - std::mem::replace(&mut self.by_node[node as usize], free);
        match self.nodes.binary_search(&node) {
            Ok(place) if free == 0 => _ = self.nodes.remove(place),
            Err(place) if free > 0 => self.nodes.insert(place, node),
            _ => {}
        }
        self.slots.get_mut().clear();
    }

    /// How many pods with this many GPUs the nodes could hold if nothing else mattered.
    pub(super) fn slots(&self, size: i64) -> i64 {
        if let Some(&(_, slots)) = self.slots.borrow().iter().find(|&&(known, _)| known == size) {
            return slots;
        }
        let free = self.nodes.iter().map(|&node| self.on(node));
        let slots = free.filter(|&free| free >= size).map(|free| free / size).sum();
        self.slots.borrow_mut().push((size, slots));
        slots
    }
}

pub(super) fn free_gpus(state: &NodeState, facts: &NodeFacts) -> i64 {
    // The cap keeps sums over all nodes from overflowing.
    let milli = (state.capacity.gpu_milli - state.held.requests.gpu_milli).clamp(0, u32::MAX.into());
    let mut free = milli * (ONE_GPU / 1000);
    if !state.held.shared_gpus.is_empty() {
        let size = i64::from(facts.gpu_mib());
        let used: i64 = state.held.shared_gpus.values().map(|&mib| mib.min(size)).sum();
        free -= used.saturating_mul(ONE_GPU) / size;
    }
    if facts.is_schedulable { free.max(0) } else { 0 }
}
