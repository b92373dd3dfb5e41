//! `switchyard explain`: why a job is pending, running or finished, at one moment of a replay or in a snapshot.

mod snapshot;

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use clap::{Arg, ArgGroup};
use switchyard_inputs::options::InputArgs;
use switchyard_model::{Job, JobId, JobSpec, SimTime};
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::{Instance, SingleRun};
use switchyard_scheduler::custom::with_script_notes;
use switchyard_scheduler::{Progress, Proposal, ReplayError, ReplayOptions, Snapshot, StepwiseReplay};
use switchyard_settings::duration;
use switchyard_workload::Workload;

use crate::date;
use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::options::settings::SettingArgs;
use crate::show::progress::with_replay_bar;
use crate::show::{self, explanation, explanation_json};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
#[command(mut_args = only_for_replays, group = ArgGroup::new("scheduler").args(["policy", "slurm_conf", "scenario"]).multiple(true))]
pub(crate) struct ExplainArgs {
    /// Job ID, an array task such as 100_2, or a Kubernetes name such as ml/train
    pub(crate) job: String,

    /// Point in time to explain, such as 2026-03-01T14:30 or +1h
    ///
    /// Accepts a date in UTC, a time on the trace's own clock (as written by `replay --starts`), or +DURATION after the
    /// first submission. A bare number means seconds. Leave it out to explain a snapshot or a kubectl dump
    /// at the time when it was taken.
    #[arg(long, value_name = "TIME", value_parser = point, allow_hyphen_values = true, requires = "scheduler")]
    pub(crate) at: Option<Point>,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) input: InputArgs,

    #[command(flatten)]
    pub(crate) settings: SettingArgs,
}

/// A snapshot has its own time, jobs, nodes and policy, so most options need `--at`.
fn only_for_replays(arg: Arg) -> Arg {
    match arg.get_id().as_str() {
        "job" | "at" | "json" | "trace" | "slurm_conf" | "topology_conf" | "gres_conf" => arg,
        _ => arg.requires("at"),
    }
}

/// A point in time in a trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Point {
    /// A time on the trace's own clock.
    OfTrace(SimTime),
    /// An offset from the first submission.
    AfterFirst(SimTime),
    /// A Unix timestamp, in seconds.
    Date(i64),
}

/// Reads `100` or `100_2` as a job or an array, and its task.
fn job_number(text: &str) -> Option<(JobId, Option<u32>)> {
    match text.split_once('_') {
        Some((id, task)) => Some((JobId(id.parse().ok()?), Some(task.parse().ok()?))),
        None => Some((JobId(text.parse().ok()?), None)),
    }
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

/// A job and the cluster's state at the requested time.
pub(crate) struct Explanation<'a> {
    pub(crate) single: &'a SingleRun,
    pub(crate) job: &'a Job,
    pub(crate) snapshot: &'a Snapshot,
    /// What would start the job, if it is pending.
    pub(crate) advice: Option<String>,
}

pub(crate) fn run(args: &ExplainArgs) -> Result<Exit, Failure> {
    if job_number(&args.job).is_none() && Path::new(&args.job).is_file() {
        return refuse!(
            "expected the job ID first, then the trace: switchyard explain JOB FILE --at TIME --policy NAME"
        );
    }
    let Some(point) = args.at else {
        show::result(&snapshot::page(args)?)?;
        return Ok(Exit::Ok);
    };
    let mut session = crate::session::new();
    session.keep(switchyard_traces::Keep::Ids);
    let mut single = SingleRun::open(
        RunRequest::new(args.settings.spec_for(args.input.scenario.as_deref())?, args.input.clone()),
        &Ok,
        &mut session,
    )?;
    if single.run.has_initial_state() {
        return refuse!("explain can't start from a scenario's initial state; use `switchyard run`");
    }
    let whole_jobs = single.instance.policy.discipline.with_whole_jobs();
    if whole_jobs != single.instance.policy.discipline {
        single.instance.policy.discipline = whole_jobs;
        show::say(switchyard_engine::notes::WHOLE_JOBS);
    }
    if single.run.pods().is_some() && single.instance.policy.discipline.is_kubernetes() {
        show::say(
            "explain ignores pod affinity, and gives each pod of a GPU gang whole CPUs, so its results may differ from those of replay.",
        );
    }
    if args.input.calibrates(&single.run.request.spec) && single.run.history(&mut session).is_some() {
        let (_, check) =
            with_replay_bar(single.instance.workload.jobs.len(), |tell| single.replay(tell, &mut session))?;
        check.and_then(|check| check.calibration_note()).inspect(|note| show::say(note));
    }
    let at = moment(point, &single.instance.workload)?;
    let job = find(&single, &args.job)?;
    let Instance { workload, policy, site, .. } = &single.instance;
    let given = Proposal::new(JobSpec::clone(&job.spec), policy.clone(), Arc::clone(site));
    let take_snapshot =
        || with_replay_bar(workload.jobs.len(), |tell| begin(&single, &given, Some(tell))?.snapshot(at));
    let (snapshot, script_notes) = with_script_notes(take_snapshot);
    let snapshot = snapshot?;
    session.say_all(script_notes);
    let advice =
        snapshot.advice(&given, &|proposal| begin(&single, proposal, None).ok()).map(|advice| advice.text);
    if let spares @ 1.. = single.run.cluster.conditions.reliability.spares {
        session.say(format!(
            "Hot spares count as out of service until a node fails, and --spares sets aside {spares}."
        ));
    }
    let explanation = Explanation { single: &single, job, snapshot: &snapshot, advice };
    show::result(&if args.json {
        explanation_json::page(&explanation)
    } else {
        explanation::page(&explanation)
    })?;
    Ok(Exit::Ok)
}

/// Sets up the run's replay with the job, the policy and the site of `proposal`.
fn begin<'a>(
    single: &SingleRun,
    proposal: &Proposal,
    progress: Option<&'a mut dyn FnMut(Progress)>,
) -> Result<StepwiseReplay<'a>, ReplayError> {
    let (fleet, mut jobs) = (Arc::clone(&single.run.fleet), single.instance.workload.jobs.clone());
    if let Some(job) = jobs.iter_mut().find(|job| job.spec.id == proposal.job.id) {
        job.spec = Arc::new(proposal.job.clone());
    }
    let options =
        ReplayOptions { site: Arc::clone(&proposal.site), ..single.run.options(&single.instance, progress) };
    if let Some(conditions) = &single.conditions() {
        return StepwiseReplay::under(fleet, &jobs, &proposal.policy, options, conditions);
    }
    let mut replay = StepwiseReplay::new(fleet, &jobs, &proposal.policy, options)?;
    replay.set_queues(Arc::clone(&single.run.cluster.conditions.queues), single.instance.seed)?;
    Ok(replay)
}

/// Converts a point to simulation time, which starts at the first submission.
fn moment(point: Point, workload: &Workload) -> Result<SimTime, Failure> {
    let origin = workload.origin;
    match point {
        Point::AfterFirst(at) => Ok(at),
        Point::Date(unix) => {
            let began = workload.unix_start.ok_or(Failure::NoDates)?;
            // Clamping is safe: a date before the trace's epoch is also before its first submission.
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

fn find<'a>(single: &'a SingleRun, name: &str) -> Result<&'a Job, Failure> {
    let (jobs, table) = (&single.instance.workload.jobs, single.instance.workload.input_table.clone());
    let has_input_id = |job: &&Job| table.id(job.spec.id).as_str() == Some(name);
    if job_number(name).is_none()
        && let Some(job) = jobs.iter().find(has_input_id)
    {
        return Ok(job);
    }
    // A step, such as `100.batch`, stands for its job.
    let without_step =
        name.split_once('.').filter(|_| single.run.pods().is_none()).map_or(name, |(job, _)| job);
    let Some((id, task)) = job_number(without_step) else {
        return find_by_name(single, name);
    };
    let named = |job: &&Job| match task {
        None => job.spec.id == id,
        Some(index) => job.spec.terms.array.is_some_and(|own| own.array == id && own.index == index),
    };
    let is_in_array = |job: &&Job| task.is_none() && job.spec.terms.array.is_some_and(|own| own.array == id);
    if let Some(job) = jobs.iter().find(named).or_else(|| jobs.iter().find(is_in_array)) {
        return Ok(job);
    }
    let ids = || jobs.iter().map(|job| job.spec.id);
    let (first, last) = (ids().min().unwrap_or(id), ids().max().unwrap_or(id));
    let job = task.map_or_else(|| id.to_string(), |index| format!("{id}_{index}"));
    Err(Failure::NoJob { job, workload: single.instance.workload.name.to_string(), first, last })
}

/// The job of a dump that is called `name`, with or without its namespace. If that name was used several times, it is the newest.
fn find_by_name<'a>(single: &'a SingleRun, name: &str) -> Result<&'a Job, Failure> {
    let is_named = |full: &str| full == name || full.split_once('/').is_some_and(|(_, own)| own == name);
    let named: BTreeSet<JobId> =
        single.names.jobs().filter(|(_, full)| is_named(full)).map(|(id, _)| id).collect();
    let full_names: BTreeSet<String> = named.iter().map(|id| single.names.job(*id)).collect();
    if full_names.len() > 1 {
        return refuse!(
            "several jobs are called {name}; choose one of {}",
            Vec::from_iter(full_names).join(", ")
        );
    }
    match single.instance.workload.jobs.iter().rfind(|job| named.contains(&job.spec.id)) {
        Some(job) => Ok(job),
        None => refuse!("job {name} is not among the replayed jobs of {}", single.instance.workload.name),
    }
}
