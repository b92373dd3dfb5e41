//! Job requests and outcomes.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobConstraints, JobId, Resources, SimDuration, SimTime, Truth};

/// A fraction in thousandths, from 0 to 1000.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(transparent)]
pub struct PerMille(pub u16);

impl PerMille {
    /// The fraction as a number from 0 to 1. Values above 1000 count as 1000.
    pub fn as_factor(self) -> f64 {
        f64::from(self.0.min(1000)) / 1000.0
    }
}

/// How a job's resources are divided among nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Shape {
    /// The job needs `per_node` on each of `nodes` distinct nodes (Slurm: `--nodes`, `--gpus-per-node`).
    Nodes {
        /// Number of distinct nodes.
        nodes: u32,
        /// The resources that the job needs on each node.
        per_node: Resources,
    },
    /// The job has `tasks` tasks that can run on any nodes. Several can share a node (Slurm: `--ntasks`).
    Tasks {
        /// Number of tasks.
        tasks: u32,
        /// The resources that each task needs.
        per_task: Resources,
    },
}

impl Shape {
    /// The total resources of the job.
    pub const fn total(&self) -> Resources {
        match self {
            Shape::Nodes { nodes, per_node } => per_node.scaled(*nodes),
            Shape::Tasks { tasks, per_task } => per_task.scaled(*tasks),
        }
    }

    /// The number of nodes or tasks, and the resources that each one needs.
    pub const fn parts(&self) -> (u32, &Resources) {
        match self {
            Shape::Nodes { nodes, per_node } => (*nodes, per_node),
            Shape::Tasks { tasks, per_task } => (*tasks, per_task),
        }
    }
}

/// A job as its user submitted it. This is all that a scheduling policy knows about the job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct JobSpec {
    /// The job's ID.
    pub id: JobId,
    /// The user who submitted the job.
    pub user: Arc<str>,
    /// The account that the job's usage is charged to.
    pub account: Arc<str>,
    /// The submit time.
    pub submit: SimTime,
    /// The requested time limit. Zero means that none was given, so the partition's limit applies.
    pub limit: SimDuration,
    /// The resources that the job requests.
    pub shape: Shape,
    /// The normalized priority of the job's QOS. It applies when the site doesn't list that QOS.
    #[serde(default)]
    pub qos: PerMille,
    /// The job's other constraints. Most jobs have none.
    #[serde(default)]
    pub terms: JobConstraints,
}

impl JobSpec {
    /// Creates a job with an empty user and account, and no constraints.
    pub fn new(id: JobId, submit: SimTime, limit: SimDuration, shape: Shape) -> JobSpec {
        JobSpec {
            id,
            user: "".into(),
            account: "".into(),
            submit,
            limit,
            shape,
            qos: PerMille(0),
            terms: JobConstraints::default(),
        }
    }
}

/// A job's request, together with what really happens when it runs.
#[derive(Clone, Debug)]
pub struct Job {
    /// What the scheduler sees.
    pub spec: Arc<JobSpec>,
    /// The job's true runtime and outcome, which only an [`Oracle`](crate::Oracle) can read.
    pub truth: Truth,
}

/// How an attempt to run a job ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The job completed successfully.
    Completed,
    /// The job reached its time limit and was stopped.
    TimeLimit,
    /// The job exited with an error.
    Failed,
    /// One of the job's nodes failed.
    NodeFail,
    /// The job was preempted by another job.
    Preempted,
    /// The job was canceled.
    Cancelled,
}
