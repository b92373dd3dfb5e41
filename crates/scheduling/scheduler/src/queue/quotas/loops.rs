//! Refuses the eviction that would continue a loop, and remembers which jobs are in it.

use switchyard_model::JobId;
use switchyard_pods::EvictionLoops;

/// The evictions since a job last arrived or finished, or a node changed.
#[derive(Clone, Debug, Default)]
pub(super) struct LoopDetector {
    evictions: EvictionLoops,
    found: Vec<JobId>,
}

impl LoopDetector {
    pub(super) fn reset(&mut self) {
        self.evictions.reset();
        self.found.clear();
    }

    /// Counts the eviction of a whole job, and returns `false` if it continues a loop.
    pub(super) fn allows(&mut self, victim: JobId, by: JobId) -> bool {
        let is_loop = self.evictions.record(victim, 0, by);
        if is_loop {
            self.found = self.evictions.jobs().into_iter().collect();
        }
        !is_loop
    }

    /// The jobs in the detected eviction loop, in ascending order.
    pub(super) fn found(&self) -> Option<&[JobId]> {
        Some(&self.found[..]).filter(|jobs| !jobs.is_empty())
    }
}
