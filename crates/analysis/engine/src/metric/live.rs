//! The mean waits of a live cluster. They differ in which starts and which jobs count.
//!
//! The fourth one is [`World::mean_wait_per_start`]. The world keeps its sum, because charts sample it.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{JobRecord, JobState, World};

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

/// [`MeanWaitSoFar`](super::Metric::MeanWaitSoFar).
pub fn mean_wait_so_far(world: &World) -> Option<SimDuration> {
    let counts = |job: &&JobRecord| job.state == JobState::Pending || !job.placement.0.is_empty();
    mean(world.cluster_state().jobs().values().filter(counts).map(|job| wait_so_far(world, job)))
}

/// [`MeanWaitOfAllJobs`](super::Metric::MeanWaitOfAllJobs), for one account, or for all if its name is empty.
pub fn mean_wait_of_all_jobs(world: &World, account: &str) -> Option<SimDuration> {
    let jobs = world.cluster_state().jobs().values();
    let own = jobs.filter(|job| account.is_empty() || *job.spec.account == *account);
    mean(own.map(|job| wait_so_far(world, job)))
}

/// The time from a job's submission to its latest start, or else to its end. A pending job counts its wait until now,
/// since starting nothing would otherwise look best.
pub fn wait_so_far(world: &World, job: &JobRecord) -> SimDuration {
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
