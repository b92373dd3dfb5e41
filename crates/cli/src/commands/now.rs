//! `switchyard now`: a snapshot of a real cluster, played forward.

mod backtest;

use std::io::IsTerminal;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::SystemTime;

use switchyard_experiment::site_files::{SiteFiles, is_site_file, policy_of};
use switchyard_forecast::{Change, ChangeKind, Forecaster, LiveCluster, Question, Step};
use switchyard_model::JobId;
use switchyard_workload::snapshot::{SCRIPT, SnapshotOptions, part_of};
use switchyard_workload::{FileKind, kind_of, text_of};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::input::SlurmArgs;
use crate::show::progress::Bar;
use crate::show::{self, now_json, now_page};
use crate::{builtin, conf, open};

#[derive(Debug, clap::Args)]
pub(crate) struct NowArgs {
    /// Snapshot, or output of squeue, scontrol or kubectl [default: standard input]
    ///
    /// You can also add sacct output and a site file (JSON), or Kubernetes manifests and a scheduler's ConfigMap. Use `-` for standard input.
    #[arg(value_name = "FILE")]
    pub(crate) files: Vec<PathBuf>,

    /// Use the built-in example snapshot of a 32-node cluster
    #[arg(long, conflicts_with = "files")]
    pub(crate) example: bool,

    /// Show one job or job array
    #[arg(long, short, value_name = "ID")]
    pub(crate) job: Option<String>,

    /// Show one user's jobs, or the jobs in one Kueue, Volcano or KAI queue
    #[arg(long, short, visible_alias = "queue", value_name = "NAME", conflicts_with = "job")]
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

    /// Number of simulations with sampled runtimes [default: 15, or fewer for large snapshots]
    ///
    /// One more simulation always runs every job to its time limit.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(..1000), help_heading = "Forecast")]
    pub(crate) draws: Option<u16>,

    /// Random seed for sampling runtimes
    #[arg(long, value_name = "N", default_value_t = 0, help_heading = "Forecast")]
    pub(crate) seed: u64,

    /// Multiply the work budget of each simulation by N, for a more accurate forecast on a large cluster
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=10_000), help_heading = "Forecast")]
    pub(crate) effort: u32,

    /// Skip the search for remedies, which is the slowest step
    #[arg(long, help_heading = "Forecast")]
    pub(crate) no_remedies: bool,

    /// Measure forecast accuracy against this job history (sacct output with submit and start times)
    ///
    /// Rebuilds the queue at many points in the past, forecasts every pending job, and compares the forecasts with the actual start times. Each FILE
    /// is then a slurm.conf or a site file.
    #[arg(long, value_name = "HISTORY", help_heading = "Backtest", conflicts_with_all = ["example", "job", "user", "all", "utc_offset", "WhatIfArgs"])]
    pub(crate) backtest: Option<PathBuf>,

    /// Number of past points in time to forecast from
    #[arg(long, value_name = "N", default_value_t = 100, requires = "backtest", value_parser = clap::value_parser!(u16).range(1..=10_000), help_heading = "Backtest")]
    pub(crate) moments: u16,

    #[command(flatten)]
    pub(crate) what_if: WhatIfArgs,
}

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "What if (simulated only; each option can be repeated)")]
pub(crate) struct WhatIfArgs {
    /// Drain these nodes, such as n[01-04,07]
    #[arg(long, value_name = "HOSTS")]
    drain: Vec<String>,

    /// Return these nodes to service (use `all` for every node)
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

    /// Change the time limit of these jobs, as in 4711=2h or 4711=2:00:00
    ///
    /// As in Slurm, a bare number means minutes.
    #[arg(long, value_name = "IDS=TIME")]
    time_limit: Vec<String>,

    /// Move these jobs to another partition
    #[arg(long = "move", value_name = "IDS=PARTITION")]
    moved: Vec<String>,

    /// Turn reclaim on or off in every Kueue, Volcano or KAI queue, and show what that costs each team
    #[arg(long, value_name = "on|off")]
    reclaim: Vec<String>,

    /// Try another policy, such as easy, kai or slurm-conf+bf_window=2880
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
            (ChangeKind::Reclaim, &self.reclaim),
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

/// So many jobs are listed without `--all`.
const LISTED: usize = 20;
/// A file is recognized by this much of its beginning.
const HEAD_BYTES: usize = 1 << 18;

pub(crate) fn run(args: &NowArgs) -> Result<Exit, Failure> {
    if args.script {
        show::result(SCRIPT.trim_end())?;
        return Ok(Exit::Ok);
    }
    if let Some(history) = &args.backtest {
        return backtest::run(args, history);
    }
    let live = Arc::new(read(args)?);
    let question = question(args, &live).map_err(Failure::Question)?;
    let mut forecaster = Forecaster::new(Arc::clone(&live))?;
    let mut bar = (0, Bar::new("runs", 0));
    let answer = loop {
        match forecaster.step(&question)? {
            Step::Working(done, runs) => {
                if bar.0 != runs {
                    std::mem::replace(&mut bar, (runs, Bar::new("runs", runs as u64))).1.clear();
                }
                bar.1.at(done as u64);
            }
            Step::Done(answer) => break answer,
        }
    };
    bar.1.clear();
    show::result(&if args.json {
        now_json::page(&live, &question, &answer)
    } else {
        now_page::page(&live, &answer)
    })?;
    Ok(Exit::Ok)
}

fn read(args: &NowArgs) -> Result<LiveCluster, Failure> {
    if args.files.is_empty() && !args.example && std::io::stdin().is_terminal() {
        let remedy = "no snapshot given; use --example to try the built-in one, or --script to print a script that takes one";
        return Err(Failure::Question(remedy.to_owned()));
    }
    let files = match &args.files[..] {
        [] if args.example => vec![(builtin::SNAPSHOT.name.to_owned(), builtin::SNAPSHOT.text.into())],
        [] => files_at(&[PathBuf::from("-")])?,
        paths => files_at(paths)?,
    };
    read_files(&args.files, files, &args.slurm, args.utc_offset)
}

/// The name and content of each file.
pub(super) fn files_at(paths: &[PathBuf]) -> Result<Vec<(String, Vec<u8>)>, Failure> {
    paths.iter().map(|path| Ok((open::name_of(path), open::bytes_of(path)?))).collect()
}

/// Whether a file is a snapshot, a dump, or part of one.
pub(super) fn is_snapshot(name: &str, bytes: &[u8]) -> bool {
    let head = text_of(name, bytes.get(..HEAD_BYTES).unwrap_or(bytes)).or_else(|_| text_of(name, bytes));
    head.is_ok_and(|head| part_of(&head).is_some())
}

/// Reads a cluster from `files`, which were found at `paths` unless they are built in or piped.
pub(super) fn read_files(
    paths: &[PathBuf],
    mut files: Vec<(String, Vec<u8>)>,
    slurm: &SlurmArgs,
    utc_offset: Option<i32>,
) -> Result<LiveCluster, Failure> {
    let given = given_conf(slurm, paths, &mut files)?;
    let mut options = SnapshotOptions::default();
    let written =
        paths.first().and_then(|path| path.metadata().ok()?.modified().ok()).unwrap_or_else(SystemTime::now);
    options.written = written.duration_since(SystemTime::UNIX_EPOCH).ok().map(|since| since.as_secs());
    options.utc_offset = utc_offset;
    let files: Vec<(&str, &[u8])> = files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])).collect();
    Ok(LiveCluster::read_with(&files, given, options)?)
}

/// The `slurm.conf` of `--slurm-conf`, or else the one among the files.
fn given_conf(
    slurm: &SlurmArgs,
    paths: &[PathBuf],
    files: &mut Vec<(String, Vec<u8>)>,
) -> Result<SiteFiles, Failure> {
    let mut given = SiteFiles::default();
    if let Some(path) = slurm.slurm_conf.as_ref().or_else(|| take_conf(paths, files)) {
        let conf = conf::of_text(path, &open::text_of(path)?, slurm)?;
        let (policy, mut notes) = policy_of(&conf)?;
        notes.extend(conf.notes().iter().map(ToString::to_string));
        given = SiteFiles { fleet: conf.fleet(), conf: Some(conf), policy: Some(policy), notes, ..given };
    }
    Ok(given)
}

/// Takes a `slurm.conf` out of the files, to be read with what lies around it on the disk. With parts of it that are given
/// from elsewhere it stays, and they are read as a set.
fn take_conf<'a>(paths: &'a [PathBuf], files: &mut Vec<(String, Vec<u8>)>) -> Option<&'a PathBuf> {
    let is_conf = |place: &usize| {
        let (name, bytes) = &files[*place];
        text_of(name, bytes.get(..HEAD_BYTES).unwrap_or(bytes)).is_ok_and(|head| {
            part_of(&head).is_none() && !head.trim_start().starts_with('{') && is_site_file(name, &head)
        })
    };
    let confs: Vec<usize> = (0..paths.len()).filter(is_conf).collect();
    let (beside, mains): (Vec<usize>, Vec<usize>) =
        confs.iter().partition(|place| matches!(&*files[**place].0, "gres.conf" | "topology.conf"));
    let [main] = mains[..] else { return None };
    let (path, (name, bytes)) = (&paths[main], &files[main]);
    let is_main = name == "slurm.conf" || matches!(kind_of(name, bytes), Ok(FileKind::SlurmConf));
    if !is_main || !path.is_file() || beside.iter().any(|place| paths[*place].parent() != path.parent()) {
        return None;
    }
    for place in confs.into_iter().rev() {
        files.remove(place);
    }
    Some(path)
}

/// The jobs that an ID or a name stands for. There is at least one.
pub(super) fn find_job(live: &LiveCluster, id: &str) -> Result<Vec<JobId>, String> {
    let found = live.find(id);
    if found.is_empty() {
        return Err(format!(
            "job {id} not found in {}; use the ID that {} shows",
            live.name,
            live.list_command()
        ));
    }
    Ok(found)
}

fn question(args: &NowArgs, live: &LiveCluster) -> Result<Question, String> {
    let asked = args.job.as_ref().map(|id| find_job(live, id)).transpose()?.unwrap_or_default();
    if let Some(user) =
        args.user.as_ref().filter(|user| live.jobs.iter().all(|job| *job.spec.user != ***user))
    {
        return Err(format!(
            "no jobs found for user {user} in {}; use --all to list every pending job",
            live.name
        ));
    }
    let what_ifs = args.what_if.cases();
    for change in what_ifs.iter().flatten() {
        change.check(live).map_err(|error| format!("{}: {error}", change.0.flag()))?;
    }

    Ok(Question {
        find: args.job.clone().or_else(|| args.user.clone()).unwrap_or_default(),
        job: None,
        only: asked.first().copied().filter(|_| asked.len() == 1 && what_ifs.is_empty() && !args.json),
        what_ifs,
        remedies: !args.no_remedies,
        rows: if args.all || args.json { usize::MAX } else { LISTED },
        seed: args.seed,
        draws: args.draws.map(usize::from),
        effort: args.effort,
    })
}
