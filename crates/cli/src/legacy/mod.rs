//! The comparison form of `switchyard lab`. It is hidden from the help, and only kept for older scripts: use `compare`.
//!
//! - It accepts the inputs of `compare`, `--generate`, `--seed`, `--repeats`, `--html`, `--json`, and a sweep's
//!   `--output` and `--shard`. `switchyard lab TABLE` reports on a finished table.
//! - Here `kubernetes` means `K0`, and `slurm` means `S0`, which takes `+policy=NAME` and `+limits=MODEL`. `K0-own`
//!   uses the profile that most pods name.
//! - Its JSON defines each metric. To declare a winner, it also needs a minimum difference (30 s for a wait), and
//!   standard deviations that are below that minimum or within 5% of the mean.

mod json;
mod rows;
mod table;

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use switchyard_engine::{digest, fleet};
use switchyard_format::counted;
use switchyard_inputs::options::FormatArgs;
use switchyard_inputs::pod_input;
use switchyard_inputs::pod_input::{PodArgs, Request};
use switchyard_inputs::pool;
use switchyard_report::legacy::configuration::{Configuration, OWN, USUAL};
use switchyard_report::legacy::figures;
use switchyard_report::legacy::figures::Values;
use switchyard_workload::kubernetes::{PodTrace, read_scheduler_configuration};
use switchyard_workload::{Recipe, text_of};

use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::open::{self, Opened};
use crate::output::{self, Kind, Output};
use crate::show;
use crate::sweep::fill::Table;
use crate::sweep::shard::Shard;
use crate::sweep::table::Key;

/// The module's comment describes them.
#[derive(Debug, clap::Args)]
pub(crate) struct ComparisonArgs {
    #[arg(long, value_delimiter = ',')]
    configs: Vec<String>,
    #[arg(long)]
    scheduler_config: Option<PathBuf>,
    #[arg(long, default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=1000))]
    repeats: u32,
    #[arg(long, default_value_t = 0)]
    seed: u64,
    #[arg(long)]
    generate: Option<Recipe>,
    #[arg(long)]
    fleet: Option<PathBuf>,
    #[arg(long)]
    json: bool,
    #[arg(long)]
    html: Option<PathBuf>,
    /// Save the results of checking submissions as CSV
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    #[arg(long, conflicts_with_all = ["json", "html"])]
    shard: Option<Shard>,
    #[arg(short, long, value_parser = clap::value_parser!(u16).range(1..))]
    jobs: Option<u16>,
    #[command(flatten)]
    pods: PodArgs,
    #[command(flatten)]
    format: FormatArgs,
}

impl ComparisonArgs {
    pub(crate) fn check_output_name(&self) -> Result<(), Failure> {
        match self.output.as_ref().and_then(|path| path.to_str()) {
            Some(form @ ("json" | "yaml" | "wide")) => refuse!(
                "-o takes a file name, such as runs.csv, not a format such as {form}; use --json for JSON output"
            ),
            _ => Ok(()),
        }
    }

    pub(crate) fn output(&self) -> Option<&Path> {
        self.output.as_deref()
    }

    pub(crate) fn report_option(&self) -> Option<&'static str> {
        (self.json || self.html.is_some()).then_some("--json or --html")
    }

    /// Refuses the options that say what to run, and `other`, since they have no effect beside this file.
    pub(crate) fn refuse_beside(
        &self,
        file: &Opened,
        what: &str,
        other: Option<&str>,
    ) -> Result<(), Failure> {
        let options = [
            ("--configs", !self.configs.is_empty()),
            ("--scheduler-config", self.scheduler_config.is_some()),
            ("--generate", self.generate.is_some()),
            ("--fleet", self.fleet.is_some()),
            ("--demand", self.pods.demand.is_some()),
            ("--last-days", self.pods.last_days.is_some()),
            ("--output", self.output.is_some()),
            ("--shard", self.shard.is_some()),
        ];
        match options.into_iter().find_map(|(name, is_given)| is_given.then_some(name)).or(other) {
            Some(other) => refuse!("{} is {what}, which can't be used with {other}", file.path.display()),
            None => Ok(()),
        }
    }
}

pub(crate) fn run(args: &ComparisonArgs, mut files: Vec<Opened>) -> Result<Exit, Failure> {
    let output = Output::or_stdout(args.output(), Kind::ResumedSweep)?;
    let html = Output::named("--html", args.html.as_deref(), Kind::Report)?;
    output::check_distinct(&[&output, &html])?;
    let results = if let Some(place) = files.iter().position(|file| rows::is_table(&file.head)) {
        let file = files.swap_remove(place);
        args.refuse_beside(&file, "a table of results", (!files.is_empty()).then_some("other files"))?;
        rows::results(&file.name, &text_of(&file.name, &open::rest_of(&file.path, file.reader)?)?)?
    } else {
        let mut session = crate::session::new();
        let fleet = args.fleet.as_deref().map(|name| fleet::named(name, &session)).transpose()?;
        let request = Request {
            queues: None,
            args: &args.pods,
            format: &args.format,
            generate: args.generate,
            fleet,
            seed: args.seed,
        };
        let (mut trace, _) = pod_input::read(files, request, &mut session)?;
        let (configurations, notes) = configurations(args, &trace.scheduler)?;
        trace.notes.extend(notes.into_iter().chain(pod_input::light_load(&trace)));
        trace.notes.iter().for_each(|note| show::say(note));
        let text = table_of(args, &trace, &configurations, output.as_ref())?;
        let is_to_stdout = args.output.as_ref().map_or(args.shard.is_some(), |path| path.as_os_str() == "-");
        if is_to_stdout {
            show::result(text.trim_end_matches('\n'))?;
        }
        if is_to_stdout || args.shard.is_some() {
            return Ok(Exit::Ok);
        }
        rows::results(&trace.name, &text)?
    };
    if results.having("makespan_h", 0.0).is_empty() {
        show::say(
            "No job could run, because none fits on these nodes. Check their GPUs, taints and labels, or use a different --fleet.",
        );
        return Ok(Exit::NoProgress);
    }
    if let Some(file) = &html {
        file.replace(results.report(&crate::report_source(file)))?;
    }
    show::result(&if args.json { json::page(&results) } else { table::page(&results) })?;
    Ok(Exit::Ok)
}

/// The configurations to compare, and any notes about `--scheduler-config`.
fn configurations(
    args: &ComparisonArgs,
    scheduler: &str,
) -> Result<(Vec<Configuration>, Vec<String>), Failure> {
    let (own, notes) = match &args.scheduler_config {
        Some(path) => read_scheduler_configuration(&open::name_of(path), &open::text_of(path)?, scheduler)
            .map(|(own, notes)| (Some(own), notes))?,
        None => (None, Vec::new()),
    };
    let mut names: Vec<&str> =
        args.configs.iter().map(|name| name.trim()).filter(|name| !name.is_empty()).collect();
    if names.is_empty() {
        names = own.map(|_| OWN).into_iter().chain(USUAL).collect();
    }
    let mut all: Vec<Configuration> = Vec::new();
    for name in names {
        let next = Configuration::parse(name, own).map_err(Failure::Question)?;
        if all.iter().any(|other| other.name == next.name) {
            return refuse!("{} appears twice in --configs", next.name);
        }
        all.push(next);
    }
    if own.is_some() && !all.iter().any(|one| one.name.starts_with(OWN)) {
        return refuse!("the scheduler from --scheduler-config is named {OWN}; add {OWN} to --configs");
    }
    Ok((all, notes))
}

/// Performs the runs missing from `--output`, and returns the complete table.
fn table_of(
    args: &ComparisonArgs,
    trace: &PodTrace,
    configurations: &[Configuration],
    output: Option<&Output>,
) -> Result<String, Failure> {
    let identity = (args.seed, args.repeats, configurations, &trace.name, &trace.nodes, &trace.budgets);
    let (experiment, runs) =
        (digest::of_pods(&identity, trace), configurations.len() * args.repeats as usize);
    let workload =
        format!("{} ({}, {})", trace.name, counted(trace.jobs.len(), "job"), counted(trace.pods(), "pod"));
    let fleet = format!(
        "{} with {}",
        counted(trace.nodes.len(), "node"),
        counted(trace.fleet.capacity().gpus as usize, "GPU")
    );
    let only_runs: Vec<OnceLock<Values>> = configurations.iter().map(|_| OnceLock::new()).collect();
    let work = |run: usize| {
        let (place, repeat) = (run % configurations.len(), run / configurations.len());
        let configuration = &configurations[place];
        let values = match only_runs[place].get().filter(|_| !configuration.draws()) {
            Some(values) => *values,
            None => figures::values(trace, &configuration.run(trace, args.seed, repeat as u32)?),
        };
        only_runs[place].get_or_init(|| values);
        let notes = if run == 0 { serde_json::json!(trace.notes).to_string() } else { String::new() };
        let texts = [workload.clone(), fleet.clone(), configuration.name.clone(), repeat.to_string(), notes];
        Ok((rows::row(&Key { experiment: experiment.clone(), run, runs }, texts, &values), ()))
    };
    let (shard, threads) = (args.shard, pool::threads(args.jobs));
    let table = Table { header: rows::header(), experiment: &experiment, runs, shard, output, threads };
    table.fill(work, drop)
}
