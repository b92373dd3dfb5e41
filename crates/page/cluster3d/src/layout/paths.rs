//! Lines between things: cables, and the paths that messages and jobs take.

use glam::Vec3;
use switchyard_sim::Endpoint;

use super::control::{inner_edge, wire};
use super::dimensions::{CABLE_SAG, REPLICA, SIGNAL, SPINE};
use super::lane::Lane;
use super::pose::Pose;
use super::racks::node_face;
use crate::scene_state::SceneState;
use crate::staging::Formation;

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

/// Where a message leaves or arrives: a replica's top, a node's face, or the signal for clients. `None` if that isn't shown.
fn end_at(scene: &SceneState, end: Endpoint) -> Option<Vec3> {
    match end {
        Endpoint::Login => {
            (!scene.staging.hides_queue).then(|| Lane::of(scene).signal().pose.at + Vec3::Y * SIGNAL.y)
        }
        Endpoint::Replica(id) => Some(scene.replica(id)?.pose.world(Vec3::Y * REPLICA.y)),
        Endpoint::Node(id) => {
            let (_, face, rack) = node_face(scene, id)?;
            Some(rack.world(face.0.point(0.04)))
        }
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
    /// Between replicas, a message follows their links. Other messages fly.
    pub fn of_message(scene: &SceneState, from: Endpoint, to: Endpoint) -> Option<Self> {
        if let (Endpoint::Replica(from), Endpoint::Replica(to)) = (from, to) {
            let ends = [scene.replica(from)?, scene.replica(to)?];
            let crosses = scene.staging.formation == Formation::Columns
                && ends[0].is_in_minority != ends[1].is_in_minority;
            let [a, b] =
                ends.map(|end| if crosses { inner_edge(end) } else { wire(scene, end)[1] + Vec3::Y * 0.03 });
            return Some(Self { a, b, bow: Vec3::ZERO });
        }
        let (a, b) = (end_at(scene, from)?, end_at(scene, to)?);
        Some(Self { a, b, bow: Vec3::Y * (0.1 + 0.09 * a.distance(b)) })
    }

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

    /// The direction of travel at `t`.
    pub fn heading(&self, t: f32) -> Vec3 {
        (self.at((t + 0.01).min(1.0)) - self.at((t - 0.01).max(0.0))).normalize_or(Vec3::NEG_Z)
    }
}

/// The world pose of a slot's bottom center.
pub fn slot_pose(scene: &SceneState, node: switchyard_model::NodeId, slot: u8) -> Option<Pose> {
    let (node, face, rack) = node_face(scene, node)?;
    Some(face.tile(usize::from(slot), node.slots.len()).bounds(&rack, 0.0).pose)
}
