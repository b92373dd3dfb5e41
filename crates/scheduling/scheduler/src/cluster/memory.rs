//! History from before the simulation began, for callers that start from an existing cluster's state.

use std::sync::Arc;

use switchyard_model::{JobConstraints, JobId, JobSpec, Outcome, SimTime};

use super::{Cluster, ClusterError};

impl Cluster {
    /// Sets the Unix time that corresponds to simulated time zero.
    pub const fn set_unix_start(&mut self, unix_start: Option<u64>) {
        self.unix_start = unix_start;
    }

    /// Records the outcome of a job that ended before the simulation began, because other jobs may depend on it.
    pub fn remember(&mut self, job: JobId, outcome: Outcome) {
        self.past.ended(job, outcome);
        self.journal.note(super::Change::Job(job));
    }

    /// Records the request of a job that ended before this cluster was built. Once any job has needed a named resource, a
    /// GPU model or an option, the scheduler plans in more detail.
    pub fn remember_request(&mut self, spec: &Arc<JobSpec>) {
        let JobConstraints { features, resources, gpu_models, options, .. } = &spec.terms;
        let is_special =
            !(features.is_empty() && resources.is_empty() && gpu_models.is_empty() && options.is_empty());
        if is_special && self.submit(Arc::clone(spec), spec.submit).is_ok() {
            let canceled = self.cancel(spec.id);
            debug_assert!(canceled.is_ok(), "it was just submitted");
        }
    }

    /// Queues a job that already started `attempts` times before the simulation began.
    ///
    /// # Errors
    /// When a pending or running job has the same ID.
    #[inline]
    pub fn resubmit(
        &mut self,
        spec: Arc<JobSpec>,
        submitted: SimTime,
        attempts: u32,
    ) -> Result<(), ClusterError> {
        if self.places.contains_key(&spec.id) {
            return Err(ClusterError::Duplicate { job: spec.id });
        }
        let not_before = if attempts == 0 { spec.terms.begin } else { SimTime::ZERO };
        self.enqueue(
            self.site.with_limit(spec),
            submitted,
            not_before,
            attempts + 1,
            super::History::default(),
        );
        Ok(())
    }
}
