//! Where the replicas stand, and where the timer and the log cells are on each one's front.

use glam::{Vec2, Vec3, vec2, vec3};

use super::dimensions::{CROWN, REPLICA};
use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::FloorPlan;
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

/// Where each replica belongs in the current formation.
pub fn formation(scene: &SceneState) -> Vec<Pose> {
    let replicas = &scene.replicas;
    if scene.staging.formation == Formation::Row {
        return (0..replicas.len()).map(|index| row_pose(scene, index as f32)).collect();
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
