//! A world's schedule and figures as CSV, by the writers of the command line.

use switchyard_experiment::csv;
use switchyard_experiment::figure::usual_slowdown;
use switchyard_experiment::trial::Trial;
use switchyard_model::{Outcome, SimTime};
use switchyard_scheduler::{Run, Span};
use switchyard_sim::{JobState, WorkloadSource, World};
use switchyard_workload::Recipe;

/// As `replay --starts` writes it; `origin` is where the trace's own clock stood at the start.
pub(super) fn starts(world: &World, origin: SimTime) -> std::io::Result<Vec<u8>> {
    let mut table = Vec::new();
    csv::starts(&mut table, origin, &schedule(world, SimTime::MAX))?;
    Ok(table)
}

/// One row with the figures of `replay --json`. Running jobs count up to now, and waiting ones as never started.
pub(super) fn metrics(world: &World, workload: &WorkloadSource) -> String {
    let recipe = match workload {
        WorkloadSource::Generate { name, jobs, seed } => {
            name.parse().ok().map(|generator| Recipe::new(generator, *jobs, *seed))
        }
        WorkloadSource::Trace { .. } | WorkloadSource::Jobs(_) => None,
    };
    let run = schedule(world, world.now());
    let mut trial = Trial::of(&run, usual_slowdown(recipe.as_ref()));
    trial.summary.never_started =
        world.cluster_state().jobs().values().filter(|job| job.attempt == 0).count();
    csv::METRICS_HEADER.to_owned()
        + &csv::metrics_row(&run.policy, recipe.map(|recipe| recipe.seed), "", &trial)
}

/// All attempts so far; those that run end at `open_end`.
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
                JobState::Finished(outcome) if attempt.lost.is_none() => outcome,
                _ if preempted.is_some() && attempt.until.is_some() => Outcome::Preempted,
                // To the figures this means: not finished, and not preempted.
                _ => Outcome::NodeFail,
            },
            preempted_at: preempted.map(|preempted| preempted.at),
        })
    };
    let spans = (0..world.attempts().len()).filter_map(span).collect();
    Run { policy: world.policy().name, capacity: world.fleet().capacity(), spans, never_started: Vec::new() }
}
