//! Forecasts start times by running the policy forward, with time limits in place of runtimes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Outcome, PreemptMode, SimDuration, SimTime};

use super::ReplayError;
use super::driver::Driver;
use super::overrun::Planned;
use crate::cluster::History;
use crate::{Cluster, Scheduler};

/// The start time of each pending job if all jobs run to their time limits and no new ones arrive. It is exact for
/// every policy.
///
/// A forecast costs as much as replaying the queue, so the caller advances it step by step and can stop early. Start
/// times become known in chronological order.
#[derive(Debug)]
pub struct Forecast {
    driver: Driver,
    unknown: BTreeSet<JobId>,
    starts: BTreeMap<JobId, SimTime>,
}

impl Forecast {
    /// Starts a forecast from copies of a scheduler whose last pass was at `now`, and of the cluster with that pass
    /// applied.
    ///
    /// `lag` is how long a job holds its nodes beyond its runtime, to cover its launch and the report of its end.
    pub fn new(scheduler: &Scheduler, cluster: &Cluster, now: SimTime, lag: SimDuration) -> Self {
        let by_limit = |(spec, history): (&Arc<JobSpec>, History)| {
            let mut planned = Planned::unlimited(Arc::clone(spec), spec.limit + lag);
            planned.checkpoint = history.saved;
            planned
        };
        let pending = cluster.pending().map(|job| (&job.spec, job.history));
        let jobs: Vec<Planned> =
            pending.chain(cluster.running().map(|job| (&job.spec, job.history))).map(by_limit).collect();
        let index = jobs.iter().map(|job| job.spec.id).zip(0..).collect();
        let (mut scheduler, copy) = scheduler.copy_with(cluster);
        scheduler.set_explains(false);
        let mut driver = Driver::of(scheduler, copy, jobs, index);
        (driver.now, driver.stirred, driver.submitted) = (now, now, driver.jobs.len());
        for running in cluster.running() {
            driver.adopt(running.spec.id, running.expected_end + lag, Outcome::Completed, SimTime::MAX);
        }
        Forecast {
            driver,
            unknown: cluster.pending().map(|job| job.spec.id).collect(),
            starts: BTreeMap::new(),
        }
    }

    /// Schedules the next pass for `at`, because the cluster has changed since the last one.
    pub fn next_pass_at(&mut self, at: SimTime) {
        self.driver.first_pass = Some(at.max(self.driver.now));
    }

    /// Records that a running job was preempted at `at` and is in its grace time.
    pub fn preempted(&mut self, job: JobId, mode: PreemptMode, at: SimTime) {
        self.driver.mark_preempted(job, mode, at);
    }

    /// Advances to the next event. Returns `false` when the forecast is complete.
    ///
    /// # Errors
    /// When the policy returns a plan that the cluster rejects.
    pub fn advance(&mut self) -> Result<bool, ReplayError> {
        let seen = self.driver.spans.len();
        let goes_on = !self.unknown.is_empty() && self.driver.advance(SimTime::MAX)?;
        for span in self.driver.spans.iter().skip(seen) {
            if self.unknown.remove(&span.job) {
                self.starts.insert(span.job, span.start);
            }
        }
        Ok(goes_on && !self.unknown.is_empty())
    }

    /// Each job's first start, as far as it is known. A job that is missing from a complete forecast never starts.
    pub const fn starts(&self) -> &BTreeMap<JobId, SimTime> {
        &self.starts
    }

    /// How many jobs have no start yet.
    pub fn unknown(&self) -> usize {
        self.unknown.len()
    }
}
