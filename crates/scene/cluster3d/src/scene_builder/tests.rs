//! Tests the scene states built from small clusters.

#![allow(clippy::unwrap_used)]
use crate::scene_state::Role;
use switchyard_actions::testing::{job, pass, world};
use switchyard_model::{JobId, JobSpec, RackId, Shape};
use switchyard_sim::{Command, Order};

use super::*;
use crate::scene_state::Passes;
use crate::scene_state::Run;

#[test]
fn running_jobs_fill_their_slots_and_the_reservation_is_outlined() {
    let jobs = vec![job(1, "a", 5, 500, 3), job(2, "b", 6, 100, 2), job(3, "a", 7, 50, 1)];
    let mut scene_builder = SceneBuilder::new(&jobs);
    let world = world(4, jobs, 20);
    let scene = scene_builder.scene(&world, false);
    let runs: Vec<_> =
        scene.racks.iter().flat_map(|rack| &rack.nodes).map(|node| node.slots[0].run).collect();
    let run = |job, color| Some(Run::new(JobId(job), color));
    assert_eq!(runs, [run(1, 0), run(1, 0), run(1, 0), run(3, 0)]);
    let waiting: Vec<_> = scene.queue.iter().map(|waiting| (waiting.job, waiting.nodes)).collect();
    assert_eq!(waiting, [(JobId(2), 2)]);
    let framed = scene.racks.iter().flat_map(|rack| &rack.nodes).filter(|node| node.reserved == Some(5));
    assert_eq!(framed.count(), 2);
    let started = scene.animations.iter().filter(|one| matches!(one, Animation::Started { .. }));
    assert_eq!(started.count(), 2);
    assert_eq!(scene_builder.scene(&world, false).animations, [], "what was shown is not shown again");
}

#[test]
fn a_partial_node_reservation_outlines_only_its_gpus() {
    let two = |id, submit| {
        let mut job = job(id, "a", submit, 500, 1);
        let per_node = switchyard_model::Resources { cpus: 8, gpus: 6, memory_mib: 0 };
        let shape = Shape::Nodes { nodes: 1, per_node };
        job.spec = Arc::new(JobSpec { shape, ..(*job.spec).clone() });
        job
    };
    let jobs = vec![two(1, 5), two(2, 6)];
    let mut scene_builder = SceneBuilder::new(&jobs);
    let scene = scene_builder.scene(&world(1, jobs, 20), false);
    let node = &scene.racks[0].nodes[0];
    assert_eq!((node.reserved, node.kept_for()), (None, Some(0)));
    let kept = |busy: bool| {
        node.slots.iter().filter(|slot| slot.reserved.is_some() && slot.run.is_some() == busy).count()
    };
    assert_eq!((kept(false), kept(true)), (2, 4), "the two that are free, and four of those that will be");
}

#[test]
fn a_failed_leaf_and_power_feed_appear_in_the_scene() {
    let mut world = world(8, Vec::new(), 20);
    let mut scene_builder = SceneBuilder::new(&[]);
    assert!(scene_builder.scene(&world, false).feeds.iter().all(|feed| feed.is_live));
    world.apply(Command::FailLeaf(RackId(1))).unwrap();
    world.apply(Command::FailFeed(0)).unwrap();
    let scene = scene_builder.scene(&world, false);
    assert_eq!(scene.dead_leaves, [RackId(1)]);
    let feeds: Vec<_> = scene.feeds.iter().map(|feed| (feed.racks.clone(), feed.is_live)).collect();
    assert_eq!(feeds, [(0..2, false), (2..4, true)]);
}

#[test]
fn the_leader_is_marked_and_a_dead_replica_keeps_its_log() {
    let mut world = world(2, vec![job(1, "a", 5, 500, 1)], 20);
    let mut scene_builder = SceneBuilder::new(world.jobs());
    let leader = world.leader().unwrap().0.id();
    let scene = scene_builder.scene(&world, true);
    assert_eq!(scene.replicas[leader.index()].role, Role::Leader);
    assert!(scene.replicas[leader.index()].log.iter().all(|cell| cell.is_some_and(|entry| entry.committed)));
    world.apply(Command::CrashReplica(leader)).unwrap();
    let scene = scene_builder.scene(&world, true);
    assert_eq!(scene.replicas[leader.index()].role, Role::Down);
    assert!(scene.replicas[leader.index()].log.iter().all(Option::is_some));
    assert_eq!(scene.signal, Signal::Dark);
}

#[test]
fn a_partition_is_shown_from_the_leaders_side_with_its_lost_messages() {
    let mut world = world(2, Vec::new(), 20);
    let mut scene_builder = SceneBuilder::new(&[]);
    scene_builder.scene(&world, false);
    let side = [Endpoint::Node(NodeId(1))].into();
    world.apply(Command::Partition(side)).unwrap();
    pass(&mut world, 12);
    let scene = scene_builder.scene(&world, false);
    let apart: Vec<_> = scene.racks.iter().flat_map(|rack| &rack.nodes).map(|node| node.apart).collect();
    assert_eq!(apart, [false, true]);
    assert!(scene.is_cut());
    assert!(scene.animations.iter().any(|one| matches!(one, Animation::Lost(_))));
    assert_eq!(scene.racks[0].nodes[1].health, Health::Suspect);
}

#[test]
fn a_one_way_partition_shows_the_open_direction() {
    let mut world = world(2, Vec::new(), 20);
    let mut scene_builder = SceneBuilder::new(&[]);
    assert_eq!(scene_builder.scene(&world, false).passes, None);
    world.apply(Command::Mute([Endpoint::Node(NodeId(1))].into())).unwrap();
    let scene = scene_builder.scene(&world, false);
    assert!(scene.is_cut() && scene.racks[0].nodes[1].apart);
    assert_eq!(scene.passes, Some(Passes::In), "it still hears the leader");
    world.apply(Command::Partition([Endpoint::Node(NodeId(0))].into())).unwrap();
    assert_eq!(scene_builder.scene(&world, false).passes, None);
}

#[test]
fn a_node_is_draining_while_its_job_runs_and_drained_after_it() {
    let jobs = vec![job(1, "a", 5, 60, 1)];
    let mut world = world(2, jobs, 20);
    let mut scene_builder = SceneBuilder::new(&[]);
    for node in [0, 1].map(NodeId) {
        world.apply(Command::Order(Order::Drain(node))).unwrap();
    }
    pass(&mut world, 5);
    let health = |scene: SceneState| scene.racks[0].nodes.iter().map(|node| node.health).collect::<Vec<_>>();
    assert_eq!(health(scene_builder.scene(&world, false)), [Health::Draining, Health::Drained]);
    pass(&mut world, 60);
    assert_eq!(health(scene_builder.scene(&world, false)), [Health::Drained; 2]);
}

#[test]
fn a_node_is_marked_as_stopped_only_if_it_stopped() {
    for (fences, expected) in [(true, Health::Fenced), (false, Health::Suspect)] {
        let mut world = world(1, vec![job(1, "a", 5, 500, 1)], 20);
        if !fences {
            world.apply(Command::BreakRule(switchyard_sim::Sabotage::AgentsFenceThemselves)).unwrap();
        }
        world.apply(Command::Partition([Endpoint::Node(NodeId(0))].into())).unwrap();
        pass(&mut world, 60);
        assert_eq!(world.node_state(NodeId(0)), Some(NodeState::Down));
        assert_eq!(health(&world, NodeId(0)), expected);
    }
}

#[test]
fn a_node_without_gpus_shows_its_cpus_under_its_own_name() {
    use switchyard_model::{FleetSpec, NodeClass, Resources};
    let per_node = Resources { cpus: 64, gpus: 0, memory_mib: 0 };
    let mut fleet = FleetSpec::uniform("test", 1, Resources { cpus: 8, gpus: 8, memory_mib: 0 });
    fleet.classes.push(NodeClass { names: vec!["big".into()], ..NodeClass::new("c", 1, per_node) });
    let mut wide = job(1, "a", 5, 500, 1);
    Arc::make_mut(&mut wide.spec).shape = Shape::Nodes { nodes: 1, per_node };
    let mut world =
        World::new(&switchyard_actions::testing::scenario(), fleet.build().unwrap(), vec![wide]).unwrap();
    pass(&mut world, 20);
    let scene = SceneBuilder::new(&[]).scene(&world, false);
    let busy = |node: &Node| node.slots.iter().filter(|slot| slot.run.is_some()).count();
    assert_eq!(scene.racks.iter().flat_map(|rack| &rack.nodes).map(busy).collect::<Vec<_>>(), [0, 8]);
    assert_eq!(scene.node_name(NodeId(1)), "big");
}

#[test]
fn jobs_without_gpus_fill_their_share_of_the_node_and_leave_its_gpus_idle() {
    let jobs = [(1, 2), (2, 4)].map(|(id, cpus)| {
        let mut job = job(id, "a", 5, 500, 1);
        Arc::make_mut(&mut job.spec).shape =
            Shape::Nodes { nodes: 1, per_node: switchyard_model::Resources::cpus(cpus) };
        job
    });
    let scene = SceneBuilder::new(&jobs).scene(&world(1, jobs.into(), 20), false);
    let node = &scene.racks[0].nodes[0];
    let spans: Vec<_> = node.cpu_spans().map(|(run, span)| (run.job, span)).collect();
    assert_eq!(spans, [(JobId(1), 0..25), (JobId(2), 25..75)]);
    assert_eq!(node.runs().count(), 0);
}
