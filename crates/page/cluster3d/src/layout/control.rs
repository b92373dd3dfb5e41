//! Where the replicas stand, and where the timer and the log cells are on each one's front.

use glam::{Vec2, Vec3, vec2, vec3};
use switchyard_actions::wires::{Tap, Wire};

use super::dimensions::{CROWN, REPLICA};
use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::FloorPlan;
use super::wires::Strand;
use crate::scene_state::{Replica, Role, SceneState};
use crate::staging::Formation;

const ROW_SCALE: f32 = 0.84;
const ROW_PITCH: f32 = 1.23;
/// A row with more replicas than this is scaled down.
const LONGEST_ROW: f32 = 6.0;
const LONGEST_TIERED_ROW: f32 = 3.8;
const ROW: Vec3 = vec3(0.0, 0.0, 1.7);
/// In front of a hall, the replicas and the queue are side by side.
const ROW_IN_HALL: Vec3 = vec3(-5.2, 0.0, -0.2);

const COLUMN_SCALE: f32 = 1.3;
const COLUMN_PITCH: f32 = 0.6;
/// The z coordinate of replicas that are stacked in columns. Taller columns stand farther forward, so that the racks show above
/// them.
const COLUMNS_Z: f32 = 1.3;
const Z_PER_LEVEL: f32 = 1.75;
/// The height of one level of the ring, which leaves room for a crown.
const RING_PITCH: f32 = 1.05;

/// The middle of the timer ring, in a replica's own frame.
pub const TIMER: Vec3 = vec3(-0.428, 0.19, REPLICA.z / 2.0 + 0.012);
pub const TIMER_RADIUS: f32 = 0.113;
/// The width and height of a log cell.
pub const CELL: Vec2 = vec2(0.186, 0.2);

/// The middle of a log cell, in a replica's own frame.
pub fn cell_middle(cell: usize) -> Vec3 {
    TIMER.with_x(-0.168 + 0.206 * cell as f32)
}

pub fn cell_bounds(replica: &Replica, cell: usize) -> Bounds {
    Bounds { pose: replica.pose.child(cell_middle(cell) - Vec3::Y * CELL.y / 2.0), size: CELL.extend(0.0) }
}

/// The box around a replica, with the crown, flag or cross on it.
pub fn replica_bounds(replica: &Replica) -> Bounds {
    let has_mark = matches!(replica.role, Role::Leader | Role::StaleLeader | Role::Candidate | Role::Down);
    Bounds { pose: replica.pose, size: REPLICA + Vec3::Y * if has_mark { CROWN } else { 0.0 } }
}

/// The pose at a position of the row, which may be fractional or beyond its ends.
pub fn row_pose(scene: &SceneState, position: f32) -> Pose {
    let count = scene.replicas.len() as f32;
    let is_tiered = FloorPlan::of(scene).is_tiered();
    let shrink = (if is_tiered { LONGEST_TIERED_ROW } else { LONGEST_ROW } / count).min(1.0);
    let middle = match Hall::in_scene(scene) {
        Some(hall) if hall.is_stacked => ROW_IN_HALL.with_x(hall.floor().pose.at.x),
        Some(_) => ROW_IN_HALL,
        None if is_tiered => ROW.with_z(2.1),
        None => ROW,
    };
    Pose {
        at: middle + Vec3::X * (position - (count - 1.0) / 2.0) * ROW_PITCH * shrink,
        yaw: 0.0,
        scale: ROW_SCALE * shrink,
    }
}

/// The first replica is on top, and the others follow clockwise.
fn ring_pose(index: usize, count: usize) -> Pose {
    let (level, lowest) = (index.min(count - index), count / 2);
    let side = if index == 0 || 2 * index == count {
        0.0
    } else if 2 * index < count {
        1.0
    } else {
        -1.0
    };
    let x = side * if level == lowest { 1.2 } else { 1.75 };
    let z = COLUMNS_Z + Z_PER_LEVEL * (lowest as f32 * RING_PITCH / COLUMN_PITCH).max(1.0);
    Pose { at: vec3(x, (lowest - level) as f32 * RING_PITCH, z), yaw: 0.0, scale: COLUMN_SCALE }
}

/// Where each replica belongs in the current formation.
pub fn formation(scene: &SceneState) -> Vec<Pose> {
    let replicas = &scene.replicas;
    if scene.staging.formation == Formation::Row {
        return (0..replicas.len()).map(|index| row_pose(scene, index as f32)).collect();
    }
    if scene.staging.formation == Formation::Ring {
        return (0..replicas.len()).map(|index| ring_pose(index, replicas.len())).collect();
    }
    // The leader goes on top, where there is room for its crown.
    let rank = |replica: &Replica| (!matches!(replica.role, Role::Leader | Role::StaleLeader), replica.id);
    let right = replicas.iter().filter(|replica| replica.is_in_minority).count();
    let levels = right.max(replicas.len() - right);
    let offset = match right {
        0 => 0.0,
        _ if scene.staging.is_narrow => 1.0,
        _ => 1.5,
    };
    let pose = |replica: &Replica| {
        let above = replicas
            .iter()
            .filter(|other| other.is_in_minority == replica.is_in_minority && rank(other) < rank(replica))
            .count();
        let at = vec3(
            if replica.is_in_minority { offset } else { -offset },
            (levels - 1 - above) as f32 * COLUMN_PITCH,
            COLUMNS_Z + Z_PER_LEVEL * levels as f32,
        );
        Pose { at, yaw: 0.0, scale: COLUMN_SCALE }
    };
    replicas.iter().map(pose).collect()
}

/// Puts every replica where it belongs.
pub fn line_up(scene: &mut SceneState) {
    let poses = formation(scene);
    scene.replicas.iter_mut().zip(poses).for_each(|(replica, pose)| replica.pose = pose);
}

/// Lets the replicas cover only `share` of the way from where they were `before`. Returns whether any is still on its way.
pub fn glide(scene: &mut SceneState, before: &SceneState, share: f32) -> bool {
    let mut is_moving = false;
    for (Replica { pose, .. }, old) in scene.replicas.iter_mut().zip(&before.replicas) {
        if (1.0 - share) * old.pose.at.distance(pose.at) > 0.004 {
            pose.at = old.pose.at.lerp(pose.at, share);
            pose.scale = old.pose.scale + (pose.scale - old.pose.scale) * share;
            is_moving = true;
        }
    }
    is_moving
}

/// In a close-up, both ends of the wire from a replica to the line that connects it with its neighbors.
pub fn wire(scene: &SceneState, replica: &Replica) -> [Vec3; 2] {
    let side = if replica.is_in_minority { 1.0 } else { -1.0 };
    let ends = match scene.staging.formation {
        // The lowest replicas connect at a back corner, so that no line crosses their fronts.
        Formation::Ring if replica.pose.at.y < 0.1 => {
            [REPLICA * vec3(-0.4 * replica.pose.at.x.clamp(-1.0, 1.0), 1.0, -0.5); 2]
        }
        Formation::Ring if replica.pose.at.x.abs() < 0.1 => [vec3(0.0, 0.0, TIMER.z); 2],
        Formation::Ring => [TIMER.with_x(-replica.pose.at.x.signum() * REPLICA.x / 2.0); 2],
        Formation::Row | Formation::Columns => [0.0, if scene.staging.is_narrow { 0.06 } else { 0.15 }]
            .map(|x| TIMER.with_x(side * (REPLICA.x / 2.0 + x))),
    };
    ends.map(|end| replica.pose.world(end))
}

/// The middle of the edge that faces the other column.
pub fn inner_edge(replica: &Replica) -> Vec3 {
    replica.pose.world(TIMER.with_x(REPLICA.x * if replica.is_in_minority { -0.5 } else { 0.5 }))
}

/// The wires between the replicas in a close-up. The ring has one for each pair, and a column has one from each replica to the next.
pub(super) fn links(scene: &SceneState) -> Vec<Strand> {
    let (network, mut strands) = (&scene.network, Vec::new());
    let side = |replica: &Replica| network.side_of(Tap::Replica(replica.id));
    for (index, replica) in scene.replicas.iter().enumerate() {
        let mut later = scene.replicas[index + 1..].iter();
        let mut add = |wire: Wire, points: Vec<Vec3>| {
            // The middle of the ring is where most links cross.
            let gap = (matches!(wire, Wire::Link(..)) && network.is_cut(wire))
                .then(|| points[0].lerp(points[1], 0.45));
            strands.push(Strand { wire, points, side: side(replica), gap });
        };
        if scene.staging.formation == Formation::Ring {
            for other in later.filter(|other| other.role != Role::Spare && replica.role != Role::Spare) {
                add(Wire::Link(replica.id, other.id), [replica, other].map(|end| wire(scene, end)[1]).into());
            }
        } else {
            let next = later
                .find(|other| (side(other), other.is_in_minority) == (side(replica), replica.is_in_minority));
            let points = wire(scene, replica).into_iter().chain(next.map(|next| wire(scene, next)[1]));
            add(Wire::Drop(Tap::Replica(replica.id)), points.collect());
        }
    }
    // After a partition has been repaired, the two columns are joined again.
    let column = |is_in_minority| {
        scene.replicas.iter().filter(move |replica| replica.is_in_minority == is_in_minority)
    };
    let top = |is_in_minority| column(is_in_minority).max_by(|a, b| a.pose.at.y.total_cmp(&b.pose.at.y));
    let ends = top(false)
        .zip(top(true))
        .filter(|(_, right)| scene.staging.formation == Formation::Columns && !right.apart);
    strands.extend(ends.map(|(left, right)| Strand {
        wire: Wire::Main(column(true).map(|replica| Tap::Replica(replica.id)).collect()),
        points: [left, right].map(inner_edge).into(),
        side: 0,
        gap: None,
    }));
    strands
}
