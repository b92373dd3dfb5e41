//! The metrics that a live cluster has, which the first screen, the labs and figures read.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{JobRecord, JobState, Load, World};

use super::Metric;

impl Metric {
    /// Its value at one moment of `world`, if a [`Load`] has it.
    pub fn at(self, load: &Load, world: &World) -> Option<f64> {
        match self {
            Metric::PendingJobs => Some(load.pending.into()),
            Metric::Working => Some(f64::from(load.working) / f64::from(world.units().max(1))),
            _ => None,
        }
    }
}

/// [`MeanWait`](super::Metric::MeanWait), as in a replay that is stopped now.
pub fn mean_wait(world: &World) -> Option<SimDuration> {
    mean(times_pending(world).into_iter())
}

/// The total time pending of each job that has started or can still start, other than model replicas.
pub(crate) fn times_pending(world: &World) -> Vec<SimDuration> {
    let jobs = world.cluster_state().jobs();
    // Each job's time pending so far, and when its latest attempt ended.
    let mut times: BTreeMap<JobId, (SimDuration, SimTime)> = BTreeMap::new();
    let mut add = |job: &JobRecord, start: SimTime, end: SimTime| {
        let (pending, since) = times.entry(job.spec.id).or_insert((SimDuration::ZERO, job.spec.submit));
        *pending += start.since(*since);
        *since = end;
    };
    for attempt in world.attempts().iter() {
        if let Some(job) = jobs.get(attempt.job) {
            add(job, attempt.from, attempt.until.unwrap_or(world.now()));
        }
    }
    if !world.is_done() {
        for job in jobs.values().filter(|job| job.state == JobState::Pending) {
            add(job, world.now(), world.now());
        }
    }
    let is_replica = |job| world.services().is_some_and(|plan| plan.replica(job).is_some());
    times.into_iter().filter(|(job, _)| !is_replica(*job)).map(|(_, (pending, _))| pending).collect()
}

/// [`MeanTimeToStart`](super::Metric::MeanTimeToStart), for one account, or for all if its name is empty.
pub fn mean_time_to_start(world: &World, account: &str) -> Option<SimDuration> {
    let jobs = world.cluster_state().jobs().values();
    let own = jobs.filter(|job| account.is_empty() || *job.spec.account == *account);
    mean(own.map(|job| time_to_start(world, job)))
}

/// The time from a job's submission to its latest start, or else to its end. A pending job counts until now,
/// since starting nothing would otherwise look best.
pub fn time_to_start(world: &World, job: &JobRecord) -> SimDuration {
    let until = match job.state {
        JobState::Pending => world.now(),
        _ if job.attempt > 0 => job.started_at,
        _ => job.ended_at,
    };
    until.since(job.spec.submit)
}

fn mean(waits: impl Iterator<Item = SimDuration>) -> Option<SimDuration> {
    let (sum, count) =
        waits.fold((0_u64, 0), |(sum, count), wait| (sum.saturating_add(wait.as_micros()), count + 1));
    sum.checked_div(count).map(SimDuration::from_micros)
}
