//! Waits by job size, and those of a replay that was stopped.

use std::collections::BTreeMap;

use switchyard_model::{Job, JobId, Resources, SimDuration};
use switchyard_scheduler::Run;
use switchyard_scheduler::metrics::TimeStats;

/// The jobs of one group under one policy.
#[derive(Clone, Copy, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Tally {
    pub jobs: u64,
    waited_secs: f64,
}

impl Tally {
    pub fn add(&mut self, other: &Tally) {
        self.jobs += other.jobs;
        self.waited_secs += other.waited_secs;
    }

    pub fn mean_wait_secs(&self) -> Option<f64> {
        (self.jobs > 0).then(|| self.waited_secs / self.jobs as f64)
    }
}

/// A few broad job sizes.
pub const SIZE_BANDS: [&str; 7] =
    ["no GPUs", "1 GPU", "2 to 8 GPUs", "over 8 GPUs", "up to 8 CPUs", "9 to 64 CPUs", "over 64 CPUs"];

/// The times pending in a replay that reached its stop time while jobs were pending. Those count with their time so far.
#[derive(Debug)]
pub struct PendingAtStop {
    pub by_job: BTreeMap<JobId, SimDuration>,
    pub stats: TimeStats,
    pub size_bands: [Tally; SIZE_BANDS.len()],
}

impl PendingAtStop {
    pub(crate) fn new(by_job: BTreeMap<JobId, SimDuration>, jobs: &[Job]) -> Self {
        let waits = jobs.iter().filter_map(|job| Some((job.spec.shape.total(), *by_job.get(&job.spec.id)?)));
        PendingAtStop { stats: TimeStats::of(by_job.values().copied()), size_bands: bands_of(waits), by_job }
    }
}

/// The jobs in each of the [`SIZE_BANDS`], from a schedule that has one span for each job.
pub fn by_size_band(run: &Run) -> [Tally; SIZE_BANDS.len()] {
    bands_of(run.spans.iter().map(|span| (span.placement.total(), span.start.since(span.submit))))
}

/// The bands count CPUs unless a tenth of the jobs have GPUs.
fn bands_of(waits: impl Iterator<Item = (Resources, SimDuration)>) -> [Tally; SIZE_BANDS.len()] {
    let mut bands = [Tally::default(); SIZE_BANDS.len()];
    for (total, wait) in waits {
        let by_gpus = [0, 1, 8].partition_point(|most| total.gpus > *most);
        for band in [by_gpus, 4 + [8, 64].partition_point(|most| total.cpus > *most)] {
            bands[band].add(&Tally { jobs: 1, waited_secs: wait.as_secs_f64() });
        }
    }
    let (by_gpus, by_cpus) = bands.split_at_mut(4);
    let with_gpus: u64 = by_gpus[1..].iter().map(|band| band.jobs).sum();
    if 9 * with_gpus >= by_gpus[0].jobs { by_cpus } else { by_gpus }.fill(Tally::default());
    bands
}
