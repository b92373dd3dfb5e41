//! The command line's part about experiments: many runs instead of one.

use std::path::{Path, PathBuf};

use clap::ValueEnum;
use switchyard_scheduler::Policy;

use crate::args::SlowdownArgs;
use crate::args_input::{InputArgs, MachineArgs};
use crate::args_policy::{self, PolicyChangeArgs};
use crate::experiment::axis::Axis;
use crate::experiment::list::{self, Seeds};
use crate::sweep::shard::Shard;

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct CompareArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,

    /// Policies to compare, with the baseline first
    ///
    /// Run `switchyard policies` for the names. Append +KEY=VALUE to modify a policy, as in easy+order=shortest,
    /// slurm+bf_window=2880, seed-lab+preempt=qos or easy+limits=exact. The name slurm-conf refers to the settings in
    /// --slurm-conf.
    #[arg(long, value_name = "NAME,...", value_delimiter = ',', required = true, help_heading = "Policy")]
    pub(crate) policies: Vec<String>,

    #[command(flatten)]
    pub(crate) replicates: ReplicateArgs,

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

/// Workloads of one kind, and who runs them.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Experiment")]
pub(crate) struct ReplicateArgs {
    /// Generate one workload per seed, such as 0..9 or 1,4,7
    ///
    /// Ranges include both ends. These seeds replace the one in --generate.
    #[arg(long, value_name = "SEEDS", value_parser = list::seeds)]
    pub(crate) seeds: Option<Seeds>,

    /// Split the trace into N workloads of equal job count
    ///
    /// Each one starts on an empty cluster.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=10_000), conflicts_with = "generate")]
    pub(crate) slices: Option<u32>,

    /// Number of runs in parallel [default: number of CPUs]
    #[arg(short, long, value_name = "THREADS", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
}

impl ReplicateArgs {
    pub(crate) fn threads(&self) -> usize {
        crate::experiment::pool::threads(self.jobs)
    }
}

/// Results go to standard output or to --output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct SweepArgs {
    #[command(flatten)]
    pub(crate) input: InputArgs,

    /// Parameter to vary; repeat to try every combination
    ///
    /// VALUES is a list (1440,2880), an inclusive range (60..600:60), or a mix of both. KEY is policy, order,
    /// discipline, placement, preempt (qos, partition or none), limits, load, shake, fleet, procs, nodes, cpus, gpus,
    /// site, or any parameter that --param accepts.
    #[arg(long, value_name = "KEY=VALUES", value_parser = Axis::parse, help_heading = "Experiment")]
    pub(crate) vary: Vec<Axis>,

    #[command(flatten)]
    pub(crate) replicates: ReplicateArgs,

    /// Write to this file; rerun to resume an interrupted sweep
    #[arg(short, long, value_name = "FILE.csv", help_heading = "Output")]
    pub(crate) output: Option<PathBuf>,

    /// Add a column for every metric from `replay --metrics`
    #[arg(long, help_heading = "Output")]
    pub(crate) metrics: bool,

    #[command(flatten)]
    pub(crate) spread: SpreadArgs,

    #[command(flatten)]
    pub(crate) machine: MachineArgs,

    /// Scheduling policy (see `switchyard policies`)
    #[arg(long, value_name = "NAME", value_parser = args_policy::policy, help_heading = "Policy")]
    pub(crate) policy: Option<Policy>,

    #[command(flatten)]
    pub(crate) changes: PolicyChangeArgs,

    #[command(flatten)]
    pub(crate) slowdown: SlowdownArgs,
}

impl SweepArgs {
    /// Files that `--vary` names.
    pub(crate) fn varied_files(&self) -> impl Iterator<Item = &Path> {
        let named = self.vary.iter().filter(|axis| matches!(axis.key.as_str(), "fleet" | "site"));
        // A fleet may be a name.
        named.flat_map(|axis| &axis.values).map(Path::new).filter(|path| path.exists())
    }
}

/// More than one machine.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Distributed runs")]
pub(crate) struct SpreadArgs {
    /// Run only shard I of N, counting from 1; combine the results with `switchyard merge`
    #[arg(long, value_name = "I/N", conflicts_with = "submit")]
    pub(crate) shard: Option<Shard>,

    /// Print a Slurm script or Kubernetes manifest that runs the sweep, instead of running it
    #[arg(long, value_enum, value_name = "TARGET")]
    pub(crate) submit: Option<Submit>,

    /// Number of shards [default: one per run, up to 16]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=100_000), requires = "submit")]
    pub(crate) shards: Option<u32>,

    /// Container image that includes switchyard and a shell [default: switchyard:VERSION]
    #[arg(long, value_name = "IMAGE", requires = "submit")]
    pub(crate) image: Option<String>,

    /// PersistentVolumeClaim that holds the input files and receives the results
    ///
    /// Without a claim, the results are written to the pod logs.
    #[arg(long, value_name = "NAME", requires = "submit")]
    pub(crate) claim: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Submit {
    /// A job array script for sbatch
    Slurm,
    /// A manifest for an Indexed Job (batch/v1)
    #[value(alias = "kubernetes")]
    K8s,
}

/// Results go to standard output or to --output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct MergeArgs {
    /// All files written by `sweep --shard` or `lab --shard`, in any order
    #[arg(required = true, value_name = "SHARD.csv")]
    pub(crate) shards: Vec<PathBuf>,

    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE.csv")]
    pub(crate) output: Option<PathBuf>,
}
