//! Cuts and repairs wires, and compares the sides with what the world's network delivers.
#![allow(clippy::unwrap_used)]

use switchyard_model::{NodeId, RackId};

use super::*;
use crate::testing::world;

const A: Tap = Tap::Replica(ReplicaId(0));
const B: Tap = Tap::Replica(ReplicaId(1));

fn cut(world: &mut World, wire: Wire) {
    world.apply(wire.cut(world)).unwrap();
    assert!(Network::of(world).is_cut(wire), "{wire:?}");
}

fn repair(world: &mut World, wire: Wire) {
    wire.repairs(world).into_iter().for_each(|command| world.apply(command).unwrap());
    assert!(!Network::of(world).is_cut(wire), "{wire:?}");
}

#[test]
fn any_two_drops_can_be_cut_and_repaired_one_at_a_time() {
    let healthy = world(4, Vec::new(), 10);
    for first in Tap::all(&healthy) {
        for second in Tap::all(&healthy).filter(|second| *second != first) {
            let mut world = healthy.clone();
            cut(&mut world, Wire::Drop(first));
            cut(&mut world, Wire::Drop(second));
            repair(&mut world, Wire::Drop(first));
            assert!(Network::of(&world).is_cut(Wire::Drop(second)));
            repair(&mut world, Wire::Drop(second));
            assert!(!world.network().is_cut_anywhere());
        }
    }
}

#[test]
fn a_cut_in_the_main_line_separates_exactly_its_two_ends() {
    let mut world = world(4, Vec::new(), 10);
    let left = Taps::from_iter([Tap::Login, A, Tap::Racks(0)]);
    cut(&mut world, Wire::Main(left));
    let hosts = left.hosts(&world);
    for host in world.hosts() {
        assert_eq!(world.network().is_cut(host, Endpoint::Login), !hosts.contains(&host), "{host}");
    }
    let sides = Network::of(&world).sides;
    assert_eq!((sides.len(), sides[0].has_majority), (2, true));
    assert_eq!(sides[1], Side { taps: left, has_majority: false, can_receive: false });
    assert_eq!(taps_name(&world, left), "replica A, rack R1 and the login host");
}

#[test]
fn a_repair_inside_a_side_leaves_that_side_cut_off() {
    let (mut world, left) = (world(4, Vec::new(), 10), Wire::Main(Taps::from_iter([A, B, Tap::Racks(0)])));
    cut(&mut world, left);
    cut(&mut world, Wire::Drop(A));
    repair(&mut world, Wire::Drop(A));
    assert!(Network::of(&world).is_cut(left));
}

#[test]
fn other_faults_show_on_the_wires_that_they_affect() {
    let mut world = world(4, Vec::new(), 10);
    world.apply(Command::Partition([Endpoint::Node(NodeId(0))].into())).unwrap();
    assert!(!Network::of(&world).is_split(), "the rack's other nodes are still connected");
    world.apply(Command::Mute(Taps::from(B).hosts(&world))).unwrap();
    assert!(Network::of(&world).sides[1].can_receive);
    repair(&mut world, Wire::Drop(B));
    world.apply(Command::FailLeaf(RackId(0))).unwrap();
    assert!(Network::of(&world).is_cut(Wire::Drop(Tap::Racks(0))));
    repair(&mut world, Wire::Drop(Tap::Racks(0)));
    let link = Wire::Link(ReplicaId(2), ReplicaId(0));
    cut(&mut world, link);
    assert_eq!(Network::of(&world).cut_links, [(ReplicaId(0), ReplicaId(2))]);
    repair(&mut world, link);
    assert_eq!(world.network().partitions().len(), 1);
}

#[test]
fn a_wire_from_another_cluster_does_not_exist() {
    let world = world(4, Vec::new(), 10);
    let all = Tap::all(&world).collect();
    for wire in [
        Wire::Drop(Tap::Racks(200)),
        Wire::Drop(Tap::Replica(ReplicaId(19))),
        Wire::Main(Taps(0)),
        Wire::Main(all),
        Wire::Main(Taps(u64::MAX)),
    ] {
        assert!(!wire.exists(&world), "{wire:?}");
    }
}
