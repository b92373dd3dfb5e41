//! Which tasks of job arrays a pass leaves out.
//!
//! Slurm keeps the waiting tasks of an array as one record, and goes on to the next task only after a start or a reservation
//! (`next_task` in `src/slurmctld/job_scheduler.c` and `src/plugins/sched/backfill/backfill.c`). Tasks that it leaves out count
//! towards no depth.

use std::collections::BTreeMap;

use switchyard_model::JobId;

use super::SlurmParams;
use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::ranking::Entry;

/// Tracks the job arrays that one pass has examined, to decide when to skip their remaining tasks.
#[derive(Debug, Default)]
pub(super) struct Arrays {
    /// How many more tasks may get a reservation, by array and partition.
    left: BTreeMap<(JobId, usize), u32>,
}

impl Arrays {
    /// Whether the pass skips the remaining tasks of this job's array.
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

/// Returns a function to call with each entry in queue order. It skips the tasks that a backfill cycle can't get to, because
/// each task before them has to start or get one of the array's reservations.
pub(super) fn limit_tasks<'s>(
    pass: &Pass<'_>,
    params: &SlurmParams,
    skip: &'s Skip,
) -> impl FnMut(&Entry) + use<'s> {
    let (started, tested) = (pass.starts.len(), params.bf_max_job_test);
    let reserved = pass.policy.discipline.slurm_params().unwrap_or_default().bf_max_job_array_resv;
    // A task may have another size in another partition.
    let free_cpus = (!pass.cluster.options_seen().variants).then(|| pass.room.free().cpus);
    let (mut batch, mut seen) = (None, 0);
    move |entry| {
        seen = if std::mem::replace(&mut batch, entry.batch) == entry.batch { seen + 1 } else { 1 };
        skip.set(batch.filter(|_| {
            let fitting = free_cpus.and_then(|cpus| cpus.checked_div(entry.total.cpus)).unwrap_or(tested);
            seen > started.saturating_add(fitting.saturating_add(reserved).min(tested) as usize)
        }));
    }
}

fn key(entry: &Entry) -> Option<(JobId, usize)> {
    Some((entry.array?, entry.partition()))
}
