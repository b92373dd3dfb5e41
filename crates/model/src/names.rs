//! What a real cluster's users call its jobs and its times.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{JobId, LocalClock};

/// The job names and the calendar of a real cluster. The default is that of a simulated one, where a job is known by its number.
///
/// Cloning is cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Names {
    jobs: Arc<BTreeMap<JobId, Arc<str>>>,
    /// Whether the named jobs are model replicas. Those names come from a service's plan, and are never stored.
    #[serde(skip)]
    are_model_replicas: bool,
    /// The cluster's wall clock, if it is known.
    pub clock: Option<LocalClock>,
}

impl Names {
    /// Names such as `4711_3` or `training/j09`. A job that isn't listed is known by its number.
    pub fn new(jobs: impl IntoIterator<Item = (JobId, Arc<str>)>, clock: Option<LocalClock>) -> Names {
        let named = jobs.into_iter().filter(|(job, name)| **name != *job.to_string());
        Names { jobs: Arc::new(named.collect()), are_model_replicas: false, clock }
    }

    pub(crate) fn of_model_replicas(replicas: impl IntoIterator<Item = (JobId, Arc<str>)>) -> Names {
        Names { are_model_replicas: true, ..Names::new(replicas, None) }
    }

    /// A job in the middle of a sentence: `job 17` or `model replica chat-3`.
    pub fn job_phrase(&self, job: JobId) -> String {
        self.with_noun(job, "job", "model replica")
    }

    /// A job at the start of a sentence: `Job 17` or `Model replica chat-3`.
    pub fn job_title(&self, job: JobId) -> String {
        self.with_noun(job, "Job", "Model replica")
    }

    fn with_noun(&self, job: JobId, ordinary: &str, replica: &str) -> String {
        match self.jobs.get(&job) {
            Some(name) if self.are_model_replicas => format!("{replica} {name}"),
            Some(name) => format!("{ordinary} {name}"),
            None => format!("{ordinary} {job}"),
        }
    }

    /// What a job is called after the word "job": `17`, `4711_3` or `training/j09`.
    pub fn job(&self, job: JobId) -> String {
        self.jobs.get(&job).map_or_else(|| job.to_string(), ToString::to_string)
    }

    /// The jobs that are known by something other than their number.
    pub fn jobs(&self) -> impl Iterator<Item = (JobId, &str)> {
        self.jobs.iter().map(|(job, name)| (*job, &**name))
    }

    pub(crate) fn is_default(&self) -> bool {
        self.jobs.is_empty() && self.clock.is_none()
    }
}
