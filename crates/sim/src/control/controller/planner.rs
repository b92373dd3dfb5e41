//! The scheduler together with what it plans on.

use switchyard_scheduler::{Cluster, Policy, Scheduler};

/// A scheduler for a leader, which knows no runtimes and can't lower a job's time limit as it starts the job.
pub(super) fn scheduler_for(policy: Policy) -> Scheduler {
    Scheduler::without_forecasts(policy.without_foresight()).keeping_time_limits()
}

/// A clone plans exactly like the original, so that a cloned world runs identically.
#[derive(Debug)]
pub(super) struct Planner {
    pub(super) scheduler: Scheduler,
    /// The cluster state as it will be when everything proposed is applied. `None` until the leader acts.
    pub(super) cluster: Option<Cluster>,
}

impl Clone for Planner {
    fn clone(&self) -> Self {
        match &self.cluster {
            Some(cluster) => {
                let (scheduler, cluster) = self.scheduler.copy_with(cluster);
                Planner { scheduler, cluster: Some(cluster) }
            }
            None => Planner { scheduler: self.scheduler.clone(), cluster: None },
        }
    }
}
