//! The command line of `switchyard lab`.

use std::path::PathBuf;

use switchyard_workload::Recipe;

use crate::args_formats::FormatArgs;
use crate::args_pods;
use crate::lab::lesson::LessonArgs;
use crate::sweep::shard::Shard;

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
    #[arg(long, value_name = "FACTOR", value_parser = args_pods::demand, help_heading = "Workload")]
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
