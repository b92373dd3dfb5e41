//! The pending jobs whose eligibility a pass has to check, for disciplines that remember the result between passes.

use std::collections::BTreeSet;

use switchyard_model::{JobId, SharedSort};

use crate::pass::Pass;
use crate::{Cluster, Pending, shortcuts};

/// The jobs to check in the next pass, in addition to those that the cluster's changes affect.
#[derive(Clone, Debug, Default)]
pub(crate) struct Watchlist(BTreeSet<JobId>);

impl Watchlist {
    pub(crate) fn add(&mut self, job: JobId) {
        self.0.insert(job);
    }

    pub(crate) fn add_all(&mut self, cluster: &Cluster) {
        cluster.pending().for_each(|job| self.add(job.spec.id));
    }

    /// Adds a job unless it is blocked by a dependency. Such a job comes back by itself when it is unblocked.
    pub(crate) fn keep(&mut self, job: &Pending, pass: &Pass<'_>) {
        if !pass.ranking.is_blocked(job) {
            self.add(job.spec.id);
        }
    }

    /// Empties the list, and returns the jobs to check in this pass, in order of arrival.
    pub(crate) fn take<'a>(&mut self, pass: &Pass<'a>) -> Vec<&'a Pending> {
        let (cluster, changes) = (pass.cluster, pass.changes);
        if changes.nodes || !shortcuts::are_on() {
            self.add_all(cluster);
        }
        changes.arrived.iter().chain(&changes.unblocked).for_each(|key| self.add(key.job));
        let mut jobs: Vec<&Pending> = self.0.iter().filter_map(|&id| cluster.pending_job(id)).collect();
        jobs.shared_sort_by_key(|job| (job.submitted, job.spec.id));
        self.0.clear();
        jobs
    }
}
