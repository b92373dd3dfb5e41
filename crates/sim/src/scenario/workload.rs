//! Where the jobs of a scenario come from.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{Resources, SimDuration, SimTime};

use super::file::is_default;
use super::job::DetailedJob;
use crate::compat::HardwareSettings;
use crate::environment::Environment;
use crate::scenario_syntax;

/// Where jobs come from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", from = "WorkloadFile")]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum WorkloadSource {
    /// A generator of this project.
    Generate {
        name: Arc<str>,
        /// How many jobs.
        jobs: u32,
        /// Its own seed; two runs with different seeds can share a workload.
        seed: u64,
    },
    /// A trace file, relative to the scenario file.
    Trace {
        /// Its path.
        file: Arc<str>,
        /// Whether the trace's jobs were made for the scenario's cluster, and so aren't scaled to it.
        #[serde(skip_serializing_if = "is_default")]
        as_is: bool,
    },
    /// Jobs listed in the scenario, numbered from 1.
    Jobs(Vec<HandJob>),
    /// Jobs listed in the scenario, of which at least one has more keys than a [`HandJob`].
    #[serde(rename = "jobs")]
    DetailedJobs(Vec<DetailedJob>),
    /// One of the other sources, together with the environment that its jobs run in.
    ///
    /// `Scenario` can't gain fields without breaking struct literals, so what it has gained since its release is stored here.
    /// Use [`Scenario::jobs`](crate::Scenario::jobs) and [`Scenario::environment`](crate::Scenario::environment) instead of
    /// matching on this variant. It is only serialized as part of a scenario.
    #[serde(skip)]
    #[non_exhaustive]
    InEnvironment { jobs: Box<WorkloadSource>, environment: Environment },
    /// Another source, together with the scenario's hardware, profiles, reliability settings and queues. It goes
    /// inside `InEnvironment`.
    #[serde(skip)]
    #[non_exhaustive]
    OnHardware { jobs: Box<WorkloadSource>, settings: Box<HardwareSettings> },
}

/// A file has one key for both kinds of job lists.
#[derive(Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "workload"))]
#[serde(rename = "WorkloadSource", rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum WorkloadFile {
    /// Jobs from a generator of `switchyard generate`.
    Generate { name: Arc<str>, jobs: u32, seed: u64 },
    Trace {
        /// Relative to the scenario.
        file: Arc<str>,
        /// Do not scale requests to the fleet.
        #[serde(default)]
        as_is: bool,
    },
    /// Jobs, numbered from 1.
    Jobs(Vec<DetailedJob>),
}

impl From<WorkloadFile> for WorkloadSource {
    fn from(file: WorkloadFile) -> Self {
        match file {
            WorkloadFile::Generate { name, jobs, seed } => WorkloadSource::Generate { name, jobs, seed },
            WorkloadFile::Trace { file, as_is } => WorkloadSource::Trace { file, as_is },
            WorkloadFile::Jobs(jobs)
                if jobs.iter().all(|job| job.nodes > 0 && *job == job.plain().into()) =>
            {
                WorkloadSource::Jobs(jobs.iter().map(DetailedJob::plain).collect())
            }
            WorkloadFile::Jobs(jobs) => WorkloadSource::DetailedJobs(jobs),
        }
    }
}

impl Default for WorkloadSource {
    fn default() -> Self {
        WorkloadSource::Jobs(Vec::new())
    }
}

impl WorkloadSource {
    /// The jobs that are listed in the scenario itself. Generators and traces have none.
    pub fn listed(&self) -> Vec<DetailedJob> {
        match self.unwrapped() {
            WorkloadSource::Jobs(jobs) => jobs.iter().map(|job| (*job).into()).collect(),
            WorkloadSource::DetailedJobs(jobs) => jobs.clone(),
            _ => Vec::new(),
        }
    }
}

/// A job of whole nodes, as it is written by hand: `{"at": "10 s", "nodes": 2, "runs": "1 min", "limit": "2 min"}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct HandJob {
    /// When it is submitted.
    #[serde(with = "scenario_syntax::moment")]
    pub at: SimTime,
    /// How many nodes it runs on, at least 1.
    #[serde(deserialize_with = "at_least_one_node")]
    pub nodes: u32,
    /// Its actual runtime.
    #[serde(with = "scenario_syntax::duration")]
    pub runs: SimDuration,
    /// Its time limit.
    #[serde(with = "scenario_syntax::duration")]
    pub limit: SimDuration,
}

pub(super) fn at_least_one_node<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
    match u32::deserialize(deserializer)? {
        0 => Err(serde::de::Error::custom("a job needs at least 1 node")),
        nodes => Ok(nodes),
    }
}

impl HandJob {
    /// The size of a node when the scenario has no fleet.
    pub const NODE: Resources = Resources { cpus: 8, gpus: 8, memory_mib: 0 };
}
