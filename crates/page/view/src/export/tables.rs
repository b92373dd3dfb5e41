//! Exports a world's schedule and metrics as CSV, using the command line's writers.

use switchyard_actions::inference::is_scaled_down;
use switchyard_engine::cost::PRICE_KEY;
use switchyard_engine::trial::Trial;
use switchyard_inputs::options::usual_slowdown;
use switchyard_model::{Outcome, SimTime};
use switchyard_report::csv;
use switchyard_scheduler::metrics::{Resource, UsageLedger};
use switchyard_scheduler::{Run, Span};
use switchyard_sim::{JobState, WorkloadSource, World};
use switchyard_workload::Recipe;

/// Start times in the format of `replay --starts`. `origin` is the trace's own time at the start of the run.
pub(super) fn starts(world: &World, origin: SimTime) -> std::io::Result<Vec<u8>> {
    let mut table = Vec::new();
    csv::starts(&mut table, origin, &schedule(world, SimTime::MAX), world.names())?;
    Ok(table)
}

/// One row with the metrics of `replay --json`, followed by the ledger. Running jobs count up to now, and pending ones as never started.
pub(super) fn metrics(world: &World, workload: &WorkloadSource) -> String {
    let recipe = match workload {
        WorkloadSource::Generate { name, jobs, seed } => {
            name.parse().ok().map(|generator| Recipe::new(generator, *jobs, *seed))
        }
        _ => None,
    };
    let run = schedule(world, world.now());
    let mut trial = Trial::of(&run, usual_slowdown(recipe.as_ref()));
    trial.set_live_waits(world);
    trial.summary.never_started =
        world.cluster_state().jobs().values().filter(|job| job.attempt == 0).count();
    let ledger = world.ledger();
    let utilization = crate::summary::share_of_capacity(world, ledger.allocated());
    *trial.allocated.gpus.as_mut().unwrap_or(&mut trial.allocated.cpus) = utilization;
    csv::single_run(&run.policy, recipe.map(|recipe| recipe.seed), &trial, ledger_columns(world, &ledger))
}

fn ledger_columns(world: &World, ledger: &UsageLedger) -> Vec<(String, String)> {
    let mut columns =
        vec![("ledger_resource".to_owned(), Resource::main(&world.fleet().capacity()).name().to_owned())];
    let times: Vec<_> = [("capacity", ledger.capacity)]
        .into_iter()
        .chain(ledger.parts())
        .chain([("cut_off", ledger.cut_off.time)])
        .collect();
    columns.extend(times.iter().map(|(key, time)| (format!("{key}_h"), time.as_hours_f64().to_string())));
    columns.push(("cut_off_share".to_owned(), ledger.cut_off.share().to_string()));
    let jobs = ledger.jobs;
    let counts = [
        ("jobs_completed", jobs.completed),
        ("jobs_failed", jobs.failed),
        ("jobs_timed_out", jobs.timed_out),
        ("jobs_canceled", jobs.canceled),
        ("jobs_preempted", jobs.preempted),
        ("requeues", jobs.requeued),
    ];
    columns.extend(counts.map(|(key, count)| (key.to_owned(), count.to_string())));
    if let Some(price) = world.price() {
        columns.push((PRICE_KEY.to_owned(), price.to_string()));
        let costs = times.iter().map(|(key, time)| (key, price.cost(time.as_hours_f64())));
        columns.extend(costs.map(|(key, cost)| (format!("{key}_usd"), cost.to_string())));
    }
    columns
}

/// All attempts so far. Running attempts are treated as ending at `open_end`.
fn schedule(world: &World, open_end: SimTime) -> Run {
    let span = |place| {
        let attempt = world.attempts().get(place)?;
        let record = world.cluster_state().job(attempt.job)?;
        let preempted = world.cluster_state().preemption(attempt.job, attempt.number);
        Some(Span {
            job: attempt.job,
            attempt: attempt.number,
            submit: record.spec.submit,
            eligible: record.spec.submit.max(record.spec.terms.begin),
            start: attempt.from,
            end: attempt.until.unwrap_or(open_end),
            placement: attempt.lost.as_deref().unwrap_or(&record.placement).into(),
            backfilled: attempt.backfilled,
            outcome: match record.state {
                // As in a replay, a model replica that is no longer needed has done its work.
                JobState::Finished(Outcome::Cancelled)
                    if attempt.lost.is_none() && is_scaled_down(world, attempt.job) =>
                {
                    Outcome::Completed
                }
                JobState::Finished(outcome) if attempt.lost.is_none() => outcome,
                _ if preempted.is_some() && attempt.until.is_some() => Outcome::Preempted,
                // The metrics treat this as neither finished nor preempted.
                _ => Outcome::NodeFail,
            },
            preempted_at: preempted.map(|preempted| preempted.at),
        })
    };
    let spans = (0..world.attempts().len()).filter_map(span).collect();
    Run { policy: world.policy().name, capacity: world.fleet().capacity(), spans, never_started: Vec::new() }
}
