//! Where the camera has to stand so that the yard, or one thing, fills the free part of the canvas.

use glam::{Vec2, Vec3};
use switchyard_actions::camera::{DISTANCE, View};
use switchyard_model::RackId;

use super::control::replica_pose;
use super::drawer::{Drawer, WIDTH};
use super::fabric::SwitchRows;
use super::hall::{Hall, rack_scale};
use super::lane::{lane_blocks, lane_pose};
use super::measures::{RACK, SIGNAL, SPINE, SPINE_HEIGHT};
use super::pick::Bounds;
use super::racks::{PlacedRack, placed_racks, rack_places, spine_poses};
use crate::scene_state::SceneState;

/// Vertical opening of the lens in degrees: a long lens, so that verticals stay upright.
pub const FOV_DEG: f32 = 22.0;
/// Turn of the camera about the yard at home, in degrees; negative looks from the left.
pub const HOME_YAW_DEG: f32 = -8.0;
/// Height of the camera at home, in degrees over the horizon.
pub const HOME_PITCH_DEG: f32 = 27.0;

/// The view from `yaw` and `pitch` in which all `points` just fit into a rectangle of `free` pixels on a canvas
/// that is `canvas_height` pixels high.
pub fn fit(points: &[Vec3], yaw_deg: f32, pitch_deg: f32, free: Vec2, canvas_height: f32) -> View {
    let start = points.iter().copied().sum::<Vec3>() / points.len().max(1) as f32;
    let mut view = View { target: start, yaw_deg, pitch_deg, distance: 30.0 };
    let rotation = view.rotation();
    let half_height = (FOV_DEG / 2.0).to_radians().tan();
    // Half of the free rectangle in units of the picture plane at distance 1.
    let half = half_height * free.max(Vec2::splat(40.0)) / canvas_height.max(40.0);
    for _ in 0..12 {
        let (mut low, mut high) = (Vec2::INFINITY, Vec2::NEG_INFINITY);
        for &point in points {
            let seen = rotation.inverse() * (point - view.target);
            let depth = (view.distance - seen.z).max(0.5);
            let on_plane = Vec2::new(seen.x, seen.y) / depth;
            low = low.min(on_plane);
            high = high.max(on_plane);
        }
        if !low.is_finite() || !high.is_finite() {
            break;
        }
        let middle = (low + high) / 2.0 * view.distance;
        view.target += rotation * Vec3::new(middle.x, middle.y, 0.0);
        let size = (high - low) / (2.0 * half);
        view.distance = (view.distance * size.max_element()).clamp(DISTANCE.0, DISTANCE.1);
    }
    // The camera can't aim below the floor, so a target there slides toward the eye, which leaves the picture the same.
    let toward_eye = rotation * Vec3::Z;
    let slide = (-view.target.y / toward_eye.y).max(0.0);
    View { target: view.target + slide * toward_eye, distance: view.distance - slide, ..view }
}

/// The same for racks that are drawn at `scale`, which lets the camera come that much closer.
fn fit_racks(
    points: &[Vec3],
    scale: f32,
    (yaw_deg, pitch_deg): (f32, f32),
    free: Vec2,
    canvas_height: f32,
) -> View {
    let points: Vec<Vec3> = points.iter().map(|point| *point / scale).collect();
    let view = fit(&points, yaw_deg, pitch_deg, free, canvas_height);
    View { target: view.target * scale, distance: view.distance * scale, ..view }
}

/// A hall is seen from high enough that its rows don't hide each other.
const HALL_PITCH_DEG: f32 = 36.0;

/// Metres from the middle of the lane to where the numbers of the queue end.
const LANE_NUMBERS: f32 = 0.95;

/// The home view: the whole yard, with a little floor about it. Narrow rectangles look from higher up, so that
/// the depth of the yard fills their height.
pub fn home(scene: &SceneState, free: Vec2, canvas_height: f32) -> View {
    let narrow = ((1.5 - free.x / free.y.max(1.0)) / 1.1).clamp(0.0, 1.0);
    let pitch =
        if Hall::of(scene.racks.len()).is_some() { HALL_PITCH_DEG } else { HOME_PITCH_DEG } + 9.0 * narrow;
    let inner = free * Vec2::new(0.955 + 0.02 * narrow, 0.96);
    fit(&yard_points(scene), HOME_YAW_DEG, pitch, inner, canvas_height)
}

/// The view of one pod of a hall.
pub fn pod(scene: &SceneState, pod: usize, free: Vec2, canvas_height: f32) -> Option<View> {
    let bounds = Hall::of(scene.racks.len())?.pod(pod)?.bounds;
    let corners = [(-0.5, 0.0, 0.5), (0.5, 0.0, 0.5), (-0.5, 1.0, -0.45), (0.5, 1.0, -0.45)];
    let points = corners.map(|corner| bounds.pose.world(bounds.size * Vec3::from(corner)));
    Some(fit_racks(
        &points,
        bounds.pose.scale,
        (HOME_YAW_DEG / 2.0, HALL_PITCH_DEG),
        free * 0.97,
        canvas_height,
    ))
}

/// The view of an election: the replicas, with room for votes above them and names below.
pub fn control_plane(scene: &SceneState, free: Vec2, canvas_height: f32) -> View {
    let count = scene.replicas.len();
    let about = [Vec3::new(-1.0, 0.0, 0.0), Vec3::new(1.0, 0.0, 0.0), Vec3::Y * 2.3, Vec3::Y * -0.7];
    let points: Vec<Vec3> =
        (0..count).flat_map(|place| about.map(|by| replica_pose(place, count).at + by)).collect();
    fit(&points, HOME_YAW_DEG, HOME_PITCH_DEG, free, canvas_height)
}

/// The view of one rack and the front of the queue. A cluster that isn't in a hall is shown whole.
pub fn rack_and_queue(scene: &SceneState, rack: RackId, free: Vec2, canvas_height: f32) -> View {
    let (whole, places) = (home(scene, free, canvas_height), rack_places(scene.racks.len()));
    let Some(place) = places.get(rack.0 as usize).filter(|place| place.angle.is_none()) else { return whole };
    let mut points = vec![SIGNAL + Vec3::new(0.6, 0.0, 0.6), lane_pose(3.0).world(Vec3::Z * LANE_NUMBERS)];
    points.extend([-1.5, 1.5].map(|x| place.pose.world(Vec3::new(x, RACK.y + 0.6, 0.0))));
    fit(&points, HOME_YAW_DEG, whole.pitch_deg, free * 0.92, canvas_height)
}

/// The view of some racks from the front, close enough to count their GPUs.
pub fn racks(scene: &SceneState, first: RackId, last: RackId, free: Vec2, canvas_height: f32) -> View {
    let (mut points, mut yaws) = (Vec::new(), Vec::new());
    for placed in placed_racks(scene).iter().filter(|placed| (first..=last).contains(&placed.rack.id)) {
        let corners = [(-0.7, -0.1), (0.7, -0.1), (-0.7, 1.15), (0.7, 1.15)];
        points
            .extend(corners.map(|(x, y)| placed.place.pose.world(Vec3::new(x, y, 0.5) * placed.shape.size)));
        yaws.push(placed.place.pose.yaw.to_degrees());
    }
    if points.is_empty() {
        return home(scene, free, canvas_height);
    }
    let yaw = yaws.iter().sum::<f32>() / yaws.len() as f32 + HOME_YAW_DEG;
    fit_racks(&points, rack_scale(scene.racks.len()), (yaw, HOME_PITCH_DEG + 3.0), free * 0.96, canvas_height)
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
    fit_racks(&points, drawer.pose.scale, (yaw, pitch), free * 0.97, canvas_height)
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
    let pitch = if Hall::of(scene.racks.len()).is_some() { 32.0 } else { 19.0 };
    fit_racks(&points, rack_scale(scene.racks.len()), (0.0, pitch), free * 0.96, canvas_height)
}

/// Points that must be seen at home. The far end of a long queue may leave the picture.
fn yard_points(scene: &SceneState) -> Vec<Vec3> {
    let mut points =
        vec![SIGNAL + Vec3::new(0.35, 0.0, 0.6), lane_pose(0.0).world(Vec3::new(0.0, 0.0, LANE_NUMBERS))];
    for PlacedRack { place, shape, .. } in placed_racks(scene) {
        for (x, y) in [(-0.5, 0.0), (0.5, 0.0), (-0.5, 1.0), (0.5, 1.0)] {
            // At the ends of a row, the back corners reach the farthest to the side.
            let corner = |z: f32| place.pose.world(Vec3::new(x, y, z) * shape.size);
            points.extend([corner(0.5), corner(-0.5)]);
        }
    }
    let hall = Hall::of(scene.racks.len());
    if let Some(Bounds { pose, size }) = hall.map(|hall| hall.floor()) {
        points.extend([-0.5, 0.5].map(|x| pose.world(size * Vec3::new(x, 0.0, 0.5))));
    }
    for pose in spine_poses(scene.spines.len()).into_iter().filter(|_| hall.is_none()) {
        points.push(pose.at.with_y(SPINE_HEIGHT + SPINE.y));
    }
    for block in lane_blocks(&scene.queue).iter().filter(|block| block.along < 4.3) {
        points.push(block.pose().world(Vec3::new(-block.size.x / 2.0, 0.0, LANE_NUMBERS)));
    }
    points
}

/// The view that frames one thing, from where the camera looks now.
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
    fit_racks(&corners, bounds.pose.scale, (now.yaw_deg, now.pitch_deg), free * 0.8, canvas_height)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene_state::Rack;
    use proptest::prelude::*;
    use switchyard_model::RackId;

    fn scene(racks: u32) -> SceneState {
        let rack = |id| Rack { id: RackId(id), name: "R".into(), nodes: Vec::new(), traffic: 0.0 };
        SceneState { racks: (0..racks).map(rack).collect(), spines: vec![0.0; 2], ..SceneState::default() }
    }

    #[test]
    fn eight_racks_at_1280_by_720_stand_as_the_art_has_them() {
        let view = home(&scene(8), Vec2::new(716.0, 460.0), 720.0);
        // A little further off, so that the gantry and the numbers of the queue are in the picture.
        assert!((26.0..32.0).contains(&view.distance), "28.4 m in the art, here {}", view.distance);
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
            let per_plane = canvas / (2.0 * (FOV_DEG / 2.0).to_radians().tan());
            for point in yard_points(&scene) {
                let seen = view.rotation().inverse() * (point - view.target);
                let depth = view.distance - seen.z;
                let pixel = Vec2::new(seen.x, seen.y) / depth * per_plane;
                prop_assert!(pixel.x.abs() <= width / 2.0 + 1.0 && pixel.y.abs() <= height / 2.0 + 1.0,
                    "{pixel} outside {width} x {height}");
            }
        }
    }
}
