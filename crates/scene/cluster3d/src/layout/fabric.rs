//! Where the leaves and spines of the compute network hang above the racks, and how the cables run to them.

use glam::{Vec3, vec3};

use super::dimensions::{RACK, RACK_RADIUS, RACK_SPACING};
use super::face::RackShape;
use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::rack_places;
use crate::scene_hardware::{Flow, Network};
use crate::scene_state::SceneState;

/// The height from the racks to the leaves, and from there to the spines.
const RISE: (f32, f32) = (0.95, 0.95);
/// The switches are spread over at least this many racks' width.
const NARROWEST: f32 = 5.0;
const CURVE_STEPS: u8 = 12;

/// The rows of switches of one scene.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SwitchRows {
    /// In a hall, the rows are straight, and this is their middle on the floor. Otherwise they follow the arc of racks.
    middle: Option<Vec3>,
    width: f32,
    /// The size of the switches. Above a wide part of a hall, they are larger than its racks, so that they stay legible.
    scale: f32,
    rack_top: f32,
    /// How far the switches have risen from the racks, from 0 to 1.
    pub risen: f32,
}

impl SwitchRows {
    pub fn of(scene: &SceneState, network: &Network) -> Self {
        let (racks, height) = (scene.racks.len(), RackShape::new(&scene.hardware.build, 0).size.y);
        let Some(hall) = Hall::in_scene(scene) else {
            let width = (racks as f32).max(NARROWEST) * RACK_SPACING;
            return SwitchRows { middle: None, width, scale: 1.0, rack_top: height, risen: 1.0 };
        };
        // The switches hang over the back of the racks that are cabled to them.
        let places = rack_places(scene);
        let cabled =
            network.cables.iter().filter_map(|(rack, _)| places.get(*rack)).map(|place| place.pose.at);
        let (low, high) = cabled.fold((Vec3::MAX, Vec3::MIN), |(low, high), at| (low.min(at), high.max(at)));
        let (low, high) =
            if low.x <= high.x { (low, high) } else { (hall.floor().pose.at, hall.floor().pose.at) };
        let width = (high.x - low.x + RACK_SPACING * hall.scale).max(NARROWEST * RACK_SPACING * hall.scale);
        SwitchRows {
            middle: Some(low.with_x(f32::midpoint(low.x, high.x))),
            width,
            scale: (width / (8.0 * RACK_SPACING)).max(hall.scale),
            rack_top: height * hall.scale,
            risen: 1.0,
        }
    }

    fn switch(&self, place: usize, count: usize, rise: f32, widest: f32) -> Bounds {
        let step = self.width / count.max(1) as f32;
        let offset = (place as f32 - (count - 1) as f32 / 2.0) * step;
        let pose = match self.middle {
            Some(middle) => Pose::upright(middle + Vec3::X * offset),
            None => Pose::on_arc(RACK_RADIUS, offset / RACK_RADIUS),
        };
        let width = (0.86 * step).min(widest * self.scale);
        Bounds {
            pose: pose.with_y(self.rack_top + rise * self.scale * self.risen),
            size: vec3(width, (0.21 * self.scale).min(0.42 * width), 0.3 * self.scale),
        }
    }

    pub fn leaf(&self, network: &Network, leaf: u32) -> Option<Bounds> {
        let place = network.leaves.iter().position(|shown| *shown == leaf)?;
        Some(self.switch(place, network.leaves.len(), RISE.0, 1.0))
    }

    pub fn spine(&self, network: &Network, spine: u32) -> Option<Bounds> {
        let place = network.spines.iter().position(|shown| *shown == spine)?;
        let spine = self.switch(place, network.spines.len(), RISE.0 + RISE.1, 0.6);
        Some(Bounds { size: spine.size * vec3(1.0, 0.72, 0.8), ..spine })
    }
}

/// The socket on the underside of a switch that is nearest to `toward`.
pub fn socket(switch: &Bounds, toward: Vec3) -> Vec3 {
    let side = (switch.pose.local(toward).x / 6.0).clamp(-1.0, 1.0);
    switch.pose.world(vec3(0.42 * side * switch.size.x, 0.0, 0.4 * switch.size.z))
}

/// A cable that leaves `low` upward and arrives at `high` from below.
pub fn rising_cable(low: Vec3, high: Vec3) -> Vec<Vec3> {
    let point = |step| {
        let share = f32::from(step) / f32::from(CURVE_STEPS);
        let bend = share * share * (3.0 - 2.0 * share);
        let height = 1.5 * share * (1.0 - share) + share.powi(3);
        low.lerp(high, bend).with_y(low.y + (high.y - low.y) * height)
    };
    (0..=CURVE_STEPS).map(point).collect()
}

/// Where the cables of one rail leave a rack: they run up its right edge side by side.
pub fn rack_outlet(rack: &Pose, shape: &RackShape, nic: u8) -> Vec3 {
    rack.world(vec3(
        shape.size.x / 2.0 - 0.035 + 0.021 * f32::from(nic % 8),
        shape.size.y,
        RACK.z / 2.0 + 0.05,
    ))
}

/// The path of a flow from its NIC to the top of the rack.
pub fn rack_cable(rack: &Pose, shape: &RackShape, place: usize, flow: Flow, nics: u8) -> Vec<Vec3> {
    let (face, outlet) = (shape.face(place), rack_outlet(rack, shape, flow.nic));
    let port = face.nic(flow.nic, nics).point(0.02);
    let side = rack.local(outlet);
    if face.is_slim() {
        return vec![rack.world(port), rack.world(side.with_y(port.y + 0.03)), outlet];
    }
    let low = port.y - 0.03 - 0.005 * f32::from(nics - flow.nic);
    let corners = [
        port,
        vec3(port.x, low + 0.012, side.z),
        vec3(port.x + 0.015, low, side.z),
        vec3(side.x - 0.03, low, side.z),
        side.with_y(low + 0.04),
    ];
    corners.into_iter().map(|corner| rack.world(corner)).chain([outlet]).collect()
}
