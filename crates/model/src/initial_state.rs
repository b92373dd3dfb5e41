//! A cluster that is already at work when a run begins.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobId, NodeId, Placement, SimTime};

/// What runs and what is out of service at the moment at which a run begins.
///
/// The jobs themselves are in the run's workload. One that was submitted by [`at`](Self::at) and is not running waits.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct InitialState {
    /// The moment.
    pub at: SimTime,
    /// The jobs that run.
    pub running: Vec<StartedJob>,
    /// Waiting jobs that may not start until somebody releases them.
    pub held: Vec<JobId>,
    /// Nodes that take no new jobs.
    pub unavailable: Vec<UnavailableNode>,
}

/// A job that started before the run began. Its runtime and its time limit count from its start.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct StartedJob {
    /// Its number.
    pub job: JobId,
    /// When it started.
    pub start: SimTime,
    /// What it holds.
    pub placement: Placement,
}

/// A node that takes no new jobs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct UnavailableNode {
    /// The node.
    pub node: NodeId,
    /// It is down and runs nothing. Otherwise it is drained, and its jobs run on.
    #[serde(default)]
    pub down: bool,
    /// What the operator noted; may be empty.
    #[serde(default)]
    pub reason: Arc<str>,
}
