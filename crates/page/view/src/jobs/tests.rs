//! Tests of the job list, its search, and a job's life.
#![allow(clippy::unwrap_used)]

use switchyard_actions::testing::{job, pass, world};
use switchyard_controls::intent::Intent;
use switchyard_controls::location::Navigate;
use switchyard_controls::page_command::{FeatureCommand, PageCommand};
use switchyard_model::NodeId;
use switchyard_sim::Command;

use super::*;

/// Job 1 is running, 2 is stuck on n2, 3 has completed, and 20 and 21 are pending.
fn troubled() -> World {
    let jobs = [
        (1, "a", 9_000, 1),
        (2, "Vision", 9_000, 2),
        (3, "a", 20, 1),
        (20, "Vision", 900, 3),
        (21, "a", 60, 4),
    ];
    let mut world = world(4, jobs.map(|(id, team, secs, nodes)| job(id, team, id, secs, nodes)).into(), 605);
    world.apply(Command::CrashNode(NodeId(1))).unwrap();
    world
}

fn view(world: &World, intents: &[Intent], selected: Option<u64>, before: Option<&JobsView>) -> JobsView {
    let (accounts, mut options, mut tab) = (Accounts::of(world.jobs()), ViewOptions::default(), Tab::Queue);
    for intent in intents {
        match intent.clone().into() {
            PageCommand::Feature(FeatureCommand::View(command)) => options.apply(&command),
            PageCommand::Navigate(Navigate::OpenDetails(view)) => tab = view,
            other => unreachable!("{other:?}"),
        }
    }
    let selection = selected.and_then(|job| InspectorView::of(world, &accounts, Thing::Job(JobId(job))));
    JobsView::of(world, &accounts, tab, &options, selection.as_ref(), before)
}

fn ids(view: &JobsView) -> Vec<u64> {
    assert!(view.row(view.len()).is_none());
    (0..view.len()).map(|row| view.row(row).unwrap().spec.id.0).collect()
}

#[test]
fn stuck_jobs_come_before_pending_and_running_ones() {
    let view = view(&troubled(), &[], None, None);
    assert_eq!(ids(&view), [2, 20, 21, 1]);
    let states = [0, 1, 3].map(|row| view.row(row).unwrap().state);
    assert_eq!(states, [State::Stuck, State::Pending, State::Running]);
    insta::assert_snapshot!(view.row(0).unwrap().reason, @"Node n2 is down");
}

#[test]
fn a_search_finds_numbers_teams_and_ended_jobs() {
    let (world, mut before, long) = (troubled(), None, "a视".repeat(50));
    for (text, found) in
        [("2", &[2, 20, 21][..]), (" Job 21", &[21]), ("VIS", &[2, 20]), ("3", &[3]), (&long, &[])]
    {
        let view = view(&world, &[Intent::FindJobs(text.into())], None, before.as_ref());
        assert_eq!(ids(&view), found, "{text}");
        before = Some(view);
    }
}

#[test]
fn an_unchanged_queue_is_not_searched_again() {
    let (world, search) = (troubled(), [Intent::FindJobs("2".into())]);
    let first = view(&world, &search, None, None);
    let second = view(&world, &search, None, Some(&first));
    assert!(Arc::ptr_eq(&first.found.unwrap().1, &second.found.unwrap().1));
}

#[test]
fn the_selected_job_has_exactly_one_row_whatever_the_list_shows() {
    let world = troubled();
    for intent in [
        Intent::FindJobs("3".into()),
        Intent::FindJobs("21".into()),
        Intent::SortQueue(Column::Size),
        Intent::FilterQueue(QueueFilter::Pending),
        Intent::FilterQueue(QueueFilter::ByReason),
    ] {
        for job in [1, 2, 3, 20, 21] {
            let view = view(&world, &[intent.clone(), Intent::OpenTab(Tab::Selected)], Some(job), None);
            let rows = Vec::from_iter((0..).zip(ids(&view)).filter(|(_, id)| *id == job));
            assert_eq!(rows, [(view.open.unwrap().row, job)], "{intent:?}");
        }
    }
}

#[test]
fn a_stuck_job_is_requeued_when_its_life_says_so_even_after_an_election() {
    use StepKind::{Delay, Expected, Fault, Queued, Started};
    let mut world = troubled();
    let life = |world: &World| view(world, &[], Some(2), None).open.unwrap().life;
    let kinds = |life: &[Step]| Vec::from_iter(life.iter().map(|step| step.kind));
    let first = life(&world);
    assert_eq!(kinds(&first), [Queued, Started, Fault, Expected]);
    insta::assert_snapshot!(first[3].text, @"Will be requeued, losing 10 min of work");

    pass(&mut world, 5);
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    pass(&mut world, 8);
    let delayed = life(&world);
    assert_eq!(kinds(&delayed), [Queued, Started, Fault, Delay, Expected]);
    assert!(delayed[4].at > first[3].at);

    pass(&mut world, 60);
    let recovered = life(&world);
    assert_eq!(kinds(&recovered), [Queued, Started, Fault, Delay, Queued, Started, Expected]);
    assert!((recovered[4].at.as_secs_f64() - delayed[4].at.as_secs_f64()).abs() < 2.0, "{recovered:?}");
}
