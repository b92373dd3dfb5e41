//! `switchyard run`: the whole simulated cluster, from a scenario file.

use std::path::{Path, PathBuf};

use switchyard_actions::baseline::{BaselineView, Difference, split_last_act};
use switchyard_engine::notes;
use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::fleet::described;
use switchyard_runs::resolve::LiveRun;
use switchyard_runs::scenario;
use switchyard_scheduler::custom::with_script_notes;
use switchyard_scheduler::{Policy, ReplayError, Waiting};
use switchyard_settings::duration;
use switchyard_sim::{Op, Scenario, ScenarioError, WorkloadSource, World};
use switchyard_traces::FileKind;

use crate::exit::Exit;
use crate::failure::Failure;
use crate::options::settings::{ForScenario, SettingArgs};
use crate::show::events::EventPrinter;
use crate::show::progress::Bar;
use crate::show::{self, run_page};
use crate::{builtin, open, session};

#[derive(Debug, clap::Args)]
#[command(
    mut_arg("seed", |arg| arg.help("Override the scenario's random seed").help_heading(None)),
    mut_arg("nodes", |arg| arg.help("Number of nodes, using the scenario's hardware or --hardware [default: from the scenario]")),
    mut_arg("failure-seed", |arg| arg.help("Same as --seed, which also seeds the failures").conflicts_with("seed")),
    mut_arg("stop-after", |arg| arg.help("Same as --until").long_help(None).conflicts_with("until")),
    mut_arg("repair", |arg| arg.long_help(None))
)]
pub(crate) struct RunArgs {
    /// Scenario file (JSON), or `-` for standard input
    #[arg(required_unless_present = "example")]
    pub(crate) scenario: Option<PathBuf>,

    /// Run the built-in example: a leader crash, then a network partition
    #[arg(long, conflicts_with = "scenario")]
    pub(crate) example: bool,

    /// Disable the safety rules that the scenario tests, and expect its invariant to fail
    #[arg(long)]
    pub(crate) without_rule: bool,

    /// Stop at this simulated time, such as 90s, 1h or 1:00:00
    ///
    /// A bare number means seconds. By default, the run stops when all jobs have ended. After the last submission, it runs for at most 30 days plus
    /// the longest time limit.
    #[arg(long, value_name = "TIME", value_parser = duration::parse_time)]
    pub(crate) until: Option<SimTime>,

    /// Fast-forward to this simulated time using only the scheduler, then simulate the full cluster
    ///
    /// A bare number means seconds.
    #[arg(long, value_name = "TIME", value_parser = duration::parse_time)]
    pub(crate) from: Option<SimTime>,

    /// Compare with the same run without its last intervention
    #[arg(long, conflicts_with = "events")]
    pub(crate) baseline: bool,

    /// Print each event, and send the summary to standard error
    #[arg(long)]
    pub(crate) events: bool,

    /// Print the summary as JSON (with --events, print each event as JSON)
    #[arg(long)]
    pub(crate) json: bool,

    #[command(flatten)]
    pub(crate) settings: SettingArgs<ForScenario>,
}

/// Events between progress bar updates.
const STEPS_PER_REPORT: u64 = 10_000;
/// About ten minutes of computing.
const MANY_TICKS: u64 = 700_000_000;
const JOBS_NAMED: usize = 5;

pub(crate) fn run(args: &RunArgs) -> Result<Exit, Failure> {
    let spec = args.settings.spec_for(args.scenario.as_deref())?;
    let path = args.scenario.as_deref().unwrap_or(Path::new(builtin::SCENARIO.name));
    let file = open::name_of(path);
    let text = if args.example { builtin::SCENARIO.text.to_owned() } else { open::data_of(path)? };
    let refused = |source: ScenarioError| Failure::invalid(path, &source);
    let parse =
        || Scenario::from_json(&text).map_err(|error| switchyard_inputs::Error::invalid(path, &error));
    let mut scenario = switchyard_inputs::open::parse_as(&file, &text, &[FileKind::Scenario], parse)?;
    if let Some(advice) = switchyard_sim::node_names::padding_warning(&text) {
        show::say(&format!("{file}: version 1 counts nodes from 0; {advice}."));
    }
    let planned = scenario.last_moment();
    if args.without_rule {
        let until = scenario.until;
        scenario = scenario.without_its_rules().ok_or_else(|| {
            Failure::Question(format!(
                "--without-rule needs a scenario with a \"without\" key, and {file} has none"
            ))
        })?;
        // A violation may not occur until the last job.
        scenario.until = until;
    }
    let LiveRun { scenario, world: first, fitted, unused, .. } =
        LiveRun::of_scenario(scenario, path, &spec, &Ok, &mut session::new())?;
    let begin = |scenario: &Scenario| {
        let (fleet, jobs) = (first.fleet().clone(), first.jobs().to_vec());
        let scenario = &Scenario { input_table: first.input_table().clone(), ..scenario.clone() };
        match args.from {
            Some(from) => World::starting_at(scenario, fleet, jobs, from),
            None => World::new(scenario, fleet, jobs),
        }
    };
    let until = args.until.or(spec.stop_after.map(|length| SimTime::ZERO + length)).or(scenario.until);
    if until.is_some_and(|until| args.from > Some(until)) {
        show::say("--from is after the end of the run; use a later --until.");
        return Ok(Exit::Usage);
    }
    let mut world = if args.from.is_some() { begin(&scenario).map_err(refused)? } else { first.clone() };
    let machines = described(world.fleet());
    match &scenario.fleet {
        None => {
            show::say(&format!(
                "No cluster was specified, so its size is a guess from the jobs: {machines}."
            ));
        }
        Some(_) if matches!(scenario.workload, WorkloadSource::Trace { .. }) => {
            show::say(&format!("Scaled to {machines}: {fitted}"));
        }
        Some(_) => {}
    }
    say_what_differs(&scenario, &world);
    let mut told = 0;
    let mut events = args.events.then(|| EventPrinter::new(args.json));
    // Hide the progress bar when printing events, or the two would interleave.
    let bar = events.is_none().then(|| Bar::new("jobs ended", world.jobs().len() as u64));
    let mut watch = |world: &World| {
        if world.steps().is_multiple_of(STEPS_PER_REPORT) {
            bar.iter().for_each(|bar| bar.at(world.counts().finished.into()));
            tell(world, &mut told);
        }
        events.as_mut().map_or(Ok(()), |events| events.print_new(world))
    };
    let is_harm = scenario::expects_harm(&scenario);
    let (result, script_notes) = with_script_notes(|| match until {
        Some(until) => scenario::run_until(&mut world, until, &mut watch),
        None => scenario::run_to_end(&mut world, planned, is_harm, &mut watch),
    });
    result?;
    bar.into_iter().for_each(Bar::clear);
    script_notes.iter().for_each(|note| show::say(note));
    tell(&world, &mut told);
    let baseline = if args.baseline { baseline(&scenario, &world, &begin).map_err(refused)? } else { None };
    if args.events {
        show::say(&run_page::table(&scenario, &world));
    } else if args.json {
        show::result(&run_page::json(&scenario, &world, baseline.as_ref(), &unused))?;
    } else {
        let beside = baseline.as_ref().map(run_page::baseline_table).unwrap_or_default();
        show::result(&(run_page::table(&scenario, &world) + &beside))?;
    }
    for (at, refusal) in world.left_out() {
        show::say(&format!("{at}: skipped an intervention: {refusal}"));
    }
    say_why_pending(&world);
    if let Some(error) = world.script_error() {
        // The script's output has been shown already.
        let mut error = error.clone();
        error.printed.clear();
        return Err(ReplayError::Custom(error).into());
    }
    let unmet = world.unmet();
    for unmet in &unmet {
        show::say(&format!("{}: expected that {}; {}.", unmet.at, unmet.expected, unmet.seen));
    }
    if !run_page::broke_as_expected(&scenario, &world) {
        return Ok(Exit::Violation);
    }
    if !unmet.is_empty() {
        return Ok(Exit::Unmet);
    }
    let is_hopeless = !world.never_starting().is_empty() && world.attempts().is_empty();
    if is_hopeless && until.is_none() && scenario.expect.is_empty() {
        return Ok(Exit::NoProgress);
    }
    if until.is_none() && !world.is_done() && !is_harm {
        let now = world.now();
        let unsubmitted = world.login().asked().any(|op| matches!(op, Op::Submit(_)));
        let jobs_left = unsubmitted || world.counts().pending + world.counts().running > 0;
        let left =
            if jobs_left { "some jobs have not finished" } else { "an operator request is still unanswered" };
        show::say(&format!(
            "Stopped at {now} because the simulation stalled: {left}. Use --until to keep running."
        ));
        return Ok(Exit::NoProgress);
    }
    Ok(Exit::Ok)
}

/// Warns before a run that differs from its replay, or that would take very long.
fn say_what_differs(scenario: &Scenario, world: &World) {
    if Policy::named(&scenario.policy).is_ok_and(|policy| policy.discipline.is_per_pod()) {
        show::say(notes::WHOLE_JOBS);
    }
    let last = world.jobs().iter().map(|job| job.spec.submit).max().unwrap_or_default();
    let ticks = (last.since(world.now()).as_micros() + 3_600_000_000) / scenario.timing.tick_micros;
    if ticks > MANY_TICKS {
        show::say(&format!(
            "This run may take very long, because each replica ticks every {} until the last job arrives at {last}. \
             Raise timing.tick_micros, or use --from or replay.",
            SimDuration::from_micros(scenario.timing.tick_micros)
        ));
    }
}

/// Names the jobs that can't start without an operator.
fn say_why_pending(world: &World) {
    let stuck = world.never_starting();
    for Waiting { job, reason, .. } in stuck.iter().take(JOBS_NAMED) {
        show::say(&format!("Job {} stays pending. {reason} {}", world.names().job(*job), reason.evidence()));
    }
    if stuck.len() > JOBS_NAMED {
        show::say(&format!("{} more jobs can't start either.", stuck.len() - JOBS_NAMED));
    }
}

/// Compares the run with the same run without its last action, if it has one.
fn baseline(
    scenario: &Scenario,
    world: &World,
    begin: &dyn Fn(&Scenario) -> Result<World, ScenarioError>,
) -> Result<Option<BaselineView>, ScenarioError> {
    let (earlier, act) = split_last_act(world.interventions());
    let Some(since) = act.first().map(|first| first.at) else {
        show::say("There is no baseline, because this run had no interventions.");
        return Ok(None);
    };
    let mut without = begin(&Scenario { interventions: earlier.to_vec(), ..scenario.clone() })?;
    without.run_until(world.now(), u64::MAX);
    Ok(Some(
        BaselineView::of(
            world.fleet(),
            world.names(),
            act,
            Difference::of(world, &without, since).into(),
            false,
        )
        .priced(world.price()),
    ))
}

/// Prints the invariant violations since the last call.
fn tell(world: &World, told: &mut usize) {
    for broke in world.violations().iter().skip(*told) {
        show::say(&format!("{}: {}: {}", broke.at, broke.invariant.violation(), broke.seen));
    }
    *told = world.violations().len();
}
