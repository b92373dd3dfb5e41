//! `switchyard lab`: schedulers on identical jobs, with repeats; or a lab file of the page.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use switchyard_experiment::lab::configuration::{Configuration, OWN, USUAL};
use switchyard_experiment::lab::figures::{self, Values};
use switchyard_experiment::lab::report;
use switchyard_experiment::text::counted;
use switchyard_model::{RunDigest, SimDuration};
use switchyard_workload::Recipe;
use switchyard_workload::kubernetes::{PodJob, PodTrace, read_scheduler_configuration};

use crate::commands::pods;
use crate::exit::Exit;
use crate::experiment::pool;
use crate::failure::Failure;
use crate::lab::input::{self, Input};
use crate::lab::lesson::{self, LessonArgs};
use crate::lab::rows;
use crate::options::formats::FormatArgs;
use crate::show::progress::Runs;
use crate::show::{self, lab_json, lab_table};
use crate::sweep::shard::Shard;
use crate::sweep::store::{Expected, Store};
use crate::sweep::table::{self, Key};
use crate::{interrupt, open, output, paths};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct LabArgs {
    /// Output of `kubectl get nodes,pods -A -o json`, a job trace, or a lab file
    ///
    /// Also accepts the openb pod and node lists, a cluster description, or a table written by --output. Use `-` for
    /// standard input.
    #[arg(value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,

    /// Schedulers to compare, such as kubernetes,slurm [default: all]
    ///
    /// The first one is the baseline. The names are listed below.
    #[arg(long, value_name = "NAME,...", value_delimiter = ',')]
    pub(crate) configs: Vec<String>,

    /// Add your own KubeSchedulerConfiguration (YAML), as K0-own
    ///
    /// If the file has several profiles, the one that most pods specify in schedulerName is used.
    #[arg(long, value_name = "FILE")]
    pub(crate) scheduler_config: Option<PathBuf>,

    /// Runs per scheduler; a verdict needs at least 5
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub(crate) repeats: u32,

    /// Random seed
    #[arg(long, default_value_t = 0)]
    pub(crate) seed: u64,

    /// Use a synthetic workload, as in `switchyard generate` [default: k8s-lab:800:0 if no file contains jobs]
    #[arg(long, value_name = "SPEC", help_heading = "Workload")]
    pub(crate) generate: Option<Recipe>,

    /// Use this cluster instead of the nodes in the files: yard, seed-lab, k8s-lab, k8s-lab-homogeneous, or a cluster
    /// description file
    #[arg(long, value_name = "NAME|FILE", help_heading = "Workload")]
    pub(crate) fleet: Option<PathBuf>,

    /// Resample the openb pods to this multiple of the cluster's GPUs, and create them all at once in random order
    #[arg(long, value_name = "FACTOR", value_parser = pods::demand, help_heading = "Workload")]
    pub(crate) demand: Option<f64>,

    /// Keep only the last N days of the trace
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..), help_heading = "Workload")]
    pub(crate) last_days: Option<u32>,

    /// Print the results as JSON
    #[arg(long, help_heading = "Output")]
    pub(crate) json: bool,

    /// Write a self-contained HTML report
    #[arg(long, value_name = "FILE.html", help_heading = "Output")]
    pub(crate) html: Option<PathBuf>,

    /// Write one CSV row per run to this file; rerun to resume an interrupted comparison
    #[arg(short, long, value_name = "FILE.csv", help_heading = "Output")]
    pub(crate) output: Option<PathBuf>,

    /// Run only shard I of N; combine the shards with `switchyard merge`, then report with `switchyard lab TABLE`
    #[arg(long, value_name = "I/N", conflicts_with_all = ["json", "html"])]
    pub(crate) shard: Option<Shard>,

    /// Number of runs in parallel [default: number of CPUs]
    #[arg(short, long, value_name = "THREADS", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,

    #[command(flatten)]
    pub(crate) format: FormatArgs,

    #[command(flatten)]
    pub(crate) lesson: LessonArgs,
}

impl LabArgs {
    /// The first option that is given and says what to run.
    pub(crate) fn option_of_a_run(&self) -> Option<&'static str> {
        let options = [
            ("--configs", !self.configs.is_empty()),
            ("--scheduler-config", self.scheduler_config.is_some()),
            ("--generate", self.generate.is_some()),
            ("--fleet", self.fleet.is_some()),
            ("--demand", self.demand.is_some()),
            ("--last-days", self.last_days.is_some()),
            ("--output", self.output.is_some()),
            ("--shard", self.shard.is_some()),
        ];
        options.into_iter().find_map(|(name, is_given)| is_given.then_some(name))
    }
}

const LIGHT_LOAD_PERCENT: f64 = 30.0;

pub(crate) fn run(args: &LabArgs) -> Result<Exit, Failure> {
    let inputs: Vec<&Path> =
        args.files.iter().chain(&args.fleet).chain(&args.scheduler_config).map(PathBuf::as_path).collect();
    paths::check(&inputs, &[("--output", args.output.as_deref()), ("--html", args.html.as_deref())])?;
    if let Some(form) = args
        .output
        .as_ref()
        .and_then(|path| path.to_str())
        .filter(|name| ["json", "yaml", "wide"].contains(name))
    {
        return Err(Failure::Question(format!(
            "-o takes a file name, such as runs.csv, not a format such as {form}; use --json for JSON output"
        )));
    }
    let (name, text) = match input::read(args)? {
        Input::Lesson(name, _) if args.json || args.html.is_some() => {
            return Err(Failure::Question(format!(
                "{name} is a lab file, which can't be used with --json or --html"
            )));
        }
        Input::Lesson(name, bytes) => return lesson::run(&args.lesson, &name, &bytes),
        Input::Table(name, text) => (name, text),
        Input::Trace(mut trace) => {
            let (configurations, notes) = configurations(args, &trace.scheduler)?;
            args.last_days
                .into_iter()
                .for_each(|days| trace.keep_last(SimDuration::from_secs(u64::from(days) * 86_400)));
            trace.leave_out_unschedulable();
            trace.notes.extend(notes.into_iter().chain(light_load(&trace)));
            trace.notes.iter().for_each(|note| show::say(note));
            let text = table_of(args, &trace, &configurations)?;
            let is_to_stdout =
                args.output.as_ref().map_or(args.shard.is_some(), |path| path.as_os_str() == "-");
            if is_to_stdout {
                show::result(text.trim_end_matches('\n'))?;
            }
            if is_to_stdout || args.shard.is_some() {
                return Ok(Exit::Ok);
            }
            (trace.name.to_string(), text)
        }
    };
    let results = rows::results(&name, &text)?;
    if !results.has_started_jobs() {
        show::say(
            "No job could run, because none fits on these nodes. Check their GPUs, taints and labels, or use a different --fleet.",
        );
        return Ok(Exit::NoProgress);
    }
    if let Some(path) = &args.html {
        output::replace(path, report::page(&results, &crate::command_line()))?;
    }
    show::result(&if args.json { lab_json::page(&results) } else { lab_table::page(&results) })?;
    Ok(Exit::Ok)
}

/// Says so where the jobs themselves keep utilisation low.
fn light_load(trace: &PodTrace) -> Option<String> {
    let end = trace.jobs.iter().map(|job| job.job.spec.submit + job.duration).max()?;
    let gpus = |job: &PodJob| job.pods.iter().map(|pod| pod.requests.gpus as f64).sum::<f64>();
    let work: f64 = trace.jobs.iter().map(|job| gpus(job) * job.duration.as_secs_f64()).sum();
    let most = 100.0 * work / (f64::from(trace.fleet.capacity().gpus) * end.as_secs_f64());
    (most < LIGHT_LOAD_PERCENT).then(|| {
        format!("Even with no waiting, utilization would be only {most:.1}%, so utilization, makespan and fragmentation say little about the scheduler. Compare wait times instead, or drop old jobs with --last-days.")
    })
}

/// With what there is to say about `--scheduler-config`.
fn configurations(args: &LabArgs, scheduler: &str) -> Result<(Vec<Configuration>, Vec<String>), Failure> {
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
            return Err(Failure::Question(format!("{} appears twice in --configs", next.name)));
        }
        all.push(next);
    }
    if own.is_some() && !all.iter().any(|one| one.name.starts_with(OWN)) {
        return Err(Failure::Question(format!(
            "the scheduler from --scheduler-config is named {OWN}; add {OWN} to --configs"
        )));
    }
    Ok((all, notes))
}

/// Does the runs that are not in `--output` yet, and returns the table of all.
fn table_of(args: &LabArgs, trace: &PodTrace, configurations: &[Configuration]) -> Result<String, Failure> {
    let (runs, experiment) =
        (configurations.len() * args.repeats as usize, digest(args, trace, configurations));
    let with_shard =
        |line: String, last: String| if args.shard.is_some() { format!("{line},{last}") } else { line };
    let header = with_shard(rows::header(), table::SHARD.to_owned());
    let holds = |run: usize| args.shard.is_none_or(|shard| shard.holds(run));
    let path = args.output.as_deref().filter(|path| path.as_os_str() != "-");
    // Nobody can go on with a table in a pipe or a device.
    let kept = path.filter(|path| !path.exists() || path.is_file());
    let expected = Expected { header: &header, experiment: &experiment, runs, holds: &holds };
    let mut store = kept.map(|path| Store::open(path, &expected)).transpose()?;
    interrupt::announce(match kept {
        Some(path) => format!(
            "Interrupted. Completed runs are saved in {}; run the same command again to resume.",
            path.display()
        ),
        None => "Interrupted. No results were saved; use --output FILE.csv to make a comparison resumable."
            .to_owned(),
    });
    let tasks: Vec<usize> =
        (0..runs).filter(|run| holds(*run) && !store.as_ref().is_some_and(|store| store.has(*run))).collect();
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
        let row = rows::row(&Key { experiment: experiment.clone(), run, runs }, texts, &values);
        Ok(with_shard(row, args.shard.map(|shard| shard.to_string()).unwrap_or_default()))
    };
    let (mut progress, mut done) = (Runs::new(tasks.len()), BTreeMap::new());
    pool::each(pool::threads(args.jobs), &tasks, work, |run, row: String| {
        progress.tick();
        done.insert(run, row.clone());
        store.as_mut().map_or(Ok(()), |store| store.add(run, row))
    })?;
    progress.clear();
    if let Some((store, path)) = store.zip(kept) {
        show::say(&format!("{}: {}.", path.display(), counted(store.len(), "run")));
        store.finish()?;
        return open::text_of(path);
    }
    let text = table::page(&header, done.values());
    path.map_or(Ok(()), |path| output::replace(path, &text))?;
    Ok(text)
}

/// Tells the tables of different comparisons apart.
fn digest(args: &LabArgs, trace: &PodTrace, configurations: &[Configuration]) -> String {
    let mut digest = RunDigest::default();
    let mut absorb = |part: &dyn std::fmt::Debug| digest.absorb(format!("{part:?}").as_bytes());
    absorb(&(args.seed, args.repeats, configurations, &trace.name, &trace.nodes, &trace.budgets));
    trace.jobs.iter().for_each(|job| absorb(job));
    digest.to_string()
}
