//! The hall, NVL72 racks, stepping with keys, and the names of symbols and colors.
#![allow(clippy::unwrap_used)]

use glam::{Vec2, vec2};
use switchyard_actions::testing::{job, world};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::rack_name;
use switchyard_fabric::Part;
use switchyard_model::{JobId, NodeId, RackId};

use super::hall::{Hall, camera_reach};
use super::projection::Projection;
use super::racks::placed_racks;
use super::stepping::{Direction, Step, step_node, step_part};
use super::symbols::SymbolNames;
use super::{home, labels, lane, parts, pick, services};
use crate::legend::team_of;
use crate::scene_builder::SceneBuilder;
use crate::scene_hardware::Build;
use crate::scene_state::{Health, Node, Rack, SceneState, ServiceKind, Slot};

/// The room that a strip leaves, and the size of the page.
const DESKTOP: (Vec2, Vec2) = (vec2(1_020.0, 375.0), vec2(1_280.0, 720.0));
const PHONE: (Vec2, Vec2) = (vec2(390.0, 300.0), vec2(390.0, 844.0));

fn racks_alone(nodes: u32, per_rack: usize, gpus: usize) -> SceneState {
    let node = |id| Node {
        cpu_jobs: Vec::new(),
        id: NodeId(id),
        health: Health::Up,
        slots: vec![Slot::default(); gpus],
        reserved: None,
        apart: false,
    };
    let nodes: Vec<Node> = (0..nodes).map(node).collect();
    let rack = |(nodes, id): (&[Node], u32)| Rack {
        id: RackId(id),
        name: rack_name(RackId(id)).into(),
        nodes: nodes.to_vec(),
        traffic: 0.0,
    };
    let mut scene =
        SceneState { racks: nodes.chunks(per_rack).zip(0..).map(rack).collect(), ..SceneState::default() };
    scene.staging.hides_queue = true;
    scene
}

fn nvl72(nodes: u32) -> SceneState {
    let mut scene = racks_alone(nodes, 18, 4);
    scene.hardware.build = Build { rack_switches: 18, rack_nodes: 18, nics: 4, links: Vec::new() };
    scene
}

fn on_phone(mut scene: SceneState) -> SceneState {
    (scene.staging.is_narrow, scene.staging.is_portrait) = (true, true);
    scene
}

fn projection(scene: &SceneState, (free, page): (Vec2, Vec2)) -> Projection {
    Projection::within(camera_reach(scene), &home::home(scene, free, page.y), page, free / 2.0)
}

#[test]
fn the_racks_alone_fill_the_room_above_a_strip() {
    for (scene, screen, least) in [
        (racks_alone(2_048, 4, 8), DESKTOP, vec2(0.85, 0.8)),
        (on_phone(racks_alone(2_048, 4, 8)), PHONE, vec2(0.7, 0.8)),
        (racks_alone(32, 4, 8), DESKTOP, vec2(0.9, 0.75)),
        (nvl72(72), DESKTOP, vec2(0.55, 0.75)),
        (on_phone(nvl72(72)), PHONE, vec2(0.9, 0.6)),
    ] {
        let projection = projection(&scene, screen);
        let corners =
            placed_racks(&scene).into_iter().flat_map(|placed| parts::rack_bounds(&placed).corners());
        let (low, high) = corners
            .map(|corner| projection.point(corner).unwrap() / screen.0)
            .fold((Vec2::MAX, Vec2::MIN), |(low, high), at| (low.min(at), high.max(at)));
        assert!(
            low.min_element() >= 0.0 && high.max_element() <= 1.0 && (high - low).cmpge(least).all(),
            "{low} to {high}, for {least}"
        );
    }
}

#[test]
fn the_hall_recedes_and_its_nodes_can_be_picked() {
    let scene = racks_alone(2_048, 4, 8);
    let projection = projection(&scene, DESKTOP);
    let [near, far] = [0, 511].map(|rack| placed_racks(&scene)[rack].node_front(3));
    assert!(projection.pixels_per_meter(near) > 1.5 * projection.pixels_per_meter(far));
    let picked = [near, far]
        .map(|at| pick::pick(&scene, &projection.ray(projection.point(at).unwrap())).unwrap().0.node());
    assert_eq!(picked, [Some(NodeId(3)), Some(NodeId(2_047))]);
}

#[test]
fn a_stored_camera_follows_its_rack_into_two_columns_and_back() {
    let wide = racks_alone(2_048, 4, 8);
    let tall = on_phone(wide.clone());
    let stacked = Hall::in_scene(&tall).unwrap();
    let left = stacked.pod(0).unwrap().bounds.pose.at.x;
    assert_eq!(stacked.pods().filter(|pod| pod.bounds.pose.at.x <= left).count(), 4);
    let middle = stacked.unstacked().floor().pose.at;
    assert!(stacked.carry(stacked.floor().pose.at, 40.0, &stacked.unstacked()).abs_diff_eq(middle, 1e-4));
    for (old, new) in placed_racks(&wide).iter().zip(placed_racks(&tall)) {
        let (old, new) = (old.node_front(1), new.node_front(1));
        assert!(stacked.unstacked().carry(old, 5.0, &stacked).abs_diff_eq(new, 1e-4));
        assert!(stacked.carry(new, 5.0, &stacked.unstacked()).abs_diff_eq(old, 1e-4));
    }
}

#[test]
fn a_partly_filled_nvl72_has_empty_bays() {
    let scene = nvl72(32);
    let racks = placed_racks(&scene);
    assert_eq!(racks[1].shape.face(13), racks[0].shape.face(13));
}

#[test]
fn nvl72_racks_are_named_and_the_spine_is_in_sight() {
    let scene = nvl72(32);
    let (labels, projection) = (labels::labels(&scene), projection(&scene, DESKTOP));
    let texts: Vec<_> = labels.iter().map(|label| label.text.lines().next().unwrap()).collect();
    assert_eq!(texts, ["R1 (NVL72)", "R2 (NVL72)", "Copper", "9 NVSwitch trays", "10 nodes", "8 nodes"]);
    let spine = labels[2].until.unwrap();
    let (thing, distance) = pick::pick(&scene, &projection.ray(projection.point(spine).unwrap())).unwrap();
    assert_eq!(thing, Thing::Rack(RackId(1)));
    assert!(spine.distance(projection.position) - distance < 0.1);
}

#[test]
fn keys_reach_every_part_and_wrap_around() {
    let scene = nvl72(32);
    let last = Step { open: None, select: Thing::Node(NodeId(31)) };
    assert_eq!(step_node(&scene, None, Direction::Backward), Some(last));
    let next = |thing: &Thing| Some(step_part(&scene, Some(*thing), Direction::Forward)?.select);
    let parts: Vec<_> =
        std::iter::successors(next(&Thing::Node(NodeId(18))), next).take(3 * 4 + 18 + 1).collect();
    assert_eq!(parts[29..], [Thing::Part(Part::NvSwitch(NodeId(18), 17)), parts[0]]);
    assert_eq!(step_part(&SceneState::default(), None, Direction::Forward), None);
}

#[test]
fn a_symbol_is_named_once_and_routine_ones_wait() {
    let (mut scene, mut names) = (racks_alone(8, 4, 8), SymbolNames::default());
    let mut watch = |scene: &SceneState, is_busy| {
        let name = names.callout(scene, is_busy, &|_| true).map(|callout| callout.title);
        names.advance(10.0, true);
        name.unwrap_or_default()
    };
    scene.racks[0].nodes[0].reserved = Some(0);
    assert_eq!(watch(&scene, false), "");
    scene.racks[1].nodes[2].health = Health::Suspect;
    assert_eq!(
        [true, true, false, false].map(|is_busy| watch(&scene, is_busy)),
        ["Not responding", "", "Outline: reserved for a pending job", ""]
    );
}

#[test]
fn a_color_names_its_team() {
    let world = world(4, vec![job(1, "vision", 0, 900, 4), job(2, "climate", 5, 900, 4)], 30);
    let mut builder = SceneBuilder::for_world(&world);
    let scene = builder.scene(&world, false);
    let team = |thing| team_of(&world, &scene, builder.job_colors(), thing);
    let lit = scene.racks[0].nodes[0].slots[0].run.unwrap().color;
    assert_eq!(team(Thing::Slot(NodeId(0), 0)), Some(("vision".to_owned(), Some(lit))));
    assert_eq!(team(Thing::Job(JobId(2))), Some(("climate".to_owned(), Some(scene.queue[0].color))));
}

#[test]
fn without_replicas_storage_keeps_off_the_queue() {
    let scene = racks_alone(32, 4, 8);
    assert!(
        services::service_bounds(&scene, ServiceKind::Storage).pose.at.x
            > lane::Lane::of(&scene).signal().pose.at.x + 0.5
    );
}
