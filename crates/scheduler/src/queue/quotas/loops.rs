//! Notices when jobs keep evicting each other although nothing else happens.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::JobId;

/// A job may be evicted this often between two outside events. One more eviction counts as a loop.
const MAX_EVICTIONS: usize = 3;

/// The evictions since a job last arrived or finished, or a node changed.
#[derive(Clone, Debug, Default)]
pub(super) struct LoopDetector {
    /// For each victim, the jobs that it was evicted for.
    evictions: BTreeMap<JobId, Vec<JobId>>,
    found: Vec<JobId>,
}

impl LoopDetector {
    pub(super) fn reset(&mut self) {
        self.evictions.clear();
        self.found.clear();
    }

    /// Counts an eviction, or returns `false` if it continues a loop.
    pub(super) fn allows(&mut self, victim: JobId, by: JobId) -> bool {
        let earlier = self.evictions.entry(victim).or_default();
        if earlier.len() < MAX_EVICTIONS {
            earlier.push(by);
            return true;
        }
        let repeated = self.evictions.iter().filter(|(_, preemptors)| preemptors.len() > 1);
        let jobs = repeated.flat_map(|(victim, preemptors)| preemptors.iter().chain([victim]));
        self.found = jobs.copied().chain([by]).collect::<BTreeSet<_>>().into_iter().collect();
        false
    }

    /// The jobs in the loop, in ascending order.
    pub(super) fn found(&self) -> Option<&[JobId]> {
        Some(&self.found[..]).filter(|jobs| !jobs.is_empty())
    }
}
