//! Detects jobs that keep evicting each other although nothing else in the cluster changes.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::JobId;

/// A victim may be evicted this often between two outside changes. One more eviction counts as a loop.
const MAX_EVICTIONS: usize = 3;

/// The evictions since the last outside change, such as a job that finished.
///
/// A victim is a job and the index of one of its pods. Callers that only evict whole jobs always pass the same index.
#[derive(Clone, Debug, Default)]
pub struct EvictionLoops {
    /// For each victim, the jobs that it was evicted for.
    preemptors: BTreeMap<(JobId, u32), Vec<JobId>>,
}

impl EvictionLoops {
    /// Forgets all evictions, because something has changed that may let the jobs settle.
    pub fn reset(&mut self) {
        self.preemptors.clear();
    }

    /// Counts the eviction of a pod for the job `by`. Returns whether that pod is now in a loop.
    pub fn record(&mut self, victim: JobId, pod: u32, by: JobId) -> bool {
        let preemptors = self.preemptors.entry((victim, pod)).or_default();
        preemptors.push(by);
        preemptors.len() > MAX_EVICTIONS
    }

    /// Whether any pod is in a loop.
    pub fn has_loop(&self) -> bool {
        self.preemptors.values().any(|preemptors| preemptors.len() > MAX_EVICTIONS)
    }

    /// The jobs that were evicted repeatedly, and the jobs that they were evicted for.
    pub fn jobs(&self) -> BTreeSet<JobId> {
        self.repeated().flat_map(|(victim, preemptors)| preemptors.iter().copied().chain([victim])).collect()
    }

    /// Whether each repeated victim's last eviction was a timeout, as when its pods aren't ready in time, rather than
    /// for another job.
    pub fn are_timeouts(&self) -> bool {
        self.repeated().all(|(victim, preemptors)| preemptors.last() == Some(&victim))
    }

    fn repeated(&self) -> impl Iterator<Item = (JobId, &[JobId])> {
        let repeated = self.preemptors.iter().filter(|(_, preemptors)| preemptors.len() > 1);
        repeated.map(|((victim, _), preemptors)| (*victim, &preemptors[..]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_fourth_eviction_of_one_pod_is_a_loop() {
        let mut loops = EvictionLoops::default();
        assert!(
            (0..8).all(|pod| !loops.record(JobId(7), pod, JobId(8))),
            "a large job that shrinks is no loop"
        );
        let found = [(); 4].map(|()| loops.record(JobId(1), 0, JobId(2)));
        assert_eq!(found, [false, false, false, true]);
        assert_eq!(loops.jobs(), BTreeSet::from([JobId(1), JobId(2)]));
        assert!(loops.has_loop() && !loops.are_timeouts());
        loops.reset();
        assert!(!loops.has_loop());
    }
}
