//! `switchyard compare`: policies side by side on the same workloads.

mod what_if;

use std::path::PathBuf;

use switchyard_engine::compare::{self, Compare, Keep};
use switchyard_engine::comparison::Comparison;
use switchyard_engine::executor::Task;
use switchyard_engine::trial::Trial;
use switchyard_inputs::options::{InputArgs, ReplicateArgs, SlowdownArgs};
use switchyard_inputs::{Error, pool};
use switchyard_report::{brief, report};
use switchyard_runs::RunRequest;
use switchyard_runs::resolve::Files;
use switchyard_settings::PolicySpec;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::settings::SettingArgs;
use crate::output::{Kind, Output};
use crate::session;
use crate::show::progress::Runs;
use crate::show::{self, compare_json, compare_table};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
#[command(
    mut_arg("policy", |arg| arg.help("The baseline for --what-if; same as --policies with one name").long_help(None)),
    mut_arg("script", |arg| arg.help("Also run each policy with your own Rhai script").long_help(None))
)]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,

    /// Policies to compare, with the baseline first
    ///
    /// Run `switchyard policies` for the names. Append +KEY=VALUE to modify a policy, as in easy+order=shortest,
    /// slurm+bf_window=2880, kube-scheduler+preempt=never or easy+limits=exact. The name slurm-conf refers to the settings in
    /// --slurm-conf.
    #[arg(long, value_name = "NAME,...", value_delimiter = ',', help_heading = "Policy")]
    #[arg(required_unless_present_any = ["policy", "slurm_conf", "scenario", "what_if"], conflicts_with = "policy")]
    pub(crate) policies: Vec<PolicySpec>,

    #[command(flatten)]
    pub(crate) replicates: ReplicateArgs,

    #[command(flatten)]
    what_if: what_if::WhatIfArgs,

    /// Print the results as JSON
    ///
    /// Times are in seconds, and utilization is a fraction from 0 to 1.
    #[arg(long, help_heading = crate::help::OUTPUT)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) length: show::length::LengthArgs,

    /// Also compare every metric from `replay --metrics`
    #[arg(long, help_heading = crate::help::OUTPUT)]
    pub(crate) metrics: bool,

    /// Write a self-contained HTML report
    #[arg(long, value_name = "FILE.html", help_heading = crate::help::OUTPUT)]
    pub(crate) html: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) settings: SettingArgs,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,
}

impl CompareArgs {
    const fn keep(&self) -> Keep {
        Keep { curves: self.html.is_some(), metrics: self.metrics, replays: false }
    }

    /// Runs a batch of replays on threads, with a progress bar.
    fn execute(&self, count: usize, task: Task<'_>) -> Result<Vec<Trial>, Error> {
        let mut runs = Runs::new(count);
        let results = pool::map(pool::threads(self.replicates.jobs), count, task, || runs.tick());
        runs.clear();
        results
    }
}

pub(crate) fn run(args: &CompareArgs) -> Result<Exit, Failure> {
    let html = Output::named("--html", args.html.as_deref(), Kind::Report)?;
    let request = RunRequest {
        policies: args.policies.clone(),
        replicates: args.replicates.clone(),
        slowdown: args.slowdown.clone(),
        ..RunRequest::new(args.settings.spec()?, args.input.clone())
    };
    if !args.what_if.what_if.is_empty() {
        return what_if::run(args, request, html.as_ref());
    }
    let mut session = session::new();
    let mut files = Files::open(&request.input, &mut session)?;
    let variants = compare::variants(&request, &files, &session)?;
    compare::check_at_least_two(&variants)?;
    let compare = Compare::new(request, variants, &mut files, &mut session)?;
    let compare::Runs { design, trials, recorded, .. } =
        compare.run(args.keep(), &mut |count, task| args.execute(count, task), &mut session)?;
    let nothing_ran = trials.iter().flatten().all(|trial| trial.summary.jobs == 0);
    if nothing_ran && !args.json {
        show::say("No job could run, so there is nothing to compare.");
        return Ok(Exit::NoProgress);
    }
    let comparison = Comparison { recorded: recorded.as_ref(), ..Comparison::new(&design, &trials) };
    if let Some(file) = &html {
        file.replace(report::page(&comparison, &crate::report_source(file)))?;
    }
    show::result(&if args.json {
        show::json(&compare_json::object(&comparison, &compare.unused))
    } else if args.length.is_brief() && !args.metrics {
        show::length::summary(brief::comparison(&comparison))
    } else {
        let tables = show::with_headline(
            &comparison.headline(&comparison.titles()),
            &compare_table::page(&comparison),
        );
        show::recorded::around(&tables, recorded.as_ref())
    })?;
    Ok(if nothing_ran { Exit::NoProgress } else { Exit::Ok })
}
