//! The slides of each demonstration on the first screen's cluster.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_controls::intent::Cut;
use switchyard_controls::resolve::resolve;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::sizes::FIRST_MOMENT;

use super::*;

/// The world after these actions, and the slides of the last.
fn after(intents: &[Intent]) -> (World, Option<Slides>) {
    let source = RunSource::small_cluster();
    let mut world = source.world().unwrap();
    world.run_until(FIRST_MOMENT, u64::MAX);
    for intent in intents {
        world.run_until(world.now() + switchyard_model::SimDuration::from_secs(20), u64::MAX);
        let situation = IntentContext { world: &world, selection: &[] };
        if let Some(Action::Apply(commands)) = resolve(intent, &situation).unwrap() {
            commands.into_iter().for_each(|command| world.apply(command).unwrap());
        }
    }
    let slides = Slides::of_last_action(&world, &source.scenario, true);
    (world, slides)
}

fn phases(slides: &Slides) -> Vec<&str> {
    assert!(slides.all.is_sorted_by_key(|slide| slide.at));
    assert!(slides.all.iter().all(|slide| slide.caption.title.len() <= 80), "{slides:#?}");
    let mut phases: Vec<_> = slides.all.iter().map(|slide| slide.phase).collect();
    phases.dedup();
    phases
}

#[test]
fn an_election_stops_at_each_phase_and_ends_when_the_winner_leads() {
    let (mut world, slides) = after(&[Intent::KillLeader]);
    let mut slides = slides.unwrap();
    assert_eq!(phases(&slides), ["Leader fails", "Timers", "Pre-vote", "Vote", "New leader"]);
    assert!(!slides.turn(-1));
    while slides.turn(1) {
        assert!(world.leader().is_none());
        assert_ne!(slides.shown(world.now()), slides.current(), "the sentence waits for its moment");
        world.run_until(slides.current().at, u64::MAX);
        assert_eq!(slides.shown(world.now()), slides.current());
    }
    let letter = world.leader().unwrap().0.id().letter();
    assert_eq!(slides.current().caption.title, format!("With 3 of 5 votes, {letter} is the new leader."));
    assert_matches!(slides.view(), PresentView::Slides { current: 4, is_last: true, .. });
}

#[test]
fn a_partition_shows_the_minority_or_the_lease() {
    let slides = after(&[Intent::PartitionNetwork]).1.unwrap();
    assert_eq!(phases(&slides), ["Partition", "Vote", "New leader", "Minority", "Repair"]);
    let slides = after(&[Intent::CutOff(Cut::Rack)]).1.unwrap();
    assert_eq!(phases(&slides)[..3], ["Partition", "Waiting", "Requeue"]);
}

#[test]
fn a_dead_nodes_job_is_requeued_after_the_lease() {
    let slides = after(&[Intent::KillNode]).1.unwrap();
    assert_eq!(phases(&slides)[..3], ["Node fails", "Waiting", "Requeue"]);
}

#[test]
fn the_backfill_slides_show_the_answers_of_the_lesson_plan() {
    let slides = backfill::slides(&after(&[]).0).unwrap();
    let jobs = |index: usize| match &slides[index].figure {
        Some(Figure::Schedule(schedule)) => &schedule.jobs[..],
        _ => &[],
    };
    let plan = include_str!("../../../../../docs/teach/lesson-scheduling.md");
    for (index, mean) in [(2, "76.7"), (8, "35")] {
        let starts: Vec<_> = jobs(index).iter().map(|job| job.minutes.start.to_string()).collect();
        assert!(plan.contains(&format!("| {} | {mean} |", starts.join(" | "))), "{starts:?}");
        assert!(slides[index].caption.title.contains(&format!("{mean} minutes")));
    }
    assert_eq!([jobs(9)[2].status(), jobs(10)[2].status()], ["Starts at 0", "Killed at 30"]);
    // A job is drawn as one block, which is only right while its nodes are adjacent.
    for index in [2, 8, 9, 10] {
        let mut used = std::collections::BTreeSet::new();
        for job in jobs(index) {
            assert!(job.nodes.clone().all(|node| node < Schedule::NODES
                && job.minutes.clone().all(|minute| used.insert((node, minute)))));
        }
    }
}
