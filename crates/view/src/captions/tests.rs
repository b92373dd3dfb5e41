//! What captions say about small worlds, and for how long.
#![allow(clippy::unwrap_used)]

use glam::Vec2;
use switchyard_model::{JobId, NodeId, ReplicaId, SimDuration, SimTime, Truth};
use switchyard_sim::{Command, Endpoint, Sabotage, World};

use super::glossary::{Tour, about_detail};
use super::*;
use crate::layout::details::{outlines, pick_detail};
use crate::layout::{home::home, sight::Sight};
use crate::resolve::usual_side;
use crate::scene_builder::SceneBuilder;
use crate::scene_state::Thing;
use crate::slow_motion::SlowMotion;
use crate::testing::{job, pass, world};
use crate::words::clock;

const PAUSED: Viewing = Viewing { speed: None, most: 3, only_urgent: false };
const FRAME: f64 = 0.1;

/// The captions of a visitor who jumps to this moment.
fn said(world: &World) -> Vec<String> {
    Narrator::default().update(world, PAUSED, None, 0.0).iter().map(Caption::text).collect()
}

/// What is on screen in each frame of `wall_secs` at `speed`.
fn watch(world: &mut World, speed: f64, wall_secs: f64, most: usize) -> Vec<Vec<Caption>> {
    let mut narrator = Narrator::default();
    let frame = |_| {
        narrator.update(world, Viewing { speed: Some(speed), most, ..PAUSED }, None, FRAME);
        world.run_until(world.now() + SimDuration::from_micros((speed * FRAME * 1e6) as u64), u64::MAX);
        narrator.shown().cloned().collect()
    };
    (0..(wall_secs / FRAME) as usize).map(frame).collect()
}

fn first_of(frames: &[Vec<Caption>], topic: Topic) -> String {
    frames.iter().flatten().find(|caption| caption.topic == topic).unwrap().text()
}

fn leader(world: &World) -> ReplicaId {
    world.leader().unwrap().0.id()
}

fn cut_first_rack(world: &mut World) {
    world.apply(Command::Partition([0, 1].map(|id| Endpoint::Node(NodeId(id))).into())).unwrap();
}

/// Job 1 asks for ten minutes and needs seven; job 2 needs all nodes; jobs 3 and 4 fit in between.
fn backfill(secs: u64) -> World {
    let mut jobs = vec![
        job(1, "a", 10, 600, 2),
        job(2, "a", 20, 600, 4),
        job(3, "a", 60, 120, 1),
        job(4, "a", 90, 120, 1),
    ];
    jobs[0].truth = Truth::new(SimDuration::from_secs(420));
    world(4, jobs, secs)
}

#[test]
fn backfill_is_told_as_a_promise_that_is_kept() {
    let mut world = backfill(61);
    let told = [
        "Backfill: job 3 passed the first in line. Its limit of 2 min ends by 00:10, the start promised to job 2.",
        "Job 2 is first in line. It needs 4 nodes × 8 GPUs. Others may pass it if it still starts by 00:10, as promised.",
    ];
    assert_eq!(said(&world), told);
    pass(&mut world, 370);
    assert_eq!(
        said(&world),
        ["Job 2 was promised 00:10 at the latest. Two jobs passed it. It started 00:07."]
    );
}

#[test]
fn a_promise_that_a_fault_broke_is_not_called_kept() {
    let mut world = backfill(300);
    world.apply(Command::CrashNode(NodeId(3))).unwrap();
    pass(&mut world, 430);
    world.apply(Command::RestartNode(NodeId(3))).unwrap();
    pass(&mut world, 30);
    assert!(
        scheduling::promise(&world, JobId(2))
            .unwrap()
            .body
            .ends_with("It started 00:12, later than promised.")
    );
}

#[test]
fn without_backfill_idle_gpus_are_counted() {
    let mut world = backfill(30);
    world.apply(Command::SetBackfill(false)).unwrap();
    pass(&mut world, 40);
    assert!(said(&world)[0].ends_with("Nobody may pass it, even with 16 GPUs idle."));
}

#[test]
fn a_job_that_runs_out_of_time_is_told() {
    let mut long = job(1, "a", 10, 60, 1);
    long.truth = Truth::new(SimDuration::from_secs(90));
    assert_eq!(
        said(&world(2, vec![long], 71)),
        ["Job 1 was stopped unfinished. It had asked for 1 min, and its time was up."]
    );
}

#[test]
fn an_election_in_slow_motion_goes_through_its_phases_and_counts_votes() {
    let mut world = world(2, vec![], 30);
    let dead = leader(&world);
    world.apply(Command::CrashReplica(dead)).unwrap();
    let (slow, mut narrator) = (SlowMotion::begin(&world).unwrap(), Narrator::default());
    let (mut phases, mut texts) = (Vec::new(), Vec::new());
    while let Some((until, speed)) = slow.advance(&world, 0.01) {
        world.run_until(until, u64::MAX);
        narrator.update(&world, Viewing { speed: Some(speed), ..PAUSED }, None, 0.01);
        phases.push(narrator.phases().unwrap().current);
        texts.extend(narrator.shown().map(Caption::text));
    }
    phases.dedup();
    assert_eq!(phases, [0, 1, 2, 3]);
    let winner = leader(&world).letter();
    for expected in [
        format!("{} is off. It can't vote, but still counts as one of five.", dead.letter()),
        "s. It asks for votes. Real vote: its own, 1 of the 3 it needs.".to_owned(),
        "'s, 2 of the 3 it needs.".to_owned(),
        format!("3 of 5 votes: {winner} leads. It heard nothing for "),
    ] {
        assert!(texts.iter().any(|text| text.contains(&expected)), "{expected}");
    }
}

#[test]
fn a_handover_is_not_blamed_on_silence() {
    let mut world = world(2, vec![], 30);
    let next = ReplicaId((leader(&world).0 + 1) % 5);
    world.apply(Command::Transfer(next)).unwrap();
    pass(&mut world, 1);
    assert_eq!(
        said(&world),
        [format!("3 of 5 votes: {} leads. Now it decides which job runs where.", next.letter())]
    );
}

#[test]
fn no_majority_is_told_as_long_as_it_lasts() {
    let mut world = world(2, vec![], 30);
    (0..3).for_each(|id| world.apply(Command::CrashReplica(ReplicaId(id))).unwrap());
    let last = watch(&mut world, 5.0, 40.0, 3).pop().unwrap();
    assert_eq!(
        last.iter().map(|caption| &caption.title).collect::<Vec<_>>(),
        ["No majority: only 2 of 5 can vote."]
    );
}

#[test]
fn a_cut_off_rack_runs_on_stops_by_itself_and_only_then_loses_its_job() {
    let mut world = world(4, vec![job(8, "a", 10, 600, 2)], 30);
    cut_first_rack(&mut world);
    let end = clock(world.agents()[..2].iter().filter_map(switchyard_sim::Agent::lease_until).max().unwrap());
    let rule = format!("Silent is not dead. After 20 s without an answer it must stop them: by {end}.");
    assert_eq!(said(&world), [format!("Rack R1 is cut off, but its jobs run on. {rule}")]);
    let requeue = first_of(&watch(&mut world, 10.0, 4.0, 3), Topic::Requeue);
    assert!(
        requeue.contains(" must have stopped by 00:00:4")
            && requeue.contains("so job 8 can safely start again."),
        "{requeue}"
    );
    assert!(said(&world)[0].starts_with("Rack R1 got no answer for 20 s. So it stopped its own jobs"));
}

#[test]
fn with_a_broken_rule_nothing_is_called_safe_and_the_job_runs_twice() {
    for rule in [Sabotage::RequeueWaitsForTheLease, Sabotage::AgentsFenceThemselves] {
        let mut world = world(4, vec![job(8, "a", 10, 600, 2)], 30);
        world.apply(Command::BreakRule(rule)).unwrap();
        cut_first_rack(&mut world);
        let frames = watch(&mut world, 5.0, 8.0, 3);
        assert_eq!(
            first_of(&frames, Topic::RunsTwice),
            "Job 8 runs twice. It never stopped on n1, and started again on n3."
        );
        assert!(first_of(&frames, Topic::Requeue).starts_with("The leader gave up on n"));
    }
}

#[test]
fn dead_nodes_and_services_say_what_follows() {
    let mut world = world(4, vec![job(1, "a", 31, 600, 1)], 30);
    world.apply(Command::FreezeDatabase).unwrap();
    pass(&mut world, 5);
    world.apply(Command::MakeStorageReadOnly).unwrap();
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    let told = said(&world);
    assert_eq!(
        told[0],
        "n1 lost power. A leader only notices silence. It waits 20 s before its jobs may start elsewhere."
    );
    assert!(
        told[1].starts_with("The storage is read-only.") && told[2].ends_with("wait for it: 1."),
        "{told:?}"
    );
    pass(&mut world, 40);
    assert!(said(&world)[0].starts_with("n1 is down."));
}

#[test]
fn at_any_speed_captions_are_few_stay_until_read_and_say_when_they_are_outdated() {
    for (speed, most) in [(10.0, 3), (60.0, 1), (300.0, 2)] {
        let mut world = world(4, vec![job(8, "a", 10, 90_000, 2)], 30);
        world.apply(Command::Partition(usual_side(&world))).unwrap();
        let frames = watch(&mut world, speed, 40.0, most);
        assert!(frames.iter().all(|frame| frame.len() <= most));
        for caption in frames.iter().flatten() {
            let shown = frames.iter().flatten().filter(|other| other.title == caption.title).count();
            assert!((shown + 1) as f64 * FRAME >= caption.reading_secs(), "{speed}: {caption:?}");
        }
        let last = frames.iter().flatten().rfind(|caption| caption.title.ends_with("jobs run on.")).unwrap();
        assert!(last.as_of.is_some_and(|at| at <= SimTime::from_secs(50)), "{last:?}");
        assert!(
            first_of(&frames, Topic::Requeue).contains("safely")
                && first_of(&frames, Topic::Election).contains("leads")
        );
    }
}

#[test]
fn captions_stay_while_paused_and_go_at_once_when_the_visitor_undoes_their_cause() {
    let (mut world, mut narrator) = (backfill(61), Narrator::default());
    for _ in 0..3 {
        narrator.update(&world, PAUSED, None, 100.0);
        assert!(narrator.shown().any(|caption| caption.topic == Topic::Backfill));
    }
    cut_first_rack(&mut world);
    assert_eq!(narrator.update(&world, PAUSED, None, FRAME)[0].topic, Topic::CutOffNodes);
    world.apply(Command::Heal).unwrap();
    narrator.interrupt();
    narrator.update(&world, PAUSED, None, FRAME);
    assert!(narrator.shown().all(|caption| caption.topic == Topic::FirstInLine));
}

#[test]
fn routine_waits_for_quiet_comes_one_at_a_time_and_leaves_a_lab_alone() {
    let frames = watch(&mut backfill(30), 60.0, 10.0, 3);
    assert!(frames[..45].iter().all(Vec::is_empty) && frames.iter().all(|frame| frame.len() <= 1));
    assert!(first_of(&frames, Topic::Promise).starts_with("Job 2"));
    assert_eq!(
        Narrator::default().update(&backfill(61), Viewing { only_urgent: true, ..PAUSED }, None, 0.0),
        []
    );
}

#[test]
fn only_waiting_jobs_are_ringed() {
    let world = backfill(30);
    let scene = SceneBuilder::new(world.jobs()).scene(&world, false);
    let rings = ringed(&scene, &[(JobId(1), SimTime::ZERO), (JobId(2), SimTime::from_secs(130))]);
    assert_eq!(rings.len(), 1);
    let caption = ring_caption(&rings, "with backfill", Some(Thing::Job(JobId(2))), world.now()).unwrap();
    assert_eq!(
        caption.text(),
        "Jobs in a ring would have started with backfill. In that run, job 2 started 00:02."
    );
}

#[test]
fn every_kind_of_detail_can_be_pointed_at_and_is_on_the_tour() {
    let mut world = backfill(30);
    world.apply(Command::Partition(usual_side(&world))).unwrap();
    pass(&mut world, 17);
    let scene = SceneBuilder::new(world.jobs()).scene(&world, true);
    let canvas = Vec2::new(800.0, 500.0);
    let sight = Sight::new(&home(&scene, canvas, canvas.y), canvas, canvas / 2.0);
    let all = outlines(&scene);
    let points = all.iter().flat_map(|outline| &outline.points);
    let picked: Vec<_> =
        points.filter_map(|at| Some(pick_detail(&scene, &sight.ray(sight.point(*at)?))?.0)).collect();
    let mut tour = Tour::default();
    let stops: Vec<Caption> = std::iter::from_fn(|| {
        tour.advance(&scene);
        tour.current(&scene)
    })
    .collect();
    assert!(
        stops.len() >= 20 && stops.iter().all(|stop| placement::anchor_point(&scene, stop.anchor).is_some())
    );
    for outline in all {
        assert!(picked.contains(&outline.detail), "{:?}", outline.detail);
        assert!(stops.iter().any(|stop| stop.body == about_detail(outline.detail).1));
    }
}

#[test]
fn a_job_that_is_not_drawn_is_never_taken_for_another() {
    let scene_of = |jobs| {
        let world = world(4, (1..=jobs).map(|id| job(id, "a", id, 600, 4)).collect(), 40);
        SceneBuilder::new(world.jobs()).scene(&world, false)
    };
    let (long, last) = (scene_of(30), Caption::pointer(Thing::Job(JobId(30)), "Last").anchor);
    let more = crate::layout::labels::rest_of_queue(&long).unwrap();
    assert_eq!(placement::anchor_point(&long, last), Some(more.at));
    assert_eq!(placement::anchor_point(&scene_of(3), last), None);
}

#[test]
fn no_silence_is_shorter_than_an_election_timeout() {
    let mut world = world(2, vec![], 30);
    let next = ReplicaId((leader(&world).0 + 1) % 5);
    world.apply(Command::Partition([Endpoint::Replica(leader(&world))].into())).unwrap();
    let said = election::won(&world, next, world.now() + SimDuration::from_micros(1_400_000)).body;
    assert!(said.starts_with("It heard nothing for 2 s"), "{said}");
}

#[test]
fn drained_nodes_are_not_idle_and_a_job_that_needs_them_blocks_nobody() {
    let body = |nodes| {
        let jobs = vec![job(1, "a", 10, 600, 2), job(2, "a", 20, 600, nodes), job(3, "a", 30, 60, 2)];
        let mut world = world(4, jobs, 8);
        world.apply(Command::SetBackfill(false)).unwrap();
        world.apply(Command::Order(switchyard_sim::Order::Drain(NodeId(3)))).unwrap();
        pass(&mut world, 60);
        scheduling::first_in_line(&world).unwrap().text()
    };
    assert!(body(3).ends_with("even with 8 GPUs idle."), "{}", body(3));
    assert!(!body(4).contains("4 nodes × 8 GPUs. Nobody"), "{}", body(4));
}
