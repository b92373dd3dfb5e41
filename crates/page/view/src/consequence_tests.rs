//! What the scene, the metrics and the time strip show of each action, on runs that can be checked by hand.
#![allow(clippy::unwrap_used, clippy::panic)]

use switchyard_actions::baseline::BaselineView;
use switchyard_actions::resolve::{Action, IntentContext};
use switchyard_actions::testing::{job, pass, world};
use switchyard_cluster3d::gap::Gap;
use switchyard_controls::intent::Intent;
use switchyard_controls::resolve::resolve;
use switchyard_model::NodeId;
use switchyard_sim::{Command, Scenario, World};

use crate::backfill_gap::BackfillGap;
use crate::captions::{Caption, story};
use crate::log_conflict::LogConflict;
use crate::metrics::MetricsView;
use crate::scene_builder::SceneBuilder;
use crate::scene_state::{Role, Run, SceneState};
use crate::situation::{self, Context};

fn scene(world: &World) -> SceneState {
    let mut builder = SceneBuilder::for_world(world);
    builder.staging.holds_conflict = true;
    builder.scene(world, false)
}

fn caption(world: &World, baseline: Option<&BaselineView>) -> Caption {
    story(world, Context::of(&Scenario::yard(56), baseline)).unwrap()
}

fn metrics(world: &World, baseline: Option<&BaselineView>) -> MetricsView {
    MetricsView::of(world, &situation::Situation::of(world, Context::of(&Scenario::yard(56), baseline)))
}

fn yard(seed: u64, secs: u64) -> World {
    let mut world = World::from_scenario(&Scenario::yard(seed), None).unwrap().0;
    pass(&mut world, secs);
    world
}

#[test]
fn a_dead_node_stalls_its_whole_job_and_no_other() {
    let jobs = vec![job(1, "a", 0, 9_000, 4), job(2, "b", 1, 9_000, 1)];
    let fleet = world(5, Vec::new(), 0).fleet().clone();
    let mut scenario = Scenario::yard(1);
    scenario.timing.lease_micros = 300_000_000;
    let mut world = World::new(&scenario, fleet, jobs).unwrap();
    pass(&mut world, 600);
    world.apply(Command::CrashNode(NodeId(1))).unwrap();
    pass(&mut world, 180);
    let shown = scene(&world);
    let lit =
        shown.racks.iter().flat_map(|rack| &rack.nodes).map(|node| node.runs().filter(Run::is_lit).count());
    assert_eq!(lit.collect::<Vec<_>>(), [0, 0, 0, 0, 8]);
    // The lease of five minutes began with the node's last heartbeat.
    assert!((110..=122).contains(&shown.lease(NodeId(1)).unwrap().secs));
    let metric = metrics(&world, None).utilization;
    assert_eq!((&*metric.value, metric.split.unwrap().join(", ")), ("20%", "8 working, 32 stuck".to_owned()));
    // 32 GPUs for 13 minutes.
    assert_eq!(caption(&world, None).cost.unwrap().value, "6.9");

    let during = world.now();
    pass(&mut world, 180);
    assert_eq!([during, world.now()].map(|at| world.stuck_at(at).all), [32, 0]);
    assert_eq!(scene(&world).leases, []);
}

#[test]
fn lost_work_adds_up_over_the_run() {
    let mut world = world(3, vec![job(1, "a", 0, 9_000, 1)], 3_600);
    for (node, hours) in [(0, "8.0"), (1, "10.0")] {
        world.apply(Command::CrashNode(NodeId(node))).unwrap();
        pass(&mut world, 900);
        assert_eq!(caption(&world, None).cost.unwrap().value, hours);
    }
}

#[test]
fn a_partition_strands_an_entry_and_healing_replaces_it_in_the_same_cell() {
    for seed in 1..8 {
        let mut world = yard(seed, 600);
        let situation = IntentContext { world: &world, selection: &[] };
        let Ok(Some(Action::ApplyAt(at, commands))) = resolve(&Intent::PartitionDuringWrite, &situation)
        else {
            panic!()
        };
        let old = world.leader().unwrap().0.id().index();
        world.run_until(at, u64::MAX);
        commands.into_iter().for_each(|command| world.apply(command).unwrap());
        assert_eq!(scene(&world).replicas[old].role, Role::StaleLeader);

        pass(&mut world, 120);
        let (conflict, (new, term)) = (
            LogConflict::stranded(&world).unwrap(),
            world.leader().map(|(new, term)| (new.id().index(), term)).unwrap(),
        );
        let cell = |world: &World, replica: usize| {
            let scene = scene(world);
            assert_eq!(scene.first_index + 2, conflict.index);
            scene.replicas[replica].log[2]
                .map(|entry| (entry.term, entry.committed, entry.is_replacement))
                .unwrap()
        };
        assert_eq!(
            [cell(&world, old), cell(&world, new)],
            [(conflict.term, false, false), (term, true, false)]
        );
        world.apply(Command::Heal).unwrap();
        pass(&mut world, 1);
        assert_eq!([cell(&world, old), cell(&world, new)], [(term, true, true), (term, true, false)]);
    }
}

/// Jobs 1 to 6 hold one node each, for 20 to 120 minutes. Job 7 needs all eight nodes, and job 8 needs one for half an hour.
fn gap(has_backfill: bool) -> BackfillGap {
    let holders = (1..=6).map(|id| job(id, "a", 0, 1_200 * id, 1));
    let mut world =
        world(8, holders.chain([job(7, "b", 30, 600, 8), job(8, "c", 50, 1_800, 1)]).collect(), 20);
    if !has_backfill {
        world.apply(Command::SetBackfill(false)).unwrap();
    }
    pass(&mut world, 40);
    BackfillGap::of(&world, &Gap::of(&world, world.began()).unwrap(), &|_| 0).unwrap()
}

#[test]
fn the_job_that_would_fit_is_the_one_that_backfill_starts() {
    let (on, off) = (gap(true), gap(false));
    insta::assert_snapshot!(off.description(), @"8 nodes: Jobs there may run for another 1 h 59 min. Job 7 starts there by 02:01. 16 idle GPUs on 2 nodes. Job 8 would fit: 8 GPUs for up to 30 min.");
    insta::assert_snapshot!(on.description(), @"8 nodes: Jobs there may run for another 1 h 59 min. Job 7 starts there by 02:01. 8 idle GPUs on 1 node. Job 8 skipped ahead: 8 GPUs for up to 30 min.");
    assert!((off.blocks[0].share - 30.0 / 119.0).abs() < 0.005);
}

#[test]
fn a_job_that_skips_the_queue_beside_the_reservation_reaches_past_it() {
    // Job 2 waits for three of the four nodes, so job 3 can have the fourth for as long as it likes.
    let mut world =
        world(4, vec![job(1, "a", 0, 1_200, 3), job(2, "a", 30, 600, 3), job(3, "b", 40, 9_000, 1)], 20);
    for on in [false, true] {
        world.apply(Command::SetBackfill(on)).unwrap();
        pass(&mut world, 40);
    }
    insta::assert_snapshot!(caption(&world, None).text(), @"Job 3 skipped ahead to use idle GPUs. That won't delay job 2's reservation.");
    let strip = BackfillGap::of(&world, &Gap::of(&world, world.began()).unwrap(), &|_| 0).unwrap();
    assert!(
        strip.blocks[0].share > 1.0 && strip.blocks[0].texts[0].ends_with("on nodes that job 2 won't need")
    );
}
