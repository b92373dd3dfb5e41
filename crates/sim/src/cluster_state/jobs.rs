//! The jobs of a cluster state, which copies share but for those that have changed: the cluster states of all replicas go into every copy of the
//! world.

use std::sync::Arc;

use imbl::OrdMap;
use serde::{Deserialize, Serialize};
use switchyard_model::JobId;

use super::JobRecord;

/// Jobs by number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Jobs(OrdMap<JobId, Arc<JobRecord>>);

impl Jobs {
    /// All jobs, in the order of their numbers.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&JobId, &JobRecord)> {
        self.0.iter().map(|(job, record)| (job, &**record))
    }

    /// What stands about each, in the order of their numbers.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &JobRecord> {
        self.iter().map(|(_, record)| record)
    }

    /// How many there are.
    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// One job.
    pub fn get(&self, job: JobId) -> Option<&JobRecord> {
        self.0.get(&job).map(|record| &**record)
    }

    pub(super) fn get_mut(&mut self, job: JobId) -> Option<&mut JobRecord> {
        self.0.get_mut(&job).map(Arc::make_mut)
    }

    pub(super) fn insert(&mut self, record: JobRecord) {
        self.0.insert(record.spec.id, Arc::new(record));
    }
}
