//! Mean waits by job size.

use std::collections::BTreeMap;

use switchyard_scheduler::Run;

/// The jobs of one group under one policy.
#[derive(Clone, Copy, Debug, Default, serde::Serialize, serde::Deserialize)]
pub struct Tally {
    pub jobs: u64,
    started: u64,
    waited_secs: f64,
}

impl Tally {
    pub(crate) fn add(&mut self, other: &Tally) {
        self.jobs += other.jobs;
        self.started += other.started;
        self.waited_secs += other.waited_secs;
    }

    /// The mean wait over the jobs that started.
    pub fn mean_wait_secs(&self) -> Option<f64> {
        (self.started > 0).then(|| self.waited_secs / self.started as f64)
    }
}

pub const SIZE_BANDS: [&str; 7] =
    ["no GPUs", "1 GPU", "2 to 8 GPUs", "over 8 GPUs", "up to 8 CPUs", "9 to 64 CPUs", "over 64 CPUs"];

/// The jobs that started in each of the [`SIZE_BANDS`]. The bands count CPUs unless a tenth of the jobs have GPUs.
pub(crate) fn by_size_band(run: &Run) -> [Tally; SIZE_BANDS.len()] {
    let mut bands = [Tally::default(); SIZE_BANDS.len()];
    let mut last_attempts = BTreeMap::new();
    last_attempts
        .extend(run.spans.iter().filter(|span| span.attempt > 1).map(|span| (span.job, span.attempt)));
    for span in
        run.spans.iter().filter(|span| last_attempts.get(&span.job).is_none_or(|last| *last == span.attempt))
    {
        let total = span.placement.total();
        let by_gpus = [0, 1, 8].partition_point(|most| total.gpus > *most);
        for band in [by_gpus, 4 + [8, 64].partition_point(|most| total.cpus > *most)] {
            bands[band].add(&Tally {
                jobs: 1,
                started: 1,
                waited_secs: span.start.since(span.submit).as_secs_f64(),
            });
        }
    }
    let (by_gpus, by_cpus) = bands.split_at_mut(4);
    let with_gpus: u64 = by_gpus[1..].iter().map(|band| band.jobs).sum();
    if 9 * with_gpus >= by_gpus[0].jobs { by_cpus } else { by_gpus }.fill(Tally::default());
    bands
}
