//! `switchyard replay`: a workload against a policy, as fast as it goes.

use std::path::PathBuf;
use std::sync::Arc;

use switchyard_experiment::csv;
use switchyard_experiment::replay::{self, Replayed, caveat};
use switchyard_experiment::trial::Trial;
use switchyard_model::JobId;
use switchyard_scheduler::metrics::{Metrics, MetricsOptions, UsageLedger};
use switchyard_scheduler::{Progress, Reason, ReplayOptions, Run, Summary};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::input::{InputArgs, MachineArgs};
use crate::options::metrics::FigureArgs;
use crate::options::policy::PolicyArgs;
use crate::setting::{Setting, prepare};
use crate::show::progress::Bar;
use crate::show::{self, ledger, never, pictures, replay_json, replay_table};
use crate::{output, paths};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct ReplayArgs {
    /// Print the results as JSON
    ///
    /// Times are in seconds, and utilization is a fraction from 0 to 1.
    #[arg(long)]
    pub(crate) json: bool,

    /// Write each job's submit, start and end time and its nodes to a CSV file
    ///
    /// Times are in seconds on the trace's own clock.
    #[arg(long, value_name = "FILE.csv")]
    pub(crate) starts: Option<PathBuf>,

    /// Plot pending jobs, running jobs and utilization over time (.svg or .png)
    #[arg(long, value_name = "FILE")]
    pub(crate) curves: Option<PathBuf>,

    /// Draw the schedule as a Gantt chart (.svg or .png)
    #[arg(long, value_name = "FILE")]
    pub(crate) gantt: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) input: InputArgs,

    #[command(flatten)]
    pub(crate) machine: MachineArgs,

    #[command(flatten)]
    pub(crate) policy: PolicyArgs,

    #[command(flatten)]
    pub(crate) figures: FigureArgs,
}

/// What is shown.
pub(crate) struct Figures {
    pub(crate) summary: Summary,
    pub(crate) ledger: UsageLedger,
    /// Where the fleet has GPUs.
    pub(crate) gpu_utilisation: Option<f64>,
    /// Where they are asked for.
    pub(crate) metrics: Option<Metrics>,
    /// The jobs that never started, each with the reason.
    pub(crate) never_started: Vec<(JobId, Reason)>,
}

pub(crate) fn run(args: &ReplayArgs) -> Result<Exit, Failure> {
    let outputs = [("--starts", &args.starts), ("--curves", &args.curves), ("--gantt", &args.gantt)];
    let outputs = outputs.map(|(option, path)| (option, path.as_deref()));
    paths::check(&paths::read_by(&args.input, &args.machine, &args.policy.changes), &outputs)?;
    let setting = prepare(&args.input, &args.machine, &args.policy)?;
    if let Some(note) = caveat(&setting.policy) {
        show::say(&note);
    }
    let replayed = replay(args, &setting)?;
    let run = &replayed.run;
    say_never_started(run, setting.pods.is_some());
    if let Some(warning) = ledger::warning(&setting.workload.name, &replayed.ledger.cut_off, &setting.fleet) {
        show::say(&warning);
    }
    if !run.spans.is_empty() {
        if let Some(path) = &args.starts {
            output::write(path, |out| csv::starts(out, setting.workload.origin, run))?;
        }
        pictures::write(args, &setting, &replayed)?;
    } else if outputs.iter().any(|(_, path)| path.is_some()) {
        show::say("No job ran, so no files were written.");
    }
    let figures = figures(args, &setting, &replayed);
    let page = if args.json {
        replay_json::page(args, &setting, &figures)
    } else {
        replay_table::page(args, &setting, &figures)
    };
    show::result(&page)?;
    Ok(if run.spans.is_empty() { Exit::NoProgress } else { Exit::Ok })
}

fn replay(args: &ReplayArgs, setting: &Setting) -> Result<Replayed, Failure> {
    let bar = Bar::new("jobs started", setting.workload.jobs.len() as u64);
    let mut tell = |progress: Progress| bar.at(progress.started as u64);
    let options = ReplayOptions {
        overrun: args.input.overrun.rule(),
        site: Arc::clone(&setting.site),
        unix_start: setting.workload.unix_start,
        progress: Some(&mut tell),
    };
    let Setting { fleet, workload, policy, pods, .. } = setting;
    let replayed = replay::replay(fleet, workload, pods.as_ref(), policy, options)?;
    bar.clear();
    Ok(replayed)
}

fn figures(args: &ReplayArgs, setting: &Setting, replayed: &Replayed) -> Figures {
    let slowdown = args.figures.slowdown.rule(args.input.generate.as_ref());
    let Trial { summary, gpu_utilisation, .. } = replayed.trial(slowdown);
    let metrics = || {
        let options = MetricsOptions { slowdown, horizon: args.figures.horizon.horizon(), size: None };
        replayed.metrics(&setting.fleet, &setting.workload.jobs, options)
    };
    Figures {
        summary,
        ledger: replayed.ledger,
        gpu_utilisation,
        metrics: args.figures.metrics.then(metrics),
        never_started: replayed.run.never_started.clone(),
    }
}

fn say_never_started(run: &Run, is_of_pods: bool) {
    let Some((job, reason)) = run.never_started.first() else { return };
    let count = run.never_started.len();
    let jobs = if count == 1 {
        "1 job never started:".to_owned()
    } else {
        format!("{count} jobs never started, including")
    };
    show::say(&format!("{jobs} {}", never::sentence(*job, reason, is_of_pods)));
}
