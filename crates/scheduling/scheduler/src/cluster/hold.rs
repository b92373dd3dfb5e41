//! Holds and begin times. A held job keeps its place in the queue, but doesn't start until it is released.

use switchyard_model::{JobId, SimTime};

use super::{Cluster, ClusterError};

/// The begin time of a held job, which never comes.
pub(crate) const HELD: SimTime = SimTime::MAX;

impl Cluster {
    /// Holds a pending job, so that it can't start until it is released.
    ///
    /// # Errors
    /// When the job isn't pending.
    pub fn hold(&mut self, job: JobId) -> Result<(), ClusterError> {
        self.put_off(job, HELD)
    }

    /// Releases a held job, so that it can be scheduled again.
    ///
    /// # Errors
    /// When the job isn't pending.
    pub fn release(&mut self, job: JobId) -> Result<(), ClusterError> {
        let pending = self.pending_job(job).ok_or(ClusterError::NotPending { job })?;
        let begin = if pending.attempt == 1 { pending.spec.terms.begin } else { SimTime::ZERO };
        self.put_off(job, begin)
    }

    /// Keeps a pending job from starting before `not_before`.
    ///
    /// # Errors
    /// When the job isn't pending.
    pub fn put_off(&mut self, job: JobId, not_before: SimTime) -> Result<(), ClusterError> {
        self.amend(job, |pending| pending.not_before = not_before)
    }
}
