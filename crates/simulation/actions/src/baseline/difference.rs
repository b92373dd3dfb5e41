//! Metrics that compare a run with its baseline at one point in time.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_model::{CollectTree, JobId, SimDuration, SimTime};
use switchyard_sim::operations::Tally;
use switchyard_sim::{Sample, World};

use super::Load;
use super::waits::{Wait, submissions, waits};

/// Maximum number of points in a curve, plus one for the current time.
const POINTS: usize = 200;
/// Curves start this long before the action, to show that both runs were identical until then.
const LEAD_IN: SimDuration = SimDuration::from_secs(600);
/// Smaller gains come from message and election jitter rather than from a different schedule.
const LEAST_GAIN: SimDuration = SimDuration::from_secs(30);

/// At first, a change moves the queue either way, so the runs are only contrasted this long after it.
pub const SETTLING: SimDuration = SimDuration::from_secs(300);

/// A comparison of a run with and without an action.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Difference {
    /// When the action was taken.
    pub since: SimTime,
    /// When the metrics were measured.
    pub at: SimTime,
    /// Number of jobs that exist in both runs and were pending in either one at or after the action.
    pub jobs: u32,
    pub with: Course,
    pub without: Course,
    /// The first whole minute at which the queues clearly differed, once the last action had settled.
    pub differed_at: Option<SimTime>,
}

fn differed_at(with: &World, without: &World) -> Option<SimTime> {
    let settled = with.interventions().last()?.at + SETTLING;
    let pairs = with.samples().iter().zip(without.samples());
    let minutes = pairs.filter(|(one, other)| {
        one.at == other.at && one.at >= settled && one.at.as_micros() % 60_000_000 == 0
    });
    let mut queues = minutes.map(|(one, other)| (one.at, one.queued(), other.queued()));
    queues
        .find(|&(_, one, other)| one.abs_diff(other) >= one.max(other).div_ceil(2).max(3))
        .map(|(at, ..)| at)
}

/// The metrics of one of the two runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Course {
    pub waiting: u32,
    pub running: u32,
    /// Idle GPUs (or CPUs, in a cluster without GPUs), including those on dead nodes. This is the mean since
    /// the action, because a single sample swings with every large job.
    pub idle: u32,
    /// Total wait time since the action, including ongoing waits, divided by [`Difference::jobs`].
    pub mean_wait: SimDuration,
    /// Number of jobs that waited at least 30 seconds less than in the other run.
    pub gainers: u32,
    /// The job that saved the most wait time, and how much it saved.
    pub best_gain: Option<(JobId, SimDuration)>,
    /// Number of jobs that the other run rejected or never received. Wait times exclude them.
    pub own_jobs: u32,
    /// Jobs that have failed in the whole run.
    pub failed: u64,
    /// The scheduler's name, such as Slurm or Kueue.
    pub scheduler: String,
    pub tally: Tally,
    pub digest: String,
    pub curve: Vec<Point>,
    /// The latest samples, which the curve of a long comparison mostly skips.
    pub recent: Vec<Load>,
}

/// A sample of one run's metrics.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point {
    pub at: SimTime,
    pub pending: u32,
    pub running: u32,
    pub busy: u32,
    /// Total wait time of all jobs since the action.
    pub waited: SimDuration,
    /// The GPU-seconds of useful work since the action, estimated from all samples.
    pub worked_secs: u64,
}

impl Difference {
    /// Compares two worlds that are at the same time and were identical until `since`.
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
            differed_at: differed_at(with.world, without.world),
        }
    }

    /// The hours that jobs have spent pending since the runs diverged, minus those in the run without the action.
    pub fn extra_wait_hours(&self) -> f64 {
        self.extra_hours(|point| point.waited.as_secs_f64())
    }

    /// The same for the GPU-hours of useful work.
    pub fn extra_work_hours(&self) -> f64 {
        self.extra_hours(|point| point.worked_secs as f64)
    }

    fn extra_hours(&self, secs: fn(&Point) -> f64) -> f64 {
        let [with, without] = [&self.with, &self.without].map(|course| course.curve.last().map_or(0.0, secs));
        (with - without) / 3_600.0
    }
}

struct Side<'a> {
    world: &'a World,
    since: SimTime,
    /// Where the curve begins.
    from: SimTime,
    waits: Vec<Wait>,
    /// The waits of jobs that exist in both runs.
    shared: Vec<Wait>,
    own_jobs: u32,
    /// How long each job has waited since the action.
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

    fn point(&self, sample @ &Sample { at, running, busy, .. }: &Sample) -> Point {
        let waited =
            self.shared.iter().fold(SimDuration::ZERO, |sum, wait| sum + wait.between(self.since, at));
        Point {
            at,
            pending: sample.queued(),
            running,
            busy,
            waited,
            worked_secs: self.worked.get(&at).copied().unwrap_or(0),
        }
    }

    fn course(&self, other: &Side<'_>, jobs: u32) -> Course {
        let world = self.world;
        let now = self.point(&world.figures());
        let samples = || world.samples().iter().skip_while(|sample| sample.at < self.from);
        // A power of two, so that existing points don't move as the curve grows.
        let stride = samples().count().div_ceil(POINTS).next_power_of_two();
        let gains = other.by_job.iter().filter_map(|(job, there)| {
            let here = self.by_job.get(job).copied().unwrap_or_default();
            let gain = SimDuration::from_micros(there.as_micros().saturating_sub(here.as_micros()));
            (gain >= LEAST_GAIN).then_some((*job, gain))
        });
        let busy =
            || samples().filter(|sample| sample.at > self.since).map(|sample| sample.busy).chain([now.busy]);
        let mean_busy = busy().map(f64::from).sum::<f64>() / busy().count() as f64;
        Course {
            waiting: self.waits.iter().filter(|wait| wait.lasts_at(now.at)).count() as u32,
            running: now.running,
            idle: world.units().saturating_sub(mean_busy.round() as u32),
            mean_wait: SimDuration::from_micros(now.waited.as_micros() / u64::from(jobs.max(1))),
            gainers: gains.clone().count() as u32,
            best_gain: gains.max_by_key(|(_, gain)| *gain),
            own_jobs: self.own_jobs,
            failed: world.ledger().jobs.failed,
            scheduler: crate::kubernetes::scheduler_name(&world.policy()).to_owned(),
            tally: if world.has_hidden_faults() {
                Tally::default()
            } else {
                world.operations().tally().clone()
            },
            recent: Load::recent(world, self.since),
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
