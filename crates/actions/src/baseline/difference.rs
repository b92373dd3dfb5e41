//! The figures of two courses of one run, at one moment.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, SimDuration, SimTime};
use switchyard_sim::operations::Tally;
use switchyard_sim::{JobState, Sample, World};

use super::Load;
use super::waits::{Wait, submissions, waits};

/// A curve has at most this many points, and one for now.
const POINTS: usize = 200;
/// Curves begin this long before the act, to show that both courses were one.
const LEAD_IN: SimDuration = SimDuration::from_secs(600);
/// Less than this is the jitter of messages and elections, not another schedule.
const LEAST_GAIN: SimDuration = SimDuration::from_secs(30);
/// More waiting jobs than the scene's lane shows.
const JOBS_NAMED: usize = 200;

/// A run with an act and without it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Difference {
    /// The moment of the act.
    pub since: SimTime,
    /// The moment of the figures.
    pub at: SimTime,
    /// Jobs that waited at the act or at any time after it, in either course, and that both courses have.
    pub jobs: u32,
    pub with: Course,
    pub without: Course,
    /// The latest samples of the run without any of the visitor's actions. Empty unless a [`Replayer`](super::Replayer) made this.
    pub untouched: Vec<Load>,
}

/// How one of the two courses stands.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Course {
    pub waiting: u32,
    pub running: u32,
    /// GPUs without a job (processors, where there are no GPUs), dead nodes included: the mean of the samples since the act,
    /// because the figure of one moment swings with every large job.
    pub idle: u32,
    /// Time waited since the act, waits that still last included, divided by [`Difference::jobs`].
    pub mean_wait: SimDuration,
    /// Jobs that have waited at least half a minute less than in the other course.
    pub gainers: u32,
    /// The one that gains most, and how much.
    pub best_gain: Option<(JobId, SimDuration)>,
    /// Jobs that have started here and still wait in the other course, with their starts; the first few.
    pub started: Vec<(JobId, SimTime)>,
    /// The GPUs of jobs that are running here, but are still pending in the other course.
    pub early_units: u32,
    /// The GPUs of jobs that are running here, but have already ended there.
    pub late_units: u32,
    /// Jobs that the other course has refused, or was never given. Waits leave them out.
    pub own_jobs: u32,
    /// Jobs that have failed in the whole run.
    pub failed: u64,
    /// Such as Slurm or Kueue.
    pub scheduler: String,
    pub tally: Tally,
    pub digest: String,
    pub curve: Vec<Point>,
}

/// A course at an earlier moment.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    pub at: SimTime,
    /// Unlike [`Course::waiting`], this leaves out jobs that the control plane hasn't accepted.
    pub pending: u32,
    pub running: u32,
    pub busy: u32,
    /// The GPUs that do useful work, and those that stalled jobs hold.
    pub working: u32,
    pub stuck: u32,
    /// By all jobs together, since the act.
    pub waited: SimDuration,
    /// The GPU-seconds of useful work since the act, estimated from all samples.
    pub worked_secs: u64,
}

impl Difference {
    /// Compares two worlds that stand at the same moment and were the same until `since`.
    pub fn of(with: &World, without: &World, since: SimTime) -> Self {
        let (with, without) = (Side::of(with, without, since), Side::of(without, with, since));
        let only_without = without.by_job.keys().filter(|job| !with.by_job.contains_key(job));
        let jobs = (with.by_job.len() + only_without.count()) as u32;
        Difference {
            since,
            at: with.world.now(),
            jobs,
            with: with.course(&without, jobs),
            without: without.course(&with, jobs),
            untouched: Vec::new(),
        }
    }
}

struct Side<'a> {
    world: &'a World,
    since: SimTime,
    /// Where the curve begins.
    from: SimTime,
    waits: Vec<Wait>,
    /// Those of jobs that both courses have.
    shared: Vec<Wait>,
    own_jobs: u32,
    /// How long each job has waited since the act.
    by_job: BTreeMap<JobId, SimDuration>,
    /// [`Point::worked_secs`] at each sample.
    worked: BTreeMap<SimTime, u64>,
}

impl<'a> Side<'a> {
    fn of(world: &'a World, other: &World, since: SimTime) -> Self {
        let from = SimTime::from_micros(since.as_micros().saturating_sub(LEAD_IN.as_micros()));
        let waits = waits(world, from);
        let mut by_job = BTreeMap::new();
        for wait in waits.iter().filter(|wait| wait.until.is_none_or(|until| until >= since)) {
            *by_job.entry(wait.job).or_default() += wait.between(since, world.now());
        }
        let (there, all) = (submissions(other), by_job.len());
        by_job.retain(|job, _| there.contains_key(job));
        let shared = waits.iter().filter(|wait| by_job.contains_key(&wait.job)).copied().collect();
        Side {
            world,
            since,
            from,
            waits,
            shared,
            own_jobs: (all - by_job.len()) as u32,
            by_job,
            worked: work_since(world, since),
        }
    }

    fn point(&self, &Sample { at, pending, running, busy, .. }: &Sample) -> Point {
        let waited =
            self.shared.iter().fold(SimDuration::ZERO, |sum, wait| sum + wait.between(self.since, at));
        let stuck = self.world.stuck_at(at);
        Point {
            at,
            pending,
            running,
            busy,
            working: busy.saturating_sub(stuck.busy),
            stuck: stuck.all,
            waited,
            worked_secs: self.worked.get(&at).copied().unwrap_or(0),
        }
    }

    /// The GPUs of the jobs that are running here, and have a matching state on the other side.
    fn units_of_jobs(&self, other: &Side<'_>, matches: fn(JobState) -> bool) -> u32 {
        let (world, attempts) = (self.world, self.world.attempts());
        let running = attempts
            .since(world.now())
            .into_iter()
            .filter_map(|index| world.cluster_state().job(attempts.get(index)?.job));
        running
            .filter(|job| {
                other.world.cluster_state().job(job.spec.id).is_some_and(|there| matches(there.state))
            })
            .map(|job| crate::words::units_of(world.fleet(), &job.placement.total()))
            .sum()
    }

    fn course(&self, other: &Side<'_>, jobs: u32) -> Course {
        let world = self.world;
        let now = self.point(&world.figures());
        let samples = || world.samples().iter().skip_while(|sample| sample.at < self.from);
        // A power of two, so that the points that stay don't move as the curve grows.
        let stride = samples().count().div_ceil(POINTS).next_power_of_two();
        let gains = other.by_job.iter().filter_map(|(job, there)| {
            let here = self.by_job.get(job).copied().unwrap_or_default();
            let gain = SimDuration::from_micros(there.as_micros().saturating_sub(here.as_micros()));
            (gain >= LEAST_GAIN).then_some((*job, gain))
        });
        let busy =
            || samples().filter(|sample| sample.at > self.since).map(|sample| sample.busy).chain([now.busy]);
        let mean_busy = busy().map(f64::from).sum::<f64>() / busy().count() as f64;
        let started = other.world.pending_queue().iter().filter_map(|job| {
            let record = world.cluster_state().job(job)?;
            (record.attempt > 0 && record.state != JobState::Pending).then_some((job, record.started_at))
        });
        Course {
            waiting: self.waits.iter().filter(|wait| wait.lasts_at(now.at)).count() as u32,
            running: now.running,
            idle: world.units().saturating_sub(mean_busy.round() as u32),
            mean_wait: SimDuration::from_micros(now.waited.as_micros() / u64::from(jobs.max(1))),
            gainers: gains.clone().count() as u32,
            best_gain: gains.max_by_key(|(_, gain)| *gain),
            started: started.take(JOBS_NAMED).collect(),
            early_units: self.units_of_jobs(other, |state| state == JobState::Pending),
            late_units: self.units_of_jobs(other, |state| matches!(state, JobState::Finished(_))),
            own_jobs: self.own_jobs,
            failed: world.ledger().jobs.failed,
            scheduler: crate::kubernetes::scheduler_name(&world.policy()).to_owned(),
            tally: if world.has_hidden_faults() {
                Tally::default()
            } else {
                world.operations().tally().clone()
            },
            digest: world.digest().to_string(),
            curve: samples().step_by(stride).map(|sample| self.point(sample)).chain([now]).collect(),
        }
    }
}

fn work_since(world: &World, since: SimTime) -> BTreeMap<SimTime, u64> {
    let (mut total, mut before) = (0.0, since);
    let samples = world.samples().iter().copied().chain([world.figures()]).filter(|sample| sample.at > since);
    samples
        .map(|Sample { at, busy, .. }| {
            total += f64::from(busy.saturating_sub(world.stuck_at(at).busy))
                * at.since(std::mem::replace(&mut before, at)).as_secs_f64();
            (at, total as u64)
        })
        .collect_tree()
}
