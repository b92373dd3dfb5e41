//! The state of a cluster that is already busy when a run begins.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobId, NodeId, Placement, SimTime};

/// The running jobs, held jobs and unavailable nodes at the start of a run.
///
/// The jobs themselves are in the run's workload. A job that was submitted by [`at`](Self::at) and isn't running is pending.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct InitialState {
    /// The time at which the run begins.
    pub at: SimTime,
    /// The running jobs.
    pub running: Vec<StartedJob>,
    /// Pending jobs that can't start until they are released.
    pub held: Vec<JobId>,
    /// Nodes that accept no new jobs.
    pub unavailable: Vec<UnavailableNode>,
}

/// A job that started before the run began. Its runtime and its time limit count from its start.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StartedJob {
    /// The job's ID.
    pub job: JobId,
    /// When it started.
    pub start: SimTime,
    /// The nodes and resources that the job holds.
    pub placement: Placement,
}

/// A node that accepts no new jobs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnavailableNode {
    /// The node.
    pub node: NodeId,
    /// If true, the node is down and runs nothing. If false, it is drained, and its jobs keep running.
    #[serde(default)]
    pub down: bool,
    /// The reason that the operator gave, which may be empty.
    #[serde(default)]
    pub reason: Arc<str>,
}
