//! Positions the camera so that the cluster, or one object, fills the uncovered part of the canvas.

use glam::{Vec2, Vec3, vec3};
use switchyard_actions::camera::{DISTANCE, View};
use switchyard_actions::thing::Thing;
use switchyard_actions::wires::{Tap, Wire};
use switchyard_model::RackId;

use super::control::{formation, row_pose};
use super::dimensions::{RACK, REPLICA, SPINE};
use super::drawer::{Drawer, WIDTH};
use super::fabric::SwitchRows;
use super::hall::{Hall, camera_reach, rack_scale};
use super::lane::{self, Lane};
use super::nvl72;
use super::parts::{boxes_of, rack_bounds};
use super::pick::Bounds;
use super::pose::Pose;
use super::projection::{Projection, on_picture_plane};
use super::racks::{FloorPlan, PlacedRack, floor_places, placed_racks, spine_poses};
use super::services::service_bounds;
use super::wires::{Wiring, is_on_floor};
use crate::scene_state::SceneState;
use crate::staging::Formation;
use crate::staging::Shot;

/// The vertical field of view, in degrees.
pub const FOV_DEG: f32 = 18.0;
/// The default camera pitch, in degrees above the horizon.
pub const HOME_PITCH_DEG: f32 = 15.5;

/// The view from a yaw and a pitch in which all `points` just fit into a rectangle of `free` pixels. If they are drawn at a smaller
/// `scale`, the camera may come that much closer.
fn fit(points: &[Vec3], scale: f32, angles: (f32, f32), free: Vec2, canvas_height: f32) -> View {
    fit_within(f32::INFINITY, points, scale, angles, free, canvas_height)
}

/// Like `fit`, for a camera with a limited [reach](camera_reach).
fn fit_within(
    reach: f32,
    points: &[Vec3],
    scale: f32,
    (yaw_deg, pitch_deg): (f32, f32),
    free: Vec2,
    canvas_height: f32,
) -> View {
    let start = points.iter().copied().sum::<Vec3>() / points.len().max(1) as f32;
    let mut view = View { target: start, yaw_deg, pitch_deg, distance: 30.0 };
    let (rotation, room) = (
        view.rotation(),
        2.0 * (FOV_DEG / 2.0).to_radians().tan() * free.max(Vec2::splat(40.0)) / canvas_height.max(40.0),
    );
    for _ in 0..16 {
        let (low, high) = on_picture_plane(&view, reach, points)
            .fold((Vec2::INFINITY, Vec2::NEG_INFINITY), |(low, high), at| (low.min(at), high.max(at)));
        if !low.is_finite() || !high.is_finite() {
            break;
        }
        // Partial steps, because full ones would overshoot in a deep scene.
        view.target += rotation * (0.7 * low.midpoint(high) * view.distance).extend(0.0);
        view.distance = (view.distance * ((high - low) / room).max_element().powf(0.7))
            .clamp(DISTANCE.0 * scale, DISTANCE.1);
        // The camera can't aim below the floor, so a target there slides toward the eye.
        let toward_eye = rotation * Vec3::Z;
        let slide = (-view.target.y / toward_eye.y).max(0.0);
        (view.target, view.distance) = (view.target + slide * toward_eye, view.distance - slide);
    }
    view
}

/// The view that a caption asks for.
pub fn of_shot(scene: &SceneState, shot: Shot, free: Vec2, canvas_height: f32) -> View {
    match shot {
        Shot::ControlPlane if !scene.replicas.is_empty() => control_plane(scene, free, canvas_height),
        Shot::Racks(first, last) => racks(scene, first, last, free, canvas_height),
        Shot::Node(_) if let Some(drawer) = Drawer::open(scene) => open_node(&drawer, free, canvas_height),
        Shot::Job(job, node)
            if free.x < 480.0
                && !FloorPlan::of(scene).is_tiered()
                && let Some(view) = near_job(scene, Thing::Job(job), node, free, canvas_height) =>
        {
            view
        }
        Shot::Close(thing) => close_up(scene, thing, free, canvas_height),
        Shot::Network(_) => network(scene, free, canvas_height),
        _ => home(scene, free, canvas_height),
    }
}

/// A hall is seen from high enough that its rows don't hide each other.
const HALL_PITCH_DEG: f32 = 42.0;
/// The yaw and pitch for several pods, which show the aisles between them.
const ACROSS_PODS_DEG: (f32, f32) = (-8.0, 34.0);

/// The view of the whole cluster. An upright scene is seen from higher up, so that the cluster's depth fills its height.
pub fn home(scene: &SceneState, free: Vec2, canvas_height: f32) -> View {
    let narrow = ((1.7 - free.x / free.y.max(1.0)) / 0.8).clamp(0.0, 1.0);
    let angles = match Hall::in_scene(scene) {
        Some(hall) if hall.is_stacked => (-4.0, 16.0 + 16.0 * narrow.max(0.5)),
        Some(hall) if hall.pod_count() > 1 && scene.replicas.is_empty() => ACROSS_PODS_DEG,
        Some(hall) if hall.pod_count() > 1 => (-4.0, HALL_PITCH_DEG),
        Some(_) => (0.0, HALL_PITCH_DEG),
        None if nvl72::are_turned(scene) => {
            (0.0, if scene.staging.hides_queue { 11.0 } else { HOME_PITCH_DEG + 4.0 * narrow })
        }
        None if scene.staging.pane.is_some() => (0.0, 11.0),
        None if scene.staging.has_queue_beside => (-12.0, 11.0),
        None if FloorPlan::of(scene).is_tiered() => (0.0, 12.0),
        None if free.x > 2.3 * free.y => (0.0, HOME_PITCH_DEG - 2.0),
        None => (0.0, HOME_PITCH_DEG + 12.0 * narrow),
    };
    // The margins hold the labels.
    let is_tight = scene.staging.is_low && (!scene.staging.hides_queue || nvl72::are_turned(scene));
    let share = if scene.staging.shows_gap { 0.15 } else { 0.1 };
    let margin = Vec2::new(0.04 * free.x, if is_tight { 44.0 } else { (share * free.y).min(50.0) });
    let margin = if scene.staging.pane.is_some() { Vec2::new(12.0, 8.0) } else { margin };
    let mut points = cluster_points(scene);
    if scene.staging.chain.is_some() {
        points.extend(super::chain::extent(scene, free));
    }
    let fitted = |share: f32| {
        fit_within(camera_reach(scene), &points, 1.0, angles, share * (free - margin), canvas_height)
    };
    let mut views = [1.0, 0.96, 0.92, 0.88, 0.84, 0.8, 0.75].into_iter().map(fitted);
    views.find(|view| !reaches_corner_button(scene, view, free, canvas_height)).unwrap_or_else(|| fitted(0.7))
}

/// The size of Add a job, and its distance from the lower left corner of a scene this wide. In a small scene, it keeps as
/// far into the corner as it can, so that it doesn't hide the queue.
pub const fn corner_button(width: f32) -> [Vec2; 2] {
    if width < 700.0 {
        [Vec2::new(80.0, 28.0), Vec2::new(6.0, 9.0)]
    } else {
        [Vec2::new(104.0, 34.0), Vec2::new(24.0, 14.0)]
    }
}

/// Whether Add a job would cover the first replica or the end of the queue.
fn reaches_corner_button(scene: &SceneState, view: &View, free: Vec2, canvas_height: f32) -> bool {
    if !scene.staging.has_corner_button || scene.staging.hides_queue || scene.staging.is_hero {
        return false;
    }
    let [size, margin] = corner_button(free.x);
    // The last job reaches a little past the end of its lane.
    let corner = size + margin.max(Vec2::new(20.0, 10.0));
    let projection = Projection::within(camera_reach(scene), view, free.with_y(canvas_height), free / 2.0);
    let replica = scene.replicas.first().map(|_| row_pose(scene, 0.0).world(REPLICA * vec3(-0.5, 0.0, 0.5)));
    let lane = Lane::of(scene);
    let mut points =
        replica.into_iter().chain([lane.pose(lane.end()).at]).filter_map(|at| projection.point(at));
    points.any(|at| at.x < corner.x && at.y > free.y - corner.y)
}

/// The view of one pod of a hall.
pub fn pod(scene: &SceneState, pod: usize, free: Vec2, canvas_height: f32) -> Option<View> {
    let bounds = Hall::in_scene(scene)?.pod(pod)?.bounds;
    let corners = [(-0.5, 0.0, 0.5), (0.5, 0.0, 0.5), (-0.5, 1.0, -0.45), (0.5, 1.0, -0.45)];
    let points = corners.map(|corner| bounds.pose.world(bounds.size * Vec3::from(corner)));
    Some(fit_within(
        camera_reach(scene),
        &points,
        bounds.pose.scale,
        (0.0, HALL_PITCH_DEG),
        free * 0.97,
        canvas_height,
    ))
}

/// The view of the replicas, with their labels and some of the racks behind them.
fn control_plane(scene: &SceneState, free: Vec2, canvas_height: f32) -> View {
    let (side, top, bottom, pitch) = match scene.staging.formation {
        Formation::Row => (0.85, 3.4, -0.6, HOME_PITCH_DEG),
        Formation::Columns if scene.staging.is_narrow => (0.72, 0.85, -0.3, 20.0),
        Formation::Columns => (0.82, 1.1, -0.24, 20.0),
    };
    let poses = formation(scene);
    // The links reach out on one side. The same room on the other side is for labels.
    let height = poses.iter().map(|pose| pose.at.y).fold(0.0, f32::max);
    let links = Vec3::X * super::links::reach(scene, height);
    let corners = |pose: &Pose| {
        [
            pose.world(vec3(-side, top, REPLICA.z / 2.0)) - links,
            pose.world(vec3(side, bottom, REPLICA.z / 2.0)) + links,
        ]
    };
    let points: Vec<Vec3> = poses.iter().flat_map(corners).collect();
    fit(&points, 1.0, (0.0, pitch), free, canvas_height)
}

/// The view of some racks from the front, close enough to count their GPUs.
pub fn racks(scene: &SceneState, first: RackId, last: RackId, free: Vec2, canvas_height: f32) -> View {
    let (mut points, mut yaws) = (Vec::new(), Vec::new());
    for placed in placed_racks(scene).iter().filter(|placed| (first..=last).contains(&placed.rack.id)) {
        let corners = [(-0.7, -0.1), (0.7, -0.1), (-0.7, 1.15), (0.7, 1.15)];
        points
            .extend(corners.map(|(x, y)| placed.place.pose.world(Vec3::new(x, y, 0.5) * placed.shape.size)));
        yaws.push(-placed.place.angle.unwrap_or(0.0).to_degrees());
    }
    // The home view leaves room for the labels of NVL72 racks.
    if points.is_empty() || nvl72::are_turned(scene) && yaws.len() == scene.racks.len() {
        return home(scene, free, canvas_height);
    }
    let yaw = yaws.iter().sum::<f32>() / yaws.len() as f32;
    fit(&points, rack_scale(scene.floor_size()), (yaw, HOME_PITCH_DEG), free * 0.96, canvas_height)
}

/// The view of a job, and of the racks on either side of a node.
fn near_job(
    scene: &SceneState,
    job: Thing,
    node: switchyard_model::NodeId,
    free: Vec2,
    canvas_height: f32,
) -> Option<View> {
    let first = scene.find_node(node).filter(|_| Hall::of(scene.floor_size()).is_none())?.0.saturating_sub(1);
    let mut boxes = boxes_of(scene, job);
    boxes.extend(placed_racks(scene).iter().skip(first).take(3).map(rack_bounds));
    let points: Vec<Vec3> = boxes.iter().flat_map(Bounds::corners).collect();
    Some(fit(&points, 1.0, (0.0, HOME_PITCH_DEG), free * 0.8, canvas_height))
}

/// The view of one thing from the front, with room for a label above it.
fn close_up(scene: &SceneState, thing: Thing, free: Vec2, canvas_height: f32) -> View {
    let boxes = boxes_of(scene, thing);
    let Some(first) = boxes.first() else { return home(scene, free, canvas_height) };
    let mut points: Vec<Vec3> = boxes.iter().flat_map(Bounds::corners).collect();
    // What stands on the floor is easier to recognize with its neighbors.
    let (yaw, share) = match thing {
        Thing::Node(_) | Thing::Job(_) | Thing::Rack(_) => {
            (first.pose.yaw.to_degrees(), Vec2::new(0.8, 0.62))
        }
        _ => {
            points.extend([-0.55, 0.55].map(|x| first.pose.at + Vec3::X * x));
            (0.0, Vec2::new(0.8, 0.5))
        }
    };
    fit(&points, 1.0, (yaw, HOME_PITCH_DEG), free * share, canvas_height)
}

/// The view into an open node: from the side on a wide canvas, and along the drawer on an upright one.
pub fn open_node(drawer: &Drawer, free: Vec2, canvas_height: f32) -> View {
    let (turn, pitch) = if free.x > 1.1 * free.y { (64.0, 43.0) } else { (8.0, 58.0) };
    // The camera stands on the side that is nearer to where it came from.
    let facing = drawer.pose.yaw.to_degrees();
    let yaw = facing + if facing > 14.0 { -turn } else { turn };
    let corners = [0.1, drawer.length + 0.04].into_iter().flat_map(|z| {
        [(-0.5, 0.0), (0.5, 0.0), (-0.5, 0.14), (0.5, 0.14)].map(|(x, y)| Vec3::new(x * WIDTH, y, z))
    });
    let points: Vec<Vec3> = corners.map(|corner| drawer.pose.world(corner)).collect();
    fit(&points, drawer.pose.scale, (yaw, pitch), free * 0.97, canvas_height)
}

/// The view of the racks from the front, with the leaves and spines above them.
pub fn network(scene: &SceneState, free: Vec2, canvas_height: f32) -> View {
    let Some(network) = &scene.hardware.network else { return home(scene, free, canvas_height) };
    let mut points = Vec::new();
    let is_shown = |placed: &&PlacedRack<'_>| {
        let is_cabled = |(rack, _): &(usize, u32)| *rack == placed.rack.id.0 as usize;
        placed.place.angle.is_some() || network.cables.iter().any(is_cabled)
    };
    for placed in placed_racks(scene).iter().filter(is_shown) {
        points.extend([-0.6, 0.6].map(|x| placed.place.pose.world(Vec3::new(x, -0.3, RACK.z / 2.0))));
    }
    let rows = SwitchRows::of(scene, network);
    let leaves = network.leaves.iter().filter_map(|leaf| rows.leaf(network, *leaf));
    for Bounds { pose, size } in
        leaves.chain(network.spines.iter().filter_map(|spine| rows.spine(network, *spine)))
    {
        points.extend([-0.6, 0.6].map(|x| pose.world(size * Vec3::new(x, 3.0, 0.0))));
    }
    let pitch = if Hall::of(scene.floor_size()).is_some() { 32.0 } else { 19.0 };
    fit_within(
        camera_reach(scene),
        &points,
        rack_scale(scene.floor_size()),
        (0.0, pitch),
        free * 0.96,
        canvas_height,
    )
}

/// The points that the view of the whole cluster must include.
fn cluster_points(scene: &SceneState) -> Vec<Vec3> {
    let mut racks = placed_racks(scene);
    // An empty place counts as if it had a rack like the first.
    if let Some(&first) = racks.first() {
        racks.extend(
            floor_places(scene).split_off(racks.len()).into_iter().map(|place| PlacedRack { place, ..first }),
        );
    }
    let rows = racks.chunk_by(|a, b| (a.place.pod, a.place.row) == (b.place.pod, b.place.row));
    let mut boxes: Vec<Bounds> = rows
        .flat_map(|row| [0, row.len() / 2, row.len() - 1].map(|index| rack_bounds(&row[index])))
        .collect();
    boxes.extend(
        (0..scene.replicas.len()).map(|index| Bounds { pose: row_pose(scene, index as f32), size: REPLICA }),
    );
    boxes.extend(scene.services.iter().map(|service| service_bounds(scene, service.kind)));
    boxes.extend(spine_poses(scene.spines.len()).into_iter().map(|pose| Bounds { pose, size: SPINE }));
    let mut points: Vec<Vec3> = boxes.iter().flat_map(Bounds::corners).collect();
    // The names of the racks are on the floor in front of them.
    points.extend(racks.first().map(|first| first.place.pose.world(vec3(0.0, -0.1, 1.1))));
    points.extend(nvl72::label_room(scene));
    if is_on_floor(scene) {
        points.extend(
            Wiring::of(scene).strand(Wire::Drop(Tap::Login)).into_iter().flat_map(|drop| &drop.points),
        );
    }
    if let Some(Bounds { pose, size }) =
        Hall::in_scene(scene).filter(|hall| hall.pod_count() > 1).map(|hall| hall.floor())
    {
        points.extend([-0.485, 0.485].map(|x| pose.world(size * vec3(x, 0.0, 0.46))));
    }
    if scene.staging.has_queue_beside {
        // From the labels to the right of the rack to the first few jobs.
        points.extend([-2.0, 1.8].map(|along| Lane::of(scene).pose(along).at));
    } else if !scene.staging.hides_queue {
        points.extend(super::labels::room_below_queue(scene));
        let track = Lane::of(scene);
        points.extend(
            [-0.6, track.length / 2.0, track.end()]
                .map(|along| track.pose(along).world(Vec3::Z * 0.7 * lane::DEPTH)),
        );
    }
    points
}

/// A view that frames one object from the camera's current direction.
pub fn frame(bounds: &Bounds, now: &View, free: Vec2, canvas_height: f32) -> View {
    // A small thing is shown with its surroundings: at least 1.6 m.
    let half = (bounds.size * 0.5).max(Vec3::splat(0.8)) * bounds.pose.scale;
    let middle = bounds.pose.world(Vec3::Y * bounds.size.y / 2.0);
    let corners: Vec<Vec3> = (0..8)
        .map(|i| {
            let sign = |bit: i32| if i & bit == 0 { -1.0 } else { 1.0 };
            middle + half * Vec3::new(sign(1), sign(2), sign(4))
        })
        .collect();
    fit(&corners, bounds.pose.scale, (now.yaw_deg, now.pitch_deg), free * 0.8, canvas_height)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use switchyard_model::RackId;

    use super::*;
    use crate::scene_state::Rack;

    fn scene(racks: u32) -> SceneState {
        let rack = |id| Rack { id: RackId(id), name: "R".into(), nodes: Vec::new(), traffic: 0.0 };
        SceneState { racks: (0..racks).map(rack).collect(), spines: vec![0.0; 2], ..SceneState::default() }
    }

    proptest! {
        #[test]
        fn every_point_is_inside_the_rectangle(
            racks in prop_oneof![1_u32..80, Just(512)],
            width in 250.0_f32..1600.0,
            height in 250.0_f32..900.0,
        ) {
            let scene = scene(racks);
            let canvas = height + 200.0;
            let view = home(&scene, Vec2::new(width, height), canvas);
            prop_assume!(view.distance < DISTANCE.1);
            let projection = Projection::within(camera_reach(&scene), &view, Vec2::new(width, canvas), Vec2::ZERO);
            for point in cluster_points(&scene) {
                let pixel = projection.point(point).unwrap_or(Vec2::MAX);
                prop_assert!(pixel.x.abs() <= width / 2.0 + 1.0 && pixel.y.abs() <= height / 2.0 + 1.0,
                    "{pixel} outside {width} x {height}");
            }
        }
    }
}
