//! Lines between things: cables, and the paths that messages and jobs take.

use glam::Vec3;
use switchyard_actions::wires::racks_per_tap;
use switchyard_sim::Endpoint;

use super::cut::{crossing, walls};
use super::dimensions::{CABLE_SAG, REPLICA, SPINE};
use super::lane::Lane;
use super::links;
use super::pose::Pose;
use super::racks::node_face;
use super::wires::{Wiring, is_on_floor, tap_of};
use crate::scene_state::{Message, SceneState};

/// A sagging cable from `a` to `b`, with `steps` segments.
pub fn cable(a: Vec3, b: Vec3, steps: usize) -> Vec<Vec3> {
    (0..=steps)
        .map(|i| {
            let t = i as f32 / steps as f32;
            let sag = CABLE_SAG * a.distance(b) * 4.0 * t * (1.0 - t);
            a.lerp(b, t) - Vec3::Y * sag
        })
        .collect()
}

/// Where the cable of the rack at `angle` leaves a spine switch.
pub fn spine_plug(spine: &Pose, angle: f32) -> Vec3 {
    spine.world(Vec3::new((angle * 1.6).clamp(-0.48, 0.48) * SPINE.x, 0.0, SPINE.z * 0.3))
}

/// Where a message leaves or arrives: a replica's top, a node's face, or the terminal. `None` if that isn't shown.
fn end_at(scene: &SceneState, end: Endpoint) -> Option<Vec3> {
    match end {
        Endpoint::Login => {
            Lane::of(scene).terminal().map(|terminal| terminal.pose.world(Vec3::Y * terminal.size.y))
        }
        Endpoint::Replica(id) => Some(scene.replica(id)?.pose.world(Vec3::Y * REPLICA.y)),
        Endpoint::Node(id) => {
            let (_, face, rack) = node_face(scene, id)?;
            Some(rack.world(face.0.point(0.04)))
        }
    }
}

/// The path of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Route {
    points: Vec<Vec3>,
    pub length: f32,
    /// The share of it that a blocked message covers before it meets the cut.
    pub cut_at: Option<f32>,
}

impl Route {
    /// A message follows the wires where those are drawn. Otherwise it flies.
    pub fn of(scene: &SceneState, wiring: &Wiring, message: &Message) -> Option<Self> {
        let Message { from, to, is_blocked, .. } = *message;
        let (route, cut_at) = if is_on_floor(scene) {
            let (points, gap) = wiring.route(tap_of(scene, from)?, tap_of(scene, to)?)?;
            // A node's message runs along the front of its rack.
            let [first, last] = [from, to].map(|end| {
                end.node().and_then(|_| end_at(scene, end)).filter(|_| racks_per_tap(scene.racks.len()) == 1)
            });
            let route = Route::through(first.into_iter().chain(points).chain(last).collect());
            let cut_at = gap.and_then(|gap| route.share_before(gap));
            (route, cut_at)
        } else {
            let points = if let (Endpoint::Replica(from), Endpoint::Replica(to)) = (from, to) {
                links::points(scene, scene.replica(from)?, scene.replica(to)?)
            } else {
                let (a, b) = (end_at(scene, from)?, end_at(scene, to)?);
                let way = Way { a, b, bow: Vec3::Y * (0.1 + 0.09 * a.distance(b)) };
                (0..=12_u8).map(|step| way.at(f32::from(step) / 12.0)).collect()
            };
            let ends = (points[0], points[points.len() - 1]);
            (Route::through(points), is_blocked.then(|| crossing(&walls(scene), ends.0, ends.1)).flatten())
        };
        // A cut link has its gap in the middle.
        Some(Route { cut_at: is_blocked.then(|| cut_at.unwrap_or(0.5)), ..route })
    }

    fn through(points: Vec<Vec3>) -> Self {
        Route { length: points.windows(2).map(|pair| pair[0].distance(pair[1])).sum(), points, cut_at: None }
    }

    /// The share of it that lies before one of its points.
    fn share_before(&self, point: Vec3) -> Option<f32> {
        let mut before = 0.0;
        self.points.windows(2).find_map(|pair| {
            let (length, reach) = (pair[0].distance(pair[1]), pair[0].distance(point));
            before += length;
            (reach + point.distance(pair[1]) < length + 0.001)
                .then(|| (before - length + reach) / self.length)
        })
    }

    /// The point at `t` from 0 to 1. It never lies beyond the cut.
    pub fn at(&self, t: f32) -> Vec3 {
        let mut left = t.clamp(0.0, self.cut_at.unwrap_or(1.0)) * self.length;
        let reached = self.points.windows(2).find_map(|pair| {
            let step = left;
            left -= pair[0].distance(pair[1]);
            (left < 0.0).then(|| pair[0].move_towards(pair[1], step))
        });
        reached.or(self.points.last().copied()).unwrap_or_default()
    }

    /// The direction of travel at `t`.
    pub fn heading(&self, t: f32) -> Vec3 {
        (self.at(t + 0.01) - self.at(t - 0.01)).normalize_or(Vec3::NEG_Z)
    }
}

/// A path from `a` to `b` whose middle is moved by `bow`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    a: Vec3,
    b: Vec3,
    bow: Vec3,
}

impl Way {
    /// A starting job swings outward and over the replicas.
    pub fn of_flight(a: Vec3, b: Vec3) -> Self {
        Self { a, b, bow: Vec3::new(0.6 * (a.x + b.x).signum(), 0.55, 0.0) }
    }

    /// A high arc whose middle is at this height.
    pub fn of_lob(a: Vec3, b: Vec3, height: f32) -> Self {
        Self { a, b, bow: Vec3::new(0.5 * a.x.signum(), height - a.midpoint(b).y, 0.0) }
    }

    /// The point at `t` from 0 to 1.
    pub fn at(&self, t: f32) -> Vec3 {
        self.a.lerp(self.b, t) + self.bow * 4.0 * t * (1.0 - t)
    }
}

/// The world pose of a slot's bottom center.
pub fn slot_pose(scene: &SceneState, node: switchyard_model::NodeId, slot: u8) -> Option<Pose> {
    let (node, face, rack) = node_face(scene, node)?;
    Some(face.tile(usize::from(slot), node.slots.len()).bounds(&rack, 0.0).pose)
}
