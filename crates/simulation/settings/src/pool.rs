//! The nodes that generated jobs are sized for.

use std::sync::Arc;

use switchyard_model::{Fleet, Node, Partition, Resources, Service, Shape, SimDuration, Site};
use switchyard_queues::Queues;

use crate::quotas::team_names;

/// On a cluster without GPUs, a job gets an eighth of a node for each GPU that it would have.
const UNITS_WITHOUT_GPUS: u32 = 8;
/// What a job of the `yard` generator requests with each GPU.
const PER_GPU: Resources = Resources { cpus: 8, gpus: 1, memory_mib: 128 << 10 };

/// The nodes that generated jobs run on: the partition with the most GPUs, or the whole cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pool {
    /// The most common node.
    pub node: Resources,
    /// How many nodes are at least that large.
    pub nodes: u32,
    /// All its GPUs, or eighths of nodes if it has none.
    pub units: u32,
    pub partition: Option<Arc<str>>,
    pub max_time: Option<SimDuration>,
    /// The queues that jobs are dealt out to. Without any, jobs keep the generator's accounts.
    pub queues: Vec<Arc<str>>,
}

/// The most common GPU node, or the most common node if none has GPUs. The first wins a tie.
pub fn usual_node<'a>(nodes: impl Iterator<Item = &'a Node>) -> Resources {
    let mut kinds: Vec<(Resources, u32)> = Vec::new();
    for node in nodes {
        match kinds.iter_mut().find(|(kind, _)| *kind == node.capacity) {
            Some((_, count)) => *count += 1,
            None => kinds.push((node.capacity, 1)),
        }
    }
    let usual = kinds.iter().rev().max_by_key(|(kind, count)| (kind.gpus > 0, *count));
    usual.map_or(Resources::cpus(1), |(kind, _)| *kind)
}

impl Pool {
    pub fn of(fleet: &Fleet, site: &Site) -> Pool {
        let members = |partition: Option<&Partition>| -> Vec<&Node> {
            match partition.and_then(|partition| partition.nodes.as_ref()) {
                Some(nodes) => nodes.iter().filter_map(|node| fleet.node(*node)).collect(),
                None => fleet.nodes().iter().collect(),
            }
        };
        let gpus = |nodes: &[&Node]| nodes.iter().map(|node| node.capacity.gpus).sum::<u32>();
        let partition =
            site.partitions.iter().rev().filter(|partition| !partition.down).max_by_key(|partition| {
                let nodes = members(Some(partition));
                (gpus(&nodes), nodes.len(), partition.max_time.unwrap_or(SimDuration::MAX), partition.default)
            });
        let all = members(partition);
        let node = usual_node(all.iter().copied());
        let nodes = all.iter().filter(|other| other.capacity.times(&node) > 0).count() as u32;
        Pool {
            node,
            nodes,
            units: if node.gpus > 0 { gpus(&all) } else { nodes * UNITS_WITHOUT_GPUS },
            partition: partition.map(|partition| Arc::clone(&partition.name)),
            max_time: partition.and_then(|partition| partition.max_time),
            queues: Vec::new(),
        }
    }

    /// Distributes the generated jobs across these queues. A queue that is named after a service gets no jobs,
    /// unless there is no other.
    pub fn with_queues(self, queues: &Queues, services: &[Service]) -> Pool {
        let mut names = team_names(queues);
        let is_for_training = |name: &&str| services.iter().all(|service| *service.name != **name);
        if names.iter().any(is_for_training) {
            names.retain(is_for_training);
        }
        Pool { queues: names.into_iter().map(Into::into).collect(), ..self }
    }

    pub const fn units_per_node(&self) -> u32 {
        if self.node.gpus > 0 { self.node.gpus } else { UNITS_WITHOUT_GPUS }
    }

    /// Whether the jobs of the `yard` generator fit as they are, at the load that they were made for.
    pub fn holds_yard(&self) -> bool {
        let is_whole = self.partition.is_none() && self.node.times(&PER_GPU) == 8;
        is_whole && (self.nodes, self.units) == (32, 256)
    }

    /// `time`, or the partition's time limit if that is shorter.
    pub fn allowed(&self, time: SimDuration) -> SimDuration {
        self.max_time.map_or(time, |most| most.min(time))
    }

    /// How many units a job gets from [`shape`](Self::shape) if it asks for this many.
    pub const fn rounded_up(&self, units: u32) -> u32 {
        if units > self.units_per_node() { units.next_multiple_of(self.units_per_node()) } else { units }
    }

    /// A job of this many GPUs, with their share of the node's CPUs and memory. One that spans nodes takes whole ones.
    pub fn shape(&self, units: u32) -> Shape {
        let per_node = self.units_per_node();
        let each = units.min(per_node);
        let share = |all: u64| all * u64::from(each) / u64::from(per_node);
        Shape::Nodes {
            nodes: units.div_ceil(per_node),
            per_node: Resources {
                cpus: (share(self.node.cpus.into()) as u32).max(1),
                gpus: each.min(self.node.gpus),
                memory_mib: share(self.node.memory_mib),
            },
        }
    }
}
