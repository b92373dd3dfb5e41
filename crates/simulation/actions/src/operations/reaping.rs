//! What the reaper has done, according to its log.

use switchyard_model::{JobId, SimTime};
use switchyard_sim::operations::Finding;
use switchyard_sim::operations::reaper::Verdict;
use switchyard_sim::{Event, JobState, World};

use super::Failure;

/// The reaper's verdicts since the metrics were last lost, or since the start if they never were.
#[derive(Clone, Debug, Default)]
pub struct Reaping {
    /// Sorted by job.
    verdicts: Vec<JobVerdict>,
}

/// A job's latest verdict that has taken effect.
#[derive(Clone, Copy, Debug)]
struct JobVerdict {
    job: JobId,
    verdict: Verdict,
    was_working: bool,
}

impl Reaping {
    pub fn of(world: &World) -> Self {
        let (since, mut reaping) =
            (Failure::Metrics.since(world).unwrap_or(SimTime::ZERO), Reaping::default());
        for record in world.events().iter().rev().take_while(|record| record.at >= since) {
            let Event::Found(Finding::Waste { job, verdict, enforced, .. }) = record.event else { continue };
            let Err(place) = reaping.verdicts.binary_search_by_key(&job, |known| known.job) else { continue };
            let has_ended =
                world.cluster_state().job(job).is_some_and(|job| matches!(job.state, JobState::Finished(_)));
            let strongest = match (enforced, has_ended) {
                (false, _) => Verdict::Alert,
                (true, false) => Verdict::Drain,
                (true, true) => Verdict::Cancel,
            };
            let was_working = world.speed_of(job, record.at) == 1_000;
            reaping.verdicts.insert(place, JobVerdict { job, verdict: verdict.min(strongest), was_working });
        }
        reaping
    }

    /// The strongest verdict on any job, and how many jobs have it.
    pub fn stage(&self) -> (Verdict, usize) {
        let stage = self.verdicts.iter().map(|known| known.verdict).max().unwrap_or_default();
        (stage, self.verdicts.iter().filter(|known| known.verdict == stage).count())
    }

    /// The jobs that got at least this verdict although they were working.
    pub fn healthy_jobs(&self, least: Verdict) -> Vec<JobId> {
        self.verdicts
            .iter()
            .filter(|known| known.was_working && known.verdict >= least)
            .map(|known| known.job)
            .collect()
    }

    /// The GPU-hours that the healthy jobs had used when they were canceled.
    pub fn lost_hours(&self, world: &World) -> f64 {
        let jobs =
            self.healthy_jobs(Verdict::Cancel).into_iter().filter_map(|job| world.cluster_state().job(job));
        jobs.fold(0.0, |hours, job| {
            hours
                + f64::from(job.placement.total().gpus) * job.ended_at.since(job.started_at).as_secs_f64()
                    / 3_600.0
        })
    }
}
