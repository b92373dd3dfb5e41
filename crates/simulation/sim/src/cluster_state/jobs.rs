//! The job records of a cluster state. Clones share unchanged records, because every copy of the world includes the
//! state of every replica.

use std::sync::Arc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use switchyard_model::JobId;

use super::{ClusterState, JobRecord};

/// Job records by ID.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Jobs(OrdMap<JobId, Arc<JobRecord>>);

impl Jobs {
    /// All job IDs and records, in order of ID.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&JobId, &JobRecord)> {
        self.0.iter().map(|(job, record)| (job, &**record))
    }

    /// All job records, in order of ID.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &JobRecord> {
        self.iter().map(|(_, record)| record)
    }

    /// The number of jobs.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are no jobs.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The record of one job.
    pub fn get(&self, job: JobId) -> Option<&JobRecord> {
        self.0.get(&job).map(|record| &**record)
    }

    pub(super) fn get_mut(&mut self, job: JobId) -> Option<&mut JobRecord> {
        self.0.get_mut(&job).map(Arc::make_mut)
    }

    /// Uses `other`'s record of the job in place of its own, if they are equal.
    fn share(&mut self, job: JobId, other: &Jobs) {
        if let Some(record) = other.0.get(&job).filter(|&record| self.0.get(&job) == Some(record)) {
            self.0.insert(job, Arc::clone(record));
        }
    }

    pub(super) fn insert(&mut self, record: JobRecord) {
        self.0.insert(record.spec.id, Arc::new(record));
    }
}

impl ClusterState {
    /// Saves memory by sharing the records of these jobs with `other`. A record that differs stays as it is, so this
    /// can't hide a replica that has diverged.
    pub(crate) fn share_jobs(&mut self, jobs: impl IntoIterator<Item = JobId>, other: &ClusterState) {
        jobs.into_iter().for_each(|job| self.jobs.share(job, &other.jobs));
    }
}
