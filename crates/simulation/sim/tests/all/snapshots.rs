//! Snapshots take the place of the log: replicas restart from them, laggards get them, and requests still count once.

use crate::harness::{assert_sound, job, pass, scenario};
use switchyard_model::{Job, ReplicaId};
use switchyard_sim::{Command, Endpoint, Event, Link, MessageClass, MessageFilter, World};

/// A world whose replicas take a snapshot every 16 entries.
fn world(seed: u64, replicas: u32, jobs: Vec<Job>) -> World {
    let mut scenario = scenario(seed, replicas, 2);
    scenario.timing.snapshot_entries = 16;
    let fleet = scenario.fleet.clone().unwrap().build().unwrap();
    World::new(&scenario, fleet, jobs).unwrap()
}

fn jobs(count: u64) -> Vec<Job> {
    (1..=count).map(|id| job(id, 5 + 2 * id, 2, 10, 1)).collect()
}

fn first_index(world: &World, replica: ReplicaId) -> u64 {
    world.replicas()[replica.index()].raft().unwrap().log().first_index()
}

#[test]
fn logs_stay_short_and_a_restart_begins_with_the_snapshot() {
    for replicas in [1, 3] {
        let mut world = world(1, replicas, jobs(30));
        pass(&mut world, 100);
        assert!(world.is_done() && world.highest_applied() > 90);
        for id in (0..replicas).map(ReplicaId) {
            let log = world.replicas()[id.index()].raft().unwrap().log();
            assert!(log.last_index() - log.first_index() < 16 + 2, "{}", log.first_index());
            world.apply(Command::CrashReplica(id)).unwrap();
            world.apply(Command::RestartReplica(id)).unwrap();
            pass(&mut world, 30);
            assert_eq!(world.replicas()[id.index()].cluster_state(), Some(world.cluster_state()));
        }
        assert_sound(&world);
    }
}

#[test]
fn a_lagging_follower_gets_the_snapshot_of_the_leader() {
    let mut world = world(2, 3, jobs(30));
    pass(&mut world, 10);
    let leader = world.leader().unwrap().0.id();
    let late = ReplicaId((leader.0 + 1) % 3);
    let had = world.replicas()[late.index()].applied();
    world.apply(Command::Partition([Endpoint::Replica(late)].into())).unwrap();
    pass(&mut world, 80);
    assert!(first_index(&world, leader) > had + 1, "what it lacks is forgotten");
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 20);
    assert_eq!(world.replicas()[late.index()].cluster_state(), Some(world.cluster_state()));
    assert!(first_index(&world, late) > had + 1);
    assert_sound(&world);
}

#[test]
fn a_request_that_is_repeated_after_a_snapshot_counts_once() {
    let mut world = world(3, 3, jobs(1));
    pass(&mut world, 6);
    // The first submission is committed, but all replies to the login host are held back.
    let on = Link::one_way(Endpoint::Login, Endpoint::Login);
    let replies = MessageFilter {
        on: Link { from: switchyard_sim::End::Everyone, ..on },
        only: Some(MessageClass::Reply),
    };
    world.apply(Command::Hold(replies)).unwrap();
    pass(&mut world, 10);
    assert_eq!((world.cluster_state().jobs().len(), world.login().unanswered()), (1, 1));
    // Restart a node repeatedly to fill the log, until the request is compacted.
    for _ in 0..12 {
        world.apply(Command::CrashNode(switchyard_model::NodeId(0))).unwrap();
        world.apply(Command::RestartNode(switchyard_model::NodeId(0))).unwrap();
        pass(&mut world, 3);
    }
    for id in (0..3).map(ReplicaId) {
        assert!(first_index(&world, id) > 8, "{}", first_index(&world, id));
        world.apply(Command::CrashReplica(id)).unwrap();
    }
    for id in (0..3).map(ReplicaId) {
        world.apply(Command::RestartReplica(id)).unwrap();
    }
    pass(&mut world, 20);
    assert_eq!(world.login().unanswered(), 1);
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 20);
    assert!(world.is_done());
    assert_eq!(world.login().refused(), 0, "a second submission would be refused as a duplicate");
    let accepted = world.events().iter().filter(|record| matches!(record.event, Event::JobAccepted(_)));
    assert_eq!(accepted.count(), 1);
    assert_sound(&world);
}
