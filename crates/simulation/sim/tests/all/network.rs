//! A small test for each kind of network fault.

use std::collections::{BTreeMap, BTreeSet};

use crate::harness::{assert_sound, job, pass, world};
use switchyard_model::{NodeId, RackId, ReplicaId, SimDuration};
use switchyard_sim::{
    Command, Endpoint, Link, LinkParameter, MessageClass, MessageFilter, Split, Topology, World, swizzle,
};

fn link(text: &str) -> Link {
    text.parse().unwrap()
}

fn leader(world: &World) -> Option<ReplicaId> {
    world.leader().map(|(replica, _)| replica.id())
}

fn jobs() -> Vec<switchyard_model::Job> {
    (1..=12).map(|id| job(id, 10 * id, 30, 60, 1)).collect()
}

fn term(world: &World, id: ReplicaId) -> u64 {
    world.replicas()[id.index()].raft().unwrap().term()
}

#[test]
fn a_clogged_link_holds_messages_and_then_delivers_all() {
    let mut world = world(1, 1, 1, vec![job(1, 30, 5, 10, 1)]);
    pass(&mut world, 29);
    let lasts = SimDuration::from_secs(4);
    world.apply(Command::Clog { on: link("login > A"), lasts }).unwrap();
    let before = world.losses_total();
    pass(&mut world, 3);
    assert_eq!(world.cluster_state().jobs().len(), 0);
    assert!(
        world.flights().iter().filter(|flight| flight.from == Endpoint::Login).count() >= 2,
        "it asked again"
    );
    pass(&mut world, 2);
    assert_eq!((world.cluster_state().jobs().len(), world.losses_total()), (1, before));
}

#[test]
fn a_full_link_drops_what_is_beyond_its_capacity() {
    let mut world = world(2, 3, 2, jobs());
    pass(&mut world, 8);
    let set = BTreeMap::from([(LinkParameter::Capacity, 1), (LinkParameter::LatencyMicros, 3_000_000)]);
    world.apply(Command::Weather { on: link("login > *"), set }).unwrap();
    pass(&mut world, 12);
    assert!(world.losses_total() > 0, "it asks every second, and three would be on the way");
    let full = world.flights().iter().filter(|flight| flight.from == Endpoint::Login).count();
    assert!(full <= 3, "one on each link: {full}");
    let set = BTreeMap::from([(LinkParameter::LossPpm, 1_000_001)]);
    let refused = world.apply(Command::Weather { on: link("* > *"), set }).unwrap_err();
    insta::assert_snapshot!(refused.to_string(), @"Invalid link conditions: a per-message probability is above 1000000 ppm (100%).");
}

#[test]
fn duplicate_and_late_messages_change_nothing() {
    let mut world = world(3, 5, 4, jobs());
    let set =
        BTreeMap::from([(LinkParameter::DuplicatePpm, 500_000), (LinkParameter::ReplayMicros, 20_000_000)]);
    world.apply(Command::Weather { on: link("* > *"), set }).unwrap();
    pass(&mut world, 600);
    assert!(world.is_done());
    assert_eq!((world.counts().finished, world.login().refused()), (12, 0));
    assert_sound(&world);
}

#[test]
fn held_messages_can_be_released_replayed_or_dropped() {
    let mut world = world(4, 3, 2, vec![job(1, 30, 5, 10, 1)]);
    pass(&mut world, 25);
    let requests = MessageFilter { on: link("login > *"), only: Some(MessageClass::Request) };
    world.apply(Command::Hold(requests)).unwrap();
    pass(&mut world, 10);
    let held = world.network().held();
    assert!(held >= 4, "{held} are held");
    assert_eq!(world.cluster_state().jobs().len(), 0);
    world.apply(Command::Pass(requests)).unwrap();
    pass(&mut world, 5);
    assert_eq!(
        (world.cluster_state().jobs().len(), world.network().held()),
        (1, held),
        "a later one went through"
    );
    world.apply(Command::Replay(requests)).unwrap();
    pass(&mut world, 1);
    assert_eq!(
        (world.cluster_state().jobs().len(), world.network().held()),
        (1, held),
        "an old request is no new job"
    );
    world.apply(Command::Drop(requests)).unwrap();
    assert_eq!(world.network().held(), 0);
    let refused = world.apply(Command::Release(requests)).unwrap_err();
    insta::assert_snapshot!(refused.to_string(), @"No matching message is being held.");
    pass(&mut world, 30);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_late_vote_elects_no_leader() {
    let mut world = world(5, 3, 1, Vec::new());
    pass(&mut world, 10);
    let old = leader(&world).unwrap();
    let votes = MessageFilter { on: link("* > *"), only: Some(MessageClass::Vote) };
    world.apply(Command::Hold(votes)).unwrap();
    world.apply(Command::CrashReplica(old)).unwrap();
    pass(&mut world, 30);
    assert_eq!(leader(&world), None, "nobody hears of a vote");
    world.apply(Command::Pass(votes)).unwrap();
    world.apply(Command::Release(votes)).unwrap();
    pass(&mut world, 20);
    assert!(leader(&world).is_some());
    assert_sound(&world);
}

#[test]
fn partitions_are_healed_one_by_one_or_all_at_once() {
    let mut world = world(6, 3, 2, Vec::new());
    let [a, b, n] = [ReplicaId(0), ReplicaId(1)]
        .map(Endpoint::Replica)
        .into_iter()
        .chain([Endpoint::Node(NodeId(0))])
        .collect::<Vec<_>>()[..]
    else {
        unreachable!()
    };
    let side = BTreeSet::from([a]);
    world.apply(Command::Mute(side.clone())).unwrap();
    world.apply(Command::CutLink(link("B - n0"))).unwrap();
    let cut = |world: &World, from, to| world.network().is_cut(from, to);
    assert!(cut(&world, a, b) && !cut(&world, b, a), "a muted one hears");
    assert!(cut(&world, b, n) && cut(&world, n, b));
    world.apply(Command::HealLink(link("B > n0"))).unwrap();
    assert!(!cut(&world, b, n) && cut(&world, n, b) && cut(&world, a, b));
    world.apply(Command::HealSide(side.clone())).unwrap();
    assert!(!cut(&world, a, b) && cut(&world, n, b));
    assert!(world.apply(Command::HealSide(side)).is_err());
    world.apply(Command::Heal).unwrap();
    assert!(!cut(&world, n, b));
    assert!(world.apply(Command::Heal).is_err());
}

/// Other systems are reported to have stalled or flapped in these partial partitions.
#[test]
fn every_partial_partition_with_a_quorum_has_a_stable_leader() {
    for topology in Topology::ALL {
        let mut world = world(7, 5, 4, jobs());
        pass(&mut world, 15);
        let old = leader(&world).unwrap();
        world.apply(Command::Topology(topology)).unwrap();
        pass(&mut world, 60);
        let new = leader(&world).unwrap();
        let stays = topology == Topology::Chain;
        assert_eq!(new == old, stays, "{topology:?}");
        let term_then = term(&world, new);
        pass(&mut world, 120);
        assert_eq!((leader(&world), term(&world, new)), (Some(new), term_then), "{topology:?}: it flaps");
        let done = world.counts().finished;
        assert!(done >= 10, "{topology:?}: {done} jobs ended");
        world.apply(Command::Heal).unwrap();
        pass(&mut world, 200);
        assert!(world.is_done(), "{topology:?}");
        assert_sound(&world);
    }
}

#[test]
fn a_dead_leaf_switch_takes_its_whole_rack_off_the_network() {
    let mut world = world(8, 3, 8, jobs());
    pass(&mut world, 30);
    world.apply(Command::FailLeaf(RackId(1))).unwrap();
    let net = world.network();
    let node = |id| Endpoint::Node(NodeId(id));
    let c = Endpoint::Replica(ReplicaId(0));
    assert!(net.is_cut(node(4), c) && net.is_cut(c, node(7)) && !net.is_cut(c, node(3)));
    insta::assert_snapshot!(world.apply(Command::FailLeaf(RackId(1))).unwrap_err().to_string(), @"It is already down.");
    let refused = world.apply(Command::FailLeaf(RackId(2))).unwrap_err();
    insta::assert_snapshot!(refused.to_string(), @"Rack index 2 is out of range; the number of racks is 2.");
    pass(&mut world, 60);
    assert!(world.agents()[4].is_fenced() && !world.agents()[3].is_fenced());
    world.apply(Command::RestoreLeaf(RackId(1))).unwrap();
    pass(&mut world, 300);
    assert!(world.is_done() && !world.agents()[4].is_fenced());
    assert_sound(&world);
}

#[test]
fn the_control_plane_survives_swizzled_clogs_and_random_partitions() {
    let mut world = world(9, 5, 4, jobs());
    let mut chance = switchyard_model::stream(9, "cuts");
    let all: Vec<_> = (0..5).map(|id| Endpoint::Replica(ReplicaId(id))).collect();
    for _ in 0..10 {
        for intervention in swizzle(&all, world.now(), SimDuration::from_secs(8), &mut chance) {
            world.run_until(intervention.at, u64::MAX);
            world.apply(intervention.command).unwrap();
        }
        pass(&mut world, 5);
        for split in Split::ALL {
            world.apply(Command::Partition(split.side(&all, &mut chance))).unwrap();
            pass(&mut world, 10);
            world.apply(Command::Heal).unwrap();
        }
    }
    pass(&mut world, 300);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn one_link_of_a_partition_can_be_healed() {
    let mut world = world(1, 3, 1, jobs());
    let [a, b, c] = [0, 1, 2].map(|id| Endpoint::Replica(ReplicaId(id)));
    let cuts = |world: &World| [(c, a), (a, c), (c, b)].map(|(from, to)| world.network().is_cut(from, to));
    let side = BTreeSet::from([c]);
    world.apply(Command::Partition(side.clone())).unwrap();
    world.apply(Command::HealLink(link("C > A"))).unwrap();
    assert_eq!(cuts(&world), [false, true, true]);
    assert!(world.apply(Command::HealLink(link("C > A"))).is_err());

    world.apply(Command::HealSide(side.clone())).unwrap();
    assert!(!world.network().is_cut_anywhere());
    world.apply(Command::Partition(side)).unwrap();
    assert_eq!(cuts(&world), [true; 3], "a new partition has no gap");

    world.apply(Command::HealLink(link("C > *"))).unwrap();
    assert_eq!((cuts(&world), world.network().partitions().len()), ([false, true, false], 1));
    world.apply(Command::HealLink(link("* > C"))).unwrap();
    assert!(!world.network().is_cut_anywhere());
}

/// A quorum is more than half, so neither half of an even group has one.
#[test]
fn half_of_an_even_group_elects_no_leader() {
    for replicas in [2, 4, 6] {
        let mut world = world(1, replicas, 1, jobs());
        pass(&mut world, 10);
        assert!(leader(&world).is_some());
        let half = (0..replicas / 2).map(|id| Endpoint::Replica(ReplicaId(id))).collect();
        world.apply(Command::Partition(half)).unwrap();
        pass(&mut world, 30);
        assert_eq!(leader(&world), None, "{replicas}");
        world.apply(Command::Heal).unwrap();
        pass(&mut world, 30);
        assert!(leader(&world).is_some());
        assert_sound(&world);
    }
}
