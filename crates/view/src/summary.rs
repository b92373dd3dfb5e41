//! What came out of a run whose jobs have all ended, and what to try next.

use switchyard_model::SimTime;
use switchyard_sim::{Event, World};

use crate::events::sentence;
use crate::intent::Intent;
use crate::words::{counted, percent, span, unit, units_of};

/// How many interventions are spelled out.
const INTERVENTIONS_SHOWN: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct RunSummary {
    pub headline: String,
    /// Submission to start, over all starts.
    pub mean_wait: String,
    /// Allocated GPU time (CPU time where there are no GPUs) of all there was, from the start of the run to the end of its last job.
    pub utilisation: String,
    /// `GPU` or `CPU`.
    pub unit: &'static str,
    /// What was done to the run.
    pub interventions: String,
    /// The runs to offer, with the words of their buttons.
    pub next: [(&'static str, Intent); 2],
}

impl RunSummary {
    /// Nothing while a job is still to come, waits or runs.
    pub fn of(world: &World) -> Option<Self> {
        let (jobs, ended) = (world.jobs().len() as u64, u64::from(world.counts().finished));
        // An unanswered order keeps a world from being done.
        if jobs == 0 || (ended < jobs && !world.is_done()) {
            return None;
        }
        // What came before a snapshot is known only in part.
        let begin = world.environment().initial.as_ref().map_or(SimTime::ZERO, |initial| initial.at);
        let (unit_millis, end) = allocated(world, begin);
        let took = end.since(begin);
        let (seed, backfill) = (world.seed(), world.setting().backfill);
        Some(RunSummary {
            headline: headline(world, &span(took)),
            mean_wait: world.mean_wait().map_or_else(|| "no start".to_owned(), span),
            utilisation: percent(
                unit_millis,
                u64::from(world.units()).saturating_mul(took.as_micros() / 1_000),
            ),
            unit: unit(world.fleet()),
            interventions: interventions(world, end),
            next: [
                (
                    match backfill {
                        _ if crate::kubernetes::is_in_force(world) => "The same jobs under Slurm",
                        true => "The same jobs without backfill",
                        false => "The same jobs with backfill",
                    },
                    Intent::RunAgain { seed, backfill: !backfill },
                ),
                ("Again with another seed", Intent::RunAgain { seed: seed.wrapping_add(1), backfill }),
            ],
        })
    }
}

fn headline(world: &World, took: &str) -> String {
    let (ended, left) = (u64::from(world.counts().finished), world.never_starting().len() as u64);
    let refused = (world.jobs().len() as u64).saturating_sub(ended + left);
    let refused = if refused > 0 { format!(", {refused} refused") } else { String::new() };
    let left = if left > 0 {
        format!(" {} can't start; the queue says why.", counted(left, "job"))
    } else {
        String::new()
    };
    format!("The run is over: {} in {took}{refused}.{left}", counted(ended, "job"))
}

/// Units times milliseconds over all attempts since `begin`, and when the last one ended.
fn allocated(world: &World, begin: SimTime) -> (u64, SimTime) {
    let (mut sum, mut end) = (0_u64, SimTime::ZERO);
    for attempt in (0..).map_while(|place| world.attempts().get(place)) {
        let last = || world.cluster_state().job(attempt.job).map(|record| record.placement.total());
        let resources = attempt.lost.as_ref().map(|placement| placement.total()).or_else(last);
        let units = resources.map_or(0, |resources| units_of(world.fleet(), &resources));
        let until = attempt.until.unwrap_or(world.now());
        let millis = until.since(attempt.from.max(begin)).as_micros() / 1_000;
        sum = sum.saturating_add(millis.saturating_mul(units.into()));
        end = end.max(until);
    }
    (sum, end)
}

/// What was done after the last job came and ended has no part in the result.
fn interventions(world: &World, end: SimTime) -> String {
    let end = world.jobs().last().map_or(end, |job| job.spec.submit.max(end));
    let all: Vec<_> = world.interventions().iter().filter(|done| done.at <= end).collect();
    let shown = all.iter().take(INTERVENTIONS_SHOWN);
    let mut sentences: Vec<_> =
        shown.map(|done| sentence(world, &Event::Intervened(done.command.clone()))).collect();
    if all.is_empty() {
        sentences.push("Nothing was done to it.".to_owned());
    } else if all.len() > INTERVENTIONS_SHOWN {
        sentences.push(format!("The tape marks {} more.", all.len() - INTERVENTIONS_SHOWN));
    }
    sentences.join(" ")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_sim::{Command, Environment, Scenario};

    use super::*;
    use crate::testing::{job, pass, world};

    #[test]
    fn two_jobs_in_turn() {
        // On two nodes: one node from 100 s to 300 s, both until 500 s. That is 600 of 1,000 node-seconds.
        let mut world = world(2, vec![job(1, "a", 100, 200, 1), job(2, "a", 200, 200, 2)], 490);
        assert_eq!(RunSummary::of(&world), None);
        pass(&mut world, 1_000);
        let summary = RunSummary::of(&world).unwrap();
        assert_eq!(summary.headline, "The run is over: 2 jobs in 8 min 20 s.");
        assert_eq!((&*summary.mean_wait, &*summary.utilisation), ("50 s", "60.0 %"));
        assert_eq!(summary.interventions, "Nothing was done to it.");
        let next =
            [Intent::RunAgain { seed: 3, backfill: false }, Intent::RunAgain { seed: 4, backfill: true }];
        assert_eq!(summary.next.map(|(_, intent)| intent), next);
        world.apply(Command::SetBackfill(false)).unwrap();
        assert_eq!(RunSummary::of(&world).unwrap().interventions, "Nothing was done to it.");
    }

    #[test]
    fn a_run_from_a_snapshot_counts_from_there_and_tells_who_is_left() {
        let mut initial = switchyard_model::InitialState::default();
        initial.at = SimTime::from_secs(9_000);
        let environment = Environment { initial: Some(initial.into()), ..Environment::default() };
        let (fleet, jobs) =
            (world(1, vec![], 0).fleet().clone(), vec![job(1, "a", 10, 9, 1), job(2, "a", 40, 10, 2)]);
        let mut world = World::with_environment(&Scenario::yard(1), fleet, jobs, environment).unwrap();
        pass(&mut world, 10);
        let summary = RunSummary::of(&world).unwrap();
        assert_eq!(
            summary.headline,
            "The run is over: 1 job in 10 s. 1 job can't start; the queue says why."
        );
        assert_eq!(summary.utilisation, "90.0 %");
    }

    #[test]
    fn refused_jobs_are_counted() {
        let mut world = world(1, vec![job(1, "a", 10, 10, 1), job(2, "a", 40, 10, 1)], 30);
        world.apply(Command::MakeStorageReadOnly).unwrap();
        pass(&mut world, 60);
        assert_eq!(RunSummary::of(&world).unwrap().headline, "The run is over: 1 job in 20 s, 1 refused.");
        assert_eq!(RunSummary::of(&world).unwrap().interventions, "You made the storage read-only.");
    }
}
