//! `switchyard now`: forecasts from a snapshot of a real cluster.

mod backtest;

use std::io::IsTerminal;
use std::path::PathBuf;
use std::sync::Arc;

use switchyard_engine::snapshot;
use switchyard_engine::snapshot::{WhatIfArgs, find_job, offset};
use switchyard_forecast::{Answer, Forecaster, LiveCluster, Question, Step};
use switchyard_inputs::options::SlurmArgs;
use switchyard_model::Price;
use switchyard_settings::PolicySpec;
use switchyard_site::snapshot::SCRIPT;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::show::progress::Runs;
use crate::show::{self, now_page};
use crate::{builtin, session};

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

    /// Price of a GPU-hour in dollars, to show the cost of work that a what-if loses to preemption
    #[arg(
        long,
        value_name = "DOLLARS",
        allow_negative_numbers = true,
        conflicts_with = "backtest",
        help_heading = "Forecast"
    )]
    pub(crate) price: Option<Price>,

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

/// Maximum number of jobs listed without `--all`.
const LISTED: usize = 20;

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
    if args.json {
        let answer = answer(&mut forecaster, &question)?;
        show::result(&show::json(&snapshot::json::forecast(&live, &question, &answer)))?;
        return Ok(Exit::Ok);
    }
    // Each remedy repeats all the runs, so the forecast is printed before they are tried.
    let first = answer(&mut forecaster, &Question { remedies: false, ..question.clone() })?;
    show::result(&now_page::forecast(&live, &first))?;
    let rest = now_page::remedies_and_assumptions(&live, &answer(&mut forecaster, &question)?);
    if !rest.is_empty() {
        show::result(&format!("\n{rest}"))?;
    }
    Ok(Exit::Ok)
}

/// Plays the runs that a question needs, and shows their progress.
fn answer(forecaster: &mut Forecaster, question: &Question) -> Result<Answer, Failure> {
    let mut bar = (0, Runs::new(0));
    loop {
        match forecaster.step(question)? {
            Step::Working(done, runs) => {
                if bar.0 != runs {
                    let left = Runs::new(runs.saturating_sub(done) + 1);
                    std::mem::replace(&mut bar, (runs, left)).1.clear();
                }
                bar.1.tick();
            }
            Step::Done(answer) => {
                bar.1.clear();
                return Ok(*answer);
            }
        }
    }
}

fn read(args: &NowArgs) -> Result<LiveCluster, Failure> {
    if args.files.is_empty() && !args.example && std::io::stdin().is_terminal() {
        let remedy = "no snapshot given; use --example to try the built-in one, or --script to print a script that takes one";
        return Err(Failure::Question(remedy.to_owned()));
    }
    let session = session::new();
    let files = match &args.files[..] {
        [] if args.example => {
            vec![switchyard_traces::Document::new(builtin::SNAPSHOT.name, builtin::SNAPSHOT.text.into())]
        }
        [] => snapshot::files_at(&[PathBuf::from("-")], &session)?,
        paths => snapshot::files_at(paths, &session)?,
    };
    Ok(snapshot::read_files(&args.files, files, &args.slurm, args.utc_offset, &session)?)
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
    // The parser of the other commands has advice for a name that is unknown.
    for policy in &args.what_if.policy {
        if !policy.contains(['=', '+']) && *policy != live.policy_name() {
            policy.parse::<PolicySpec>().map_err(|problem| format!("--policy: {problem}"))?;
        }
    }
    let what_ifs = args.what_if.checked_cases(live)?;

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
        price: args.price,
    })
}
