//! The state of queues and jobs, for charts and reports.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::JobId;

/// A queue or cohort.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct QueueStatus {
    /// Its name.
    pub name: Arc<str>,
    /// The index of its parent in the same list.
    pub parent: Option<usize>,
    /// Whether it has no queues below it.
    pub is_leaf: bool,
    /// The GPUs that it owns: nominal quota in Kueue, deserved share in Volcano, and quota in KAI. `None` is unlimited.
    pub quota: Option<f64>,
    /// The most GPUs that it may use, including borrowed ones. `None` is unlimited.
    pub limit: Option<f64>,
    /// The GPUs that count against its quota, including those of the queues below it.
    pub used: f64,
    /// Whether it evicts other queues' jobs to get its quota back.
    pub reclaims: bool,
    /// Its own jobs: those that hold quota first, in the order in which they got it, then pending ones in queue order.
    pub jobs: Vec<JobStatus>,
}

/// A job in a [`QueueStatus`].
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct JobStatus {
    /// Its ID.
    pub id: JobId,
    /// See [`Job::name`](crate::Job::name).
    pub name: Arc<str>,
    /// The value of its priority class.
    pub priority: i32,
    /// The GPUs that it holds, or that it requests if it is pending.
    pub gpus: f64,
    /// The job's state.
    pub state: JobState,
}

/// The state of a job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum JobState {
    /// Enough of its pods are running.
    Running,
    /// It was evicted, and its pods are terminating.
    Terminating,
    /// It holds quota, but some of the pods that it needs have no node.
    Admitted,
    /// It holds nothing.
    Pending,
}
