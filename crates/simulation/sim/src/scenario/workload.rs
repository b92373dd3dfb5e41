//! Where the jobs of a scenario come from.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::file::is_default;
use super::job::ListedJob;

/// Where jobs come from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "workload"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum WorkloadSource {
    /// Jobs from a generator of `switchyard generate`.
    Generate { name: Arc<str>, jobs: u32, seed: u64 },
    Trace {
        /// Relative to the scenario.
        file: Arc<str>,
        /// Do not scale requests to the fleet.
        #[serde(default, skip_serializing_if = "is_default")]
        as_is: bool,
    },
    /// Jobs, numbered from 1.
    Jobs(Vec<ListedJob>),
}

impl Default for WorkloadSource {
    fn default() -> Self {
        WorkloadSource::Jobs(Vec::new())
    }
}

impl WorkloadSource {
    /// The jobs that are listed in the scenario itself. Generators and traces have none.
    pub fn listed(&self) -> &[ListedJob] {
        match self {
            WorkloadSource::Jobs(jobs) => jobs,
            WorkloadSource::Generate { .. } | WorkloadSource::Trace { .. } => &[],
        }
    }
}
