//! Mean waits by account, user or job size, over all workloads of a comparison.

use std::collections::BTreeMap;
use std::fmt;

use switchyard_format::{counted, grouped};
use switchyard_model::{Job, JobId, JobSpec, SharedSort, SimDuration};
use switchyard_scheduler::Run;

use crate::compare::Breakdown;

/// The jobs of one group under one policy.
#[derive(Clone, Copy, Debug, Default)]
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

/// A class of job sizes that ends at a power of two. Jobs without GPUs are classed by CPUs, and come first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct JobSize {
    has_gpus: bool,
    most: u64,
}

impl JobSize {
    pub fn of(job: &JobSpec) -> JobSize {
        let total = job.shape.total();
        let amount = if total.gpus > 0 { total.gpus } else { total.cpus };
        JobSize { has_gpus: total.gpus > 0, most: u64::from(amount).next_power_of_two() }
    }
}

impl fmt::Display for JobSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.most > 2 {
            write!(f, "{}–", grouped(self.most / 2 + 1))?;
        }
        f.write_str(&counted(grouped(self.most), if self.has_gpus { "GPU" } else { "CPU" }))
    }
}

/// A few broad job sizes, for output that has no room for every [`JobSize`].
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

/// For each group, a tally for each policy.
#[derive(Clone)]
pub struct GroupWaits<K> {
    groups: BTreeMap<K, Vec<Tally>>,
}

impl<K: Ord + Clone> GroupWaits<K> {
    /// The groups of one replay.
    pub fn of(jobs: &[Job], waits: &BTreeMap<JobId, SimDuration>, group_of: fn(&JobSpec) -> K) -> Self {
        let mut groups = BTreeMap::new();
        for job in jobs {
            let tally = &mut groups.entry(group_of(&job.spec)).or_insert_with(|| vec![Tally::default()])[0];
            tally.jobs += 1;
            if let Some(wait) = waits.get(&job.spec.id) {
                tally.started += 1;
                tally.waited_secs += wait.as_secs_f64();
            }
        }
        GroupWaits { groups }
    }

    /// Adds up the replays of each policy.
    pub fn total(by_policy: &[Vec<Breakdown>], part: fn(&Breakdown) -> &Self) -> Self {
        let mut groups = BTreeMap::new();
        for (policy, replays) in by_policy.iter().enumerate() {
            for (group, tallies) in replays.iter().flat_map(|replay| &part(replay).groups) {
                let total = &mut groups
                    .entry(group.clone())
                    .or_insert_with(|| vec![Tally::default(); by_policy.len()])[policy];
                tallies.iter().for_each(|tally| total.add(tally));
            }
        }
        GroupWaits { groups }
    }

    /// The groups in their own order.
    pub fn in_order(&self) -> Vec<(&K, &[Tally])> {
        self.groups.iter().map(|(group, tallies)| (group, &tallies[..])).collect()
    }

    /// The groups with the most jobs first.
    pub fn by_job_count(&self) -> Vec<(&K, &[Tally])> {
        let mut groups = self.in_order();
        groups.shared_sort_by_key(|(_, tallies)| std::cmp::Reverse(tallies.first().map(|tally| tally.jobs)));
        groups
    }
}
