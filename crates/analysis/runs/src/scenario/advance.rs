//! Runs a world until a given time, or until nothing is left to do.

use switchyard_model::{Oracle, SimDuration, SimTime};
use switchyard_sim::{Agent, Command, Order, Scenario, World};

/// Without `--until`, a run ends at most this long (plus the longest time limit) after the last submission.
/// Otherwise a job that never fits would keep it going forever.
const PATIENCE: SimDuration = SimDuration::from_secs(30 * 86_400);
/// A run counts as stuck when no job has arrived, started or ended for this long, plus the longest time
/// limit.
const STANDSTILL: SimDuration = SimDuration::from_secs(86_400);
/// How many events pass between checks for a standstill.
const STEPS_PER_CHECK: u64 = 10_000;

/// Called after each event. An error ends the run.
type Watch<'a, E> = &'a mut dyn FnMut(&World) -> Result<(), E>;

/// Whether a rule is broken on purpose, so that jobs that never end may be part of the harm that was expected.
pub fn expects_harm(scenario: &Scenario) -> bool {
    !scenario.broken.is_empty() && !scenario.expect.is_empty()
}

/// Runs to `until` exactly.
pub fn run_until<E>(world: &mut World, until: SimTime, watch: Watch<'_, E>) -> Result<(), E> {
    while world.next_at().is_some_and(|at| at <= until) {
        world.step();
        watch(world)?;
    }
    world.run_until(until, u64::MAX);
    Ok(())
}

/// Runs until all is done or nothing moves any more, but at least until `planned`.
pub fn run_to_end<E>(
    world: &mut World,
    planned: SimTime,
    expects_harm: bool,
    watch: Watch<'_, E>,
) -> Result<(), E> {
    run_until_done(world, planned, watch)?;
    let was_done = world.is_done();
    run_until(world, planned.max(world.now()), watch)?;
    if was_done && !expects_harm {
        // The last interventions may be requests that are still in flight.
        run_until_done(world, planned, watch)?;
    }
    Ok(())
}

fn run_until_done<E>(world: &mut World, planned: SimTime, watch: Watch<'_, E>) -> Result<(), E> {
    let last_submit = world.jobs().iter().map(|job| job.spec.submit).max().unwrap_or_default();
    let last = last_submit.max(planned).max(world.began());
    let longest = longest_run(world);
    // With modeled hardware or failures, limits count work, and a job may take several times as long.
    let stretch = if world.goodput().is_some() { 10 } else { 1 };
    let latest = last + PATIENCE + SimDuration::from_micros(longest.as_micros().saturating_mul(stretch));
    let mut left = STEPS_PER_CHECK;
    let (mut counts, mut moved) = (world.counts(), last);
    while world.next_at().is_some_and(|at| at <= latest) && !world.is_done() {
        world.step();
        watch(world)?;
        left -= 1;
        if left == 0 {
            left = STEPS_PER_CHECK;
            if counts != world.counts() {
                (counts, moved) = (world.counts(), moved.max(world.now()));
            } else if world.now() > moved + STANDSTILL + longest && !is_moving(world) {
                break;
            }
        }
    }
    Ok(())
}

/// An upper bound on any job's runtime: the longest time limit, including those that interventions set.
fn longest_run(world: &World) -> SimDuration {
    let given = world.interventions().iter().chain(world.planned()).filter_map(|one| match &one.command {
        Command::Submit { limit, .. } | Command::Order(Order::SetLimit { limit, .. }) => Some(*limit),
        Command::SubmitJob(job) => Some(job.limit),
        // Every time limit model lets jobs run to completion. Keep this bound when the arrival rate changes, because
        // stored digests depend on it.
        Command::SetLimits(_) | Command::SetArrivalRate(_) => {
            world.jobs().iter().map(|job| Oracle::new().runtime(&job.truth)).max()
        }
        _ => None,
    });
    world.jobs().iter().map(|job| job.spec.limit).chain(given).max().unwrap_or_default()
}

/// Whether a job is slow but will end, or a repair is on its way. Neither shows in the counts of jobs.
fn is_moving(world: &World) -> bool {
    let will_end = |job| {
        world
            .progress_strip(job)
            .and_then(|strip| strip.stretches.last().copied())
            .is_some_and(|last| last.until > world.now())
    };
    let mut running = world.agents().iter().flat_map(Agent::running);
    world.goodput().is_some()
        && (world.failed_nodes().next().is_some() || running.any(|part| will_end(part.job)))
}
