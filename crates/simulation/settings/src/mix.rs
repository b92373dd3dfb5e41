//! Generates the workload mixes of the New cluster form, for a cluster of any size and at any load.
//!
//! Links store only a mix's name, so the jobs that it gives must never change. All mixes start from the draws of the `yard`
//! generator.
//!
//! A mix has 2,000 jobs for every 256 GPUs outside the training run, up to 10,000. Beyond that, from 1,280 GPUs, the
//! jobs get longer instead, so that the mix covers as many days on a large cluster as on a small one. The first ones
//! fill the cluster within three minutes, and the rest arrive at random. No job but the training run takes more than
//! half of the remaining nodes. The level mix has twice as many jobs, which arrive at an even pace.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use switchyard_format::count;
use switchyard_model::{Job, JobId, JobSpec, Oracle, Profile, Shape, SimDuration, SimTime, Truth};
use switchyard_workload::generate::{Level, yard};
use switchyard_workload::{Generator, LoadScale, Recipe, Workload};

use crate::job_changes::{JobChanges, scaled};
use crate::pool::Pool;
use crate::{Setting, table};

/// The ID of the large job in the training mix.
pub const TRAINING_JOB: JobId = JobId(1);

/// The `yard` generator submits this many jobs in its first minutes, and [`YARD_JOBS`] in all, for [`YARD_GPUS`] GPUs.
const YARD_BURST: usize = 48;
const YARD_JOBS: u32 = 2_000;
const YARD_GPUS: u32 = 256;
const MOST_JOBS: u32 = 10_000;
/// The first jobs arrive within this time and fill the cluster to its load.
const BURST_SECS: f64 = 180.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MixKind {
    Research,
    Training,
    Distributed,
    Small,
    Level,
}

impl MixKind {
    pub const ALL: [MixKind; 5] =
        [MixKind::Research, MixKind::Training, MixKind::Distributed, MixKind::Small, MixKind::Level];

    pub const fn name(self) -> &'static str {
        match self {
            MixKind::Research => "research",
            MixKind::Training => "training",
            MixKind::Distributed => "distributed",
            MixKind::Small => "small",
            MixKind::Level => "level",
        }
    }

    /// The GPUs of a job for which the `yard` generator drew `gpus`, which is 1 to 64.
    const fn size(self, gpus: u32) -> u32 {
        match self {
            MixKind::Research | MixKind::Training | MixKind::Level => gpus,
            MixKind::Distributed if gpus < 8 => 8 * gpus,
            MixKind::Distributed => 2 * gpus,
            MixKind::Small if gpus > 4 => 1,
            MixKind::Small => gpus,
        }
    }
}

fn resized(job: &Job, shape: Shape, limit: SimDuration, runtime: SimDuration) -> Job {
    Job { spec: Arc::new(JobSpec { limit, shape, ..JobSpec::clone(&job.spec) }), truth: Truth::new(runtime) }
}

impl FromStr for MixKind {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let known = MixKind::ALL.into_iter().find(|kind| kind.name().eq_ignore_ascii_case(text.trim()));
        known.ok_or_else(|| format!("choose one of {}", MixKind::ALL.map(MixKind::name).join(", ")))
    }
}

impl fmt::Display for MixKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mix {
    pub kind: MixKind,
    /// The GPU time that jobs request, in percent of what the cluster has.
    pub load: u32,
    /// The size of the training run. By default, it takes three quarters of the nodes.
    pub run_nodes: Option<u32>,
    /// How long the training run computes.
    pub run_days: u32,
}

/// A setting that a mix can't have on a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MixProblem {
    pub setting: &'static Setting,
    pub problem: String,
}

impl Mix {
    /// The load at which the `yard` generator submits its jobs.
    pub const YARD_LOAD: u32 = 104;
    /// The default load, except in links. Below 100%, waits don't depend on how long a run lasts.
    pub const STEADY_LOAD: u32 = 90;
    pub const LOADS: (u32, u32) = (10, 150);
    pub const MOST_DAYS: u32 = 120;

    /// The mix as a link has it by default.
    pub const fn new(kind: MixKind) -> Self {
        let load = match kind {
            // Over a month, a load above 100% would build an ever longer queue.
            MixKind::Training => 95,
            MixKind::Level => Level::FIRST_SCREEN.load,
            _ => Self::YARD_LOAD,
        };
        Mix { kind, load, run_nodes: None, run_days: 30 }
    }

    /// Moves a GPU load from `job_changes` to the mix, which generates its jobs for that load. A factor stays in `job_changes`, and scales the
    /// arrivals afterward.
    ///
    /// # Errors
    /// When a mix can't have that load.
    pub fn take_load(self, job_changes: &mut JobChanges) -> Result<Mix, String> {
        let percentages = f64::from(Mix::LOADS.0)..=f64::from(Mix::LOADS.1);
        match job_changes.load {
            None => Ok(self),
            Some(LoadScale::Times(factor)) if factor < *percentages.start() => Ok(self),
            Some(LoadScale::GpuPercent(percent)) if percentages.contains(&percent) && percent.fract() == 0.0 => {
                job_changes.load = None;
                Ok(Mix { load: percent as u32, ..self })
            }
            Some(_) => {
                Err("the load of a mix must be a whole-number percentage of the GPUs, from 10%gpu to 150%gpu, or a factor below 10"
                    .to_owned())
            }
        }
    }

    pub fn training_time(&self) -> Option<SimDuration> {
        (self.kind == MixKind::Training).then(|| SimDuration::from_secs(u64::from(self.run_days) * 86_400))
    }

    /// The nodes of the training run, or 0 if there is none.
    pub fn training_nodes(&self, pool: &Pool) -> u32 {
        self.training_time().map_or(0, |_| self.run_nodes.unwrap_or((pool.nodes * 3 / 4).max(1)))
    }

    /// The generator that gives exactly its jobs, so that a scenario can name them.
    pub fn recipe(&self, pool: &Pool, seed: u64) -> Option<Recipe> {
        let generator = self.generator(pool).filter(|_| pool.queues.is_empty())?;
        Some(Recipe::new(generator, self.job_count(pool), seed))
    }

    fn generator(&self, pool: &Pool) -> Option<Generator> {
        let generator = match self.kind {
            MixKind::Research => Generator::Yard,
            MixKind::Level => Generator::Level,
            _ => return None,
        };
        (self.load == Mix::new(self.kind).load && pool.holds_yard()).then_some(generator)
    }

    pub fn check(&self, pool: &Pool) -> Result<(), MixProblem> {
        let refuse = |setting, problem| Err(MixProblem { setting, problem });
        let (Some(time), nodes) = (self.training_time(), self.training_nodes(pool)) else { return Ok(()) };
        let share = (100 * nodes * pool.units_per_node()).div_ceil(pool.units.max(1));
        if nodes > pool.nodes {
            return refuse(
                &table::RUN_NODES,
                format!("the training run can use at most {}", count(pool.nodes, "node")),
            );
        }
        if self.load < share {
            return refuse(
                &table::LOAD,
                format!("the training run alone puts the load at {share}%; raise the load or shrink the run"),
            );
        }
        match pool.max_time {
            Some(most) if most < time => refuse(
                &table::RUN_DAYS,
                format!("the training run must fit within the partition's time limit of {most}"),
            ),
            _ => Ok(()),
        }
    }

    /// The GPUs that the smaller jobs keep busy on average.
    fn demand(&self, pool: &Pool) -> f64 {
        let training = self.training_nodes(pool) * pool.units_per_node();
        f64::from(self.load) / 100.0 * f64::from(pool.units) - f64::from(training)
    }

    /// How many jobs it has besides a training run.
    pub fn job_count(&self, pool: &Pool) -> u32 {
        if self.demand(pool) < 0.05 { 0 } else { self.unlimited_job_count(pool).min(MOST_JOBS) }
    }

    /// As many jobs for each GPU as the `yard` generator has. The level mix has shorter ones, and needs twice as many to last a day.
    fn unlimited_job_count(&self, pool: &Pool) -> u32 {
        let left = pool.units.saturating_sub(self.training_nodes(pool) * pool.units_per_node());
        YARD_JOBS * left.div_ceil(YARD_GPUS).max(1) * if self.kind == MixKind::Level { 2 } else { 1 }
    }

    /// # Errors
    /// When the [check](Self::check) fails.
    pub fn generate(&self, pool: &Pool, seed: u64) -> Result<Workload, String> {
        self.check(pool).map_err(|refusal| refusal.problem)?;
        let mut jobs = self.jobs(pool, seed);
        for (job, queue) in jobs.iter_mut().zip(pool.queues.iter().cycle()) {
            Arc::make_mut(&mut job.spec).account = Arc::clone(queue);
        }
        Ok(Workload::new(self.kind.name(), jobs))
    }

    fn jobs(&self, pool: &Pool, seed: u64) -> Vec<Job> {
        match self.generator(pool) {
            Some(Generator::Level) => return Level::FIRST_SCREEN.jobs(self.job_count(pool), seed),
            Some(_) => return yard(YARD_JOBS, seed),
            None => {}
        }
        let mut jobs: Vec<Job> = self.training_run(pool).into_iter().collect();
        let first_id = jobs.len() as u64 + 1;
        for (id, (submit, job)) in (first_id..).zip(self.smaller_jobs(pool, seed)) {
            let mut spec = JobSpec { id: JobId(id), submit, ..Arc::unwrap_or_clone(job.spec) };
            spec.terms.partition.clone_from(&pool.partition);
            jobs.push(Job { spec: Arc::new(spec), truth: job.truth });
        }
        jobs
    }

    fn training_run(&self, pool: &Pool) -> Option<Job> {
        let time = self.training_time()?;
        let shape = pool.shape(self.training_nodes(pool) * pool.units_per_node());
        let mut spec = JobSpec::new(TRAINING_JOB, SimTime::ZERO, pool.allowed(scaled(time, 1.25)), shape);
        (spec.user, spec.account) = ("ada".into(), "language".into());
        spec.terms.partition.clone_from(&pool.partition);
        Some(Job {
            spec: Arc::new(spec),
            truth: Truth::new(time).with_profile(Some(Profile::TENSOR_PARALLEL)),
        })
    }

    /// The jobs besides a training run, each with its submit time.
    fn smaller_jobs(&self, pool: &Pool, seed: u64) -> Vec<(SimTime, Job)> {
        let (total, demand) = (self.job_count(pool) as usize, self.demand(pool));
        let too_many = f64::from(self.unlimited_job_count(pool)) / f64::from(MOST_JOBS);
        if self.kind == MixKind::Level {
            let level = Level {
                gpus: pool.units,
                gpus_per_node: pool.units_per_node(),
                load: self.load,
                stretch: too_many.max(1.0),
            };
            let fitted = |job: Job| {
                let (time, size) = (Oracle::new().runtime(&job.truth), job.spec.shape.total().gpus);
                (
                    job.spec.submit,
                    resized(&job, pool.shape(size), pool.allowed(job.spec.limit), pool.allowed(time)),
                )
            };
            return level.jobs(total as u32, seed).into_iter().map(fitted).collect();
        }
        let drawn = yard((total + YARD_BURST + 1) as u32, seed);
        let free_nodes = pool.nodes.saturating_sub(self.training_nodes(pool));
        let largest = (free_nodes / 2).max(1) * pool.units_per_node();
        let size = |job: &Job| pool.rounded_up(self.kind.size(job.spec.shape.total().gpus).min(largest));
        let runtime = |job: &Job| Oracle::new().runtime(&job.truth);
        let work = |job: &Job, time: SimDuration| f64::from(size(job)) * time.as_secs_f64();

        // On a large cluster or around a training run, the jobs last longer instead of becoming too many to replay quickly.
        let drawn_work: f64 = drawn[..total].iter().map(|job| work(job, runtime(job))).sum();
        let stretch = match self.training_time() {
            Some(time) => demand * time.as_secs_f64() / drawn_work,
            None => too_many,
        }
        .max(1.0);
        let mut jobs: Vec<Job> = drawn[..total].to_vec();
        let mut filled = 0.0;
        let (mut burst, mut later_work) = (0, 0.0);
        for job in &mut jobs {
            let time = pool.allowed(scaled(runtime(job), stretch));
            if filled < demand && burst < total / 2 {
                filled += f64::from(size(job));
                burst += 1;
            } else {
                later_work += work(job, time);
            }
            let (limit, shape) = (pool.allowed(scaled(job.spec.limit, stretch)), pool.shape(size(job)));
            *job = resized(job, shape, limit, time);
        }

        // The generator's Poisson arrivals, scaled so that the later jobs offer exactly the load.
        let arrival = |index: usize| {
            drawn[YARD_BURST + index].spec.submit.since(drawn[YARD_BURST].spec.submit).as_secs_f64()
        };
        let scale = later_work / demand / arrival(total - burst);
        // Reading a jobs file moves its first job to time zero, so a saved mix only repeats if it starts there.
        let first = if self.training_time().is_some() { 1.0 } else { 0.0 };
        let submit = |index: usize| match index.checked_sub(burst) {
            None => first + (BURST_SECS - first) * index as f64 / burst as f64,
            Some(later) => BURST_SECS + scale * arrival(later + 1),
        };
        let end = self.training_time().map_or(f64::INFINITY, SimDuration::as_secs_f64);
        let timed = jobs.into_iter().enumerate().map(|(index, job)| (submit(index), job));
        timed
            .map_while(|(secs, job)| Some((SimTime::from_secs_f64(secs).filter(|_| secs < end)?, job)))
            .collect()
    }
}
