//! Workload transformations: slicing, scaling the load, moving jobs between partitions, and jittering submit times.

mod load;
mod partitions;
mod shake;
mod slice;

use std::sync::Arc;

use switchyard_model::{Job, SharedSort, SimDuration, SimTime};
use thiserror::Error;

use crate::workload::Workload;

pub use load::LoadScale;
pub use partitions::PartitionMove;
pub use shake::Shake;
pub use slice::Slice;

/// The reason that a transformation can't be parsed or applied.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum TransformError {
    /// The slice is malformed.
    #[error(
        "expected FROM..TO, either as job positions (1000..2000) or as times after the first submission \
         (7d..14d, 0h..36h, 90m.., ..3600s); found \"{found}\""
    )]
    Slice {
        /// The text that was given.
        found: String,
    },
    /// The slice contains no jobs.
    #[error("{workload} has no jobs in the slice {slice}: its {jobs} jobs were submitted within {span}")]
    EmptySlice {
        /// The workload's name.
        workload: String,
        slice: String,
        /// The number of jobs in the workload.
        jobs: u64,
        /// The time that the workload's submissions span.
        span: SimDuration,
    },
    /// The load is malformed.
    #[error(
        "the load must be a factor (1.2 for 20% more) or a percentage of the CPUs (90%) or GPUs (90%gpu), \
         above 0 and at most {LOAD_MAX} or {LOAD_MAX}00%; found \"{found}\""
    )]
    Load {
        /// The text that was given.
        found: String,
    },
    /// The workload has no load that can be scaled.
    #[error(
        "{workload} can't be scaled to a load of {load}, because its jobs are all submitted at once or have \
         no runtime; use a factor instead"
    )]
    NoLoad {
        /// The workload's name.
        workload: String,
        /// The requested load.
        load: String,
    },
    /// A GPU load without GPUs.
    #[error(
        "a load of {load} needs GPUs in both the cluster and the jobs; use a percentage of the CPUs, such as 90%"
    )]
    NoGpus {
        /// The requested load.
        load: String,
    },
    /// The partition move is malformed.
    #[error("expected OLD=NEW, such as old=batch, or *=batch for all other partitions; found \"{found}\"")]
    Partitions {
        /// The text that was given.
        found: String,
    },
    /// A partition without jobs.
    #[error("no job is in partition \"{found}\"; the jobs use these partitions: {known}")]
    NoPartition {
        /// The partition that was given.
        found: String,
        /// The partitions that have jobs.
        known: String,
    },
    /// The random jitter for submit times isn't written as `SECONDS` or `SECONDS:SEED`.
    #[error("expected SECONDS or SECONDS:SEED, such as 300:7; found \"{found}\"")]
    Shake {
        /// The text that was given.
        found: String,
    },
}

/// Larger loads are rejected as mistakes.
const LOAD_MAX: u32 = 1_000;

/// Keeps the jobs at these indexes, in this order, along with their recorded data.
fn pick(workload: &mut Workload, places: &[usize]) {
    /// The items at `places`, or none unless `all` has one item for each job.
    fn picked<T: Clone>(all: &[T], jobs: usize, places: &[usize]) -> Vec<T> {
        places.iter().filter(|_| all.len() == jobs).map(|&place| all[place].clone()).collect()
    }
    let jobs = workload.jobs.len();
    workload.jobs = picked(&workload.jobs, jobs, places);
    workload.history = picked(&workload.history, jobs, places);
    if let Some(rest) = &mut workload.swf {
        rest.fields = picked(&rest.fields, jobs, places);
    }
    if places.len() < jobs {
        workload.input_table = workload.input_table.only(workload.jobs.iter().map(|job| job.spec.id));
    }
}

/// Sets new submit times, sorts the jobs and counts from the first. Recorded waits no longer apply.
fn resubmit(workload: &mut Workload, mut at: impl FnMut(&Job) -> SimTime) {
    let submits: Vec<SimTime> = workload.jobs.iter().map(&mut at).collect();
    let mut places: Vec<usize> = (0..submits.len()).collect();
    places.shared_sort_by_key(|&place| submits.get(place)); // stable: the old order decides among equals
    pick(workload, &places);
    for (job, place) in workload.jobs.iter_mut().zip(&places) {
        let Some(&submit) = submits.get(*place) else { continue };
        if submit != job.spec.submit {
            let spec = Arc::make_mut(&mut job.spec);
            // A job that couldn't start right away keeps its delay, rather than its begin time.
            let delay = spec.terms.begin.since(spec.submit);
            spec.terms.begin = if delay.is_zero() { SimTime::ZERO } else { submit + delay };
            spec.submit = submit;
        }
    }
    workload.history.iter_mut().for_each(|recorded| recorded.wait = None);
    rebase(workload);
}

/// Counts time from the first submission again.
fn rebase(workload: &mut Workload) {
    let Some(first) = workload.jobs.first().map(|job| job.spec.submit) else { return };
    let later = first.since(SimTime::ZERO);
    if later.is_zero() {
        return;
    }
    workload.origin += later;
    for job in &mut workload.jobs {
        let spec = Arc::make_mut(&mut job.spec);
        spec.submit = SimTime::ZERO + spec.submit.since(first);
        spec.terms.begin = SimTime::ZERO + spec.terms.begin.since(first);
    }
}
