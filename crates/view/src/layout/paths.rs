//! Lines between things: rails on the floor, cables overhead, and the ways that messages and jobs take.

use glam::Vec3;
use switchyard_sim::Endpoint;

use super::control::{LogLevels, replica_pose};
use super::measures::{CABLE_SAG, HEAD_HEIGHT, RACK, RACK_RADIUS, SIGNAL, SIGNAL_HEIGHT, SPINE, TRACK_FROM};
use super::pose::Pose;
use super::racks::{node_face, rack_places};
use crate::scene_state::{Role, SceneState};

/// A hanging cable from `a` to `b` as `steps` pieces.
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

/// A flat arc about the centre at height `y`, from angle to angle in radians.
pub fn arc(radius: f32, from: f32, to: f32, y: f32) -> Vec<Vec3> {
    let steps = ((to - from).abs() / 0.035).ceil().max(1.0) as usize;
    (0..=steps)
        .map(|i| Pose::on_arc(radius, from + (to - from) * i as f32 / steps as f32).at.with_y(y))
        .collect()
}

/// The track from the signal to the foot of a rack in the first row: begin and end of its middle line.
pub fn track(angle: f32) -> (Vec3, Vec3) {
    let foot = RACK_RADIUS - RACK.z / 2.0 - 0.04;
    (Pose::on_arc(TRACK_FROM, angle).at, Pose::on_arc(foot, angle).at)
}

/// Where a message leaves or arrives: a replica's head, a node's face, or the signal for clients.
/// `None` if the scene state has no such host.
pub fn end_at(scene: &SceneState, levels: &LogLevels, end: Endpoint) -> Option<Vec3> {
    match end {
        Endpoint::Login => Some(SIGNAL + Vec3::Y * SIGNAL_HEIGHT * 0.6),
        Endpoint::Replica(id) => {
            let place = scene.replicas.iter().position(|replica| replica.id == id)?;
            let pose = replica_pose(place, scene.replicas.len());
            Some(pose.at + Vec3::Y * (levels.head(&scene.replicas[place]) + HEAD_HEIGHT * 0.6))
        }
        Endpoint::Node(id) => {
            let (_, face, rack) = node_face(scene, id)?;
            Some(rack.world(face.0.point(0.04)))
        }
    }
}

/// A way through the air from `a` to `b` that is highest in the middle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Way {
    a: Vec3,
    b: Vec3,
    rise: f32,
}

impl Way {
    /// The way of a message: between hosts it bows up a little, the farther the higher.
    pub fn of_message(scene: &SceneState, levels: &LogLevels, from: Endpoint, to: Endpoint) -> Option<Self> {
        let a = end_at(scene, levels, from)?;
        let b = end_at(scene, levels, to)?;
        Some(Self { a, b, rise: 0.1 + 0.09 * a.distance(b) })
    }

    /// The way of a starting job: high over the control plane.
    pub fn of_flight(a: Vec3, b: Vec3) -> Self {
        Self { a, b, rise: 0.9 + 0.06 * a.distance(b) }
    }

    /// The point at `t` from 0 to 1.
    pub fn at(&self, t: f32) -> Vec3 {
        self.a.lerp(self.b, t) + Vec3::Y * self.rise * 4.0 * t * (1.0 - t)
    }

    /// The direction of travel at `t`.
    pub fn heading(&self, t: f32) -> Vec3 {
        (self.at((t + 0.01).min(1.0)) - self.at((t - 0.01).max(0.0))).normalize_or(Vec3::NEG_Z)
    }
}

/// The way from the leader to each other replica, with how brightly it glows.
pub fn replica_links(scene: &SceneState) -> Vec<(Way, f32)> {
    let Some(leader) = scene.replicas.iter().find(|replica| replica.role == Role::Leader) else {
        return Vec::new();
    };
    let (levels, from) = (LogLevels::of(scene), Endpoint::Replica(leader.id));
    let others = scene.replicas.iter().zip(&scene.replica_traffic).filter(|(other, _)| other.id != leader.id);
    others
        .filter_map(|(other, light)| {
            Some((Way::of_message(scene, &levels, from, Endpoint::Replica(other.id))?, *light))
        })
        .collect()
}

/// The middle of the underside of a slot in the world, and the pose it stands in.
pub fn slot_pose(scene: &SceneState, node: switchyard_model::NodeId, slot: u8) -> Option<Pose> {
    let (node, face, rack) = node_face(scene, node)?;
    Some(face.tile(usize::from(slot), node.slots.len()).bounds(&rack, 0.0).pose)
}

/// The outermost angle of the first row, in radians; the gantry stands outside it.
pub fn opening(racks: usize) -> f32 {
    rack_places(racks).iter().filter_map(|place| place.angle).map(f32::abs).fold(0.0, f32::max)
}

#[cfg(test)]
#[allow(clippy::expect_used)]
mod tests {
    use super::*;
    use crate::scene_state::{Health, Node, Rack, Slot};
    use switchyard_model::{NodeId, RackId, ReplicaId};

    fn scene() -> SceneState {
        let node = |id| Node {
            id: NodeId(id),
            health: Health::Up,
            slots: vec![Slot::default(); 8],
            reserved: None,
            apart: false,
        };
        let rack = |id: u32| Rack {
            id: RackId(id),
            name: format!("R{}", id + 1).into(),
            nodes: (id * 4..id * 4 + 4).map(node).collect(),
            traffic: 0.0,
        };
        SceneState { racks: (0..3).map(rack).collect(), ..SceneState::default() }
    }

    #[test]
    fn a_way_begins_and_ends_where_it_should() {
        let scene = scene();
        let levels = LogLevels::of(&scene);
        let way = Way::of_message(&scene, &levels, Endpoint::Login, Endpoint::Node(NodeId(5)))
            .expect("both ends exist");
        assert_eq!(way.at(0.0), end_at(&scene, &levels, Endpoint::Login).expect("a client"));
        assert_eq!(way.at(1.0), end_at(&scene, &levels, Endpoint::Node(NodeId(5))).expect("a node"));
        assert!(way.at(0.5).y > way.at(0.0).y.min(way.at(1.0).y));
    }

    #[test]
    fn hosts_that_do_not_exist_have_no_place() {
        let scene = scene();
        let levels = LogLevels::of(&scene);
        assert_eq!(end_at(&scene, &levels, Endpoint::Node(NodeId(99))), None);
        assert_eq!(end_at(&scene, &levels, Endpoint::Replica(ReplicaId(0))), None);
    }

    #[test]
    fn nodes_are_found_in_their_racks() {
        let mut scene = scene();
        assert_eq!(scene.find_node(NodeId(0)), Some((0, 0)));
        assert_eq!(scene.find_node(NodeId(7)), Some((1, 3)));
        assert_eq!(scene.find_node(NodeId(12)), None);
        scene.racks.swap(0, 2); // racks that are listed need not follow the numbers of their nodes
        assert_eq!((scene.find_node(NodeId(0)), scene.find_node(NodeId(9))), (Some((2, 0)), Some((0, 1))));
    }
}
