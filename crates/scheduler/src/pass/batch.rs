//! Groups the identical tasks of a job array, so that a pass can skip thousands of them after looking at one.

use std::cell::Cell;
use std::num::NonZeroU32;

use switchyard_model::{ArrayTask, JobSpec};

use crate::Pending;

/// Tasks of one array that arrived together, and differ only in their IDs and nice values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Batch(NonZeroU32);

/// Assigns batch IDs to arriving jobs, so that consecutive identical tasks of an array share one.
#[derive(Clone, Debug, Default)]
pub(crate) struct Batches(u32);

impl Batches {
    /// The batch ID of an arriving array task, or `None` for any other job. `previous` is the job that was assigned
    /// last, if it arrived in the same pass.
    pub(crate) fn assign(&mut self, job: &Pending, previous: Option<&Pending>) -> Option<Batch> {
        job.spec.terms.array?;
        if !previous.is_some_and(|previous| are_alike(job, previous)) {
            self.0 = self.0.wrapping_add(1);
        }
        NonZeroU32::new(self.0).map(Batch)
    }
}

fn are_alike(job: &Pending, other: &Pending) -> bool {
    let Some((task, other_task)) = job.spec.terms.array.zip(other.spec.terms.array) else { return false };
    let mut spec = JobSpec { id: other.spec.id, ..JobSpec::clone(&job.spec) };
    spec.terms.array = Some(ArrayTask { index: other_task.index, ..task });
    spec.terms.nice = other.spec.terms.nice;
    // A requeued task is never batched, because its earlier attempts set it apart from the other tasks.
    (job.attempt, other.attempt) == (1, 1)
        && (job.submitted, job.not_before, job.eligible())
            == (other.submitted, other.not_before, other.eligible())
        && spec == *other.spec
}

/// The batch of identical array tasks that a walk through the queue is skipping. The loop over the entries sets it, and
/// the iterator reads it.
#[derive(Debug, Default)]
pub(crate) struct Skip(Cell<Option<Batch>>);

impl Skip {
    pub(crate) fn set(&self, batch: Option<Batch>) {
        self.0.set(batch);
    }

    pub(crate) fn covers(&self, batch: Option<Batch>) -> bool {
        batch.is_some() && batch == self.0.get()
    }
}
