//! What a real cluster's users call its jobs and its times.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{CollectTree, JobId, LocalClock};

/// The job names and the calendar of a real cluster. The default is that of a simulated one, where a job is known by its number.
///
/// Cloning is cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(default, deny_unknown_fields)]
pub struct Names {
    /// Names by job ID.
    #[cfg_attr(feature = "schemars", schemars(schema_with = "crate::schema::object"))]
    jobs: Arc<BTreeMap<JobId, Arc<str>>>,
    /// Whether the named jobs are model replicas. Those names come from a service's plan, and are never stored.
    #[serde(skip)]
    are_model_replicas: bool,
    /// Labels that replace a whole phrase such as "job 17". A scenario stores them with its jobs.
    #[serde(skip)]
    labels: Arc<BTreeMap<JobId, Arc<str>>>,
    /// The reader's job, which is called "your job" unless it has a label.
    #[serde(skip)]
    pub yours: Option<JobId>,
    /// The cluster's wall clock, if it is known.
    pub clock: Option<LocalClock>,
}

impl Names {
    /// Names such as `4711_3` or `training/j09`. A job that isn't listed is known by its number.
    pub fn new(jobs: impl IntoIterator<Item = (JobId, Arc<str>)>, clock: Option<LocalClock>) -> Names {
        let named = jobs.into_iter().filter(|(job, name)| **name != *job.to_string());
        Names { jobs: Arc::new(named.collect_tree()), clock, ..Names::default() }
    }

    pub(crate) fn of_model_replicas(replicas: impl IntoIterator<Item = (JobId, Arc<str>)>) -> Names {
        Names { are_model_replicas: true, ..Names::new(replicas, None) }
    }

    /// Makes sentences call a job `label` instead of `job 17`.
    pub fn set_label(&mut self, job: JobId, label: Arc<str>) {
        Arc::make_mut(&mut self.labels).insert(job, label);
    }

    /// A job in the middle of a sentence: `job 17` or `model replica chat-3`.
    pub fn job_phrase(&self, job: JobId) -> String {
        self.with_noun(job, "job", "model replica", "your job")
    }

    /// A job at the start of a sentence: `Job 17` or `Model replica chat-3`.
    pub fn job_title(&self, job: JobId) -> String {
        self.with_noun(job, "Job", "Model replica", "Your job")
    }

    /// Whether sentences call a job by a label or "your job", instead of by its [name](Self::job).
    pub fn has_label(&self, job: JobId) -> bool {
        self.labels.contains_key(&job) || self.yours == Some(job)
    }

    fn with_noun(&self, job: JobId, ordinary: &str, replica: &str, yours: &str) -> String {
        if let Some(label) = self.labels.get(&job) {
            return label.to_string();
        }
        match self.jobs.get(&job) {
            _ if self.yours == Some(job) => yours.to_owned(),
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
