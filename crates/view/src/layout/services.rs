//! Where the services stand, on the replicas' ring to the right of them: the storage, a barrel; and the accounting, a box for its
//! daemon with a barrel for its database behind it. Pipes lead there from the control plane.

use glam::Vec3;

use super::control::replica_angle;
use super::measures::{
    ACCOUNTING, CONTROL_RADIUS, DAEMON, DATABASE, PLATFORM_HEIGHT, SERVICES_DEG, SERVICES_GAP_DEG, STORAGE,
};
use super::paths::arc;
use super::pick::Bounds;
use super::pose::Pose;
use crate::scene_state::{SceneState, ServiceKind};

/// Degrees from the beginning of the platform to the middle of each thing on it.
const STORAGE_DEG: f32 = 7.5;
const DAEMON_DEG: f32 = 21.0;
const DATABASE_DEG: f32 = 32.5;
/// How far before the storage the pipe to the accounting runs.
const PIPE_BEFORE: f32 = 0.36;
/// Height of a pipe's middle line over the platform.
const PIPE_HEIGHT: f32 = 0.06;

/// The angles at which the services' platform begins and ends, in radians: it follows the last replica.
pub fn services_platform(scene: &SceneState) -> (f32, f32) {
    let last = scene.replicas.len().saturating_sub(1);
    let from = replica_angle(last, scene.replicas.len().max(1)) + SERVICES_GAP_DEG.to_radians();
    (from, from + SERVICES_DEG.to_radians())
}

fn on_platform(scene: &SceneState, degrees: f32, size: Vec3) -> Bounds {
    let pose = Pose::on_arc(CONTROL_RADIUS, services_platform(scene).0 + degrees.to_radians());
    Bounds { pose: pose.with_y(PLATFORM_HEIGHT), size }
}

/// The storage's barrel.
pub fn storage(scene: &SceneState) -> Bounds {
    on_platform(scene, STORAGE_DEG, STORAGE)
}

/// The box that is the accounting daemon.
pub fn daemon(scene: &SceneState) -> Bounds {
    on_platform(scene, DAEMON_DEG, DAEMON)
}

/// The barrel of the accounting's database.
pub fn database(scene: &SceneState) -> Bounds {
    on_platform(scene, DATABASE_DEG, DATABASE)
}

/// The solids that a service is made of: what is drawn, and what a pointer hits.
pub fn service_solids(scene: &SceneState, service: ServiceKind) -> Vec<Bounds> {
    match service {
        ServiceKind::Storage => vec![storage(scene)],
        ServiceKind::Accounting => vec![daemon(scene), database(scene)],
    }
}

/// One box about all of a service.
pub fn service_bounds(scene: &SceneState, service: ServiceKind) -> Bounds {
    match service {
        ServiceKind::Storage => storage(scene),
        ServiceKind::Accounting => on_platform(scene, f32::midpoint(DAEMON_DEG, DATABASE_DEG), ACCOUNTING),
    }
}

/// The middle line of the pipe from the control plane to a service. That of the accounting goes past the storage, and on from the
/// daemon to the database.
pub fn service_pipe(scene: &SceneState, service: ServiceKind) -> Vec<Vec3> {
    let y = PLATFORM_HEIGHT + PIPE_HEIGHT;
    let platform = services_platform(scene).0;
    let begins = platform - SERVICES_GAP_DEG.to_radians() / 2.0;
    let (radius, degrees) = match service {
        ServiceKind::Storage => (CONTROL_RADIUS, STORAGE_DEG),
        ServiceKind::Accounting => (CONTROL_RADIUS - PIPE_BEFORE, DAEMON_DEG),
    };
    let mut line = arc(radius, begins, platform + degrees.to_radians(), y);
    line.extend(service_solids(scene, service).iter().map(|solid| solid.pose.at.with_y(y)));
    line
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::layout::control::replica_pose;
    use crate::layout::home::{FOV_DEG, home};
    use crate::layout::measures::COLUMN;
    use crate::scene_state::{Rack, Replica, Role};
    use glam::Vec2;
    use switchyard_model::{RackId, ReplicaId};

    fn scene(replicas: u32) -> SceneState {
        let replica = |id| Replica {
            id: ReplicaId(id),
            role: Role::Follower,
            term: 1,
            last: 0,
            log: Vec::new(),
            timer: 1.0,
            paused: false,
            apart: false,
        };
        SceneState { replicas: (0..replicas).map(replica).collect(), ..SceneState::default() }
    }

    #[test]
    fn beside_five_replicas_the_platform_is_where_the_art_has_it() {
        let (from, to) = services_platform(&scene(5));
        assert!((from.to_degrees() - 59.0).abs() < 0.1 && (to.to_degrees() - 101.0).abs() < 0.1);
    }

    #[test]
    fn nothing_touches_its_neighbour() {
        for replicas in [1, 3, 5, 7] {
            let scene = scene(replicas);
            let last = Bounds {
                pose: replica_pose(replicas as usize - 1, replicas as usize),
                size: Vec3::splat(COLUMN),
            };
            let row = [last, storage(&scene), daemon(&scene), database(&scene)];
            for pair in row.windows(2) {
                let between = pair[0].pose.at.distance(pair[1].pose.at);
                assert!(between > (pair[0].size.x + pair[1].size.x) / 2.0 + 0.1, "{replicas}: {between}");
            }
            let from_storage = |point: &Vec3| point.with_y(0.0).distance(row[1].pose.at.with_y(0.0));
            let past = service_pipe(&scene, ServiceKind::Accounting);
            assert!(past.iter().all(|point| from_storage(point) > STORAGE.x / 2.0), "{replicas}");
        }
    }

    #[test]
    fn one_box_holds_all_of_the_accounting() {
        let scene = scene(5);
        let whole = service_bounds(&scene, ServiceKind::Accounting);
        for part in service_solids(&scene, ServiceKind::Accounting) {
            for (x, z) in [(-0.5, -0.5), (-0.5, 0.5), (0.5, -0.5), (0.5, 0.5)] {
                let corner = whole.pose.local(part.pose.world(part.size * Vec3::new(x, 1.0, z)));
                assert!(
                    corner.x.abs() <= whole.size.x / 2.0 && corner.z.abs() <= whole.size.z / 2.0,
                    "{corner}"
                );
                assert!(corner.y <= whole.size.y + 1e-4);
            }
        }
    }

    #[test]
    fn the_home_view_shows_them_where_the_art_has_them() {
        let rack = |id| Rack { id: RackId(id), name: "R".into(), nodes: Vec::new(), traffic: 0.0 };
        let scene = SceneState { racks: (0..8).map(rack).collect(), spines: vec![0.0; 2], ..scene(5) };
        let view = home(&scene, Vec2::new(716.0, 460.0), 720.0);
        let per_plane = 720.0 / (2.0 * (FOV_DEG / 2.0).to_radians().tan());
        let pixel = |at: Vec3| {
            let seen = view.rotation().inverse() * (at - view.target);
            Vec2::new(seen.x, -seen.y) / (view.distance - seen.z) * per_plane
        };
        // The art is 1280 x 720; these are pixels from the foot of the third replica.
        let foot = pixel(replica_pose(2, 5).at);
        for (solid, painted) in [
            (storage(&scene), Vec2::new(191.0, 22.0)),
            (daemon(&scene), Vec2::new(214.0, 54.0)),
            (database(&scene), Vec2::new(231.0, 69.0)),
        ] {
            let seen = pixel(solid.pose.at + Vec3::Y * solid.size.y / 2.0) - foot;
            assert!(seen.distance(painted) < 16.0, "{seen} instead of {painted}");
        }
    }
}
