//! Mean waits by account or by user, over all workloads of a comparison.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Job, JobSpec, SharedSort};
use switchyard_scheduler::Run;

/// The jobs of one group under one policy.
#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub jobs: u64,
    started: u64,
    waited_secs: f64,
}

impl Tally {
    /// Over the jobs that started, up to their last attempts.
    pub fn mean_wait_secs(&self) -> Option<f64> {
        (self.started > 0).then(|| self.waited_secs / self.started as f64)
    }
}

/// For each group, a tally for each policy.
pub struct GroupWaits {
    group_of: fn(&JobSpec) -> &Arc<str>,
    policies: usize,
    groups: BTreeMap<Arc<str>, Vec<Tally>>,
}

impl GroupWaits {
    pub const fn new(policies: usize, group_of: fn(&JobSpec) -> &Arc<str>) -> Self {
        GroupWaits { group_of, policies, groups: BTreeMap::new() }
    }

    /// Counts a run of the policy at this place.
    pub fn add(&mut self, policy: usize, run: &Run, jobs: &[Job]) {
        let mut waits = BTreeMap::new();
        waits.extend(run.spans.iter().map(|span| (span.job, span.start.since(span.submit))));
        for job in jobs {
            let group = self.groups.entry(Arc::clone((self.group_of)(&job.spec)));
            let tallies = group.or_insert_with(|| vec![Tally::default(); self.policies]);
            let Some(tally) = tallies.get_mut(policy) else { continue };
            tally.jobs += 1;
            if let Some(wait) = waits.get(&job.spec.id) {
                tally.started += 1;
                tally.waited_secs += wait.as_secs_f64();
            }
        }
    }

    /// The groups, those with most jobs first.
    pub fn by_size(&self) -> Vec<(&str, &[Tally])> {
        let mut groups: Vec<_> = self.groups.iter().map(|(name, tallies)| (&**name, &tallies[..])).collect();
        groups.shared_sort_by_key(|(name, tallies)| {
            (std::cmp::Reverse(tallies.first().map(|tally| tally.jobs)), *name)
        });
        groups
    }
}
