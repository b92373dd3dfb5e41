//! Tests of the scene's labels.

use glam::Vec3;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::rack_name;
use switchyard_model::{JobId, NodeId, RackId};

use super::dimensions::RACK;
use super::labels::*;
use crate::layout::racks::rack_places;
use crate::scene_builder::SceneBuilder;
use crate::scene_state::{Health, Node, Rack, SceneState, Waiting};

#[test]
fn hidden_items_are_counted() {
    let job = |id| Waiting { job: JobId(id), color: 0, nodes: 4, slots_per_node: 8, limit_min: 60 };
    let scene = SceneState { queue: (0..40).map(job).collect(), pending: 369, ..SceneState::default() };
    let drawn =
        labels(&scene).iter().filter(|l| matches!(l.kind, LabelKind::Position | LabelKind::Head)).count();
    assert_eq!(pile_label(&scene).map(|label| label.text), Some(format!("+{} more", 369 - drawn)));
}

#[test]
fn a_job_that_is_wider_than_its_block_says_so() {
    let job = |id, nodes| Waiting { job: JobId(id), color: 0, nodes, slots_per_node: 8, limit_min: 60 };
    let scene = SceneState { queue: vec![job(1, 8), job(2, 100)], pending: 2, ..SceneState::default() };
    let texts: Vec<_> = labels(&scene).into_iter().map(|label| label.text).collect();
    assert_eq!(texts, ["1st", "2nd: 100 nodes"]);
}

#[test]
fn far_racks_are_named_by_their_rows() {
    let rack = |id| Rack { id: RackId(id), name: rack_name(RackId(id)).into(), nodes: vec![], traffic: 0.0 };
    let names = |count| {
        let scene = SceneState { racks: (0..count).map(rack).collect(), ..SceneState::default() };
        labels(&scene).into_iter().map(|label| label.text).collect::<Vec<_>>()
    };
    assert_eq!(names(40).len(), 40);
    assert_eq!(names(41), ["R1 to R14", "R15 to R28", "R29 to R41"]);
}

#[test]
fn labels_of_unhealthy_nodes_stay_on_the_floor_or_their_own_trays() {
    let node = |id| Node {
        cpu_jobs: Vec::new(),
        id: NodeId(id),
        health: if id == 1 { Health::Up } else { Health::Fenced },
        slots: vec![],
        reserved: None,
        apart: false,
    };
    let rack = |id| Rack {
        id: RackId(id),
        name: rack_name(RackId(id)).into(),
        nodes: vec![node(2 * id), node(2 * id + 1)],
        traffic: 0.0,
    };
    let node_names = ["c1", "c2", "g01", "g02"].map(Into::into).to_vec();
    let labels =
        labels(&SceneState { racks: (0..2).map(rack).collect(), node_names, ..SceneState::default() });
    let named = labels.iter().filter(|label| matches!(label.kind, LabelKind::Trouble(_)));
    let room = |label: &Label| label.until.map(|until| (100.0 * until.distance(label.at)).round());
    let half = Some((50.0 * RACK.x).round());
    let rooms: Vec<_> = named.map(|label| (label.text.as_str(), room(label))).collect();
    assert_eq!(rooms, [("c1", None), ("g01", half), ("g02", half)]);
}

#[test]
fn services_appear_when_they_fail_and_say_what_is_wrong() {
    let mut world = switchyard_actions::testing::world(4, Vec::new(), 30);
    let texts = |world: &_| -> Vec<String> {
        overview_labels(&SceneBuilder::for_world(world).scene(world, false))
            .into_iter()
            .map(|label| label.text)
            .collect()
    };
    assert_eq!(
        texts(&world),
        [
            "Leader (starts jobs)",
            "Nodes (8 GPUs each)",
            "Raft control plane",
            "Decision\nlog",
            "Queue (height: time limit)",
            "Users submit here",
        ]
    );
    assert_eq!(world.apply(switchyard_sim::Command::CrashAccounting), Ok(()));
    assert_eq!(texts(&world)[1..3], ["Storage", "Accounting down"]);
}

#[test]
fn racks_in_back_rows_have_their_names_on_top() {
    let rack = |id| Rack { id: RackId(id), name: rack_name(RackId(id)).into(), nodes: vec![], traffic: 0.0 };
    let scene = SceneState { racks: (0..30).map(rack).collect(), ..SceneState::default() };
    let (labels, places) = (labels(&scene), rack_places(&scene));
    assert_eq!((labels.len(), places[29].row), (30, 1));
    for ((label, place), id) in labels.iter().zip(&places).zip(0..) {
        assert_eq!(label.thing, Some(Thing::Rack(RackId(id))));
        let offset = place.pose.local(label.at);
        if place.row == 0 {
            assert!(offset.y.abs() < 1e-4 && offset.length() > RACK.z / 2.0, "{label:?}");
        } else {
            assert!(offset.abs_diff_eq(Vec3::Y * RACK.y, 1e-4), "{label:?}");
        }
    }
}
