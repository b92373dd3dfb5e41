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
        // Only the last pass is kept, but Slurm's reasons cite the backfill cycle before it.
        let params = replay.driver.policy().discipline.slurm_params();
        let lead = params.map_or(SimDuration::ZERO, |params| params.longest_timer().saturating_mul(2));
        let end = replay.driver.environment.as_ref().map_or(at, |environment| environment.until.min(at));
        replay.driver.explains_from.get_or_insert(end - lead);
        while replay.advance(at)? {}
        let (pass_at, mut plan) = match replay.driver.last.take() {
            Some((pass_at, mut plan)) => {
                replay.driver.scheduler.add_queue_reasons(&mut plan, replay.cluster(), pass_at);
                (Some(pass_at), plan)
            }
            // The event that was expected after the last pass didn't come, as when a job was slowed.
            None => ((replay.driver.submitted > 0).then(|| replay.now()), replay.explain().without_starts()),
        };
        let driver = replay.driver;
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

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::Arc;

    use switchyard_model::FleetSpec;
    use switchyard_workload::Recipe;

    use super::*;
    use crate::{Family, Policy, ReplayOptions};

    #[test]
    fn the_last_plan_is_the_same_as_if_every_pass_gave_reasons() {
        let fleet = Arc::new(FleetSpec::seed_lab().build().unwrap());
        let jobs = "seed-lab:100:5".parse::<Recipe>().unwrap().generate(None).unwrap().jobs;
        for name in Family::WholeJobs.names() {
            let policy = Policy::named(name).unwrap();
            for at in [2000, 6000].map(SimTime::from_secs) {
                let [quiet, explained] = [None, Some(SimTime::ZERO)].map(|from| {
                    let options = ReplayOptions::default();
                    let mut replay =
                        StepwiseReplay::new(Arc::clone(&fleet), &jobs, &policy, options).unwrap();
                    replay.driver.explains_from = from;
                    let snapshot = replay.snapshot(at).unwrap();
                    (snapshot.pass_at, snapshot.plan)
                });
                assert_eq!(quiet, explained, "{name} at {at}");
            }
        }
    }
}
