//! Tests the text and duration of captions.
#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use glam::Vec2;
use switchyard_actions::baseline::{BaselineView, Difference, split_last_act};
use switchyard_actions::resolve::{Action, IntentContext, usual_side};
use switchyard_actions::testing::{job, pass, scenario, world};
use switchyard_actions::thing::Thing;
use switchyard_cluster3d::slow_motion::SlowMotion;
use switchyard_controls::intent::{Cut, Intent};
use switchyard_controls::resolve::resolve;
use switchyard_model::{JobId, NodeId, ReplicaId, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_settings::cluster_plan::FIRST_SEED;
use switchyard_sim::sizes::FIRST_MOMENT;
use switchyard_sim::{Command, Endpoint, Sabotage, World};

use super::glossary::{Tour, about_detail};
use super::*;
use crate::embed::Controls;
use crate::layout::details::{outlines, pick_detail};
use crate::layout::home::home;
use crate::layout::projection::Projection;
use crate::scene_builder::SceneBuilder;
use crate::situation::Context;

fn told_beside(world: &World, baseline: Option<&BaselineView>) -> Caption {
    story(world, Context::of(&scenario(), baseline)).unwrap()
}

fn told(world: &World) -> Caption {
    told_beside(world, None)
}

fn labels(caption: &Caption) -> Vec<&str> {
    caption.offers.iter().map(|offer| offer.label.as_str()).collect()
}

fn press(world: &mut World, intent: &Intent) {
    let now = IntentContext { world, selection: &[] };
    let commands = match resolve(intent, &now).unwrap().unwrap() {
        Action::Apply(commands) => commands,
        Action::ApplyAt(at, commands) => {
            world.run_until(at, u64::MAX);
            commands
        }
    };
    commands.into_iter().for_each(|command| world.apply(command).unwrap());
}

fn baseline(with: &World, without: &World) -> BaselineView {
    let action = split_last_act(with.interventions()).1;
    BaselineView::of(
        with.fleet(),
        with.names(),
        action,
        Arc::new(Difference::of(with, without, action[0].at)),
        false,
    )
}

fn leader(world: &World) -> ReplicaId {
    world.leader().unwrap().0.id()
}

/// Four nodes at half an hour: job 1 has had one since 10 s, and job 2 the other three since 20 s.
fn full() -> World {
    world(4, vec![job(1, "a", 10, 2_400, 1), job(2, "a", 20, 9_000, 3)], 1_800)
}

#[test]
fn a_killed_node_is_followed_from_the_wait_through_the_queue_to_the_restart() {
    let mut world = full();
    press(&mut world, &Intent::KillNode);
    let stuck = told(&world);
    insta::assert_snapshot!(stuck.title, @"Node n2 is down, and all 24 GPUs of job 2 are stuck.");
    assert!(stuck.body.contains("gives it 20 s to respond"), "{}", stuck.body);
    assert_eq!(labels(&stuck), ["Repair node", "Undo"]);
    assert_eq!(stuck.cost.unwrap().value, "11.9");

    pass(&mut world, 60);
    let requeued = told(&world);
    // 24 GPUs from 20 s until the lease ended at about 1,820 s: half an hour.
    insta::assert_snapshot!(requeued.text(), @"Node n2 is down, so job 2 has to start over. The job never saved its progress.");
    insta::assert_snapshot!(requeued.cost.as_ref().unwrap().detail, @"24 GPUs × 29.9 min, no checkpoint");
    assert_eq!(requeued.focus.notes[2].text, "Reserved for job 2,\nwhich needs 3 nodes");
    assert_eq!(requeued.focus.arrows, [(Thing::Node(NodeId(1)), Thing::Job(JobId(2)), Tone::Bad)]);
    assert_eq!(format!("{:.1}", world.ledger().interrupted.as_hours_f64()), requeued.cost.unwrap().value);

    pass(&mut world, 600);
    insta::assert_snapshot!(told(&world).text(), @"Job 2 restarted from scratch 10 min after the failure. It lost 12.0 GPU-hours and waited 10 min in the queue.");
}

#[test]
fn the_caption_counts_every_dead_node() {
    let mut world = full();
    world.apply(Command::CrashNode(NodeId(2))).unwrap();
    pass(&mut world, 12);
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    insta::assert_snapshot!(told(&world).title, @"2 nodes are down, and all 32 GPUs of 2 jobs are stuck.");
    pass(&mut world, 12);
    insta::assert_snapshot!(told(&world).title, @"2 nodes are down, and all 8 GPUs of job 1 are stuck.");
    pass(&mut world, 60);
    // 32 GPUs for half an hour.
    assert_eq!(told(&world).cost.unwrap().value, "16.0");

    world.apply(Command::CrashNode(NodeId(3))).unwrap();
    assert!(told(&world).title.starts_with("3 nodes are down"));
}

#[test]
fn restarting_a_node_does_not_bring_back_the_lost_work() {
    let mut world = full();
    press(&mut world, &Intent::KillNode);
    pass(&mut world, 5);
    press(&mut world, &Intent::Restart(Thing::Node(NodeId(1))));
    pass(&mut world, 60);
    let caption = told(&world);
    insta::assert_snapshot!(caption.text(), @"You repaired node n2. That doesn't bring back the work that was lost.");
    assert_eq!(caption.cost.unwrap().label, "Lost work");
}

#[test]
fn healing_counts_only_the_jobs_that_the_partition_stopped() {
    let after = |secs| {
        let mut world = full();
        world.apply(Command::Partition([Endpoint::Node(NodeId(0))].into())).unwrap();
        pass(&mut world, secs);
        press(&mut world, &Intent::Heal);
        pass(&mut world, 60);
        told(&world)
    };
    assert_eq!(after(5).cost, None);
    // 8 GPUs for half an hour.
    assert_eq!(after(60).cost.unwrap().value, "4.0");
    insta::assert_snapshot!(after(60).body, @"That doesn't bring back the work that was lost.");
}

#[test]
fn an_outage_of_the_control_plane_shows_its_length_and_then_the_lost_work() {
    let mut world = full();
    for _ in 0..3 {
        press(&mut world, &Intent::KillLeader);
        pass(&mut world, 5);
    }
    pass(&mut world, 175);
    let caption = told(&world);
    insta::assert_snapshot!(caption.title, @"There is no quorum, so all jobs have stopped.");
    assert_eq!(
        caption.cost.map(|cost| (cost.value, cost.unit)),
        Some(("3".to_owned(), "minutes".to_owned()))
    );

    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    let repair = told(&world).offers.remove(0);
    assert!(repair.is_main && repair.label.starts_with("Repair replica"), "{repair:?}");
    pass(&mut world, 1);
    press(&mut world, &repair.intent);
    pass(&mut world, 90);
    let repaired = told(&world);
    insta::assert_snapshot!(repaired.body, @"That doesn't bring back the work that was lost. Node n1 is down.");
    assert_eq!(repaired.cost.unwrap().value, format!("{:.1}", world.ledger().interrupted.as_hours_f64()));
}

#[test]
fn an_idle_node_costs_no_work_and_the_last_one_cannot_be_killed_twice() {
    let mut world = world(1, vec![job(1, "a", 900, 60, 1)], 30);
    press(&mut world, &Intent::KillNode);
    insta::assert_snapshot!(told(&world).title, @"Node n1 is down, so 8 GPUs are out of service.");
    let now = IntentContext { world: &world, selection: &[] };
    assert_eq!(
        resolve(&Intent::KillNode, &now),
        Err(switchyard_actions::intent_error::IntentError::NoNodeIsUp)
    );
}

#[test]
fn an_election_counts_the_votes_and_says_what_real_slurm_does() {
    let mut world = full();
    let dead = leader(&world);
    press(&mut world, &Intent::KillLeader);
    let slow = SlowMotion::begin(&world).unwrap();
    let (mut topics, mut tallies) = (Vec::new(), Vec::new());
    while let Some((until, _)) = slow.advance(&world, 0.01) {
        let caption = told(&world);
        assert_eq!(caption.focus.shot, Shot::ControlPlane);
        topics.push(caption.topic);
        for note in caption.focus.notes {
            assert_eq!(note.votes.unwrap().0, caption.focus.arrows.len() + 1, "its own vote has no arrow");
            tallies.push(note.text);
        }
        world.run_until(until, u64::MAX);
    }
    topics.dedup();
    assert_eq!(topics, [Topic::Electing, Topic::Voting]);
    for tally in ["1 vote so far", "2 votes so far"] {
        assert!(tallies.iter().any(|seen| seen == tally), "{tally} in {tallies:?}");
    }
    let won = told(&world);
    assert!(won.title.contains(&format!("{} won 3 of 5 votes", leader(&world).letter())), "{}", won.title);
    assert!(won.caveat.contains("Slurm") && won.cost.as_ref().unwrap().detail == won.caveat, "{won:?}");
    let offered: Vec<_> = won.offers.iter().map(|offer| &offer.intent).collect();
    assert_eq!(offered, [&Intent::Restart(Thing::Replica(dead)), &Intent::Undo]);
    assert_eq!(won.cost.unwrap().label, "Scheduling paused");
}

#[test]
fn a_sentence_about_a_longer_wait_gets_no_caveat_about_the_pause() {
    let mut world = RunSource::yard(None, FIRST_SEED).world().unwrap();
    world.run_until(FIRST_MOMENT, u64::MAX);
    press(&mut world, &Intent::KillNode);
    pass(&mut world, 10);
    press(&mut world, &Intent::KillLeader);
    pass(&mut world, 20);
    let won = told(&world);
    assert_eq!((won.topic, won.caveat), (Topic::Elected, ""));
    assert!(won.body.contains("stays stuck"), "{}", won.body);
}

#[test]
fn each_cut_puts_up_one_wall_and_the_worst_has_the_headline() {
    let mut first = RunSource::yard(None, FIRST_SEED).world().unwrap();
    first.run_until(FIRST_MOMENT, u64::MAX);
    let [leader, rack, mut all] = [Cut::Leader, Cut::Rack, Cut::AllNodes].map(|cut| {
        let mut world = first.clone();
        press(&mut world, &Intent::CutOff(cut));
        pass(&mut world, 30);
        let scene = SceneBuilder::new(world.jobs()).scene(&world, false);
        assert_eq!(crate::layout::cut::walls(&scene).len(), 1);
        world
    });
    assert_eq!(told(&leader).topic, Topic::Elected);
    insta::assert_snapshot!(told(&rack).title, @"Rack R1 is cut off, but its jobs keep running.");
    insta::assert_snapshot!(told(&all).title, @"All 32 nodes are cut off, but their jobs keep running.");
    press(&mut all, &Intent::KillLeader);
    pass(&mut all, 700);
    let stopped = told(&all);
    insta::assert_snapshot!(stopped.text(), @"All 32 nodes stayed cut off and stopped their jobs. No job can start until the leader can reach a node again.");
}

#[test]
fn titles_of_the_four_actions_are_short() {
    let mut first = RunSource::yard(None, FIRST_SEED).world().unwrap();
    first.run_until(FIRST_MOMENT, u64::MAX);
    assert!(
        headline(&first, Controls::Full, switchyard_actions::coloring::Coloring::Account, false).title.len()
            <= 60
    );
    for intent in [Intent::KillNode, Intent::KillLeader, Intent::PartitionNetwork, Intent::ToggleBackfill] {
        let (mut with, mut without) = (first.clone(), first.clone());
        press(&mut with, &intent);
        for secs in [0, 10, 300, 600] {
            pass(&mut with, secs);
            pass(&mut without, secs);
            let caption = told_beside(&with, Some(&baseline(&with, &without)));
            assert!(
                caption.title.chars().count() <= if caption.topic == Topic::Compared { 75 } else { 60 },
                "{}",
                caption.title
            );
            assert_eq!(labels(&caption).last(), Some(&"Undo"));
        }
    }
}

#[test]
fn without_a_quorum_the_caption_says_when_running_jobs_stop() {
    let mut world = full();
    (0..3).for_each(|id| world.apply(Command::CrashReplica(ReplicaId(id))).unwrap());
    let caption = told(&world);
    insta::assert_snapshot!(caption.title, @"There is no quorum, so no new job can start.");
    assert!(
        caption.body.contains("only 2 can vote. Here, nodes stop their jobs after 20 s"),
        "{}",
        caption.body
    );
}

#[test]
fn a_job_that_runs_twice_takes_the_caption() {
    for rule in [Sabotage::RequeueWaitsForTheLease, Sabotage::AgentsFenceThemselves] {
        let mut world = world(4, vec![job(8, "a", 10, 600, 2)], 30);
        world.apply(Command::BreakRule(rule)).unwrap();
        world.apply(Command::Partition([0, 1].map(|id| Endpoint::Node(NodeId(id))).into())).unwrap();
        while world.violations().is_empty() {
            pass(&mut world, 1);
        }
        assert_eq!(
            told(&world).text(),
            "Job 8 is running twice. It never stopped on n1, and it was started again on n3."
        );
    }
}

#[test]
fn without_backfill_the_caption_names_the_job_in_the_way_and_the_extra_wait() {
    // Jobs 3 to 5 fit beside job 1, in front of job 2.
    let small = (3..=5).map(|id| job(id, "a", 120, 1_800, 1));
    let mut without =
        world(6, [job(1, "a", 10, 3_600, 3), job(2, "a", 20, 600, 6)].into_iter().chain(small).collect(), 60);
    let mut with = without.clone();
    press(&mut with, &Intent::ToggleBackfill);
    assert_eq!(told(&with).topic, Topic::Done, "the change isn't committed yet");
    pass(&mut with, 1);
    pass(&mut without, 1);
    assert_eq!(told_beside(&with, Some(&baseline(&with, &without))).topic, Topic::Setting);
    pass(&mut with, 780);
    pass(&mut without, 780);
    let caption = told_beside(&with, Some(&baseline(&with, &without)));
    insta::assert_snapshot!(caption.title, @"GPUs sit idle, because no job may pass job 2.");
    // Three jobs have been pending from 120 s to 840 s.
    insta::assert_snapshot!(caption.cost.map(|cost| format!("{}: {} {}", cost.label, cost.value, cost.unit)).unwrap(), @"Extra wait time: 36 minutes");
}

#[test]
fn failed_jobs_are_the_headline_when_they_differ() {
    let (mut with, mut without) = (full(), full());
    press(&mut with, &Intent::ToggleBackfill);
    pass(&mut with, 10);
    pass(&mut without, 10);
    let mut difference = Difference::of(&with, &without, SimTime::from_secs(1_800));
    (difference.with.failed, difference.without.failed) = (3, 26);
    let view =
        BaselineView::of(with.fleet(), with.names(), with.interventions(), Arc::new(difference), false);
    insta::assert_snapshot!(told_beside(&with, Some(&view)).title, @"Fewer jobs have failed than with backfill.");
}

#[test]
fn a_finished_story_gives_way_to_what_is_still_broken() {
    let mut world = full();
    press(&mut world, &Intent::KillNode);
    pass(&mut world, 3_600);
    insta::assert_snapshot!(told(&world).title, @"Node n2 is down, so 8 GPUs are out of service.");
}

#[test]
fn the_scene_returns_to_normal_but_the_caption_stays() {
    let mut world = full();
    press(&mut world, &Intent::KillNode);
    pass(&mut world, 60);
    let mut narrator = Narrator::default();
    narrator.update(told(&world), false, Some(0.0));
    narrator.update(told(&world), false, None);
    assert!(!narrator.shown().focus.subjects.is_empty());
    narrator.update(told(&world), false, Some(100.0));
    assert_eq!((narrator.shown().topic, &narrator.shown().focus), (Topic::Requeued, &Focus::default()));
}

#[test]
fn a_job_on_too_many_nodes_is_not_pointed_at() {
    let world = world(49, vec![job(1, "a", 10, 600, 24), job(2, "a", 10, 600, 25)], 30);
    let scene = SceneBuilder::new(world.jobs()).scene(&world, false);
    let count = |job| subject_bounds(&scene, &[Thing::Job(JobId(job))]).len();
    assert_eq!([count(1), count(2)], [24, 0]);
}

#[test]
fn every_kind_of_detail_can_be_pointed_at_and_is_on_the_tour() {
    let mut world = world(4, vec![job(1, "a", 10, 600, 2), job(2, "a", 20, 600, 4)], 30);
    world.apply(Command::Partition(usual_side(&world))).unwrap();
    pass(&mut world, 17);
    let scene = SceneBuilder::new(world.jobs()).scene(&world, true);
    let canvas = Vec2::new(800.0, 500.0);
    let projection = Projection::new(&home(&scene, canvas, canvas.y), canvas, canvas / 2.0);
    let all = outlines(&scene);
    let points = all.iter().flat_map(|outline| &outline.points);
    let picked: Vec<_> = points
        .filter_map(|at| Some(pick_detail(&scene, &projection.ray(projection.point(*at)?))?.0))
        .collect();
    let mut tour = Tour::default();
    let stops: Vec<Caption> = std::iter::from_fn(|| {
        tour.advance(&scene);
        tour.current(&scene)
    })
    .collect();
    for stop in &stops {
        assert!(anchor_bounds(&scene, stop.focus.notes[0].anchor).is_some(), "{}", stop.title);
    }
    for outline in all {
        assert!(picked.contains(&outline.detail), "{:?}", outline.detail);
        assert!(stops.iter().any(|stop| stop.body == about_detail(outline.detail).1));
    }
}

#[test]
fn a_job_that_is_not_drawn_is_never_taken_for_another() {
    let scene_of = |jobs| {
        let world = world(4, (1..=jobs).map(|id| job(id, "a", 1, 600, 4)).collect(), 40);
        SceneBuilder::new(world.jobs()).scene(&world, false)
    };
    let (long, last) = (scene_of(90), Anchor::Thing(Thing::Job(JobId(90))));
    let more = crate::layout::labels::pile_label(&long).unwrap();
    assert_eq!(anchor_bounds(&long, last).map(|bounds| bounds.pose.at), Some(more.at));
    assert_eq!(anchor_bounds(&scene_of(3), last), None);
}
