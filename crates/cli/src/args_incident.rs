//! The command lines of `switchyard incident` and `switchyard mcp`.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Subcommand, ValueEnum};
use switchyard_incident::Component;
use switchyard_model::SimTime;

use crate::exit;

pub(crate) fn after_help() -> String {
    let examples = "\
Examples:
  switchyard incident show 4711 --run 'sinfo -R' --run sacct
  A drawn incident as it is reported, and what two commands print. Add
  --reveal for the answer.

  switchyard incident run --answerer walk --seeds 3
  switchyard incident run --config C --output answers.jsonl -- ./my-agent
  switchyard incident score answers.jsonl
  The benchmark, for a built-in answerer and for a program of your own.
";
    format!("{examples}\n{}", exit::HELP)
}

#[derive(Debug, clap::Args)]
pub(crate) struct IncidentArgs {
    #[command(subcommand)]
    pub(crate) command: IncidentCommand,
}

#[derive(Debug, Subcommand)]
pub(crate) enum IncidentCommand {
    /// List the incidents; their titles give their answers away
    List(ListArgs),
    /// Tell one as it is reported, and look at its cluster
    Show(ShowArgs),
    /// Let an answerer find the causes, and score it
    Run(RunArgs),
    /// Score a file of answers, beside the answerers that never look
    Score(ScoreArgs),
    /// Test that symptoms, evidence and distractors show what the files say
    Check(SetArgs),
}

#[derive(Debug, clap::Args)]
pub(crate) struct FolderArgs {
    /// Take the incidents of this folder, or this one file, instead of the built-in ones
    #[arg(long, value_name = "PATH")]
    pub(crate) from: Option<PathBuf>,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ListArgs {
    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Print JSON
    #[arg(long)]
    pub(crate) json: bool,
}

/// Which tasks there are.
#[derive(Debug, clap::Args)]
pub(crate) struct SetArgs {
    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Only these: ids, or ranges such as S01..S06
    #[arg(long, value_name = "ID,ID", value_delimiter = ',')]
    pub(crate) only: Vec<String>,

    /// Each incident with the seeds below N: other jobs, another node, another time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=1000))]
    pub(crate) seeds: u64,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ShowArgs {
    /// A number, which draws one; the number of a link, as 4711-9f3a1c; or an id, as S01
    pub(crate) incident: String,

    /// For an id: which of its cases [default: 0]
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    /// Enter this line in the terminal; may be repeated
    #[arg(long, value_name = "LINE")]
    pub(crate) run: Vec<String>,

    /// Look at this second of the run, up to a day, instead of the moment of the report
    #[arg(long, value_name = "SECS", value_parser = moment)]
    pub(crate) until: Option<SimTime>,

    /// Tell the cause, the chain, the credits and the distractors
    #[arg(long)]
    pub(crate) reveal: bool,

    #[command(flatten)]
    pub(crate) folder: FolderArgs,

    /// Print JSON
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Debug, clap::Args)]
pub(crate) struct RunArgs {
    /// walk (over the dependency graph), uniform, or always:COMPONENT
    #[arg(long, value_name = "NAME", value_parser = answerer, required_unless_present = "program", conflicts_with = "program")]
    pub(crate) answerer: Option<Answerer>,

    /// What a program is given
    #[arg(long, value_enum, ignore_case = true, default_value = "C", conflicts_with = "answerer")]
    pub(crate) config: Config,

    /// With config E, an answer below this confidence becomes "unknown" [default: 0.5]
    #[arg(long, value_name = "CHANCE", value_parser = chance, conflicts_with = "answerer")]
    pub(crate) abstain_below: Option<f64>,

    /// A program is stopped after so many seconds; its answer counts as missing
    #[arg(long, value_name = "SECS", default_value_t = 600, value_parser = clap::value_parser!(u64).range(1..=86_400))]
    pub(crate) timeout: u64,

    /// Write the answers, one in each line
    #[arg(short, long, value_name = "FILE.jsonl")]
    pub(crate) output: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) set: SetArgs,

    /// Print JSON
    #[arg(long)]
    pub(crate) json: bool,

    /// A program that speaks JSON lines, with its arguments; it is started anew for each task
    #[arg(last = true, value_name = "PROGRAM")]
    pub(crate) program: Vec<OsString>,
}

#[derive(Debug, clap::Args)]
pub(crate) struct ScoreArgs {
    /// As `incident run --output` writes it; without, only those who never look are scored. `-` is standard input
    #[arg(value_name = "FILE.jsonl")]
    pub(crate) answers: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) set: SetArgs,

    /// Print JSON
    #[arg(long)]
    pub(crate) json: bool,
}

/// It speaks on standard input and output.
#[derive(Debug, clap::Args)]
pub(crate) struct McpArgs {
    /// A number or an id, as for `incident show`; without, the cluster is healthy
    pub(crate) incident: Option<String>,

    /// For an id, or for the healthy cluster: which case [default: 0]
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
    /// The guarded shell
    A,
    /// Also the three tools of `switchyard mcp`
    B,
    /// Also the dependency graph
    C,
    /// Three investigators report to a coordinator
    D,
    /// An unsure answer becomes "unknown"
    E,
}

fn answerer(text: &str) -> Result<Answerer, String> {
    match text.split_once(':') {
        None if text == "walk" => Ok(Answerer::Walk),
        None if text == "uniform" => Ok(Answerer::Uniform),
        Some(("always", component)) => component.parse().map(Answerer::Always),
        _ => Err("choose walk, uniform or always:COMPONENT; a program of your own goes after --".to_owned()),
    }
}

fn chance(text: &str) -> Result<f64, &'static str> {
    text.parse().ok().filter(|chance| (0.0..=1.0).contains(chance)).ok_or("give a number from 0 to 1")
}

fn moment(text: &str) -> Result<SimTime, &'static str> {
    text.parse()
        .ok()
        .filter(|secs| *secs <= 86_400.0)
        .and_then(SimTime::from_secs_f64)
        .ok_or("give seconds from 0 to 86400")
}
