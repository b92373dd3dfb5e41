//! What a custom scheduler sees of a job and of a node.

use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Node, NodeId, Resources, SimDuration, SimTime};

use crate::{Pending, Running};

/// A pending or running job. Like a real scheduler, a custom one never sees how long the job will really run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct JobView {
    /// The job's ID.
    pub id: JobId,
    /// Its GPUs, on all nodes together.
    pub gpus: u32,
    /// Its CPUs, on all nodes together.
    pub cpus: u32,
    /// Its memory in GiB, on all nodes together.
    pub memory_gib: f64,
    /// The fewest nodes that it fits on, or the nodes that it runs on.
    pub nodes: u32,
    /// How long it has been pending, or was pending before it started.
    pub pending_minutes: f64,
    /// Its time limit.
    pub limit_minutes: f64,
    /// How much of its time limit is left. For a pending job, that is all of it.
    pub remaining_minutes: f64,
    /// The account that submitted it.
    pub team: Arc<str>,
    /// The user who submitted it.
    pub user: Arc<str>,
    /// The attempt number, starting at 1. It goes up when the job is requeued.
    pub attempt: u32,
}

impl JobView {
    pub(crate) fn pending(job: &Pending, now: SimTime) -> JobView {
        let nodes = job.machines.least_nodes(&job.request);
        JobView::new(&job.spec, job.request.total, nodes, now.since(job.submitted), job.attempt)
    }

    pub(super) fn running(job: &Running, now: SimTime) -> JobView {
        let (nodes, waited) = (job.placement.0.len() as u32, job.start.since(job.submitted));
        JobView {
            remaining_minutes: minutes(job.expected_end.since(now)),
            ..JobView::new(&job.spec, job.held(), nodes, waited, job.attempt)
        }
    }

    fn new(spec: &JobSpec, total: Resources, nodes: u32, waited: SimDuration, attempt: u32) -> JobView {
        JobView {
            id: spec.id,
            gpus: total.gpus,
            cpus: total.cpus,
            memory_gib: gib(&total),
            nodes,
            pending_minutes: minutes(waited),
            limit_minutes: minutes(spec.limit),
            remaining_minutes: minutes(spec.limit),
            team: Arc::clone(&spec.account),
            user: Arc::clone(&spec.user),
            attempt,
        }
    }
}

/// A node that is in service.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct NodeView {
    /// The node's position in the cluster, starting at 0.
    pub id: NodeId,
    /// The position of its rack, starting at 0.
    pub rack: u32,
    /// All of its GPUs.
    pub gpus: u32,
    /// All of its CPUs.
    pub cpus: u32,
    /// All of its memory, in GiB.
    pub memory_gib: f64,
    /// The GPUs that no job uses.
    pub idle_gpus: u32,
    /// The CPUs that no job uses.
    pub idle_cpus: u32,
    /// The memory that no job uses, in GiB.
    pub idle_memory_gib: f64,
}

impl NodeView {
    pub(crate) fn new(node: &Node, idle: &Resources) -> NodeView {
        NodeView {
            id: node.id,
            rack: node.rack.0,
            gpus: node.capacity.gpus,
            cpus: node.capacity.cpus,
            memory_gib: gib(&node.capacity),
            idle_gpus: idle.gpus,
            idle_cpus: idle.cpus,
            idle_memory_gib: gib(idle),
        }
    }
}

fn minutes(duration: SimDuration) -> f64 {
    duration.as_micros() as f64 / 60e6
}

pub(super) fn gib(resources: &Resources) -> f64 {
    resources.memory_mib as f64 / 1024.0
}
