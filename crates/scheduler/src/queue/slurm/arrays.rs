//! Which tasks of job arrays a pass leaves out.
//!
//! Slurm keeps the waiting tasks of an array as one record, and goes on to the next task only after a start or a reservation
//! (`next_task` in `src/slurmctld/job_scheduler.c` and `src/plugins/sched/backfill/backfill.c`). Tasks that it leaves out count
//! towards no depth.

use std::collections::BTreeMap;

use switchyard_model::JobId;

use crate::pass::ranking::Entry;

/// The arrays that one pass has met.
#[derive(Debug, Default)]
pub(super) struct Arrays {
    /// How many more tasks may get a reservation, by array and partition.
    left: BTreeMap<(JobId, usize), u32>,
}

impl Arrays {
    /// Whether the pass is done with this job's array.
    pub(super) fn is_closed(&self, entry: &Entry) -> bool {
        key(entry).is_some_and(|key| self.left.get(&key) == Some(&0))
    }

    /// Skips the rest of this job's array, because the job neither started nor got a reservation.
    pub(super) fn close(&mut self, entry: &Entry) {
        self.left.extend(key(entry).map(|key| (key, 0)));
    }

    /// Counts a reservation against the array's limit of `most`.
    pub(super) fn count(&mut self, entry: &Entry, most: u32) {
        if let Some(key) = key(entry) {
            let left = self.left.entry(key).or_insert(most);
            *left = left.saturating_sub(1);
        }
    }
}

fn key(entry: &Entry) -> Option<(JobId, usize)> {
    Some((entry.array?, entry.partition()))
}
