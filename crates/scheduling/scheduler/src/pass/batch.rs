//! Groups the identical tasks of a job array, so that a pass can skip thousands of them after looking at one.

use std::cell::{Cell, RefCell};
use std::num::NonZeroU32;

use switchyard_model::{ArrayTask, JobSpec};

use crate::pass::gates::Gate;
use crate::pass::ranking::Entry;
use crate::{Pending, shortcuts};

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
        job.spec.terms.array.filter(|_| shortcuts::are_on())?;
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

/// The jobs that a walk through the queue is skipping: a batch of identical array tasks, and the jobs behind closed gates.
/// The loop over the entries sets them, and the iterator reads them.
#[derive(Debug, Default)]
pub(crate) struct Skip {
    batch: Cell<Option<Batch>>,
    skips_dependents: bool,
    /// Whether each gate is closed, by its index.
    closed: RefCell<Vec<bool>>,
}

impl Skip {
    /// Skips the jobs with unmet dependencies from the start.
    pub(crate) fn dependents() -> Skip {
        Skip { skips_dependents: true, ..Skip::default() }
    }

    pub(crate) fn set(&self, batch: Option<Batch>) {
        self.batch.set(batch);
    }

    pub(crate) fn close(&self, gate: Gate) {
        let mut closed = self.closed.borrow_mut();
        let len = closed.len().max(gate.index() + 1);
        closed.resize(len, false);
        closed[gate.index()] = true;
    }

    #[inline]
    pub(super) fn is_closed(&self, gate: Gate) -> bool {
        if gate == Gate::DEPENDENCY {
            self.skips_dependents
        } else {
            self.closed.borrow().get(gate.index()) == Some(&true)
        }
    }

    pub(super) fn covers_batch(&self, batch: Option<Batch>) -> bool {
        batch.is_some() && batch == self.batch.get()
    }

    #[inline]
    pub(crate) fn covers(&self, entry: &Entry) -> bool {
        self.covers_batch(entry.batch) || entry.gate.is_some_and(|gate| self.is_closed(gate))
    }
}
