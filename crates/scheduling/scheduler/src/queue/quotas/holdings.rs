//! What a new Kueue, Volcano or KAI scheduler takes over from the one before it.

use std::collections::BTreeMap;

use switchyard_model::JobId;
use switchyard_queues::{Admission, Binding, Kind, QueueScheduler, kueue};

use crate::queue::BoundPod;

/// The jobs' quota admissions, bound pods, shared GPUs and Kueue statuses, which the [`Cluster`](crate::Cluster) doesn't track.
#[derive(Clone, Debug, Default)]
pub(super) struct Holdings {
    pub(super) admissions: BTreeMap<JobId, Admission>,
    pub(super) pods: BTreeMap<JobId, Vec<BoundPod>>,
    /// Sorted by job.
    pub(super) shared_gpus: Vec<(JobId, Vec<Binding>)>,
    /// Sorted by job.
    pub(super) statuses: Vec<(JobId, kueue::Status)>,
}

impl Holdings {
    pub(super) fn status(&self, job: JobId) -> Option<kueue::Status> {
        let index = self.statuses.binary_search_by_key(&job, |(job, _)| *job).ok()?;
        Some(self.statuses[index].1)
    }
}

/// The status of each job that Kueue has acted on, sorted by job.
pub(super) fn statuses(scheduler: &QueueScheduler) -> Vec<(JobId, kueue::Status)> {
    if scheduler.kind() != Kind::Kueue {
        return Vec::new();
    }
    scheduler.served_jobs().filter_map(|job| Some((job.id, job.kueue.status()?))).collect()
}
