//! `switchyard incident`: list, show, run, score and check.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Subcommand, ValueEnum};
use switchyard_incident::{Answer, Component, Incident, baselines};
use switchyard_model::{RunDigest, SimTime};
use switchyard_settings::duration;

use crate::exit::Exit;
use crate::failure::{Failure, refuse};
use crate::incident::console::Console;
use crate::incident::journal::Journal;
use crate::incident::{self, Task, answers, evidence, program, walk};
use crate::output::{Kind, Output};
use crate::show::{self, incident_page, incident_scores};

#[derive(Debug, clap::Args)]
pub(crate) struct IncidentArgs {
    #[command(subcommand)]
    pub(crate) command: IncidentCommand,
}

#[derive(Debug, Subcommand)]
pub(crate) enum IncidentCommand {
    /// List the incidents (the titles give away the answers)
    List(ListArgs),
    /// Show an incident report, and run commands on its cluster
    Show(ShowArgs),
    /// Run an agent on the incidents and score its answers
    Run(RunArgs),
    /// Score a file of answers against baselines that never look at the cluster
    Score(ScoreArgs),
    /// Verify that each incident shows the symptoms and evidence that its file describes
    Check(SetArgs),
}

#[derive(Debug, clap::Args)]
pub(crate) struct FolderArgs {
    /// Load incidents from this directory or file instead of the built-in set
    #[arg(long, value_name = "PATH")]
    pub(crate) from: Option<PathBuf>,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ListArgs {
    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,
}

/// Which tasks there are.
#[derive(Debug, clap::Args)]
pub(crate) struct SetArgs {
    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Select incidents by ID or by range, such as S01..S06
    #[arg(long, value_name = "ID,...", value_delimiter = ',')]
    pub(crate) only: Vec<String>,

    /// Run each incident with N seeds, which vary the jobs, node and time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=1000))]
    pub(crate) seeds: u64,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ShowArgs {
    /// Any number for a random incident, a number from a link (4711-9f3a1c), or an ID (S01)
    pub(crate) incident: String,

    /// Seed for an incident given by ID [default: 0]
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    /// Run a command in the simulated terminal (can be repeated)
    #[arg(long, value_name = "COMMAND")]
    pub(crate) run: Vec<String>,

    /// Inspect the cluster at this simulated time instead of when the incident was reported
    ///
    /// A bare number means seconds. The maximum is 24h.
    #[arg(long, value_name = "TIME", value_parser = moment)]
    pub(crate) until: Option<SimTime>,

    /// Reveal the root cause, causal chain, scoring and red herrings
    #[arg(long)]
    pub(crate) reveal: bool,

    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, clap::Args)]
pub(crate) struct RunArgs {
    /// Built-in agent: walk, uniform or always:COMPONENT
    ///
    /// walk follows the dependency graph, uniform guesses at random, and always:COMPONENT always gives the same answer.
    #[arg(long, value_name = "NAME", value_parser = answerer, required_unless_present = "program", conflicts_with = "program")]
    pub(crate) answerer: Option<Answerer>,

    /// Tools and context that your program gets
    #[arg(long, value_enum, ignore_case = true, default_value = "C", conflicts_with = "answerer")]
    pub(crate) config: Config,

    /// With --config E, replace answers below this confidence with "unknown" [default: 0.5]
    #[arg(long, value_name = "CONFIDENCE", value_parser = chance, conflicts_with = "answerer")]
    pub(crate) abstain_below: Option<f64>,

    /// Stop the program after this long, and count its answer as missing
    ///
    /// A bare number means seconds.
    #[arg(long, value_name = "DURATION", default_value_t = 600, value_parser = timeout)]
    pub(crate) timeout: u64,

    /// Write the answers to this file, one per line
    ///
    /// If the run is interrupted, the same command resumes it.
    #[arg(short, long, value_name = "FILE.jsonl")]
    pub(crate) output: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) set: SetArgs,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,

    /// Your agent and its arguments
    ///
    /// It is started once per task, and communicates in JSON Lines on standard input and output.
    #[arg(last = true, value_name = "PROGRAM")]
    pub(crate) program: Vec<OsString>,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ScoreArgs {
    /// File written by `incident run --output`, or `-` for standard input
    ///
    /// If omitted, only the baselines are scored.
    #[arg(value_name = "FILE.jsonl")]
    pub(crate) answers: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) set: SetArgs,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Answerer {
    Walk,
    Uniform,
    Always(Component),
}

/// The configurations of cluster-sre-agent. Each has all that the one before it has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
#[value(rename_all = "UPPER")]
pub(crate) enum Config {
    /// A restricted, read-only shell
    A,
    /// Adds the three tools of `switchyard mcp`
    B,
    /// Adds the dependency graph
    C,
    /// Adds three investigators that report to a coordinator
    D,
    /// Also replaces low-confidence answers with "unknown"
    E,
}

fn answerer(text: &str) -> Result<Answerer, String> {
    match text.split_once(':') {
        None if text == "walk" => Ok(Answerer::Walk),
        None if text == "uniform" => Ok(Answerer::Uniform),
        Some(("always", component)) => component.parse().map(Answerer::Always),
        _ => {
            Err("expected walk, uniform or always:COMPONENT; to run your own program, put it after --"
                .to_owned())
        }
    }
}

fn chance(text: &str) -> Result<f64, &'static str> {
    text.parse().ok().filter(|chance| (0.0..=1.0).contains(chance)).ok_or("expected a number from 0 to 1")
}

pub(super) fn moment(text: &str) -> Result<SimTime, &'static str> {
    let time = duration::parse_time(text).ok().filter(|time| *time <= SimTime::from_secs(86_400));
    time.ok_or("expected a number of seconds from 0 to 86400, or a duration such as 90min")
}

/// Parses a timeout, and returns its seconds.
fn timeout(text: &str) -> Result<u64, &'static str> {
    let secs = duration::parse(text).ok().map(|time| time.as_micros() / 1_000_000);
    secs.filter(|secs| (1..=86_400).contains(secs))
        .ok_or("expected a number of seconds from 1 to 86400, or a duration such as 10min")
}

pub(crate) fn run(args: &IncidentArgs) -> Result<Exit, Failure> {
    let page = match &args.command {
        IncidentCommand::List(args) => incident_page::list(&incident::catalog(&args.folder)?, args.json),
        IncidentCommand::Show(args) => show_one(args)?,
        IncidentCommand::Run(args) => benchmark(args)?,
        IncidentCommand::Score(args) => score(args)?,
        IncidentCommand::Check(args) => return check(args),
    };
    show::result(&page)?;
    Ok(Exit::Ok)
}

fn show_one(args: &ShowArgs) -> Result<String, Failure> {
    let case = incident::named(&incident::catalog(&args.folder)?, &args.incident, args.seed)?;
    let world = incident::run_to(case.world(), args.until.unwrap_or(case.reported_at()))?;
    Ok(incident_page::case(&case, &world, args))
}

fn benchmark(args: &RunArgs) -> Result<String, Failure> {
    if args.abstain_below.is_some() && args.config != Config::E {
        return refuse!("--abstain-below requires --config E");
    }
    let output = Output::named("--output", args.output.as_deref(), Kind::Answers)?;
    let catalog = incident::catalog(&args.set.folder)?;
    let incidents = incident::chosen(&catalog, &args.set)?;
    let tasks = incident::tasks(&incidents, args.set.seeds);
    let resumable = output.as_ref().filter(|output| !output.is_stream());
    let mut journal = resumable.map(|output| Journal::open(output, run_id(args, &tasks))).transpose()?;
    let answer = |task: &Task<'_>| match &mut journal {
        Some(journal) => journal.answer(*task, &|| answer(args, &incidents, *task)),
        None => answer(args, &incidents, *task),
    };
    let given = tasks.iter().map(answer).collect::<Result<Vec<_>, _>>()?;
    drop(journal);
    if let Some(file) = &output {
        if given.iter().all(Option::is_none)
            && file.path().metadata().is_ok_and(|old| old.len() > 0)
            && !file.is_stream()
        {
            return Err(Failure::Incident(format!(
                "no task got an answer, so {} still has its earlier answers",
                file.path().display()
            )));
        }
        file.replace(answers::write(&tasks, &given))?;
    }
    Ok(incident_scores::page(&incidents, Some((&tasks, &given)), args.json))
}

/// A hash of everything on the command line that can change an answer.
fn run_id(args: &RunArgs, tasks: &[Task<'_>]) -> String {
    let RunArgs { answerer, config, abstain_below, timeout, program, .. } = args;
    let tasks: Vec<_> = tasks.iter().map(|(incident, seed)| (incident.task(), seed)).collect();
    let mut digest = RunDigest(0);
    digest.absorb(format!("{:?}", (answerer, config, abstain_below, timeout, program, tasks)).as_bytes());
    digest.to_string()
}

fn answer(args: &RunArgs, incidents: &[&Incident], task: Task<'_>) -> Result<Option<Answer>, Failure> {
    let blind = |always, component| {
        let row = baselines(incidents).into_iter().find(|row| row.always == always);
        Ok(row.map(|row| Answer::new(component, row.confidence)))
    };
    let reported = || {
        let case = incident::case_of(task)?;
        incident::run_to(case.world(), case.reported_at()).map(|world| (case, world))
    };
    match args.answerer {
        Some(Answerer::Always(component)) => blind(Some(component), component),
        Some(Answerer::Uniform) => {
            let (mut drawn, all) = (RunDigest(task.1), Component::all());
            drawn.absorb(task.0.task().as_bytes());
            blind(None, all[(drawn.0 % all.len() as u64) as usize])
        }
        Some(Answerer::Walk) => Ok(Some(walk::answer(&mut Console::new(reported()?.1), task.0.reported))),
        None => reported().and_then(|(case, world)| program::answer(args, &case, &world)),
    }
}

fn score(args: &ScoreArgs) -> Result<String, Failure> {
    let catalog = incident::catalog(&args.set.folder)?;
    let incidents = incident::chosen(&catalog, &args.set)?;
    let tasks = incident::tasks(&incidents, args.set.seeds);
    let given = args.answers.as_ref().map(|path| answers::read(path, &catalog, &tasks)).transpose()?;
    Ok(incident_scores::page(&incidents, given.as_ref().map(|given| (&*tasks, &**given)), args.json))
}

fn check(args: &SetArgs) -> Result<Exit, Failure> {
    let (catalog, mut exit) = (incident::catalog(&args.folder)?, Exit::Ok);
    for incident in incident::chosen(&catalog, args)? {
        let mut line =
            format!("{}: passed with {}", incident.id, switchyard_format::counted(args.seeds, "seed"));
        for seed in 0..args.seeds {
            let problems =
                evidence::problems(&incident::case_of((incident, seed))?).map_err(Failure::Incident)?;
            if !problems.is_empty() {
                (line, exit) =
                    (format!("{}, seed {seed}:\n  {}", incident.id, problems.join("\n  ")), Exit::Unmet);
                break;
            }
        }
        show::result(&line)?;
    }
    Ok(exit)
}
