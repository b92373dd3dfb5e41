//! Host faults: paused processes, clock skew and power failures.

use crate::harness::{assert_sound, job, pass, scenario, world};
use switchyard_model::{JobId, NodeId, ReplicaId, SimDuration};
use switchyard_sim::{Command, Endpoint, Event, Invariant, JobState, Link, World};

fn leader(world: &World) -> Option<ReplicaId> {
    world.leader().map(|(replica, _)| replica.id())
}

fn role_is_leader(world: &World, id: ReplicaId) -> bool {
    world.replicas()[id.index()].controller().is_some()
}

#[test]
fn a_paused_leader_steps_down_as_soon_as_it_resumes() {
    let mut world = world(1, 3, 2, vec![job(1, 40, 10, 20, 1)]);
    pass(&mut world, 20);
    let old = leader(&world).unwrap();
    let host = Endpoint::Replica(old);
    let applied = world.replicas()[old.index()].applied();
    world.apply(Command::Pause(host)).unwrap();
    insta::assert_snapshot!(world.apply(Command::Pause(host)).unwrap_err().to_string(), @"There is no running process to pause on that host.");
    pass(&mut world, 40);
    assert!(role_is_leader(&world, old), "it has had no chance to learn of anything");
    assert_eq!(world.replicas()[old.index()].applied(), applied);
    let new = leader(&world).unwrap();
    assert_ne!(new, old);
    world.apply(Command::Resume(host)).unwrap();
    assert!(!role_is_leader(&world, old), "it makes up for its ticks before it hears anyone");
    pass(&mut world, 20);
    assert_eq!(leader(&world), Some(new), "and disturbs nobody");
    assert!(world.is_done());
    assert!(world.apply(Command::Resume(host)).is_err());
    assert_sound(&world);
}

#[test]
fn a_short_pause_has_no_effect() {
    let mut world = world(2, 3, 2, Vec::new());
    pass(&mut world, 20);
    let old = leader(&world).unwrap();
    world.apply(Command::Pause(Endpoint::Replica(old))).unwrap();
    world.run_until(world.now() + SimDuration::from_millis(900), u64::MAX);
    world.apply(Command::Resume(Endpoint::Replica(old))).unwrap();
    assert!(role_is_leader(&world, old), "it catches up on no more ticks than it missed");
    pass(&mut world, 20);
    assert_eq!(leader(&world), Some(old));
}

#[test]
fn a_node_paused_beyond_its_lease_is_stopped_by_its_watchdog() {
    let mut world = world(3, 3, 2, vec![job(1, 5, 600, 700, 1)]);
    pass(&mut world, 30);
    let node = world.cluster_state().job(JobId(1)).unwrap().placement.0[0].node;
    world.apply(Command::Pause(Endpoint::Node(node))).unwrap();
    pass(&mut world, 60);
    let record = world.cluster_state().job(JobId(1)).unwrap();
    assert_eq!((record.state, record.attempt), (JobState::Running, 2), "it runs elsewhere");
    assert_sound(&world);
    world.apply(Command::Resume(Endpoint::Node(node))).unwrap();
    pass(&mut world, 900);
    assert!(world.is_done());
    assert_eq!(world.node_state(node), Some(switchyard_sim::NodeState::Up));
    assert_sound(&world);
}

/// Partitions a busy node whose clock is `drift` ppm slow, while the replicas' clocks are as much too fast.
/// The world is configured to tolerate `bound` ppm.
fn cut_off_with_drift(bound: u32, drift: i32) -> World {
    let mut scenario = scenario(4, 3, 2);
    scenario.timing.drift_ppm = bound;
    let fleet = scenario.fleet.clone().unwrap().build().unwrap();
    let mut world = World::new(&scenario, fleet, vec![job(1, 5, 3_000, 4_000, 1)]).unwrap();
    for id in 0..3 {
        let of = Endpoint::Replica(ReplicaId(id));
        world.apply(Command::SetClock { of, drift_ppm: drift, ahead: SimDuration::ZERO }).unwrap();
    }
    for id in 0..2 {
        // That clocks show different times must not matter.
        let ahead = SimDuration::from_secs(1_000 * (u64::from(id) + 1));
        let of = Endpoint::Node(NodeId(id));
        world.apply(Command::SetClock { of, drift_ppm: -drift, ahead }).unwrap();
    }
    pass(&mut world, 60);
    let node = world.cluster_state().job(JobId(1)).unwrap().placement.0[0].node;
    world.apply(Command::Partition([Endpoint::Node(node)].into())).unwrap();
    pass(&mut world, 100);
    assert_eq!(world.cluster_state().job(JobId(1)).unwrap().attempt, 2, "it was started anew");
    world
}

#[test]
fn leases_hold_within_the_stated_drift_and_not_far_beyond_it() {
    assert_sound(&cut_off_with_drift(200, 200));
    assert_sound(&cut_off_with_drift(100_000, 100_000));
    let beyond = cut_off_with_drift(200, 100_000);
    assert_eq!(beyond.violations()[0].invariant, Invariant::RunsOnce, "a lease is a promise about clocks");
}

/// Partitions the leader from its followers, but not from the nodes. Its clock is `drift` ppm slow, and
/// theirs are as much too fast. The world is configured to tolerate `bound` ppm.
fn deposed_with_drift(bound: u32, drift: i32) -> World {
    let mut scenario = scenario(6, 3, 40);
    scenario.timing.drift_ppm = bound;
    let fleet = scenario.fleet.clone().unwrap().build().unwrap();
    let mut world = World::new(&scenario, fleet, Vec::new()).unwrap();
    pass(&mut world, 20);
    let old = leader(&world).unwrap();
    for id in (0..3).map(ReplicaId) {
        let drift_ppm = if id == old { -drift } else { drift };
        let of = Endpoint::Replica(id);
        world.apply(Command::SetClock { of, drift_ppm, ahead: SimDuration::ZERO }).unwrap();
    }
    pass(&mut world, 10);
    let others: Vec<_> = (0..3).map(ReplicaId).filter(|id| *id != old).collect();
    for other in &others {
        let link = Link { both: true, ..Link::one_way(Endpoint::Replica(old), Endpoint::Replica(*other)) };
        world.apply(Command::CutLink(link)).unwrap();
    }
    // One follower campaigns as soon as the other's stickiness expires.
    for _ in 0..40 {
        world.run_until(world.now() + SimDuration::from_millis(100), u64::MAX);
        drop(world.apply(Command::Campaign(others[0])));
    }
    assert_eq!(leader(&world), Some(others[0]));
    world
}

#[test]
fn old_and_new_leaders_never_overlap_within_the_stated_drift() {
    assert_sound(&deposed_with_drift(200, 200));
    assert_sound(&deposed_with_drift(300_000, 300_000));
    let beyond = deposed_with_drift(200, 300_000);
    assert_eq!(beyond.violations()[0].invariant, Invariant::LeaseDisjoint);
}

#[test]
fn a_power_feed_stops_and_restarts_its_replicas_and_nodes() {
    let mut world = world(5, 3, 24, vec![job(1, 5, 300, 400, 24)]);
    pass(&mut world, 30);
    let up = |world: &World| {
        let replicas = world.replicas().iter().filter(|replica| replica.is_up()).count();
        (replicas, world.agents().iter().filter(|agent| agent.is_up()).count())
    };
    world.apply(Command::FailFeed(1)).unwrap();
    assert_eq!(up(&world), (2, 16));
    let dark = world.apply(Command::RestartNode(NodeId(8))).unwrap_err();
    insta::assert_snapshot!(dark.to_string(), @"Power feed 1 is down; restore it first.");
    insta::assert_snapshot!(world.apply(Command::FailFeed(3)).unwrap_err().to_string(), @"Power feed 3 does not exist; this cluster has 3.");
    pass(&mut world, 60);
    world.apply(Command::RestoreFeed(1)).unwrap();
    assert_eq!(up(&world), (3, 24));
    pass(&mut world, 600);
    assert!(world.is_done() && world.counts().requeued == 1);
    assert!(world.events().iter().any(|record| matches!(record.event, Event::JobRequeued { .. })));
    assert_sound(&world);
}
