//! Lets another simulation continue from a replay's current state.

use switchyard_model::{JobId, PreemptMode};

use super::StepwiseReplay;
use crate::{Cluster, Scheduler, SchedulerState};

impl StepwiseReplay<'_> {
    /// Copies of the scheduler and its cluster, with all timers, reservations and usage. The copied scheduler reports
    /// pending reasons.
    pub fn hand_over(&self) -> (Scheduler, Cluster) {
        let (mut scheduler, cluster) = self.driver.scheduler.copy_with(&self.driver.cluster);
        scheduler.give_reasons();
        (scheduler, cluster)
    }

    /// The decisions that the scheduler remembers.
    pub fn scheduler_state(&self) -> SchedulerState {
        self.driver.scheduler.state(&self.driver.cluster)
    }

    /// The preemption mode of a job that is in its grace time.
    pub fn preempt_mode(&self, job: JobId) -> Option<PreemptMode> {
        self.driver.live.get(&job)?.preempted
    }
}
