//! The mean waits of a live cluster. They differ in which starts and which jobs count.

use std::collections::BTreeMap;

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_sim::{JobRecord, JobState, World};

/// [`MeanWait`](super::Metric::MeanWait): the total time pending of the jobs that have started, as in a replay.
pub fn mean_wait(world: &World) -> Option<SimDuration> {
    // Each job's time pending so far, and when its latest attempt ended.
    let mut jobs: BTreeMap<JobId, (SimDuration, SimTime)> = BTreeMap::new();
    for attempt in (0..world.attempts().len()).filter_map(|index| world.attempts().get(index)) {
        let Some(record) = world.cluster_state().job(attempt.job) else { continue };
        let (pending, since) = jobs.entry(attempt.job).or_insert((SimDuration::ZERO, record.spec.submit));
        *pending += attempt.from.since(*since);
        *since = attempt.until.unwrap_or(attempt.from);
    }
    mean(jobs.into_values().map(|(pending, _)| pending))
}

/// [`MeanWaitPerStart`](super::Metric::MeanWaitPerStart). The world keeps its sum, because charts sample it.
pub fn mean_wait_per_start(world: &World) -> Option<SimDuration> {
    world.mean_wait()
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
