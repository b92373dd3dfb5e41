//! Jobs that are held back: they keep their place in line, and don't start before they are released.

use switchyard_model::{JobId, SimTime};

use super::{Cluster, ClusterError};

/// The begin time of a job that is held: none.
pub(crate) const HELD: SimTime = SimTime::MAX;

impl Cluster {
    /// Holds a job that waits.
    ///
    /// # Errors
    /// When it isn't pending.
    pub fn hold(&mut self, job: JobId) -> Result<(), ClusterError> {
        self.put_off(job, HELD)
    }

    /// Lets a job that was held wait for its turn like any other.
    ///
    /// # Errors
    /// When it isn't pending.
    pub fn release(&mut self, job: JobId) -> Result<(), ClusterError> {
        let pending = self.pending_job(job).ok_or(ClusterError::NotPending { job })?;
        let begin = if pending.attempt == 1 { pending.spec.terms.begin } else { SimTime::ZERO };
        self.put_off(job, begin)
    }

    /// A job that waits may not start before this moment.
    ///
    /// # Errors
    /// When it isn't pending.
    pub fn put_off(&mut self, job: JobId, not_before: SimTime) -> Result<(), ClusterError> {
        self.amend(job, |pending| pending.not_before = not_before)
    }
}
