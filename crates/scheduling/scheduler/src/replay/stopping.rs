//! Decides when to stop a replay that simulates failures. Random failures go on forever, so the replay never runs out
//! of events.

use switchyard_model::{GpuSet, JobId, NodeId, Outcome, SimDuration, SimTime};

use super::driver::Driver;
use super::{Forecast, ReplayError, Stopped};
use crate::{Cluster, Scheduler};

/// The number of interruptions after which the replay checks whether a job is progressing too slowly to finish.
const PACE_SAMPLE: u32 = 1_000;
/// A job that would need more attempts than this practically never finishes.
const MAX_ATTEMPTS: u128 = 50_000;
/// How long a job may wait for enough healthy nodes on an idle cluster before the replay gives up.
const PATIENCE: SimDuration = SimDuration::from_secs(365 * 86_400);
/// The most node failures that a replay simulates, which bounds its running time at extreme failure rates.
const MAX_NODE_FAILURES: u64 = 2_000_000;

/// The rules for giving up, which every kind of replay shares.
impl Stopped {
    /// [`Stopped::NoProgress`], if a job that has `saved` this much of its `work` after these `interruptions` is unlikely to finish.
    pub fn at_pace(job: JobId, interruptions: u32, saved: SimDuration, work: SimDuration) -> Option<Stopped> {
        let is_hopeless = interruptions >= PACE_SAMPLE
            && u128::from(interruptions) * u128::from(work.as_micros())
                >= MAX_ATTEMPTS * u128::from(saved.as_micros());
        is_hopeless.then_some(Stopped::NoProgress { job, interruptions, saved, work })
    }

    /// [`Stopped::TooFewNodes`], if a job has `waited` too long on an idle cluster that has nodes `down`.
    pub fn after_waiting(job: JobId, waited: SimDuration, down: u32) -> Option<Stopped> {
        (down > 0 && waited > PATIENCE).then_some(Stopped::TooFewNodes { job, waited, down })
    }

    /// [`Stopped::TooManyFailures`], if this many node failures are more than a replay allows.
    pub fn after_failures(failures: u64) -> Option<Stopped> {
        (failures >= MAX_NODE_FAILURES).then_some(Stopped::TooManyFailures { failures })
    }
}

impl Driver {
    /// The time of the next event, including failures and repairs. `due` is the next job or scheduler event. Returns
    /// `None` once the replay is over.
    pub(super) fn next_under_conditions(
        &mut self,
        due: Option<SimTime>,
    ) -> Result<Option<SimTime>, ReplayError> {
        let Some(environment) = &self.environment else { return Ok(due) };
        if environment.stopped.is_some() {
            return Ok(None);
        }
        let change = environment.next_at();
        let (failures, down) = (environment.tally.node_failures, environment.down.len() as u32);
        let is_endless = environment.reliability.failure_rate > 0.0;
        let is_idle =
            self.live.is_empty() && self.submitted == self.jobs.len() && self.next_scaling().is_none();
        let has_spares = environment.reliability.spares > 0;
        if is_idle && due.is_none() && has_spares && self.recall_repaired_nodes()? {
            return Ok(Some(self.now));
        }
        if is_idle && change.is_none() && self.cluster.broken_in_service() == 0 {
            return Ok(due);
        }
        let blocked = if is_idle { self.job_awaiting_repair()? } else { self.live.keys().next().copied() };
        let waited = self.now.since(self.stirred);
        let stopped = match (due.into_iter().chain(change).min(), blocked) {
            (_, None) if is_idle => return Ok(None),
            (None, Some(job)) => Stopped::FailedPart { job },
            (_, Some(job))
                if is_idle
                    && is_endless
                    && let Some(why) = Stopped::after_waiting(job, waited, down) =>
            {
                why
            }
            _ if let Some(why) = Stopped::after_failures(failures) => why,
            (next, _) => return Ok(next),
        };
        self.stop(stopped);
        Ok(None)
    }

    /// Stops the replay at [`Conditions::until`](super::Conditions::until) if `next` is later. Returns whether it did.
    pub(super) fn stop_before(&mut self, next: SimTime) -> bool {
        let until = self.environment.as_ref().map_or(SimTime::MAX, |environment| environment.until);
        if next <= until {
            return false;
        }
        if !self.live.is_empty() || self.cluster.waiting() > 0 || self.submitted < self.jobs.len() {
            self.count_unused(until);
            self.now = until;
            self.stop(Stopped::Until);
        }
        true
    }

    /// Stops the replay if `job`, which has just been interrupted, saves too little work per attempt.
    pub(super) fn check_pace(&mut self, job: JobId, attempts: u32) {
        let stopped = self
            .planned(job)
            .and_then(|planned| Stopped::at_pace(job, attempts, planned.checkpoint, planned.work()));
        if let Some(why) = stopped {
            self.stop(why);
        }
    }

    pub(super) fn stopped(&self) -> Option<Stopped> {
        self.environment.as_ref()?.stopped
    }

    fn stop(&mut self, why: Stopped) {
        if let Some(environment) = &mut self.environment {
            environment.stopped.get_or_insert(why);
        }
    }

    /// On an idle cluster, a pending job that could start if everything were repaired.
    fn job_awaiting_repair(&mut self) -> Result<Option<JobId>, ReplayError> {
        let Some(environment) = self.environment.as_ref().filter(|_| self.cluster.waiting() > 0) else {
            return Ok(None);
        };
        let stamp = self.spans.len() + self.submitted;
        if let Some((_, job)) = environment.awaits_repair.filter(|(known, _)| *known == stamp) {
            return Ok(job);
        }
        let mut healthy = self.cluster.clone();
        repair(&mut healthy, environment.reliability.spares);
        let scheduler = Scheduler::without_reasons(self.scheduler.policy().clone());
        let mut forecast = Forecast::new(&scheduler, &healthy, self.now, SimDuration::ZERO);
        forecast.next_pass_at(self.now);
        while forecast.starts().is_empty() && forecast.advance()? {}
        let job = forecast.starts().keys().next().copied();
        if let Some(environment) = &mut self.environment {
            environment.awaits_repair = Some((stamp, job));
        }
        Ok(job)
    }

    /// Returns the repaired nodes to service if a job is stuck without them, and returns whether there were any. This covers
    /// the rules that [`Scheduler::activate_spares`] doesn't know, such as a reservation's nodes or Kueue's flavors.
    fn recall_repaired_nodes(&mut self) -> Result<bool, ReplayError> {
        let is_stuck = self.job_awaiting_repair()?.is_some();
        let Some(environment) = self.environment.as_mut().filter(|_| is_stuck) else { return Ok(false) };
        let pool = &mut environment.spares;
        let repaired: Vec<NodeId> = pool.standby().filter(|node| pool.is_regular(*node)).collect();
        repaired.iter().for_each(|node| pool.activate(*node));
        repaired.iter().for_each(|node| self.set_in_service(*node, true));
        Ok(!repaired.is_empty())
    }

    /// Prepares for reporting the final pending reasons. If the replay stopped early, running attempts are canceled.
    /// Otherwise, all nodes are repaired.
    pub(super) fn wind_up(&mut self) {
        let Some(environment) = &self.environment else { return };
        if environment.stopped.is_none() {
            // A job that can never start shouldn't be blamed on the nodes that happen to be down.
            return repair(&mut self.cluster, environment.reliability.spares);
        }
        for live in self.live.values() {
            if let Some(span) = self.spans.get_mut(live.span) {
                (span.end, span.outcome) = (self.now, Outcome::Cancelled);
            }
        }
    }
}

/// Repairs all nodes and GPUs, and keeps the last `spares` nodes out of service.
fn repair(cluster: &mut Cluster, spares: u32) {
    let nodes = cluster.nodes().len() as u32;
    for node in (0..nodes).map(NodeId) {
        cluster.set_available(node, node.0 + spares < nodes);
        cluster.set_broken(node, GpuSet::default());
    }
}
