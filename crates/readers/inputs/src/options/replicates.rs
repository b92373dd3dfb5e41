//! Options that repeat a run with several seeds or slices of a trace.

use switchyard_settings::list::Seeds;

/// How many workloads to run, and on how many threads.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "clap", derive(clap::Args))]
#[cfg_attr(feature = "clap", command(next_help_heading = "Experiment"))]
pub struct ReplicateArgs {
    /// Generate one workload per seed, such as 0..9 or 1,4,7
    ///
    /// Ranges include both ends. These seeds replace the one in --generate or --seed. With a trace and --failure-rate, they
    /// vary the failures.
    #[cfg_attr(feature = "clap", arg(long, value_name = "SEEDS", value_parser = switchyard_settings::list::seeds))]
    pub seeds: Option<Seeds>,

    /// Split the trace or the mix into N workloads with the same number of jobs
    ///
    /// Each one starts on an empty cluster.
    #[cfg_attr(feature = "clap", arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=10_000), conflicts_with = "generate"))]
    pub slices: Option<u32>,

    /// Run the same jobs N times, varying only the failures and the scheduler's random choices
    ///
    /// kube-scheduler breaks ties at random. At least 5 runs are needed to call a difference significant.
    #[cfg_attr(feature = "clap", arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..=1000), conflicts_with_all = ["seeds", "slices"]))]
    pub repeats: Option<u32>,

    /// Number of parallel runs [default: number of CPUs]
    #[cfg_attr(feature = "clap", arg(short, long, value_name = "THREADS", value_parser = clap::value_parser!(u16).range(1..)))]
    pub jobs: Option<u16>,
}
