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
    /// The cluster's wall clock, if it is known.
    pub clock: Option<LocalClock>,
}

impl Names {
    /// Names such as `4711_3` or `training/j09`. A job that isn't listed is known by its number.
    pub fn new(jobs: impl IntoIterator<Item = (JobId, Arc<str>)>, clock: Option<LocalClock>) -> Names {
        let named = jobs.into_iter().filter(|(job, name)| **name != *job.to_string());
        Names { jobs: Arc::new(named.collect()), clock }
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
