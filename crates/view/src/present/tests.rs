//! The slides of each demonstration on the first screen's cluster.
#![allow(clippy::unwrap_used)]

use switchyard_actions::resolve::{Action, Situation, resolve};
use switchyard_engine::run_source::RunSource;
use switchyard_engine::sizes::FIRST_MOMENT;
use switchyard_sim::JobState;

use super::*;

/// The world after these actions, and the slides of the last.
fn after(intents: &[Intent]) -> (World, Option<Slides>) {
    let source = RunSource::first();
    let mut world = source.world().unwrap();
    world.run_until(FIRST_MOMENT, u64::MAX);
    for intent in intents {
        world.run_until(world.now() + switchyard_model::SimDuration::from_secs(20), u64::MAX);
        let situation = Situation { world: &world, selection: &[], playing: false, speed: 1.0 };
        if let Some(Action::Apply(commands)) = resolve(intent, &situation).unwrap() {
            commands.into_iter().for_each(|command| world.apply(command).unwrap());
        }
    }
    let slides = Slides::of_last_action(&world, &source.scenario);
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
    assert_eq!(phases(&slides), ["Leader fails", "Vote", "New leader"]);
    assert!(!slides.turn(-1));
    while slides.turn(1) {
        assert!(world.leader().is_none());
        assert_ne!(slides.shown(world.now()), slides.current(), "the sentence waits for its moment");
        world.run_until(slides.current().at, u64::MAX);
        assert_eq!(slides.shown(world.now()), slides.current());
    }
    let letter = world.leader().unwrap().0.id().letter();
    assert_eq!(slides.current().caption.title, format!("With 3 of 5 votes, {letter} is the new leader."));
    assert!(matches!(slides.view(), PresentView::Slides { current: 2, is_last: true, .. }));
}

#[test]
fn a_partition_shows_the_minority_or_the_lease() {
    let slides = after(&[Intent::PartitionNetwork]).1.unwrap();
    assert_eq!(phases(&slides), ["Partition", "Vote", "New leader", "Minority"]);
    let slides = after(&[Intent::PartitionNetwork, Intent::PartitionNetwork]).1.unwrap();
    assert_eq!(phases(&slides)[..4], ["Partition", "Lease", "Lease expires", "Requeue"]);
}

#[test]
fn a_dead_nodes_job_is_requeued_after_the_lease() {
    let slides = after(&[Intent::KillNode]).1.unwrap();
    assert_eq!(phases(&slides)[..3], ["Node fails", "Lease", "Requeue"]);
}

#[test]
fn a_backfilled_job_is_pending_until_the_last_slide() {
    let (mut world, none) = after(&[]);
    assert_eq!(none, None);
    let slides = Slides::of_next_backfill(&world).unwrap();
    assert_eq!(phases(&slides), ["Blocked", "Reservation", "Gap", "Backfill"]);
    let jobs = slides.all[3].caption.focus.subjects.clone();
    let mut states = |slide: &Slide| {
        world.run_until(slide.at, u64::MAX);
        let state = |thing: &Thing| {
            if let Thing::Job(job) = thing { Some(world.cluster_state().job(*job)?.state) } else { None }
        };
        jobs.iter().filter_map(state).collect::<Vec<_>>()
    };
    assert_eq!(states(&slides.all[2]), [JobState::Pending, JobState::Pending]);
    assert_eq!(states(&slides.all[3]), [JobState::Running, JobState::Pending]);
}

#[test]
fn without_backfill_there_is_nothing_to_show() {
    let (world, slides) = after(&[Intent::ToggleBackfill, Intent::Pause]);
    assert_eq!((slides, Slides::of_next_backfill(&world)), (None, None));
}
