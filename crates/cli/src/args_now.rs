//! The command line of `switchyard now`.

use std::path::PathBuf;

use switchyard_experiment::now::{Change, ChangeKind};

use crate::args_input::SlurmArgs;

#[derive(Debug, clap::Args)]
pub(crate) struct NowArgs {
    /// Snapshot, or output of squeue, scontrol or kubectl [default: standard input]
    ///
    /// You can also add sacct output and a site file (JSON). Use `-` for standard input.
    #[arg(value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,

    /// Use the built-in example snapshot of a 32-node cluster
    #[arg(long, conflicts_with = "files")]
    pub(crate) example: bool,

    /// Show one job or job array
    #[arg(long, short, value_name = "ID")]
    pub(crate) job: Option<String>,

    /// Show one user's jobs
    #[arg(long, short, value_name = "NAME", conflicts_with = "job")]
    pub(crate) user: Option<String>,

    /// List all pending jobs instead of the first 20
    #[arg(long)]
    pub(crate) all: bool,

    /// Print all jobs as JSON, with times in the cluster's time zone
    #[arg(long)]
    pub(crate) json: bool,

    /// Print a shell script that takes a snapshot
    #[arg(long, exclusive = true)]
    pub(crate) script: bool,

    #[command(flatten, next_help_heading = "Cluster")]
    pub(crate) slurm: SlurmArgs,

    /// The cluster's UTC offset, as printed by `date +%z`, if the files don't include it
    #[arg(long, value_name = "+HHMM", value_parser = offset, allow_hyphen_values = true, help_heading = "Cluster")]
    pub(crate) utc_offset: Option<i32>,

    /// Number of simulations with sampled runtimes [default: 15, or 7 or 3 for large snapshots]
    ///
    /// One more simulation always runs every job to its time limit.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(..1000), help_heading = "Forecast")]
    pub(crate) draws: Option<u16>,

    /// Random seed for sampling runtimes
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Forecast")]
    pub(crate) seed: u64,

    /// Multiply the work budget of each simulation by N, to look further ahead on a large cluster
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=10_000), help_heading = "Forecast")]
    pub(crate) effort: u32,

    /// Skip the search for remedies, which takes most of the time
    #[arg(long, help_heading = "Forecast")]
    pub(crate) no_remedies: bool,

    #[command(flatten)]
    pub(crate) what_if: WhatIfArgs,
}

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if (simulated only; each option can be repeated)")]
pub(crate) struct WhatIfArgs {
    /// Drain these nodes, such as n[01-04,07]
    #[arg(long, value_name = "HOSTS")]
    drain: Vec<String>,

    /// Return these nodes to service, or `all` of them
    #[arg(long, value_name = "HOSTS")]
    resume: Vec<String>,

    /// Cancel these jobs, such as 4711,4712_3
    #[arg(long, value_name = "IDS")]
    cancel: Vec<String>,

    /// Hold these jobs
    #[arg(long, value_name = "IDS")]
    hold: Vec<String>,

    /// Release these held jobs
    #[arg(long, value_name = "IDS")]
    release: Vec<String>,

    /// Give these jobs the highest priority
    #[arg(long, value_name = "IDS")]
    top: Vec<String>,

    /// Change the time limit of these jobs, as in 4711=2:00:00
    #[arg(long, value_name = "IDS=TIME")]
    time_limit: Vec<String>,

    /// Move these jobs to another partition
    #[arg(long = "move", value_name = "IDS=PARTITION")]
    moved: Vec<String>,

    /// Try another policy, such as easy or slurm-conf+bf_window=2880
    ///
    /// Each policy is simulated separately, together with all other changes.
    #[arg(long, value_name = "POLICY", value_delimiter = ',')]
    policy: Vec<String>,
}

impl WhatIfArgs {
    /// The sets of changes to play.
    pub(crate) fn cases(&self) -> Vec<Vec<Change>> {
        let given = [
            (ChangeKind::Resume, &self.resume),
            (ChangeKind::Drain, &self.drain),
            (ChangeKind::Cancel, &self.cancel),
            (ChangeKind::Release, &self.release),
            (ChangeKind::Hold, &self.hold),
            (ChangeKind::Top, &self.top),
            (ChangeKind::Limit, &self.time_limit),
            (ChangeKind::Move, &self.moved),
        ];
        let changes: Vec<Change> = given
            .iter()
            .flat_map(|(kind, texts)| texts.iter().map(|text| Change(*kind, text.clone())))
            .collect();
        if self.policy.is_empty() && !changes.is_empty() {
            return vec![changes];
        }
        self.policy
            .iter()
            .map(|name| [changes.clone(), vec![Change(ChangeKind::Policy, name.clone())]].concat())
            .collect()
    }
}

fn offset(text: &str) -> Result<i32, String> {
    let digits = text.replace(':', "");
    match digits.parse::<i32>() {
        Ok(hhmm @ -1200..=1400) if digits.len() == 5 && hhmm.abs() % 100 < 60 => {
            Ok(hhmm / 100 * 3_600 + hhmm % 100 * 60)
        }
        _ => Err("expected a sign, hours and minutes, such as +0100 or -0330".to_owned()),
    }
}
