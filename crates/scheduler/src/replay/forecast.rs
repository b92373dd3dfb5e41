//! The policy played forward as far as time limits tell: what a scheduler can promise at a moment.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Outcome, PreemptMode, SimDuration, SimTime};

use super::ReplayError;
use super::driver::Driver;
use super::overrun::Planned;
use crate::{Cluster, Scheduler};

/// When each waiting job starts if all jobs run to their time limits and nobody else arrives: exact for every policy.
///
/// It costs a replay of the queue, so the caller moves it on and may stop. Starts become known in the order of time.
#[derive(Debug)]
pub struct Forecast {
    driver: Driver,
    unknown: BTreeSet<JobId>,
    starts: BTreeMap<JobId, SimTime>,
}

impl Forecast {
    /// Copies a scheduler whose last pass was at `now`, and the cluster on which that pass was carried out.
    ///
    /// `lag` is how much longer than its runtime a job keeps its nodes: the time to launch it and to hear of its end.
    pub fn new(scheduler: &Scheduler, cluster: &Cluster, now: SimTime, lag: SimDuration) -> Self {
        let by_limit = |spec: &Arc<JobSpec>| Planned::unlimited(Arc::clone(spec), spec.limit + lag);
        let specs = cluster.pending().map(|job| &job.spec).chain(cluster.running().map(|job| &job.spec));
        let jobs: Vec<Planned> = specs.map(by_limit).collect();
        let index = jobs.iter().map(|job| job.spec.id).zip(0..).collect();
        let (mut scheduler, copy) = scheduler.copy_with(cluster);
        scheduler.explain_no_more();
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

    /// The cluster has changed since the last pass; the next one is at `at`.
    pub fn next_pass_at(&mut self, at: SimTime) {
        self.driver.first_pass = Some(at.max(self.driver.now));
    }

    /// A running job was chosen to make room at `at`, and is in its grace time.
    pub fn preempted(&mut self, job: JobId, mode: PreemptMode, at: SimTime) {
        self.driver.mark_preempted(job, mode, at);
    }

    /// Plays the next instant; `false` when all is known.
    ///
    /// # Errors
    /// When the policy makes an impossible choice.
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

    /// The first starts that are known so far. A job that is missing when all is known never starts.
    pub const fn starts(&self) -> &BTreeMap<JobId, SimTime> {
        &self.starts
    }

    /// How many jobs have no start yet.
    pub fn unknown(&self) -> usize {
        self.unknown.len()
    }
}
