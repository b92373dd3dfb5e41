//! Fits jobs to nodes: generated ones to a cluster, and a cluster's own to other hardware.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_fabric::Hardware;
use switchyard_model::{Fleet, Node, Partition, Profile, Resources, Service, Shape, SimDuration, Site};
use switchyard_queues::Queues;
use switchyard_workload::Workload;

use super::cluster::Cluster;
use crate::form::{scaled, stretch};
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
pub(super) fn usual_node<'a>(nodes: impl Iterator<Item = &'a Node>) -> Resources {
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

    /// The same nodes, for jobs that are dealt out to these queues.
    /// A queue that is named after a service gets no jobs, unless there is no other.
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
    pub(super) fn holds_yard(&self) -> bool {
        let is_whole = self.partition.is_none() && self.node.times(&PER_GPU) == 8;
        is_whole && (self.nodes, self.units) == (32, 256)
    }

    /// `time`, or the partition's time limit if that is shorter.
    pub(super) fn allowed(&self, time: SimDuration) -> SimDuration {
        self.max_time.map_or(time, |most| most.min(time))
    }

    /// A job of this many GPUs, with their share of the node's CPUs and memory. One that spans nodes takes whole ones.
    pub(super) fn shape(&self, units: u32) -> Shape {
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

/// Moves jobs to other hardware. Each keeps its GPUs and its work, so its runtime and limit follow its step time,
/// unless the user has measured the speedup.
pub(super) fn port(workload: &mut Workload, from: &Cluster, to: &Cluster) -> Result<(), String> {
    let hardware = from.conditions.hardware.as_ref().zip(to.conditions.hardware.as_ref());
    let Some((old, new)) = hardware.filter(|(old, new)| old != new) else { return Ok(()) };
    let (old_pool, new_pool) = (from.pool()?, to.pool()?);
    let is_measured = from.has_measured_speedup(to);
    let mut factors = BTreeMap::new();
    for job in workload.jobs.iter_mut().filter(|job| job.spec.shape.total().gpus > 0) {
        let (gpus, profile) = (job.spec.shape.total().gpus, from.conditions.profiles.of(job));
        if !is_measured {
            let (profile, factor) = *factors
                .entry((gpus, profile.map(|profile| profile.to_string())))
                .or_insert_with(|| moved(old, new, profile, gpus));
            stretch(job, factor, new_pool.max_time);
            job.truth = job.truth.with_profile(profile);
        }
        if old_pool.node != new_pool.node {
            Arc::make_mut(&mut job.spec).shape = new_pool.shape(gpus);
        }
    }
    Ok(())
}

/// A job's profile on `new`, and how many times as long the job takes there. Computing is assumed to speed up with the GPU's
/// peak TFLOP/s.
fn moved(old: &Hardware, new: &Hardware, profile: Option<Profile>, gpus: u32) -> (Option<Profile>, f64) {
    let factor = old.gpu.tflops / new.gpu.tflops;
    let Some(before) = profile.filter(|profile| !profile.compute().is_zero()) else {
        return (profile, factor);
    };
    let (text, compute) = (before.to_string(), scaled(before.compute(), factor).as_micros().max(1));
    let others: Vec<&str> = text.split(':').filter(|part| !part.starts_with("compute=")).collect();
    match format!("{}:compute={compute}us", others.join(":")).parse() {
        Ok(after) => {
            (Some(after), new.best_step(&after, gpus).total() / old.best_step(&before, gpus).total())
        }
        // A profile without communication has no computing time to set.
        Err(_) => (profile, factor),
    }
}
