//! Mean waits by account, user or job size, over all workloads of a comparison.

use std::collections::BTreeMap;
use std::fmt;

use switchyard_format::{counted, grouped};
use switchyard_model::{Job, JobId, JobSpec, SimDuration};

use crate::compare::Breakdown;

/// The jobs of one group under one policy.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub jobs: u64,
    started: u64,
    waited_secs: f64,
}

impl Tally {
    /// Over the jobs that started.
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
                for tally in tallies {
                    total.jobs += tally.jobs;
                    total.started += tally.started;
                    total.waited_secs += tally.waited_secs;
                }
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
        groups.sort_by_key(|(_, tallies)| std::cmp::Reverse(tallies.first().map(|tally| tally.jobs)));
        groups
    }
}
