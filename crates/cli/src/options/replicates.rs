//! Options that repeat a run with several seeds or slices of a trace.

use crate::experiment::list::{self, Seeds};

/// How many workloads to run, and on how many threads.
#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Experiment")]
pub(crate) struct ReplicateArgs {
    /// Generate one workload per seed, such as 0..9 or 1,4,7
    ///
    /// Ranges include both ends. These seeds replace the one in --generate or --seed. With a trace and --failure-rate, they
    /// vary the failures.
    #[arg(long, value_name = "SEEDS", value_parser = list::seeds)]
    pub(crate) seeds: Option<Seeds>,

    /// Split the trace into N workloads with the same number of jobs
    ///
    /// Each one starts on an empty cluster.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=10_000), conflicts_with_all = ["generate", "mix"])]
    pub(crate) slices: Option<u32>,

    /// Run the same jobs N times, varying only the failures and the scheduler's random choices
    ///
    /// kube-scheduler breaks ties at random. At least 5 runs are needed to call a difference significant.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1000), conflicts_with_all = ["seeds", "slices"])]
    pub(crate) repeats: Option<u32>,

    /// Number of parallel runs [default: number of CPUs]
    #[arg(short, long, value_name = "THREADS", value_parser = clap::value_parser!(u16).range(1..))]
    pub(crate) jobs: Option<u16>,
}

impl ReplicateArgs {
    pub(crate) fn threads(&self) -> usize {
        crate::experiment::pool::threads(self.jobs)
    }
}
