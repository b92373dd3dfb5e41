//! The summary of a finished run, with suggestions for what to try next.

use switchyard_actions::commands::attributed;
use switchyard_actions::words::{counted, grouped, span, unit};
use switchyard_controls::intent::Intent;
use switchyard_engine::metric::live;
use switchyard_model::SimTime;
use switchyard_sim::{Intervention, ResourceTime, World};

use crate::captions::{Caption, Offer, Topic, hours_unit};
use crate::inference::served;

/// How many interventions are spelled out.
const INTERVENTIONS_SHOWN: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct RunSummary {
    pub headline: String,
    /// Mean time from submission to start, over all starts.
    pub mean_wait: String,
    /// The share of the capacity that was allocated, such as `75.0%`.
    pub utilisation: String,
    /// When the last job ended.
    pub end: SimTime,
    /// `GPU` or `CPU`.
    pub unit: &'static str,
    /// Work that failed or was cut off, and what else to know about these numbers; may be empty.
    pub caveats: String,
    /// What was done to the run.
    pub interventions: String,
    /// Suggested next runs, with their button labels.
    pub next: [(&'static str, Intent); 2],
}

impl RunSummary {
    /// Returns `None` until all jobs have ended. The `prepared` actions aren't the visitor's.
    pub fn of(world: &World, prepared: &[Intervention]) -> Option<Self> {
        let (jobs, ended) = (world.jobs().len() as u64, u64::from(world.counts().finished));
        // Check the job count too, because an unanswered order keeps `is_done` false.
        if jobs == 0 || ((ended < jobs || world.services().is_some()) && !world.is_done()) {
            return None;
        }
        // What came before a snapshot is known only in part.
        let begin = world.environment().initial.as_ref().map_or(SimTime::ZERO, |initial| initial.at);
        let end = last_end(world);
        let took = end.since(begin);
        let (seed, backfill) = (world.seed(), world.setting().backfill);
        Some(RunSummary {
            headline: format!("The run finished: {} in {}.", counted(ended, "job"), span(took)),
            mean_wait: live::mean_wait(world).map_or_else(|| "none".to_owned(), span),
            caveats: caveats(world),
            utilisation: format!("{:.1}%", 100.0 * share_of_capacity(world, world.ledger().allocated())),
            end,
            unit: unit(world.fleet()),
            interventions: interventions(world, prepared, end),
            next: [
                (
                    match backfill {
                        _ if switchyard_actions::kubernetes::is_in_force(world) => "Rerun with Slurm",
                        true => "Rerun without backfill",
                        false => "Rerun with backfill",
                    },
                    Intent::RunAgain { seed, backfill: !backfill },
                ),
                ("Try another seed", Intent::RunAgain { seed: seed.wrapping_add(1), backfill }),
            ],
        })
    }

    /// `previous` is the result of the run that this one repeats.
    pub(crate) fn caption(&self, previous: Option<&RunSummary>) -> Caption {
        let RunSummary { mean_wait, unit, utilisation, .. } = self;
        let before = previous.map(|run| {
            // List the previous run's actions, so that an outage isn't mistaken for an effect of backfill.
            format!(
                "In the previous run, mean wait was {} and utilization was {}. {}",
                run.mean_wait, run.utilisation, run.interventions
            )
        });
        let numbers = format!("Mean wait was {mean_wait}, and {unit} utilization was {utilisation}.");
        let sentences = [&numbers, &self.caveats, &self.interventions, &before.unwrap_or_default()];
        let text: Vec<&str> =
            sentences.into_iter().map(|text| text.trim()).filter(|text| !text.is_empty()).collect();
        let [(first, again), (second, other_seed)] = self.next.clone();
        let offers = vec![Offer::main(first, again), Offer::new(second, other_seed)];
        Caption { offers, ..Caption::of_parts(Topic::Finished, &self.headline, &text.join(" ")) }
    }
}

fn caveats(world: &World) -> String {
    let ledger = world.ledger();
    let mut sentences = jobs_not_run(world);
    if let Some(serving) = world.serving() {
        sentences.push(format!("Inference served {} of its demand.", served(serving.served_share())));
    }
    if ledger.jobs.failed > 0 {
        sentences.push(format!("{} failed.", counted(ledger.jobs.failed, "job")));
    }
    if ledger.cut_off.jobs > 0 {
        let (jobs, share) = (counted(ledger.cut_off.jobs, "job"), 100.0 * ledger.cut_off.share());
        sentences.push(format!("{jobs} timed out, so {share:.1}% of the requested work never ran."));
    }
    let unsaved = (ledger.interrupted - ledger.saved).as_hours_f64();
    let lost = unsaved.round() as u64;
    if lost > 0 {
        let unit = hours_unit(world, unsaved);
        sentences.push(format!("Requeued jobs lost {} {unit}.", grouped(lost)));
    }
    if world.policy().discipline.is_kubernetes() {
        sentences.push("Under Kubernetes, the mean wait can vary by 20% or more between runs.".to_owned());
    }
    sentences.join(" ")
}

fn jobs_not_run(world: &World) -> Vec<String> {
    let (ended, left) = (u64::from(world.counts().finished), world.never_starting().len() as u64);
    let refused = (world.jobs().len() as u64).saturating_sub(ended + left);
    let verb = if refused == 1 { "was" } else { "were" };
    let refused = (refused > 0).then(|| format!("{} {verb} rejected.", counted(refused, "more job")));
    let left =
        (left > 0).then(|| format!("{} can never start; the Jobs tab explains why.", counted(left, "job")));
    refused.into_iter().chain(left).collect()
}

/// `time` as a share of the capacity from the first submission to the last end, which is the period that `replay` uses. Running
/// jobs count up to now.
pub(crate) fn share_of_capacity(world: &World, time: ResourceTime) -> f64 {
    let started = world.cluster_state().jobs().values().filter(|record| record.attempt > 0);
    let first = started.map(|record| record.spec.submit).min().unwrap_or(SimTime::ZERO);
    let period = last_end(world).since(first.max(world.environment().axis_begin()));
    time.share_of(ResourceTime::of(world.units().into(), period))
}

/// When the last job ended.
fn last_end(world: &World) -> SimTime {
    let attempts = (0..).map_while(|place| world.attempts().get(place));
    attempts.map(|attempt| attempt.until.unwrap_or(world.now())).max().unwrap_or(SimTime::ZERO)
}

/// Describes the run's actions, except those after the last job, which didn't affect the result.
fn interventions(world: &World, prepared: &[Intervention], end: SimTime) -> String {
    let end = world.jobs().last().map_or(end, |job| job.spec.submit.max(end));
    let all: Vec<_> = world.interventions().iter().filter(|done| done.at <= end).collect();
    let shown = all.iter().take(INTERVENTIONS_SHOWN);
    let mut sentences: Vec<_> =
        shown.map(|done| attributed(world, prepared, done.at.as_secs_f64(), &done.command)).collect();
    if all.len() > INTERVENTIONS_SHOWN {
        sentences.push(format!(
            "The timeline shows {}.",
            counted((all.len() - INTERVENTIONS_SHOWN) as u64, "more action")
        ));
    }
    sentences.join(" ")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, pass, world};
    use switchyard_sim::{Command, Environment, Scenario};

    use super::*;

    #[test]
    fn two_jobs_in_turn() {
        // On two nodes: one node from 100 s to 300 s, both until 500 s. That is 600 of 800 node-seconds.
        let mut world = world(2, vec![job(1, "a", 100, 200, 1), job(2, "a", 200, 200, 2)], 490);
        assert_eq!(RunSummary::of(&world, &[]), None);
        pass(&mut world, 1_000);
        let summary = RunSummary::of(&world, &[]).unwrap();
        insta::assert_snapshot!(summary.headline, @"The run finished: 2 jobs in 8 min 20 s.");
        assert_eq!((&*summary.mean_wait, &*summary.utilisation), ("50 s", "75.0%"));
        assert_eq!(summary.interventions, "");
        let next =
            [Intent::RunAgain { seed: 3, backfill: false }, Intent::RunAgain { seed: 4, backfill: true }];
        assert_eq!(summary.next.map(|(_, intent)| intent), next);
        world.apply(Command::SetBackfill(false)).unwrap();
        assert_eq!(RunSummary::of(&world, &[]).unwrap().interventions, "");
    }

    #[test]
    fn a_run_from_a_snapshot_counts_from_there_and_reports_remaining_jobs() {
        let initial = switchyard_model::InitialState {
            at: SimTime::from_secs(9_000),
            ..switchyard_model::InitialState::default()
        };
        let environment = Environment { initial: Some(initial.into()), ..Environment::default() };
        let (fleet, jobs) =
            (world(1, vec![], 0).fleet().clone(), vec![job(1, "a", 10, 9, 1), job(2, "a", 40, 10, 2)]);
        let mut world = World::new(&Scenario { environment, ..Scenario::yard(1) }, fleet, jobs).unwrap();
        pass(&mut world, 10);
        let summary = RunSummary::of(&world, &[]).unwrap();
        insta::assert_snapshot!(summary.headline, @"The run finished: 1 job in 10 s.");
        assert!(summary.caveats.starts_with("1 job can never start; the Jobs tab explains why."));
        assert_eq!(summary.utilisation, "90.0%");
    }

    #[test]
    fn refused_jobs_are_counted() {
        let mut world = world(1, vec![job(1, "a", 10, 10, 1), job(2, "a", 40, 10, 1)], 30);
        world.apply(Command::MakeStorageReadOnly).unwrap();
        pass(&mut world, 60);
        let summary = RunSummary::of(&world, &[]).unwrap();
        assert_eq!(summary.headline, "The run finished: 1 job in 20 s.");
        assert!(summary.caveats.starts_with("1 more job was rejected."));
        insta::assert_snapshot!(summary.interventions, @"You made the controller's state directory read-only.");
    }
}
