//! The floor plan of the first screen: the camera, the queue, the replicas and the walls of a partition.
#![allow(clippy::unwrap_used)]

use glam::{Vec2, Vec3, vec2, vec3};
use proptest::prelude::*;
use switchyard_actions::camera::View;
use switchyard_actions::testing::{job, pass, scenario};
use switchyard_actions::thing::Thing;
use switchyard_model::{FleetSpec, JobId, NodeId, ReplicaId};
use switchyard_sim::{Endpoint, World};

use super::control::{cell_middle, line_up};
use super::paths::Route;
use super::projection::Projection;
use super::wires::Wiring;
use super::{cut, home, inscriptions, lane, legacy_camera, parts, pick, racks};
use crate::scene_builder::SceneBuilder;
use crate::scene_state::{Kind, Message, Tint};
use crate::scene_state::{Passes, SceneState, Waiting};
use crate::staging::Formation;
use crate::staging::Shot;

/// The room for the scene on a page of 1280 by 720.
const FREE: Vec2 = vec2(1_020.0, 552.0);

/// Job 1 fills the cluster, and 14 jobs with ever longer limits wait.
fn scene() -> SceneState {
    let jobs = (1..16).map(|id| job(id, "a", 0, 900 * id, if id == 1 { 32 } else { 4 })).collect();
    let mut world = World::new(&scenario(), FleetSpec::yard().build().unwrap(), jobs).unwrap();
    pass(&mut world, 60);
    SceneBuilder::for_world(&world).scene(&world, false)
}

fn projection(view: &View) -> Projection {
    Projection::new(view, vec2(1_280.0, 720.0), FREE / 2.0)
}

fn cut_off(scene: &mut SceneState, racks: u8, replicas: u8) {
    for (index, rack) in scene.racks.iter_mut().enumerate() {
        rack.nodes.iter_mut().for_each(|node| node.apart = racks >> index & 1 == 1);
    }
    for (index, replica) in scene.replicas.iter_mut().enumerate() {
        replica.apart = replicas >> index & 1 == 1;
        replica.is_in_minority = replica.apart;
    }
    line_up(scene);
}

#[test]
fn the_racks_stand_upright_across_the_page_and_every_log_cell_is_numbered() {
    let scene = scene();
    let projection = projection(&home::home(&scene, FREE, 720.0));
    let corners = parts::rack_bounds(&racks::placed_racks(&scene)[0])
        .corners()
        .map(|corner| projection.point(corner).unwrap());
    assert!((corners[0].x - corners[2].x).abs() < 0.01, "{corners:?}");
    assert!((890.0..960.0).contains(&(FREE.x - 2.0 * corners[0].x)), "{corners:?}");
    let written = inscriptions::inscriptions(&scene, &projection);
    assert_eq!(written.iter().filter(|text| text.size >= 12.0).count(), 5 * 5 + 8);
    let names = written.iter().map(|text| text.text.as_str()).filter(|text| text.starts_with('R'));
    assert_eq!(Vec::from_iter(names), ["R1", "R2", "R3", "R4", "R5", "R6", "R7", "R8"]);
}

#[test]
fn in_a_partition_the_cells_of_each_side_line_up() {
    let mut scene = scene();
    scene.staging.formation = Formation::Columns;
    cut_off(&mut scene, 0, 0b01010);
    let projection = projection(&home::of_shot(&scene, Shot::ControlPlane, FREE, 720.0));
    let xs: Vec<i32> = scene
        .replicas
        .iter()
        .map(|replica| projection.point(replica.pose.world(cell_middle(3))).unwrap().x as i32)
        .collect();
    assert_eq!(xs, [xs[0], xs[1], xs[0], xs[1], xs[0]]);
    let crosses = |from, to| {
        let [from, to] = [from, to].map(|id| Endpoint::Replica(ReplicaId(id)));
        let message =
            Message { kind: Kind::Heartbeat, tint: Tint::Plain, from, to, progress: 0.0, is_blocked: false };
        let way = Route::of(&scene, &Wiring::of(&scene), &message)?;
        Some(cut::crossing(&cut::walls(&scene), way.at(0.0), way.at(1.0)).is_some())
    };
    assert_eq!([crosses(0, 1), crosses(0, 2), crosses(0, 9)], [Some(true), Some(false), None]);
}

#[test]
fn queue_blocks_do_not_overlap_and_grow_with_the_time_limit() {
    let blocks = lane::lane_blocks(&scene());
    assert_eq!((blocks.len(), blocks[0].gpus), (12, 32));
    for pair in blocks.windows(2) {
        assert!(pair[1].along - pair[0].along > pair[0].size.x && pair[1].size.y > pair[0].size.y);
    }
}

#[test]
fn a_longer_queue_never_looks_shorter_whatever_the_sizes_of_its_jobs() {
    let mut scene = scene();
    for is_phone in [false, true] {
        scene.staging.stacks_racks = is_phone;
        let mut reach = |count: usize, nodes, slots_per_node| {
            let job = |id| Waiting { job: JobId(id as u64), color: 0, nodes, slots_per_node, limit_min: 60 };
            scene.queue = (0..count).map(job).collect();
            let blocks = lane::queue_blocks(&scene);
            assert_eq!(blocks.len(), count);
            let end = blocks.iter().map(lane::Block::end).fold(0.0, f32::max);
            assert!(end <= lane::Lane::of(&scene).length);
            end
        };
        for count in 0..47 {
            assert!(reach(count, 8, 8) <= reach(count + 1, 1, 1) + 1e-4, "{count}");
        }
    }
}

#[test]
fn arrows_point_the_way_that_messages_still_pass() {
    let mut scene = scene();
    cut_off(&mut scene, 1, 0);
    for passes in [Passes::In, Passes::Out] {
        scene.passes = Some(passes);
        let inward: Vec<bool> = cut::arrows(&scene, &cut::walls(&scene))
            .iter()
            .map(|(at, way)| way.dot(racks::rack_places(&scene)[0].pose.at - *at) > 0.0)
            .collect();
        assert_eq!(inward, [passes == Passes::In; 4]);
    }
}

/// The points are where version 0.3 drew these objects.
#[test]
fn a_stored_camera_looks_at_the_same_object() {
    let scene = scene();
    for (target, thing) in [
        (vec3(-3.52, 0.34, -2.4), Thing::Node(NodeId(0))),
        (vec3(0.53, 1.85, -3.48), Thing::Node(NodeId(19))),
        (vec3(1.88, 0.6, 0.56), Thing::Replica(ReplicaId(4))),
        (vec3(-0.4, 0.3, 3.32), Thing::Job(JobId(2))),
        (vec3(0.52, 0.5, 3.0), Thing::Signal),
    ] {
        let (view, _) =
            legacy_camera::convert(&scene, View { target, yaw_deg: -8.0, pitch_deg: 27.0, distance: 8.0 });
        let (hit, _) = pick::pick(&scene, &projection(&view).ray(FREE / 2.0)).unwrap();
        assert_eq!(hit.node().map_or(hit, Thing::Node), thing);
    }
}

#[test]
fn walls_surround_exactly_the_partitioned_hosts() {
    let whole = scene();
    proptest!(|(racks in any::<u8>(), replicas in 0..31_u8)| {
        let mut scene = whole.clone();
        cut_off(&mut scene, racks, replicas);
        let walls = cut::walls(&scene);
        let is_walled = |at: Vec3| cut::crossing(&walls, at, at + Vec3::Z * 1.1).is_some();
        for placed in racks::placed_racks(&scene) {
            prop_assert_eq!(is_walled(placed.place.pose.at), placed.rack.is_apart());
        }
        for replica in &scene.replicas {
            prop_assert_eq!(is_walled(replica.pose.at), replica.apart);
        }
    });
}
