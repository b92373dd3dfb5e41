//! `switchyard compare`: policies side by side on the same workloads.

mod what_if;

use std::path::PathBuf;

use switchyard_experiment::comparison::{Comparison, Design, named_apart};
use switchyard_experiment::replay::has_teams;
use switchyard_experiment::report;
use switchyard_experiment::text::counted;
use switchyard_experiment::trial::Trial;
use switchyard_workload::kubernetes::PodTrace;

use crate::exit::Exit;
use crate::experiment::cell::Cell;
use crate::experiment::trial::Wanted;
use crate::experiment::{Experiment, pool};
use crate::failure::{Failure, refuse};
use crate::options::input::{InputArgs, MachineArgs};
use crate::options::metrics::SlowdownArgs;
use crate::options::policy::PolicyChangeArgs;
use crate::options::replicates::ReplicateArgs;
use crate::paths;
use crate::setting::MachineOptions;
use crate::show::progress::Runs;
use crate::show::{self, Once, compare_json, compare_table};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,

    /// Policies to compare, with the baseline first
    ///
    /// Run `switchyard policies` for the names. Append +KEY=VALUE to modify a policy, as in easy+order=shortest,
    /// slurm+bf_window=2880, kube-scheduler+preempt=never or easy+limits=exact. The name slurm-conf refers to the settings in
    /// --slurm-conf.
    #[arg(long, value_name = "NAME,...", value_delimiter = ',', required = true, help_heading = "Policy")]
    pub(crate) policies: Vec<String>,

    #[command(flatten)]
    pub(crate) replicates: ReplicateArgs,

    #[command(flatten)]
    what_if: what_if::WhatIfArgs,

    /// Print the results as JSON
    ///
    /// Times are in seconds, and utilization is a fraction from 0 to 1.
    #[arg(long, help_heading = "Output")]
    pub(crate) json: bool,

    /// Also compare every metric from `replay --metrics`
    #[arg(long, help_heading = "Output")]
    pub(crate) metrics: bool,

    /// Write a self-contained HTML report
    #[arg(long, value_name = "FILE.html", help_heading = "Output")]
    pub(crate) html: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) machine: MachineArgs,

    #[command(flatten)]
    pub(crate) changes: PolicyChangeArgs,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,
}

pub(crate) fn run(args: &CompareArgs) -> Result<Exit, Failure> {
    paths::check(
        &paths::read_by(&args.input, &args.machine, &args.changes),
        &[("--html", args.html.as_deref())],
    )?;
    args.what_if.check()?;
    if let Some(question) = &args.what_if.what_if {
        return what_if::run(args, question);
    }
    let mut said = Once::default();
    let mut machine_options = MachineOptions::read(&args.machine)?;
    let cells = cells(args, &machine_options, &mut said)?;
    machine_options.read_queues(&args.machine, has_teams(cells.iter().map(|cell| &cell.policy)))?;
    let CompareArgs { input, machine, replicates, slowdown, .. } = args;
    let experiment = Experiment::prepare(machine_options, input, machine, replicates, slowdown, &mut said)?;
    cells.iter().try_for_each(|cell| experiment.say_about_qos(cell, &mut said))?;
    let trials = trials(args, &experiment, &cells)?;
    say_never_started(&experiment, &cells, &trials);
    if let Some(why) = trials.iter().flatten().find_map(|trial| show::goodput::given_up(trial.stopped)) {
        show::say(&why);
    }
    let nothing_ran = trials.iter().flatten().all(|trial| trial.summary.jobs == 0);
    if nothing_ran && !args.json {
        show::say("No job could run, so there is nothing to compare.");
        return Ok(Exit::NoProgress);
    }
    let notes = experiment.machine_options.pods.as_ref().map_or(&[][..], |pods| &pods.notes);
    let design = Design {
        not_modeled: PodTrace::cautions_among(notes).cloned().collect(),
        policies: cells.into_iter().map(|cell| cell.policy).collect(),
        fleet: experiment.fleet,
        trace: experiment.trace,
        replicates: experiment.replicates,
        limits: input.limits,
        overrun: input.overrun.name(),
        slowdown: experiment.slowdown,
    };
    let comparison = Comparison::new(&design, &trials);
    if let Some(path) = &args.html {
        let page = report::page(&comparison, &crate::command_line());
        crate::output::replace(path, page)?;
    }
    show::result(&if args.json {
        compare_json::page(&comparison)
    } else {
        compare_table::page(&comparison)
    })?;
    Ok(if nothing_ran { Exit::NoProgress } else { Exit::Ok })
}

fn cells(
    args: &CompareArgs,
    machine_options: &MachineOptions,
    said: &mut Once,
) -> Result<Vec<Cell>, Failure> {
    let mut cells: Vec<Cell> = Vec::new();
    for text in &args.policies {
        let mut cell = Cell::written(text.trim(), args.input.form(), machine_options.conf())?;
        cell.change(&args.changes)?;
        let name = &cell.policy.name;
        if cells.iter().any(|other| other.policy.name == *name && other.form.limits == cell.form.limits) {
            return refuse!("the policy {name} is listed twice");
        }
        cells.push(cell);
    }
    let variants: Vec<_> = cells.iter().map(|cell| (cell.policy.clone(), cell.form.limits)).collect();
    cells.iter_mut().zip(named_apart(&variants)).for_each(|(cell, policy)| cell.policy = policy);
    if let [only] = &cells[..] {
        return refuse!("a comparison needs at least two policies, but only {} was given", only.policy.name);
    }
    crate::policy::check_config_is_used(&args.changes, cells.iter().map(|cell| &cell.policy))?;
    cells.iter().flat_map(|cell| &cell.notes).for_each(|note| said.say(note.clone()));
    Ok(cells)
}

/// All policies on all workloads.
fn trials(
    args: &CompareArgs,
    experiment: &Experiment<'_>,
    cells: &[Cell],
) -> Result<Vec<Vec<Trial>>, Failure> {
    let per_cell = experiment.replicates.len();
    let count = cells.len() * per_cell;
    let mut runs = Runs::new(count);
    let work = |task: usize| {
        // A report shows the course of the first workload.
        let wanted =
            Wanted { curves: args.html.is_some() && task.is_multiple_of(per_cell), metrics: args.metrics };
        experiment.run(&cells[task / per_cell], &experiment.replicates[task % per_cell], wanted)
    };
    let mut all = pool::map(args.replicates.threads(), count, work, || runs.tick())?.into_iter();
    runs.clear();
    Ok(cells.iter().map(|_| all.by_ref().take(per_cell).collect()).collect())
}

/// Figures over different jobs can't be compared, so this has to be known.
fn say_never_started(experiment: &Experiment<'_>, cells: &[Cell], trials: &[Vec<Trial>]) {
    for (cell, of_cell) in cells.iter().zip(trials) {
        let count = |trial: &Trial| trial.summary.never_started;
        let all: usize = of_cell.iter().map(count).sum();
        let first = experiment.replicates.iter().zip(of_cell).find(|(_, trial)| count(trial) > 0);
        if let Some((replicate, trial)) = first {
            let name = &cell.policy.name;
            let jobs = counted(all, "job");
            show::say(&format!(
                "{name}: {jobs} never started. Jobs that never start are excluded from its metrics. The first one is in {replicate}: {}",
                trial.never.as_deref().unwrap_or_default()
            ));
        }
    }
}
