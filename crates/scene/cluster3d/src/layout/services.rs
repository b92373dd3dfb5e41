//! Where storage and accounting stand, to the right of the replicas. Accounting is a daemon with a database.

use glam::{Vec3, vec3};

use super::control::row_pose;
use super::pick::Bounds;
use super::pose::Pose;
use crate::scene_state::{SceneState, ServiceKind};

/// A box whose position is measured from the right end of the row of replicas.
fn beside_row(scene: &SceneState, (x, z): (f32, f32), size: Vec3) -> Bounds {
    // Without replicas, the queue takes their place, so the services stand beyond its signal.
    let end =
        row_pose(scene, if scene.replicas.is_empty() { 2.1 } else { scene.replicas.len() as f32 - 0.5 }).at;
    Bounds { pose: Pose::upright(end + vec3(x, 0.0, z)), size }
}

/// The shapes that a service is drawn with.
pub fn service_solids(scene: &SceneState, service: ServiceKind) -> Vec<Bounds> {
    match service {
        ServiceKind::Storage => vec![service_bounds(scene, service)],
        ServiceKind::Accounting => vec![
            beside_row(scene, (0.36, 1.2), vec3(0.2, 0.24, 0.2)),
            beside_row(scene, (0.7, 1.2), Vec3::splat(0.26)),
        ],
    }
}

pub fn service_bounds(scene: &SceneState, service: ServiceKind) -> Bounds {
    match service {
        ServiceKind::Storage => beside_row(scene, (0.55, 0.1), Vec3::splat(0.32)),
        ServiceKind::Accounting => beside_row(scene, (0.54, 1.2), vec3(0.6, 0.26, 0.28)),
    }
}

/// The center line of the pipe from the control plane to a service.
pub fn service_pipe(scene: &SceneState, service: ServiceKind) -> Vec<Vec3> {
    let start = beside_row(scene, (-0.1, 0.0), Vec3::ZERO).pose.at;
    let corner = start + Vec3::X * 0.2;
    let bend = corner.with_z(service_bounds(scene, service).pose.at.z);
    let solids = service_solids(scene, service).into_iter().map(|solid| solid.pose.at);
    [start, corner, bend].into_iter().chain(solids).map(|point| point.with_y(0.03)).collect()
}
