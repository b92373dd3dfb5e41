//! The command line.

use std::path::PathBuf;

use clap::{Parser, Subcommand, ValueEnum};
use switchyard_experiment::figure::usual_slowdown;
use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_scheduler::metrics::Horizon;
use switchyard_scheduler::{Overrun, SlowdownRule};
use switchyard_workload::Recipe;

use crate::args_check::CheckArgs;
use crate::args_experiment::{CompareArgs, MergeArgs, SweepArgs};
use crate::args_formats::{ConvertArgs, GenerateArgs, InspectArgs};
use crate::args_input::{InputArgs, MachineArgs};
use crate::args_manual::{CompletionsArgs, ManArgs};
use crate::args_now::NowArgs;
use crate::args_pods::PodsArgs;
use crate::args_policy::PolicyArgs;
use crate::date;

/// Simulate a GPU cluster and its scheduler, Slurm or Kubernetes
#[derive(Debug, Parser)]
#[command(name = "switchyard", version)]
pub(crate) struct Args {
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// In the order in which people say it: which job, of which workload, when.
const EXPLAIN_USAGE: &str = "switchyard explain <JOB> <TRACE|--generate <SPEC>> --at <TIME> [OPTIONS]";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Replay a workload under one scheduling policy
    ///
    /// Only the scheduler is simulated: there is no network, no consensus and no faults.
    Replay(ReplayArgs),
    /// Explain why a job is pending, running or finished at a given time
    #[command(override_usage = EXPLAIN_USAGE)]
    Explain(ExplainArgs),
    /// Forecast job start times from a snapshot of a real cluster
    ///
    /// Shows why each job is pending, when it is likely to start, which users wait longest, and what would help.
    Now(NowArgs),
    /// Compare scheduling policies on the same workloads
    ///
    /// Reports means, standard deviations, and paired differences with confidence intervals.
    Compare(CompareArgs),
    /// Run a parameter sweep and write one CSV row per run
    Sweep(SweepArgs),
    /// Merge the shards of a sweep into one table
    Merge(MergeArgs),
    /// List the scheduling policies, their components, and the built-in clusters
    Policies,
    /// Run a scenario with the full cluster simulation, including faults
    ///
    /// Prints a summary and the digest of the run. The same scenario and seed always give the same digest.
    Run(RunArgs),
    /// Run randomized fault injection and check every invariant
    Check(CheckArgs),
    /// Compare kube-scheduler with Slurm on the same jobs, or play a lab file
    Lab(crate::args_lab::LabArgs),
    /// Investigate simulated incidents, or benchmark an agent on them
    Incident(crate::args_incident::IncidentArgs),
    /// Serve a read-only simulated cluster over the Model Context Protocol
    Mcp(crate::args_incident::McpArgs),
    /// Summarize a trace, a slurm.conf or another input file
    Inspect(InspectArgs),
    /// Convert a job trace to another format
    Convert(ConvertArgs),
    /// Generate a synthetic workload
    Generate(GenerateArgs),
    /// Place GPU-sharing pods on nodes and measure fragmentation
    Pods(PodsArgs),
    /// Print a shell completion script
    Completions(CompletionsArgs),
    /// Generate man pages
    Man(ManArgs),
}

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

/// Which metrics are printed, and how they are defined.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Metrics")]
pub(crate) struct FigureArgs {
    /// Print all metrics, with units and definitions
    #[arg(long)]
    pub(crate) metrics: bool,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,

    /// Time window over which --metrics computes shares and totals
    #[arg(long, value_enum, value_name = "WINDOW", default_value = "makespan", requires = "metrics")]
    pub(crate) horizon: HorizonArg,
}

/// Which bounded slowdown.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Metrics")]
pub(crate) struct SlowdownArgs {
    /// Definition of bounded slowdown [default: seed-lab for seed-lab workloads, otherwise classical]
    #[arg(long, value_enum, value_name = "RULE")]
    slowdown: Option<SlowdownArg>,

    /// Minimum runtime used in bounded slowdown [default: 10 for classical, 60 for seed-lab]
    #[arg(long, value_name = "SECS", value_parser = threshold, allow_hyphen_values = true)]
    bsld_threshold: Option<SimDuration>,
}

impl SlowdownArgs {
    /// The rule for the workload of this generator, or of a trace.
    pub(crate) fn rule(&self, recipe: Option<&Recipe>) -> SlowdownRule {
        let rule = self.slowdown.map_or(usual_slowdown(recipe), SlowdownArg::rule);
        self.bsld_threshold.map_or(rule, |threshold| rule.with_threshold(threshold))
    }
}

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct ExplainArgs {
    /// Job ID, or an array task such as 100_2
    #[arg(value_parser = job_number)]
    pub(crate) job: JobNumber,

    /// Time to look at, such as 2026-03-01T14:30 or +3600
    ///
    /// Accepts a date in UTC, seconds on the trace's own clock (as written by `replay --starts`), or +SECS after the
    /// first submission.
    #[arg(long, value_name = "TIME", value_parser = point, allow_hyphen_values = true)]
    pub(crate) at: Point,

    /// Print the results as JSON
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) input: InputArgs,

    #[command(flatten)]
    pub(crate) machine: MachineArgs,

    #[command(flatten)]
    pub(crate) policy: PolicyArgs,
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

#[derive(Debug, clap::Args)]
pub(crate) struct RunArgs {
    /// Scenario file (JSON), or `-` for standard input
    #[arg(required_unless_present = "example")]
    pub(crate) scenario: Option<PathBuf>,

    /// Run the built-in example: a leader crash, then a network partition
    #[arg(long, conflicts_with = "scenario")]
    pub(crate) example: bool,

    /// Override the scenario's random seed
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    /// Disable the safety rules that the scenario tests, and expect its invariant to fail
    #[arg(long)]
    pub(crate) without_rule: bool,

    /// Stop at this simulated time, in seconds
    ///
    /// By default the run stops when all jobs have ended, or at most 30 days plus the longest time limit after the last
    /// submission.
    #[arg(long, value_name = "SECS", value_parser = moment)]
    pub(crate) until: Option<SimTime>,

    /// Fast-forward to this simulated time using only the scheduler, then simulate the full cluster
    #[arg(long, value_name = "SECS", value_parser = moment)]
    pub(crate) from: Option<SimTime>,

    /// Compare with the same run without its last intervention
    #[arg(long, conflicts_with = "events")]
    pub(crate) baseline: bool,

    /// Print each event, and send the summary to standard error
    #[arg(long)]
    pub(crate) events: bool,

    /// Print the summary as JSON, or each event with --events
    #[arg(long)]
    pub(crate) json: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum OverrunArg {
    /// Kill the job at its time limit
    Kill,
    /// Let the job finish, and raise its time limit to its runtime
    Extend,
    /// Match pyss: plan with the longer of the two, kill the job at its limit, and round a runtime of 0 up to 1 s
    Both,
}

impl OverrunArg {
    pub(crate) const fn rule(self) -> Overrun {
        match self {
            OverrunArg::Kill => Overrun::Kill,
            OverrunArg::Extend => Overrun::Extend,
            OverrunArg::Both => Overrun::Both,
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            OverrunArg::Kill => "kill",
            OverrunArg::Extend => "extend",
            OverrunArg::Both => "both",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum SlowdownArg {
    /// max(1, (end - submit) / max(end - start, 10 s))
    Classical,
    /// (end - submit) / max(end - start, 60 s)
    SeedLab,
}

impl SlowdownArg {
    pub(crate) const fn rule(self) -> SlowdownRule {
        match self {
            SlowdownArg::Classical => SlowdownRule::CLASSICAL,
            SlowdownArg::SeedLab => SlowdownRule::SEED_LAB,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum HorizonArg {
    /// From the first submission until the last job ends
    Makespan,
    /// From the first start until the last job ends
    Running,
    /// From the first submission to the last, which excludes the time spent draining the queue
    Submissions,
    /// From time 0 until the last job ends
    FromZero,
}

impl HorizonArg {
    pub(crate) const fn horizon(self) -> Horizon {
        match self {
            HorizonArg::Makespan => Horizon::FirstSubmitToLastEnd,
            HorizonArg::Running => Horizon::FirstStartToLastEnd,
            HorizonArg::Submissions => Horizon::FirstSubmitToLastSubmit,
            HorizonArg::FromZero => Horizon::ZeroToLastEnd,
        }
    }
}

fn threshold(text: &str) -> Result<SimDuration, String> {
    let threshold = text.parse().ok().and_then(SimDuration::from_secs_f64);
    threshold.ok_or_else(|| "expected a number of seconds, such as 10".to_owned())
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
    let secs = |text: &str| text.parse().ok().and_then(SimTime::from_secs_f64);
    let point = match text.strip_prefix('+') {
        Some(text) => secs(text).map(Point::AfterFirst),
        None => secs(text).map(Point::OfTrace).or_else(|| date::seconds_of(text).map(Point::Date)),
    };
    point.ok_or_else(|| {
        "expected seconds on the trace's clock (3600), seconds after the first submission (+3600), or a date (2026-03-01T14:30)"
            .to_owned()
    })
}

fn moment(text: &str) -> Result<SimTime, String> {
    let moment = text.parse().ok().and_then(SimTime::from_secs_f64);
    moment.ok_or_else(|| "expected a simulated time in seconds, such as 86400".to_owned())
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_command_line_is_consistent() {
        crate::help::command().debug_assert();
    }
}
