//! The links between the replicas in their close-up: an arc for each pair in a column, and one line between two columns.

use glam::Vec3;
use switchyard_actions::wires::{Tap, Wire};

use super::control::TIMER;
use super::dimensions::REPLICA;
use super::wires::Strand;
use crate::scene_state::{Replica, Role, SceneState};

const SEGMENTS: u8 = 20;

/// How far an arc reaches out from its column, if its ends are this far apart.
pub(super) fn reach(scene: &SceneState, height: f32) -> f32 {
    let has_two_columns = scene.replicas.iter().any(|replica| replica.is_in_minority);
    let share = match (has_two_columns, scene.staging.is_narrow) {
        (false, false) => 0.5,
        (false, true) | (true, false) => 0.3,
        (true, true) => 0.15,
    };
    share * height
}

/// The control points of the cubic Bézier curve from one replica to another.
pub fn curve(scene: &SceneState, from: &Replica, to: &Replica) -> [Vec3; 4] {
    let outward = |replica: &Replica| if replica.is_in_minority { 1.0 } else { -1.0 };
    let edge = |replica: &Replica, side: f32| replica.pose.world(TIMER.with_x(side * REPLICA.x / 2.0));
    if from.is_in_minority != to.is_in_minority {
        let [start, end] = [from, to].map(|replica| edge(replica, -outward(replica)));
        return [start, start.lerp(end, 1.0 / 3.0), start.lerp(end, 2.0 / 3.0), end];
    }
    let [start, end] = [from, to].map(|replica| edge(replica, outward(replica)));
    // The curve gets three quarters of the way to its control points.
    let pull = Vec3::X * outward(from) * reach(scene, (end.y - start.y).abs()) / 0.75;
    [start, start + pull, end + pull, end]
}

pub(super) fn points(scene: &SceneState, from: &Replica, to: &Replica) -> Vec<Vec3> {
    let [a, b, c, d] = curve(scene, from, to);
    let at = |t: f32| a.lerp(b, t).lerp(b.lerp(c, t), t).lerp(b.lerp(c, t).lerp(c.lerp(d, t), t), t);
    (0..=SEGMENTS).map(|step| at(f32::from(step) / f32::from(SEGMENTS))).collect()
}

pub(super) fn strands(scene: &SceneState) -> Vec<Strand> {
    let (network, mut strands) = (&scene.network, Vec::new());
    let members = Vec::from_iter(scene.replicas.iter().filter(|replica| replica.role != Role::Spare));
    for (index, one) in members.iter().enumerate() {
        for other in members[index + 1..].iter().filter(|other| other.is_in_minority == one.is_in_minority) {
            let (wire, points) = (Wire::Link(one.id, other.id), points(scene, one, other));
            let gap = network.is_cut(wire).then(|| points[points.len() / 2]);
            strands.push(Strand { wire, points, side: network.side_of(Tap::Replica(one.id)), gap });
        }
    }
    // After a partition has been repaired, the two columns are joined again.
    let column = |is_in_minority| {
        scene.replicas.iter().filter(move |replica| replica.is_in_minority == is_in_minority)
    };
    let top = |is_in_minority| column(is_in_minority).max_by(|a, b| a.pose.at.y.total_cmp(&b.pose.at.y));
    let ends = top(false).zip(top(true)).filter(|(_, right)| !right.apart);
    strands.extend(ends.map(|(left, right)| Strand {
        wire: Wire::Main(column(true).map(|replica| Tap::Replica(replica.id)).collect()),
        points: points(scene, left, right),
        side: 0,
        gap: None,
    }));
    strands
}
