//! The command line of `switchyard lab`.

use std::path::PathBuf;

use switchyard_experiment::lab::configuration::NAMES;
use switchyard_workload::Recipe;

use crate::args_formats::FormatArgs;
use crate::lab::lesson::LessonArgs;
use crate::sweep::shard::Shard;
use crate::{args_pods, exit, show};

const CHANGES: &str = "\
Changes follow a name, as in K0+gangs=wait+speed=60:
  K0…  gangs=wait (pods wait for the rest of their job, as in training),
       queue=1.32, preempt=never, speed=N (a compressed replay), attempt=MS
  S0   policy=NAME (see switchyard policies), limits=MODEL (as in padded:3)
  D-…  queue=none (every pod is tried in every pass), draws=every-tick

Examples:
  switchyard lab
  The 800 jobs of k8s-gpu-scheduler-lab on its 140 GPUs, all configurations.

  kubectl get nodes,pods -A -o json > cluster.json
  switchyard lab cluster.json --configs K0,K0-pack,S0 --html report.html
  Your pods on your nodes. Give several dumps if finished pods get deleted.

  switchyard lab openb_pod_list_default.csv openb_node_list_gpu_node.csv \\
      --demand 1.3 --configs K0,K0-pack

  switchyard lab traces/labs/backfill.json --press Later. --press '30 min'
  switchyard lab traces/labs/leader-lost.json --seeds 100 \\
      --measure elected:since_act
  A lab file of the page: its steps, or a figure over many seeds.

";

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct LabArgs {
    /// What kubectl get nodes,pods -A -o json prints; openb's pods and nodes; a trace of jobs; a fleet; the table of --output; or a lab file. `-` is standard input
    #[arg(value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,

    /// The configurations (see below); the others are compared with the first [default: all]
    #[arg(long, value_name = "NAME,NAME", value_delimiter = ',')]
    pub(crate) configs: Vec<String>,

    /// Your own KubeSchedulerConfiguration (YAML), which runs as K0-own: the profile that most pods name
    #[arg(long, value_name = "FILE")]
    pub(crate) scheduler_config: Option<PathBuf>,

    /// How often each runs, with other random choices; a verdict needs 5
    #[arg(long, value_name = "N", default_value_t = 10, value_parser = clap::value_parser!(u32).range(1..=1000))]
    pub(crate) repeats: u32,

    /// Of the random choices
    #[arg(long, default_value_t = 0)]
    pub(crate) seed: u64,

    /// Generate the jobs, as switchyard generate does [default without jobs in a file: k8s-lab:800:0]
    #[arg(long, value_name = "NAME:JOBS:SEED[:GAP]")]
    pub(crate) generate: Option<Recipe>,

    /// Other machines than those of the files: yard, seed-lab, k8s-lab, k8s-lab-homogeneous, or a file with a fleet
    #[arg(long, value_name = "NAME|FILE")]
    pub(crate) fleet: Option<PathBuf>,

    /// Bring openb's pods to this multiple of the GPUs, and create them all at once in random order
    #[arg(long, value_name = "TIMES", value_parser = args_pods::demand)]
    pub(crate) demand: Option<f64>,

    /// Keep only the jobs of the last N days of the trace
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    pub(crate) last_days: Option<u32>,

    /// Print one JSON object instead of tables
    #[arg(long)]
    pub(crate) json: bool,

    /// Write a report that needs no network
    #[arg(long, value_name = "FILE.html")]
    pub(crate) html: Option<PathBuf>,

    /// Write a row for each run to this file; an interrupted comparison goes on there
    #[arg(short, long, value_name = "FILE.csv")]
    pub(crate) output: Option<PathBuf>,

    /// Run the I-th of N parts only; `switchyard merge` puts the tables together, and `switchyard lab TABLE` reports
    #[arg(long, value_name = "I/N", conflicts_with_all = ["json", "html"])]
    pub(crate) shard: Option<Shard>,

    /// So many runs at a time [default: as many as there are cores]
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

pub(crate) fn after_help() -> String {
    let rows = NAMES.map(|(name, about)| (name, vec![about]));
    format!("Configurations:\n{}\n\n{CHANGES}{}", show::entries(&rows, show::WIDTH).trim_end(), exit::HELP)
}
