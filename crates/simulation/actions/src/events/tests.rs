//! Tests of the sentences for events.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use super::*;
use crate::testing::{job, pass, world};

fn words(world: &World, filter: EventFilter) -> Vec<String> {
    EventsView::of(world, filter).lines.into_iter().map(|line| line.words).collect()
}

#[test]
fn job_events_are_listed_newest_first() {
    let world = world(2, vec![job(7, "a", 1, 60, 1)], 90);
    let told = ["Job 7 completed.", "Job 7 started.", "Job 7 was accepted."];
    assert_eq!(words(&world, EventFilter::Jobs), told);
    assert_eq!(words(&world, EventFilter::Raft).len(), 1);
}

#[test]
fn the_default_filter_hides_routine_events_but_not_a_job_that_a_fault_stopped() {
    let mut world = world(3, vec![job(7, "a", 1, 600, 2), job(8, "a", 1, 10, 1)], 30);
    world.apply(Command::CrashNode(NodeId(1))).unwrap();
    pass(&mut world, 60);
    let mut lines = words(&world, EventFilter::default());
    lines.retain(|line| line.starts_with("Job") || line.contains(" is up "));
    assert_matches!(&lines[..], [only] if only.starts_with("Job 7 was requeued"), "{lines:?}");
}

#[test]
fn a_preemption_event_includes_its_details() {
    let terms = r#"{"by": 9, "at": 0, "until": 0, "requeue_delay": null, "checkpoint": 0}"#;
    let mut terms: Preempted = serde_json::from_str(terms).unwrap();
    insta::assert_snapshot!(preempted(&Names::default(), JobId(7), &terms), @"Job 7 is being preempted by job 9. It must stop immediately and will not run again.");
    let minute = switchyard_model::SimDuration::from_secs(60);
    (terms.until, terms.requeue_delay) = (terms.at + minute, Some(minute));
    assert!(preempted(&Names::default(), JobId(7), &terms).ends_with("by 00:01:00 and will be requeued."));
}

#[test]
fn a_dead_node_becomes_suspect_then_down_and_its_job_is_requeued() {
    let mut world = world(2, vec![job(7, "a", 1, 600, 2)], 30);
    world.apply(Command::CrashNode(NodeId(1))).unwrap();
    pass(&mut world, 60);
    let told = words(&world, EventFilter::Faults);
    let find = |start: &str| told.iter().position(|line| line.starts_with(start)).unwrap();
    let order = [
        "Job 7 was requeued because n2's lease expired at",
        "Node n2 was marked down",
        "Node n2 is not responding",
        "You killed node n2.",
    ];
    let places = order.map(find);
    assert!(places.is_sorted(), "{told:?}");
    let line = &EventsView::of(&world, EventFilter::All).lines;
    assert!(line.iter().any(|line| line.mark == Mark::Suspect && line.thing == Some(Thing::Node(NodeId(1)))));
}

#[test]
fn a_partition_event_names_the_smaller_group() {
    let mut world = world(2, vec![], 30);
    let side = crate::resolve::usual_side(&world);
    world.apply(Command::Partition(side)).unwrap();
    let told = words(&world, EventFilter::Faults);
    let first = told.first().unwrap();
    assert!(
        first.starts_with("You partitioned the network, isolating ") && first.ends_with("rack R1."),
        "{first}"
    );
}
