//! `switchyard run`: the whole simulated cluster, from a scenario file.

use std::path::Path;

use switchyard_model::{SimDuration, SimTime};
use switchyard_sim::{Op, Scenario, WorkloadSource, World};
use switchyard_workload::{ReadOptions, Workload};

use crate::args::RunArgs;
use crate::exit::Exit;
use crate::failure::Failure;
use crate::fleet::described;
use crate::open;
use crate::show::{self, events::EventPrinter, progress::Bar, run_page};

/// Without `--until`, a run ends this long (and the longest time limit) after the last submission at the latest: a job that
/// fits nowhere would keep it alive for ever.
const PATIENCE: SimDuration = SimDuration::from_secs(30 * 86_400);
/// When no job has come, started or ended for so long (and the longest time limit), none will.
const STANDSTILL: SimDuration = SimDuration::from_secs(86_400);
/// The bar moves after so many events.
const STEPS_PER_REPORT: u64 = 10_000;

pub(crate) fn run(args: &RunArgs) -> Result<Exit, Failure> {
    let file = open::name_of(&args.scenario);
    let text = String::from_utf8_lossy(&open::bytes_of(&args.scenario)?).into_owned();
    let refused = |source| Failure::Scenario { file: file.clone(), source };
    let mut scenario = Scenario::from_json(&text).map_err(refused)?;
    let planned = scenario.last_moment();
    if args.without_rule {
        let until = scenario.until;
        scenario = scenario.without_its_rules().ok_or_else(|| Failure::NoRule { file: file.clone() })?;
        // Harm may come late: with the last job.
        scenario.until = until;
    }
    scenario.seed = args.seed.unwrap_or(scenario.seed);
    let trace = trace_of(&scenario, &args.scenario)?;
    let (mut world, fitted) = World::from_scenario(&scenario, trace).map_err(refused)?;
    let machines = described(world.fleet());
    match &scenario.fleet {
        None => show::say(&format!("The fleet is derived from the workload: {machines}.")),
        Some(_) if matches!(scenario.workload, WorkloadSource::Trace { .. }) => {
            show::say(&format!("Fitted to {machines}: {fitted}"));
        }
        Some(_) => {}
    }
    let until = args.until.or(scenario.until);
    let mut told = 0;
    let mut events = args.events.then(|| EventPrinter::new(args.json));
    // Where a rule is broken on purpose, jobs that never end may be part of the harm that was expected.
    let is_harm = !scenario.broken.is_empty() && !scenario.expect.is_empty();
    advance(&mut world, until, planned, &mut told, &mut events)?;
    if until.is_none() {
        let (was_done, end) = (world.is_done(), planned.max(world.now()));
        while world.next_at().is_some_and(|at| at <= end) {
            step(&mut world, &mut events)?;
        }
        world.run_until(end, u64::MAX);
        if was_done && !is_harm {
            // The last interventions may be requests that are still on their way.
            advance(&mut world, None, planned, &mut told, &mut events)?;
        }
    }
    tell(&world, &mut told);
    if args.events {
        show::say(&run_page::table(&scenario, &world));
    } else if args.json {
        show::result(&run_page::json(&scenario, &world))?;
    } else {
        show::result(&run_page::table(&scenario, &world))?;
    }
    for (at, refusal) in world.left_out() {
        show::say(&format!("{at}: an intervention is left out: {refusal}"));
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
    if until.is_none() && !world.is_done() && !is_harm {
        let now = world.now();
        let unsubmitted = world.login().asked().any(|op| matches!(op, Op::Submit(_)));
        let jobs_left = unsubmitted || world.counts().pending + world.counts().running > 0;
        let left = if jobs_left { "jobs are left" } else { "a request of the operator has no answer" };
        show::say(&format!("Stopped at {now}: {left}, and nothing moves; give --until to run on."));
        return Ok(Exit::NoProgress);
    }
    Ok(Exit::Ok)
}

/// The trace that the scenario names, if it names one.
fn trace_of(scenario: &Scenario, path: &Path) -> Result<Option<Workload>, Failure> {
    let WorkloadSource::Trace { file, .. } = &scenario.workload else { return Ok(None) };
    let path = path.parent().unwrap_or(Path::new("")).join(&**file);
    let name = open::name_of(&path);
    let bytes = open::bytes_of(&path)?;
    let (workload, report) = switchyard_workload::read(&name, &bytes, &ReadOptions::default())?;
    show::say(&format!("{name}: {report}"));
    Ok(Some(workload))
}

/// Says what broke since the last time.
fn tell(world: &World, told: &mut usize) {
    for broke in world.violations().iter().skip(*told) {
        show::say(&format!("{}: {}: {}", broke.at, broke.invariant.name(), broke.seen));
    }
    *told = world.violations().len();
}

fn step(world: &mut World, events: &mut Option<EventPrinter>) -> Result<(), Failure> {
    world.step();
    events.as_mut().map_or(Ok(()), |events| events.print_new(world))
}

/// Runs to `until` exactly, or without it to the event with which all is done, unless nothing moves any more. Either way the end
/// doesn't depend on how the time is cut here, so that the digest can be compared.
fn advance(
    world: &mut World,
    until: Option<SimTime>,
    planned: SimTime,
    told: &mut usize,
    events: &mut Option<EventPrinter>,
) -> Result<(), Failure> {
    let last = world.jobs().iter().map(|job| job.spec.submit).max().unwrap_or_default().max(planned);
    let longest = world.jobs().iter().map(|job| job.spec.limit).max().unwrap_or_default();
    let latest = until.unwrap_or(last + PATIENCE + longest);
    // A bar would be drawn between the lines of the events.
    let bar = events.is_none().then(|| Bar::new("jobs ended", world.jobs().len() as u64));
    let mut left = STEPS_PER_REPORT;
    let (mut counts, mut moved) = (world.counts(), last);
    while world.next_at().is_some_and(|at| at <= latest) && (until.is_some() || !world.is_done()) {
        step(world, events)?;
        left -= 1;
        if left == 0 {
            left = STEPS_PER_REPORT;
            if let Some(bar) = &bar {
                bar.at(world.counts().finished.into());
            }
            tell(world, told);
            if counts != world.counts() {
                (counts, moved) = (world.counts(), moved.max(world.now()));
            } else if until.is_none() && world.now() > moved + STANDSTILL + longest {
                break;
            }
        }
    }
    if let Some(until) = until {
        world.run_until(until, u64::MAX);
    }
    if let Some(bar) = bar {
        bar.clear();
    }
    Ok(())
}
