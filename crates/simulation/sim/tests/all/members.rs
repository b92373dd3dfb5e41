//! Replicas join and leave the control plane at the operator's request, even across leader changes.

use crate::harness::{assert_sound, job, pass, scenario};
use switchyard_model::ReplicaId;
use switchyard_sim::{
    Command, CommandError, DiskFault, End, Endpoint, Event, Link, MessageClass, MessageFilter, Order,
    OrderError, World,
};

const A: ReplicaId = ReplicaId(0);
const B: ReplicaId = ReplicaId(1);
const C: ReplicaId = ReplicaId(2);
const D: ReplicaId = ReplicaId(3);

/// Three replicas, one host to spare, snapshots every 16 entries, and jobs all the time.
fn world(seed: u64) -> World {
    let mut scenario = scenario(seed, 3, 2);
    scenario.spares = 1;
    scenario.timing.snapshot_entries = 16;
    let fleet = scenario.fleet.clone().unwrap().build().unwrap();
    let jobs = (1..=40).map(|id| job(id, 5 + 3 * id, 4, 10, 1)).collect();
    let mut world = World::new(&scenario, fleet, jobs).unwrap();
    pass(&mut world, 30);
    world
}

fn order(world: &mut World, order: Order) -> Result<(), CommandError> {
    world.apply(Command::Order(order))
}

fn voters(world: &World) -> String {
    world.voters().map(|replica| replica.id().letter()).collect()
}

/// All jobs end, nothing broke, and every voter has all of the cluster state.
fn finish(world: &mut World) {
    pass(world, 200);
    assert!(world.is_done() && world.cluster_state().roster().is_settled());
    for replica in world.voters().filter(|replica| replica.is_up()) {
        assert_eq!(replica.cluster_state(), Some(world.cluster_state()), "{}", replica.id().letter());
    }
    assert_eq!(world.counts().requeued, 0);
    assert_sound(world);
}

#[test]
fn a_spare_host_joins_learns_and_votes() {
    let mut world = world(1);
    assert_eq!(world.apply(Command::RestartReplica(D)), Err(CommandError::IsSpare(D)));
    order(&mut world, Order::AddReplica(D)).unwrap();
    pass(&mut world, 15);
    assert_eq!(voters(&world), "ABCD");
    let learned = |event: &Event| matches!(event, Event::Regrouped { learners, .. } if learners == &[D]);
    assert!(world.events().iter().any(|record| learned(&record.event)), "first it learned");
    // With the new member, the group can afford to lose one more.
    for id in [A, B] {
        order(&mut world, Order::RemoveReplica(id)).unwrap();
        pass(&mut world, 25);
    }
    assert_eq!(voters(&world), "CD");
    assert!([C, D].contains(&world.leader().unwrap().0.id()));
    let refused = CommandError::Order(OrderError::TooFewOthers(C));
    assert_eq!(order(&mut world, Order::ReplaceReplica(C)), Err(refused));
    finish(&mut world);
}

#[test]
fn the_leader_can_be_replaced_and_its_successor_finishes_the_change() {
    let mut world = world(2);
    let old = world.leader().unwrap().0.id();
    order(&mut world, Order::ReplaceReplica(old)).unwrap();
    pass(&mut world, 2);
    let next = world.leader().unwrap().0.id();
    assert_ne!(next, old, "it hands over before its disk is formatted");
    pass(&mut world, 20);
    assert_eq!(voters(&world), "ABC");
    assert_eq!(world.replicas()[old.index()].raft().unwrap().id() >> 32, 1, "under a new name");
    // The leader crashes after the request is committed, but before acting on it.
    let leader = world.leader().unwrap().0.id();
    order(&mut world, Order::AddReplica(D)).unwrap();
    while world.cluster_state().roster().is_settled() {
        world.step();
    }
    world.apply(Command::CrashReplica(leader)).unwrap();
    pass(&mut world, 30);
    assert_eq!(voters(&world), "ABCD");
    world.apply(Command::RestartReplica(leader)).unwrap();
    finish(&mut world);
}

#[test]
fn all_replicas_are_replaced_one_after_the_other() {
    let mut world = world(5);
    let terms = world.leader().unwrap().1;
    for id in [A, B, C] {
        order(&mut world, Order::ReplaceReplica(id)).unwrap();
    }
    pass(&mut world, 60);
    for id in [A, B, C] {
        assert_eq!(world.replicas()[id.index()].raft().unwrap().id() >> 32, 1);
    }
    assert_eq!(world.leader().unwrap().1, terms + 1, "one handover is enough");
    finish(&mut world);
}

#[test]
fn no_replica_leaves_while_a_voter_without_a_disk_still_counts() {
    let mut world = world(6);
    let leader = world.leader().unwrap().0.id();
    let others: Vec<_> = [A, B, C].into_iter().filter(|id| *id != leader).collect();
    // The new replica can't catch up, so the old voter stays.
    let on = Link { from: End::Everyone, ..Link::one_way(Endpoint::Login, Endpoint::Replica(others[1])) };
    world.apply(Command::Hold(MessageFilter { on, only: Some(MessageClass::Append) })).unwrap();
    world.apply(Command::Hold(MessageFilter { on, only: Some(MessageClass::Snapshot) })).unwrap();
    order(&mut world, Order::AddReplica(D)).unwrap();
    order(&mut world, Order::ReplaceReplica(others[1])).unwrap();
    order(&mut world, Order::RemoveReplica(others[0])).unwrap();
    pass(&mut world, 40);
    assert!(world.voters().any(|replica| replica.id() == D));
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 30);
    assert_eq!(world.voters().count(), 3);
    finish(&mut world);
}

#[test]
fn a_replica_that_cannot_trust_its_disk_comes_back_as_a_new_member() {
    let mut world = world(3);
    let lost = [A, B, C].into_iter().find(|id| *id != world.leader().unwrap().0.id()).unwrap();
    world.apply(Command::CrashReplica(lost)).unwrap();
    world.apply(Command::BreakDisk { replica: lost, fault: DiskFault::Wiped }).unwrap();
    world.apply(Command::RestartReplica(lost)).unwrap();
    assert!(!world.replicas()[lost.index()].is_up(), "it could vote a second time");
    order(&mut world, Order::ReplaceReplica(lost)).unwrap();
    pass(&mut world, 20);
    assert_eq!(world.voters().filter(|replica| replica.is_up()).count(), 3);
    finish(&mut world);
}

#[test]
fn no_replica_is_replaced_unless_the_others_have_a_quorum() {
    let mut world = world(4);
    let leader = world.leader().unwrap().0.id();
    let others: Vec<_> = [A, B, C].into_iter().filter(|id| *id != leader).collect();
    world.apply(Command::CrashReplica(others[0])).unwrap();
    pass(&mut world, 5);
    order(&mut world, Order::ReplaceReplica(others[1])).unwrap();
    pass(&mut world, 20);
    let kept = world.replicas()[others[1].index()].raft().unwrap();
    assert_eq!(kept.id(), u64::from(others[1].0), "its disk is needed");
    world.apply(Command::RestartReplica(others[0])).unwrap();
    pass(&mut world, 20);
    assert_eq!(world.replicas()[others[1].index()].raft().unwrap().id() >> 32, 1);
    finish(&mut world);
}

#[test]
fn a_learner_that_never_answers_delays_a_removal_only_until_the_timeout() {
    let mut world = world(5);
    let follower = [A, B, C].into_iter().find(|id| *id != world.leader().unwrap().0.id()).unwrap();
    let on = Link { from: End::Everyone, ..Link::one_way(Endpoint::Login, Endpoint::Replica(D)) };
    world.apply(Command::Hold(MessageFilter { on, only: None })).unwrap();
    order(&mut world, Order::AddReplica(D)).unwrap();
    order(&mut world, Order::RemoveReplica(follower)).unwrap();
    pass(&mut world, 10);
    assert_eq!(voters(&world), "ABC");
    pass(&mut world, 20);
    assert_eq!(voters(&world), "ABC".replace(follower.letter(), ""));
}
