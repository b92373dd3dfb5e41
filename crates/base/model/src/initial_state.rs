//! The state of a cluster that is already busy when a run begins.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobId, Names, NodeId, Placement, SimTime};

/// The running jobs, held jobs and unavailable nodes at the start of a run.
///
/// The jobs themselves are in the run's workload. A job that was submitted by [`at`](Self::at) and isn't running is pending.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "schemars",
    derive(schemars::JsonSchema),
    schemars(
        rename = "initial",
        description = "The state in which the run starts. Times are in microseconds, and nodes are numbered from 0."
    )
)]
#[serde(default, deny_unknown_fields)]
pub struct InitialState {
    /// The time at which the run begins.
    pub at: SimTime,
    /// The running jobs.
    pub running: Vec<StartedJob>,
    /// Pending jobs that can't start until they are released.
    pub held: Vec<JobId>,
    /// Nodes that accept no new jobs.
    pub unavailable: Vec<UnavailableNode>,
    /// What the cluster's users call its jobs and times.
    #[serde(skip_serializing_if = "Names::is_default")]
    pub names: Names,
    /// Why jobs are pending at this moment, where a snapshot says more than a simulation can find out. It affects no decision.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    #[cfg_attr(feature = "schemars", schemars(schema_with = "crate::schema::object"))]
    pub assessments: Arc<BTreeMap<JobId, Assessment>>,
}

/// Why a job is pending in an [`InitialState`], and when it would start.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Assessment {
    /// The reason, as a sentence.
    pub reason: Arc<str>,
    /// The numbers behind the reason; may be empty.
    pub evidence: Arc<str>,
    /// Its start if every job runs to its time limit, or `None` if that is unknown.
    pub start: Option<SimTime>,
    /// Whether the job is among the [held](InitialState::held) ones, so that the reason stays true until it is released.
    pub is_held: bool,
}

/// A job that started before the run began. Its runtime and its time limit count from its start.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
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
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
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
