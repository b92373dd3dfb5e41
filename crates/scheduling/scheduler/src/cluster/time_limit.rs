//! Changes the time limit or the nice value of a job that is pending or running.

use std::sync::Arc;

use switchyard_model::{JobId, SimDuration};

use super::{Change, Cluster, ClusterError, Place};

impl Cluster {
    /// Changes a job's time limit. A pending job keeps its submit time, and a running job is expected to end at its
    /// start plus the new limit.
    ///
    /// # Errors
    /// When the job is neither pending nor running.
    pub fn set_limit(&mut self, job: JobId, limit: SimDuration) -> Result<(), ClusterError> {
        match *self.places.get(&job).ok_or(ClusterError::NotPending { job })? {
            Place::Pending(_) if self.pending_job(job).is_some_and(|old| old.spec.limit == limit) => {}
            Place::Pending(_) => self.amend(job, |pending| Arc::make_mut(&mut pending.spec).limit = limit)?,
            Place::Running { expected_end } => {
                let mut running =
                    self.running.remove(&(expected_end, job)).ok_or(ClusterError::NotRunning { job })?;
                Arc::make_mut(&mut running.spec).limit = limit;
                running.expected_end = running.start + (limit - running.history.saved);
                self.places.insert(job, Place::Running { expected_end: running.expected_end });
                self.running.insert((running.expected_end, job), running);
                self.journal.note(Change::Job(job));
            }
        }
        Ok(())
    }

    /// Gives a job another nice value. A pending job keeps its submission time; for a running one, it applies after a requeue.
    ///
    /// # Errors
    /// When the job is neither pending nor running.
    pub fn set_nice(&mut self, job: JobId, nice: i32) -> Result<(), ClusterError> {
        match *self.places.get(&job).ok_or(ClusterError::NotPending { job })? {
            Place::Pending(_) => {
                self.amend(job, |pending| Arc::make_mut(&mut pending.spec).terms.nice = nice)?;
            }
            Place::Running { expected_end } => {
                let running =
                    self.running.get_mut(&(expected_end, job)).ok_or(ClusterError::NotRunning { job })?;
                Arc::make_mut(&mut running.spec).terms.nice = nice;
            }
        }
        Ok(())
    }
}
