//! The subcommands. Each has one file, with its arguments and what it does.
//!
//! # Adding a subcommand
//!
//! Add its file to this folder, and its variant to this file. Dispatch it in `crates/cli/src/main.rs`, and give it
//! examples in `crates/cli/src/help/examples.rs`. Add it to a group in `crates/cli/src/help/mod.rs`, and if `-h` doesn't
//! fit on one screen, list its common options there. Its output goes in `crates/cli/src/show/`. Describe its JSON in
//! `docs/output.schema.json`, above `replay`, because everything from there on is overwritten. Or derive `JsonSchema`
//! for its struct and list it last in `crates/cli/src/reference/json.rs`, which generates a definition from the doc
//! comments. Then regenerate the manual's tables.

use clap::{Parser, Subcommand};

pub(crate) mod check;
pub(crate) mod compare;
pub(crate) mod completions;
pub(crate) mod convert;
pub(crate) mod explain;
pub(crate) mod figure;
pub(crate) mod generate;
pub(crate) mod incident;
pub(crate) mod inspect;
pub(crate) mod lab;
pub(crate) mod man;
pub(crate) mod mcp;
pub(crate) mod merge;
pub(crate) mod now;
pub(crate) mod pods;
pub(crate) mod policies;
pub(crate) mod replay;
pub(crate) mod run;
pub(crate) mod sweep;

/// Simulate a GPU cluster and its scheduler, Slurm or Kubernetes
#[derive(Debug, Parser)]
#[command(name = "switchyard", version = switchyard_engine::VERSION)]
pub(crate) struct Args {
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// The usage line for `explain`, in natural order: job, workload, time.
const EXPLAIN_USAGE: &str =
    "switchyard explain <JOB> <TRACE|--generate <SPEC>|--mix <NAME>> [--at <TIME>] [OPTIONS]";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Replay a workload under one scheduling policy
    ///
    /// Only the scheduler is simulated: there is no control plane, but nodes can fail.
    Replay(replay::ReplayArgs),
    /// Explain why a job is pending, running or finished, in a replay or a snapshot
    #[command(override_usage = EXPLAIN_USAGE)]
    Explain(explain::ExplainArgs),
    /// Forecast job start times from a snapshot of a real cluster
    ///
    /// Shows why each job is pending, when it is likely to start, which users wait longest, and what would help.
    Now(now::NowArgs),
    /// Compare scheduling policies on the same workloads
    ///
    /// Reports means, standard deviations, and paired differences with confidence intervals. The jobs can come from
    /// Slurm or from Kubernetes.
    Compare(compare::CompareArgs),
    /// Run a parameter sweep and write one CSV row per run
    Sweep(sweep::SweepArgs),
    /// Merge the shards of a sweep into one table
    Merge(merge::MergeArgs),
    /// List the scheduling policies, their components, and the built-in clusters
    Policies,
    /// Run a scenario with the full cluster simulation, including faults
    ///
    /// Prints a summary and the digest of the run. The same scenario and seed always give the same digest.
    Run(run::RunArgs),
    /// Run randomized fault injection and check every invariant
    Check(check::CheckArgs),
    /// Run one of the web page's labs, collect its metrics, or check student submissions
    Lab(lab::LabArgs),
    /// Investigate simulated incidents, or benchmark an agent on them
    Incident(incident::IncidentArgs),
    /// Serve a read-only simulated cluster over the Model Context Protocol
    Mcp(mcp::McpArgs),
    /// Summarize a trace, a slurm.conf, a hardware preset or another input file
    Inspect(inspect::InspectArgs),
    /// Convert a job trace to another format
    Convert(convert::ConvertArgs),
    /// Generate a synthetic workload
    Generate(generate::GenerateArgs),
    /// Place GPU-sharing pods on nodes and measure fragmentation
    Pods(pods::PodsArgs),
    /// Draw the figures of an article as static SVG or PNG files
    Figure(figure::FigureArgs),
    /// Print a shell completion script
    Completions(completions::CompletionsArgs),
    /// Generate man pages
    Man(man::ManArgs),
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_command_line_is_consistent() {
        crate::help::command().debug_assert();
    }
}
