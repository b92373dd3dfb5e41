//! What a custom scheduler sees of a job and of a node.
//!
//! # Adding a field or method for custom schedulers
//!
//! Add a job's or node's field to this file, or a method to `crates/scheduling/scheduler/src/custom/cluster_view.rs`. A method
//! only changes the view, and `crates/scheduling/scheduler/src/custom/pass.rs` turns the view into starts and preemptions. Expose
//! it to Rhai in `crates/scheduling/scheduler/src/custom/script/api.rs`, to Python in `crates/python/src/views.rs` and
//! `crates/python/python/switchyard/_native.pyi`, and to JavaScript in `crates/js/src/` and `web/engine/` (`views` for
//! a field, `scheduler` for a method, and `api.d.ts`). Describe it in `crates/page/view/src/script/fields.rs` for the
//! editor, and in `docs/reference/scripts.md`.

use std::sync::Arc;

use switchyard_model::{
    InputTable, JobColumns, JobId, JobSpec, Node, NodeId, Resources, SimDuration, SimTime,
};

use crate::cluster::Rules;
use crate::{Pending, Running};

/// A pending or running job. Like a real scheduler, a custom one never sees how long the job will really run.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct JobView {
    /// The job's ID.
    pub id: JobId,
    /// The job's GPUs, on all nodes together.
    pub gpus: u32,
    /// The job's CPUs, on all nodes together.
    pub cpus: u32,
    /// The job's memory in GiB, on all nodes together.
    pub memory_gib: f64,
    /// The minimum node count of a pending job, or the allocated node count of a running job.
    pub nodes: u32,
    /// How long the job has been pending, or was pending before it started.
    pub pending_minutes: f64,
    /// The job's time limit.
    pub limit_minutes: f64,
    /// How much of the job's time limit is left. Work that was saved when the scheduler preempted the job counts as used.
    pub remaining_minutes: f64,
    /// When the job was submitted, on the clock of [`ClusterView::now_minutes`](super::ClusterView::now_minutes).
    pub submit_minutes: f64,
    /// Whether the job is running.
    pub is_running: bool,
    /// How long the job has been running since the scheduler last started it. This is 0 for a pending job.
    pub running_minutes: f64,
    /// How long the job has run in all of its attempts, even if some of that work was lost.
    pub attained_minutes: f64,
    /// The job's attained service: `attained_minutes` times its GPUs.
    pub attained_gpu_minutes: f64,
    /// The name of the job's QOS, or an empty string.
    pub qos: Arc<str>,
    /// The name of the job's partition, or an empty string.
    pub partition: Arc<str>,
    /// The account that submitted the job.
    pub team: Arc<str>,
    /// The user who submitted the job.
    pub user: Arc<str>,
    /// The attempt number, starting at 1. It goes up when the job is requeued.
    pub attempt: u32,
    /// The job's values in the extra columns of the input table, which are the columns that Switchyard doesn't interpret.
    pub columns: JobColumns,
    /// The job's `priority` as given in a scenario file.
    pub(super) listed_priority: u16,
}

impl JobView {
    pub(crate) fn pending(job: &Pending, now: SimTime) -> JobView {
        JobView {
            nodes: job.machines.least_nodes(&job.request),
            pending_minutes: minutes(now.since(job.submitted)),
            remaining_minutes: minutes(job.time_left()),
            attempt: job.attempt,
            ..JobView::new(&job.spec, job.rules.as_deref(), job.request.total, job.history.ran)
        }
    }

    /// `since` is when the scheduler last started the job, which can be later than the start of its attempt.
    pub(super) fn running(job: &Running, since: SimTime, now: SimTime) -> JobView {
        JobView {
            nodes: job.placement.0.len() as u32,
            pending_minutes: minutes(job.start.since(job.submitted)),
            remaining_minutes: minutes(job.expected_end.since(now)),
            attempt: job.attempt,
            is_running: true,
            running_minutes: minutes(now.since(since)),
            ..JobView::new(
                &job.spec,
                job.rules.as_deref(),
                job.held(),
                job.history.ran + now.since(job.start),
            )
        }
    }

    /// Fills in what doesn't depend on the job's state.
    fn new(spec: &JobSpec, rules: Option<&Rules>, total: Resources, attained: SimDuration) -> JobView {
        let partition =
            rules.and_then(|rules| rules.partition_name.as_ref()).or(spec.terms.partition.as_ref());
        JobView {
            id: spec.id,
            gpus: total.gpus,
            cpus: total.cpus,
            memory_gib: gib(&total),
            nodes: 0,
            pending_minutes: 0.0,
            limit_minutes: minutes(spec.limit),
            remaining_minutes: 0.0,
            submit_minutes: minutes(spec.submit.since(SimTime::ZERO)),
            is_running: false,
            running_minutes: 0.0,
            attained_minutes: minutes(attained),
            attained_gpu_minutes: minutes(attained.saturating_mul(total.gpus.into())),
            qos: spec.terms.qos.clone().unwrap_or_default(),
            partition: partition.cloned().unwrap_or_default(),
            team: Arc::clone(&spec.account),
            user: Arc::clone(&spec.user),
            attempt: 0,
            columns: InputTable::NONE.columns_of(spec.id),
            listed_priority: spec.qos.0,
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
    /// All of the node's GPUs.
    pub gpus: u32,
    /// All of the node's CPUs.
    pub cpus: u32,
    /// All of the node's memory, in GiB.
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

pub(super) fn minutes(duration: SimDuration) -> f64 {
    duration.as_micros() as f64 / 60e6
}

pub(super) fn gib(resources: &Resources) -> f64 {
    resources.memory_mib as f64 / 1024.0
}
