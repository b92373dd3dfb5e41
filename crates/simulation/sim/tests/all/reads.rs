//! Reads that bypass the log, leadership transfers, and forced elections.

use crate::harness::{assert_sound, job, pass, scenario};
use switchyard_model::{JobId, ReplicaId};
use switchyard_raft::Role;
use switchyard_sim::{
    Command, CommandError, Endpoint, Event, Invariant, ReadConsistency, Sabotage, Scenario, World,
};

fn answers(world: &World) -> Vec<(ReplicaId, u32, Option<JobId>)> {
    let answer = |event: &Event| match *event {
        Event::Answered { replica, accepted, newest } => Some((replica, accepted, newest)),
        _ => None,
    };
    world.events().iter().filter_map(|record| answer(&record.event)).collect()
}

fn start(seed: u64, broken: &[Sabotage]) -> World {
    let scenario = Scenario { broken: broken.to_vec(), ..scenario(seed, 3, 2) };
    let jobs = (1..=20).map(|id| job(id, 5 + id, 5, 10, 1)).collect();
    World::new(&scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs).unwrap()
}

fn leader(world: &World) -> ReplicaId {
    world.leader().unwrap().0.id()
}

#[test]
fn every_replica_answers_with_all_that_was_accepted() {
    let mut world = start(1, &[]);
    pass(&mut world, 30);
    for at in (0..3).map(ReplicaId) {
        for by in [ReadConsistency::Quorum, ReadConsistency::Lease] {
            world.apply(Command::Ask { at, by }).unwrap();
            pass(&mut world, 1);
            assert_eq!(answers(&world).last(), Some(&(at, 20, Some(JobId(20)))), "{by:?}");
        }
    }
    assert_eq!(world.login().unanswered_questions(), 0);
    assert_sound(&world);
}

/// A leader that is cut off from the other replicas is asked by the login host, after a new one has accepted more.
fn ask_a_deposed_leader(broken: &[Sabotage], by: ReadConsistency) -> World {
    let mut world = start(2, broken);
    for id in (0..3).map(ReplicaId) {
        world.apply(Command::CrashReplica(id)).unwrap();
        world.apply(Command::RestartReplica(id)).unwrap();
    }
    pass(&mut world, 12);
    let old = leader(&world);
    for other in (0..3).map(ReplicaId).filter(|other| *other != old) {
        let on = switchyard_sim::Link {
            both: true,
            ..switchyard_sim::Link::one_way(Endpoint::Replica(old), Endpoint::Replica(other))
        };
        world.apply(Command::CutLink(on)).unwrap();
    }
    pass(&mut world, 30);
    assert_ne!(leader(&world), old);
    world.apply(Command::Ask { at: old, by }).unwrap();
    pass(&mut world, 1);
    world
}

#[test]
fn a_deposed_leader_serves_a_stale_read_only_without_the_rule() {
    for by in [ReadConsistency::Quorum, ReadConsistency::Lease] {
        let world = ask_a_deposed_leader(&[], by);
        assert_eq!((answers(&world).len(), world.login().unanswered_questions()), (0, 1));
        assert_sound(&world);
    }
    // The deposed leader must keep believing that it leads.
    let broken = [Sabotage::ReadsAskQuorum, Sabotage::CheckQuorum];
    let world = ask_a_deposed_leader(&broken, ReadConsistency::Quorum);
    let broke: Vec<_> = world.violations().iter().map(|violation| violation.invariant).collect();
    assert!(broke.contains(&Invariant::FreshReads), "{broke:?}");
}

#[test]
fn a_leadership_transfer_affects_no_job() {
    let mut world = start(3, &[]);
    pass(&mut world, 12);
    let old = leader(&world);
    let next = ReplicaId((old.0 + 1) % 3);
    assert_eq!(world.apply(Command::Transfer(old)), Err(CommandError::CantLead(old)));
    world.apply(Command::Transfer(next)).unwrap();
    pass(&mut world, 1);
    assert_eq!(leader(&world), next, "without waiting for any timer");
    // A transfer to an unreachable replica fails, and the leader then handles the requests that waited.
    world.apply(Command::Partition([Endpoint::Replica(old)].into())).unwrap();
    world.apply(Command::Transfer(old)).unwrap();
    pass(&mut world, 100);
    assert_eq!(leader(&world), next);
    assert!(world.is_done());
    assert_eq!(world.counts().requeued, 0);
    assert_sound(&world);
}

#[test]
fn an_election_timeout_does_not_depose_a_reachable_leader() {
    let mut world = start(4, &[]);
    pass(&mut world, 12);
    let (old, term) = world.leader().map(|(leader, term)| (leader.id(), term)).unwrap();
    let other = ReplicaId((old.0 + 1) % 3);
    world.apply(Command::Campaign(other)).unwrap();
    assert_eq!(world.replicas()[other.index()].raft().unwrap().role(), Role::PreCandidate);
    pass(&mut world, 10);
    assert_eq!(world.leader().map(|(leader, term)| (leader.id(), term)), Some((old, term)));
    world.apply(Command::CrashReplica(old)).unwrap();
    assert_eq!(world.apply(Command::Campaign(old)), Err(CommandError::ReplicaIsDown(old)));
    assert_sound(&world);
}
