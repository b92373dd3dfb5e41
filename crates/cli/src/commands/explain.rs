//! `switchyard explain`: a workload up to one moment, and why a job waits, runs or has ended then.

use std::sync::Arc;

use switchyard_experiment::settings::duration;
use switchyard_model::{Job, JobId, SimTime};
use switchyard_scheduler::{Snapshot, StepwiseReplay};
use switchyard_workload::Workload;

use crate::date;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::input::InputArgs;
use crate::options::settings::SettingArgs;
use crate::setting::{Setting, prepare};
use crate::show::{self, explanation, explanation_json};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
#[command(mut_arg("policy", |arg| arg.required_unless_present("slurm_conf")))]
pub(crate) struct ExplainArgs {
    /// Job ID, or an array task such as 100_2
    #[arg(value_parser = job_number)]
    pub(crate) job: JobNumber,

    /// Point in time to explain, such as 2026-03-01T14:30 or +1h
    ///
    /// Accepts a date in UTC, a time on the trace's own clock (as written by `replay --starts`), or +DURATION after the
    /// first submission. A bare number means seconds.
    #[arg(long, value_name = "TIME", value_parser = point, allow_hyphen_values = true)]
    pub(crate) at: Point,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) input: InputArgs,

    #[command(flatten)]
    pub(crate) settings: SettingArgs,
}

/// How a job is named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct JobNumber {
    /// The job, or the array.
    pub(crate) id: JobId,
    /// The task of the array.
    pub(crate) task: Option<u32>,
}

/// A moment of a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Point {
    /// By the trace's own clock.
    OfTrace(SimTime),
    /// After the first submission.
    AfterFirst(SimTime),
    /// By the calendar, in seconds since 1970.
    Date(i64),
}

fn job_number(text: &str) -> Result<JobNumber, String> {
    let number = match text.split_once('_') {
        Some((id, task)) => id.parse().ok().zip(task.parse().ok().map(Some)),
        None => text.parse().ok().zip(Some(None)),
    };
    number.map(|(id, task)| JobNumber { id: JobId(id), task }).ok_or_else(|| {
        "expected the job ID first, then the trace: switchyard explain JOB FILE --at TIME --policy NAME"
            .to_owned()
    })
}

fn point(text: &str) -> Result<Point, String> {
    let secs = |text: &str| duration::parse_time(text).ok();
    let point = match text.strip_prefix('+') {
        Some(text) => secs(text).map(Point::AfterFirst),
        None => secs(text).map(Point::OfTrace).or_else(|| date::seconds_of(text).map(Point::Date)),
    };
    point.ok_or_else(|| {
        "expected seconds on the trace's clock (3600), a duration after the first submission (+1h), or a date (2026-03-01T14:30)"
            .to_owned()
    })
}

/// What is told.
pub(crate) struct Explanation<'a> {
    pub(crate) setting: &'a Setting,
    pub(crate) job: &'a Job,
    pub(crate) snapshot: &'a Snapshot,
}

pub(crate) fn run(args: &ExplainArgs) -> Result<Exit, Failure> {
    let setting = prepare(&args.input, &args.settings)?;
    if setting.pods.is_some() && setting.policy.discipline.is_kubernetes() {
        show::say(
            "explain treats each gang as a job with whole CPUs and no pod affinity, so its results may differ from those of replay.",
        );
    }
    let at = moment(args.at, &setting.workload)?;
    let job = find(&setting, args.job)?;
    let Setting { fleet, workload, policy, .. } = &setting;
    let snapshot = setting.with_options(&args.input, |options| match &setting.conditions {
        Some(conditions) => {
            StepwiseReplay::under(Arc::clone(fleet), &workload.jobs, policy, options, conditions)?
                .snapshot(at)
        }
        None => {
            let mut replay = StepwiseReplay::new(Arc::clone(fleet), &workload.jobs, policy, options)?;
            replay.set_queues(Arc::clone(&setting.queues), setting.seed)?;
            replay.snapshot(at)
        }
    })?;
    let explanation = Explanation { setting: &setting, job, snapshot: &snapshot };
    show::result(&if args.json {
        explanation_json::page(&explanation)
    } else {
        explanation::page(&explanation)
    })?;
    Ok(Exit::Ok)
}

/// In the run's own time, which begins with the first submission.
fn moment(point: Point, workload: &Workload) -> Result<SimTime, Failure> {
    let origin = workload.origin;
    match point {
        Point::AfterFirst(at) => Ok(at),
        Point::Date(unix) => {
            let began = workload.unix_start.ok_or(Failure::NoDates)?;
            // What is before the trace's clock is before its first submission too.
            let secs = u64::try_from(unix).unwrap_or(0).saturating_sub(began);
            moment(Point::OfTrace(SimTime::from_secs(secs)), workload)
        }
        Point::OfTrace(at) if at < origin => {
            let clock = |at| explanation::clock(workload, at);
            Err(Failure::TooEarly { given: clock(at), first: clock(origin) })
        }
        Point::OfTrace(at) => Ok(SimTime::ZERO + at.since(origin)),
    }
}

fn find(setting: &Setting, JobNumber { id, task }: JobNumber) -> Result<&Job, Failure> {
    let jobs = &setting.workload.jobs;
    let named = |job: &&Job| match task {
        None => job.spec.id == id,
        Some(index) => job.spec.terms.array.is_some_and(|own| own.array == id && own.index == index),
    };
    if let Some(job) = jobs.iter().find(named) {
        return Ok(job);
    }
    let ids = || jobs.iter().map(|job| job.spec.id);
    let (first, last) = (ids().min().unwrap_or(id), ids().max().unwrap_or(id));
    let job = task.map_or_else(|| id.to_string(), |index| format!("{id}_{index}"));
    Err(Failure::NoJob { job, workload: setting.workload.name.to_string(), first, last })
}
