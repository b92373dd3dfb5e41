//! The command lines of `switchyard incident` and `switchyard mcp`.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Subcommand, ValueEnum};
use switchyard_incident::Component;
use switchyard_model::SimTime;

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

    /// Inspect the cluster at this simulated time instead of when it was reported
    ///
    /// The maximum is 86400 seconds.
    #[arg(long, value_name = "SECS", value_parser = moment)]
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

    /// Stop the program after this many seconds, and count its answer as missing
    #[arg(long, value_name = "SECS", default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    pub(crate) timeout: u64,

    /// Write the answers to this file, one per line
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

/// It speaks on standard input and output.
#[derive(Debug, clap::Args)]
pub(crate) struct McpArgs {
    /// Incident number or ID, as in `incident show` [default: a healthy cluster]
    pub(crate) incident: Option<String>,

    /// Seed for an incident given by ID, or for the healthy cluster [default: 0]
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    #[command(flatten)]
    pub(crate) folder: FolderArgs,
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

fn moment(text: &str) -> Result<SimTime, &'static str> {
    text.parse()
        .ok()
        .filter(|secs| *secs <= 86_400.0)
        .and_then(SimTime::from_secs_f64)
        .ok_or("expected a number of seconds from 0 to 86400")
}
