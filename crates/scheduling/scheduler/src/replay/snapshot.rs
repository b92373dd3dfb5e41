//! The state of a replay at one time, for explaining why jobs are pending.

use switchyard_model::{JobId, SimDuration, SimTime};

use super::{Forecast, ReplayError, Span, StepwiseReplay};
use crate::{Cluster, Plan, PriorityBreakdown, Scheduler};

/// The state of a replay at one time. Nothing in it depends on the true runtimes of running jobs.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The time of the snapshot.
    pub at: SimTime,
    /// When the last scheduling pass was; `None` if there was none yet.
    pub pass_at: Option<SimTime>,
    /// The state of the nodes and jobs after the last scheduling pass.
    pub cluster: Cluster,
    /// The result of the last scheduling pass, whose starts have already been applied. The expected starts come from a
    /// full forecast at the time of the snapshot. They are exact for every policy if all jobs run to their time limits
    /// and no new ones arrive.
    pub plan: Plan,
    /// The attempts that have ended, in the order in which they started.
    pub ended: Vec<Span>,
    scheduler: Scheduler,
}

impl Snapshot {
    /// Processes all events up to and including `at`, and captures the resulting state.
    pub(super) fn take(mut replay: StepwiseReplay<'_>, at: SimTime) -> Result<Snapshot, ReplayError> {
        replay.driver.explain();
        while replay.advance(at)? {}
        let mut driver = replay.driver;
        let (pass_at, mut plan) =
            driver.last.take().map_or((None, Plan::default()), |(pass_at, plan)| (Some(pass_at), plan));
        let (scheduler, cluster) = (driver.scheduler.clone(), driver.cluster.clone());
        // Leave out running attempts, whose spans would reveal their future end.
        let ended = driver.spans.iter().filter(|span| span.end <= at).cloned().collect();
        let mut forecast = Forecast::new(&driver.scheduler, &driver.cluster, driver.now, SimDuration::ZERO);
        for (job, live) in &driver.live {
            let chosen = driver.spans.get(live.span).and_then(|span| span.preempted_at);
            if let Some((mode, chosen)) = live.preempted.zip(chosen) {
                forecast.preempted(*job, mode, chosen);
            }
        }
        while forecast.advance()? {}
        for waiting in &mut plan.waiting {
            waiting.expected = forecast.starts().get(&waiting.job).copied();
        }
        Ok(Snapshot { at, pass_at, cluster, plan, ended, scheduler })
    }

    /// The components of a pending job's priority, if the policy orders by priority.
    pub fn priority_of(&self, job: JobId) -> Option<PriorityBreakdown> {
        self.scheduler.priority_of(&self.cluster, job, self.pass_at?)
    }

    /// The pending jobs ahead of `job`, in queue order. `None` if `job` isn't pending.
    pub fn ahead_of(&self, job: JobId) -> Option<Vec<JobId>> {
        let place = self.plan.waiting.iter().position(|waiting| waiting.job == job)?;
        Some(self.plan.waiting.iter().take(place).map(|waiting| waiting.job).collect())
    }
}
