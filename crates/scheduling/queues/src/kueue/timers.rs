//! Everything that Kueue does after a delay.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_model::{JobId, SimTime};

use crate::tree::QueueId;

#[derive(Clone, Debug, Default)]
pub(super) struct Timers {
    /// When each admitted job that isn't ready times out. It is never for one that is already being evicted.
    pub(super) deadlines: JobTimers,
    /// When each job that timed out returns to its queue.
    pub(super) backoffs: JobTimers,
    /// When each evicted job gives up its quota, unless its pods are gone sooner.
    pub(super) releases: JobTimers,
    /// When the parked jobs under each root become active.
    pub(super) wake_ups: BTreeMap<QueueId, SimTime>,
}

/// At most one time per job.
#[derive(Clone, Debug, Default)]
pub(super) struct JobTimers {
    by_job: BTreeMap<JobId, SimTime>,
    by_time: BTreeSet<(SimTime, JobId)>,
}

impl JobTimers {
    pub(super) fn set(&mut self, job: JobId, at: SimTime) {
        self.remove(job);
        self.by_job.insert(job, at);
        self.by_time.insert((at, job));
    }

    pub(super) fn remove(&mut self, job: JobId) {
        if let Some(at) = self.by_job.remove(&job) {
            self.by_time.remove(&(at, job));
        }
    }

    pub(super) fn get(&self, job: JobId) -> Option<SimTime> {
        self.by_job.get(&job).copied()
    }

    pub(super) fn first_job(&self) -> Option<JobId> {
        self.by_time.first().map(|&(_, job)| job)
    }

    pub(super) fn next(&self) -> Option<SimTime> {
        self.by_time.first().map(|&(at, _)| at).filter(|&at| at < SimTime::MAX)
    }

    pub(super) fn due(&self, now: SimTime) -> Option<JobId> {
        self.first_job().filter(|_| self.next().is_some_and(|at| at <= now))
    }
}
