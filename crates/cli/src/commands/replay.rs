//! `switchyard replay`: runs a workload under a policy, as fast as possible.

use std::path::PathBuf;

use switchyard_engine::teams::TeamResult;
use switchyard_engine::trial::Trial;
use switchyard_engine::{headline, notes};
use switchyard_inputs::options::InputArgs;
use switchyard_report::{brief, csv};
use switchyard_runs::RunRequest;
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::{Replayed, has_teams};
use switchyard_runs::resolve::SingleRun;
use switchyard_scheduler::metrics::{Metrics, MetricsOptions};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::metrics::MetricArgs;
use crate::options::settings::SettingArgs;
use crate::output::{self, Kind, Output};
use crate::session;
use crate::show::progress::with_replay_bar;
use crate::show::{self, pictures, replay_json, replay_table};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct ReplayArgs {
    /// Print the results as JSON
    ///
    /// Times are in seconds, and utilization is a fraction from 0 to 1.
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) length: show::length::LengthArgs,

    /// Write each job's submit, start and end time and its nodes to a CSV file
    ///
    /// Times are in seconds on the trace's own clock.
    #[arg(long, value_name = "FILE.csv")]
    pub(crate) starts: Option<PathBuf>,

    /// Plot pending jobs, running jobs and utilization over time (.svg or .png)
    #[arg(long, value_name = "FILE")]
    pub(crate) curves: Option<PathBuf>,

    /// Draw the schedule as a Gantt chart (.svg or .png)
    #[arg(long, value_name = "FILE")]
    pub(crate) gantt: Option<PathBuf>,

    #[command(flatten)]
    pub(crate) input: InputArgs,

    #[command(flatten)]
    pub(crate) settings: SettingArgs,

    #[command(flatten)]
    pub(crate) metric_args: MetricArgs,
}

/// The results that `replay` prints.
pub(crate) struct ReplayResults {
    pub(crate) replayed: Replayed,
    pub(crate) trial: Trial,
    /// The detailed metrics, if requested.
    pub(crate) metrics: Option<Metrics>,
    /// The comparison with the real waits, if the trace has recorded waits.
    pub(crate) recorded: Option<Check>,
}

pub(crate) fn run(args: &ReplayArgs) -> Result<Exit, Failure> {
    let starts = Output::named("--starts", args.starts.as_deref(), Kind::Schedule)?;
    let curves = Output::named("--curves", args.curves.as_deref(), Kind::Picture)?;
    let gantt = Output::named("--gantt", args.gantt.as_deref(), Kind::Picture)?;
    let outputs = [&starts, &curves, &gantt];
    output::check_distinct(&outputs)?;
    let mut session = session::new();
    let spec = args.settings.spec_for(args.input.scenario.as_deref())?;
    let mut single = SingleRun::open(RunRequest::new(spec, args.input.clone()), &Ok, &mut session)?;
    notes::before_replay(&single, &mut session);
    let (replayed, recorded) =
        with_replay_bar(single.instance.workload.jobs.len(), |tell| single.replay(tell, &mut session))?;
    let (fleet, workload, policy) = (&single.run.fleet, &single.instance.workload, &single.instance.policy);
    let run = &replayed.run;
    notes::after_replay(&single, &replayed, &mut session);
    if !run.spans.is_empty() {
        if let Some(file) = &starts {
            file.write(|out| csv::starts(out, workload.origin, run, &single.names))?;
        }
        pictures::write(curves.as_ref(), gantt.as_ref(), &single, &replayed)?;
    } else if outputs.iter().any(|file| file.is_some()) {
        show::say("No job ran, so no files were written.");
    }
    let exit = if run.spans.is_empty() || notes::given_up(replayed.stopped).is_some() {
        Exit::NoProgress
    } else {
        Exit::Ok
    };
    let slowdown = args.metric_args.slowdown.rule(single.run.request.input.generate.as_ref());
    let options = MetricsOptions { slowdown, horizon: args.metric_args.horizon.horizon(), size: None };
    let metrics = args.metric_args.metrics.then(|| replayed.metrics(fleet, &workload.jobs, options));
    let teams =
        if has_teams([policy]) { TeamResult::of_replay(&replayed, &workload.jobs) } else { Vec::new() };
    let trial = Trial { teams, ..Trial::of_replay(&replayed, slowdown) }.priced(single.run.cluster.price);
    notes::about_queues(&single, &trial, &mut session);
    let results = ReplayResults { trial, replayed, metrics, recorded };
    let page = if args.json {
        replay_json::page(args, &single, &results)
    } else if args.length.is_brief() && !args.metric_args.metrics {
        show::length::summary(brief::replay(&single, &results.trial, results.recorded.as_ref()))
    } else {
        let headline = headline::of_policy(&policy.name, std::slice::from_ref(&results.trial)).join(" ");
        let tables = show::with_headline(&headline, &replay_table::page(args, &single, &results));
        show::recorded::around(&tables, results.recorded.as_ref())
    };
    show::result(&page)?;
    Ok(exit)
}
