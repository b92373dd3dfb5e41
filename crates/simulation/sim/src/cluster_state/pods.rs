//! The bound pods of partially scheduled jobs under Kubernetes, which wait for the job's other pods.

use switchyard_model::JobId;
use switchyard_scheduler::BoundPod;

use super::{Applied, ClusterState};

impl ClusterState {
    /// The pending jobs that have some pods bound, by ID. A [`NodeRecord`](super::NodeRecord) doesn't count those pods'
    /// resources as used.
    pub fn half_started(&self) -> impl Iterator<Item = (JobId, &[BoundPod])> {
        self.pods.iter().map(|(job, pods)| (*job, &pods[..]))
    }

    /// The bound pods of one pending job.
    pub fn bound_pods(&self, job: JobId) -> &[BoundPod] {
        self.pods.get(&job).map_or(&[], |pods| pods)
    }

    pub(super) fn apply_bind(&mut self, job: JobId, pods: &[BoundPod]) -> Applied {
        if self.bound_pods(job) == pods {
            return Applied::Duplicate;
        }
        if pods.is_empty() {
            self.pods.remove(&job);
        } else if self.is_pending(job) {
            self.pods.insert(job, pods.into());
        } else {
            return Applied::Stale;
        }
        Applied::Done
    }
}
