//! Every wire can be pointed at, and the wires join exactly the hosts that can talk to each other.
#![allow(clippy::unwrap_used)]

use glam::{Vec2, Vec3, vec2};
use switchyard_actions::testing::world;
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Taps, Wire};
use switchyard_model::ReplicaId;
use switchyard_sim::{Command, Endpoint, World};

use super::hall::camera_reach;
use super::home::home;
use super::labels::partition_labels;
use super::pick::pick_at;
use super::projection::Projection;
use super::stroke::Targets;
use super::wires::Wiring;
use crate::layout::paths::Route;
use crate::scene_builder::SceneBuilder;
use crate::scene_state::{Kind, Message, SceneState, Tint};
use crate::staging::{Formation, Staging};

const DESKTOP: Vec2 = vec2(1_100.0, 700.0);

fn seen(world: &World, staging: Staging, room: Vec2) -> (SceneState, Projection) {
    let mut builder = SceneBuilder::for_world(world);
    builder.staging = staging;
    let scene = builder.scene(world, false);
    let projection = Projection::within(camera_reach(&scene), &home(&scene, room, room.y), room, room / 2.0);
    (scene, projection)
}

/// An arc, a phone's two rows, the hero, a hall of rows and a hall of pods.
fn layouts() -> [(World, Staging, Vec2); 5] {
    let phone = Staging { is_narrow: true, is_portrait: true, stacks_racks: true, ..Staging::default() };
    let hero = Staging { is_hero: true, ..Staging::default() };
    [
        (16, Staging::default(), DESKTOP),
        (16, phone, vec2(390.0, 440.0)),
        (16, hero, DESKTOP),
        (100, Staging::default(), DESKTOP),
        (1_024, Staging::default(), DESKTOP),
    ]
    .map(|(nodes, staging, room)| (world(nodes, Vec::new(), 5), staging, room))
}

#[test]
fn every_tap_has_a_drop_and_every_wire_can_be_pointed_at() {
    for (world, staging, room) in layouts() {
        let (scene, projection) = seen(&world, staging, room);
        let wiring = Wiring::of(&scene);
        assert!(Tap::all(&world).all(|tap| wiring.strand(Wire::Drop(tap)).is_some()));
        for strand in &wiring.strands {
            let points = strand
                .points
                .windows(2)
                .flat_map(|pair| [0.2, 0.5, 0.8].map(|share| pair[0].lerp(pair[1], share)));
            let mut picks = points.map(|at| pick_at(&scene, &projection, projection.point(at).unwrap()));
            assert!(
                picks.any(|thing| thing == Some(Thing::Wire(strand.wire))),
                "{strand:?} among {} racks, {staging:?}",
                scene.racks.len()
            );
        }
    }
}

#[test]
fn after_any_two_cuts_a_route_meets_a_gap_exactly_if_its_hosts_are_apart() {
    for (healthy, staging, room) in layouts().into_iter().take(4) {
        let wires = Wiring::of(&seen(&healthy, staging, room).0).strands;
        for (index, first) in wires.iter().enumerate() {
            let mut world = healthy.clone();
            world.apply(first.wire.cut(&world)).unwrap();
            let second = Wiring::of(&seen(&world, staging, room).0)
                .strands
                .into_iter()
                .filter(|strand| strand.gap.is_none());
            world.apply(second.cycle().nth(7 * index).unwrap().wire.cut(&world)).unwrap();
            let wiring = Wiring::of(&seen(&world, staging, room).0);
            for (from, to) in Tap::all(&world)
                .flat_map(|from| Tap::all(&world).map(move |to| (from, to)))
                .filter(|(from, to)| from < to)
            {
                let is_cut = world.network().is_cut(from.hosts(&world)[0], to.hosts(&world)[0]);
                assert_eq!(
                    wiring.route(from, to).unwrap().1.is_some(),
                    is_cut,
                    "{from:?} to {to:?} after {:?}",
                    world.interventions()
                );
            }
        }
    }
}

#[test]
fn two_fenced_areas_that_can_talk_share_a_line_and_a_label() {
    let mut world = world(16, Vec::new(), 5);
    let apart = Taps::from_iter([Tap::Replica(ReplicaId(0)), Tap::Replica(ReplicaId(4))]);
    world.apply(Command::Partition(apart.hosts(&world))).unwrap();
    let (scene, _) = seen(&world, Staging::default(), DESKTOP);
    let wiring = Wiring::of(&scene);
    let line_of =
        |id| wiring.strand(Wire::Drop(Tap::Replica(ReplicaId(id)))).unwrap().points.last().unwrap().z;
    assert!((line_of(0) - line_of(4)).abs() < 0.01 && (line_of(0) - line_of(2)).abs() > 0.4);
    let labels: Vec<String> = partition_labels(&scene).into_iter().map(|label| label.text).collect();
    assert_eq!(
        labels,
        ["Majority (3 of 5): can start jobs", "Minority (2 of 5): can't start jobs", "Users submit here"]
    );
}

#[test]
fn the_close_up_has_a_link_for_each_pair() {
    let mut world = world(4, Vec::new(), 5);
    let link = Wire::Link(ReplicaId(0), ReplicaId(3));
    world.apply(link.cut(&world)).unwrap();
    let strands =
        Wiring::of(&seen(&world, Staging { formation: Formation::Columns, ..Staging::default() }, DESKTOP).0)
            .strands;
    assert_eq!(strands.len(), 10);
    assert!(strands.iter().all(|strand| strand.gap.is_some() == (strand.wire == link)));
}

#[test]
fn no_message_gets_past_a_cut() {
    let [a, d] = [0, 3].map(ReplicaId);
    for wire in [Wire::Link(a, d), Wire::Drop(Tap::Replica(d))] {
        let mut world = world(4, Vec::new(), 5);
        world.apply(wire.cut(&world)).unwrap();
        let (from, to) = (Endpoint::Replica(a), Endpoint::Replica(d));
        let message =
            Message { kind: Kind::Vote, tint: Tint::Plain, from, to, progress: 1.0, is_blocked: true };
        for formation in [Formation::Row, Formation::Columns] {
            let (scene, _) = seen(&world, Staging { formation, ..Staging::default() }, DESKTOP);
            let end = |message| Route::of(&scene, &Wiring::of(&scene), &message).unwrap().at(1.0);
            let shortfall = end(message).distance(end(Message { is_blocked: false, ..message }));
            assert!(shortfall > 0.5, "{wire:?} in {formation:?}: {shortfall}");
        }
    }
}

#[test]
fn a_stroke_spares_the_login_host_unless_it_crosses_its_drop() {
    let world = world(16, Vec::new(), 5);
    let (scene, projection) = seen(&world, Staging::default(), DESKTOP);
    let (targets, wiring) = (Targets::of(&scene, &projection), Wiring::of(&scene));
    let on_screen = |at: Vec3| projection.point(at).unwrap();
    let between = on_screen(scene.replicas[1].pose.at.midpoint(scene.replicas[2].pose.at));
    let side = targets.cut_by(&[between - Vec2::Y * 300.0, between + Vec2::Y * 30.0]);
    assert_eq!(side.iter().filter(|host| host.replica().is_some()).count(), 2);
    assert!(!side.contains(&Endpoint::Login));
    for tap in [Tap::Login, Tap::Racks(5)] {
        let points = &wiring.strand(Wire::Drop(tap)).unwrap().points;
        let middle = on_screen(points[points.len() / 2 - 1].midpoint(points[points.len() / 2]));
        let across = [middle - vec2(16.0, 8.0), middle + vec2(16.0, 8.0)];
        assert_eq!(targets.cut_by(&across), Taps::from(tap).hosts(&world));
    }
}
