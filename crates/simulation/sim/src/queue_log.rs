//! What Kueue, Volcano or KAI decided and why. The recorder keeps it, so it survives a change of leader.

use imbl::{OrdMap, Vector};
use switchyard_model::{JobId, SimTime};
use switchyard_queues::{Cause, Decision};

const DECISIONS_KEPT: usize = 200;

#[derive(Clone, Debug, Default)]
pub(crate) struct QueueLog {
    pub(crate) decisions: Vector<(SimTime, Decision)>,
    /// Why running jobs were evicted, by job and attempt.
    pub(crate) causes: OrdMap<(JobId, u32), Cause>,
    /// The jobs of the last eviction loop that was reported.
    last_loop: Vec<JobId>,
}

impl QueueLog {
    pub(crate) fn add(&mut self, at: SimTime, decisions: &[Decision]) {
        for decision in &decisions[decisions.len().saturating_sub(DECISIONS_KEPT)..] {
            if self.decisions.len() == DECISIONS_KEPT {
                self.decisions.pop_front();
            }
            self.decisions.push_back((at, decision.clone()));
        }
    }

    /// Whether this loop has a job that the last one didn't have. If so, it becomes the last one.
    pub(crate) fn is_new_loop(&mut self, jobs: &[JobId]) -> bool {
        let is_new = jobs.iter().any(|job| !self.last_loop.contains(job));
        if is_new {
            self.last_loop = jobs.to_vec();
        }
        is_new
    }
}
