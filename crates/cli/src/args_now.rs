//! The command line of `switchyard now`.

use std::path::PathBuf;

use switchyard_experiment::now::{Change, ChangeKind};

use crate::args_input::SlurmArgs;

pub(crate) const EXAMPLES: &str = "\
Examples:
  switchyard now --script > switchyard-snapshot.sh
  switchyard now snapshot.txt --job 4711
  switchyard now snapshot.txt --drain 'gpu[01-04]'
  switchyard now snapshot.txt --policy easy --policy slurm-conf+bf_window=2880

On the cluster, `sh switchyard-snapshot.sh snapshot.txt` writes the snapshot.

";

#[derive(Debug, clap::Args)]
pub(crate) struct NowArgs {
    /// A snapshot, or the output of squeue, scontrol or kubectl; also a sacct dump and a site in JSON. - is standard input, and the default
    #[arg(value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,

    /// Tell about this job or array
    #[arg(long, short, value_name = "ID")]
    pub(crate) job: Option<String>,

    /// Tell about this user's jobs
    #[arg(long, short, value_name = "NAME", conflicts_with = "job")]
    pub(crate) user: Option<String>,

    /// List all waiting jobs, not the first 20
    #[arg(long)]
    pub(crate) all: bool,

    /// Print one JSON object with all jobs; times are local
    #[arg(long)]
    pub(crate) json: bool,

    /// Print the shell script that writes a snapshot
    #[arg(long, exclusive = true)]
    pub(crate) script: bool,

    #[command(flatten)]
    pub(crate) slurm: SlurmArgs,

    /// The cluster's time zone where the files don't tell it, as `date +%z` prints it
    #[arg(long, value_name = "+HHMM", value_parser = offset, allow_hyphen_values = true)]
    pub(crate) utc_offset: Option<i32>,

    /// How many draws of runtimes are played beside the run by the limits [default: 15; 7 or 3 for large snapshots]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(..1000))]
    pub(crate) draws: Option<u16>,

    /// The seed of the draws
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub(crate) seed: u64,

    /// Let each run take N times the usual work, to look further ahead on a large cluster
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=10_000))]
    pub(crate) effort: u32,

    /// Don't try what would help, which takes most of the time
    #[arg(long)]
    pub(crate) no_remedies: bool,

    #[command(flatten)]
    pub(crate) what_if: WhatIfArgs,
}

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if (each may be repeated; the real cluster is not touched)")]
pub(crate) struct WhatIfArgs {
    /// These nodes take no new jobs, as in n[01-04,07]
    #[arg(long, value_name = "HOSTS")]
    drain: Vec<String>,

    /// These nodes, or all, are back in service
    #[arg(long, value_name = "HOSTS")]
    resume: Vec<String>,

    /// These jobs are cancelled, as in 4711,4712_3
    #[arg(long, value_name = "IDS")]
    cancel: Vec<String>,

    /// These jobs are held
    #[arg(long, value_name = "IDS")]
    hold: Vec<String>,

    /// These jobs are released
    #[arg(long, value_name = "IDS")]
    release: Vec<String>,

    /// These jobs get the highest priority
    #[arg(long, value_name = "IDS")]
    top: Vec<String>,

    /// These jobs get another time limit, as in 4711=2:00:00
    #[arg(long, value_name = "IDS=TIME")]
    time_limit: Vec<String>,

    /// These jobs go to another partition
    #[arg(long = "move", value_name = "IDS=PARTITION")]
    moved: Vec<String>,

    /// Another policy, as in easy or slurm-conf+bf_window=2880; each is played by itself, with all other changes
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
        _ => Err("write a sign, hours and minutes, as in +0100 or -0330".to_owned()),
    }
}
