//! Where the services of a [`Chain`](switchyard_actions::operations::chain::Chain) stand: in one row in front of the racks,
//! in place of the replicas and the queue.

use glam::{Vec2, Vec3, vec3};
use switchyard_actions::operations::Failure;
use switchyard_actions::operations::chain::{Service, ServiceId};
use switchyard_actions::thing::Thing;

use super::hall::Hall;
use super::pick::Bounds;
use super::pose::Pose;
use super::racks::full_racks;
use crate::scene_state::SceneState;

/// The distance between neighboring services, in meters. A chain has at most six.
const PITCH: f32 = 1.85;
const DEPTH: f32 = 0.7;
/// The height of the two lines of text below each service, in logical pixels.
const LABEL_HEIGHT: f32 = 36.0;
pub const PIPE_HEIGHT: f32 = 0.22;

fn row(scene: &SceneState) -> Pose {
    let (z, scale) = match Hall::in_scene(scene) {
        Some(_) => (0.5, 1.4),
        None if scene.staging.is_portrait => (1.6, 0.88),
        None => (2.3, 0.95),
    };
    Pose { at: Vec3::Z * z, yaw: 0.0, scale }
}

pub fn bounds(scene: &SceneState, id: ServiceId) -> Bounds {
    let (position, width, height) = match id {
        ServiceId::Storage => (-2.5, 1.3, 0.76),
        ServiceId::Database => (-1.5, 0.8, 0.76),
        ServiceId::Accounting => (-0.5, 1.3, 0.5),
        ServiceId::Records => (0.5, 0.8, 0.5),
        ServiceId::Script => (-1.0, 2.7, 0.8),
        ServiceId::Collector => (-2.0, 1.7, 0.58),
        ServiceId::Reaper => (-0.2, 1.7, 0.58),
        ServiceId::Controller => (1.5, 1.44, 0.54),
        ServiceId::StateDirectory => (2.5, 0.94, 0.44),
    };
    // A combined chain gives each service one place, counting back from the state directory.
    let place = scene.chain.services.iter().rev().position(|service| service.id == id);
    let (position, width) = match place.filter(|place| scene.chain.is_combined && *place >= 2) {
        Some(place) => (2.5 - place as f32, 1.3),
        None => (position, width),
    };
    let slide =
        if matches!(id, ServiceId::Controller | ServiceId::StateDirectory) { 0.0 } else { scene.chain_slide };
    Bounds {
        pose: row(scene).child(Vec3::X * PITCH * (position - 2.0 * slide)),
        size: vec3(width, height, DEPTH),
    }
}

/// The barrier at which a stall ends, between the accounting daemon and the queued records.
pub fn barrier(scene: &SceneState) -> Bounds {
    Bounds { pose: bounds(scene, ServiceId::Records).pose.child(Vec3::X * -0.68), size: vec3(0.1, 0.5, 0.3) }
}

/// Where a launch bounces off the last rack, while the nodes have the old key.
pub fn refusal(scene: &SceneState) -> Option<Pose> {
    let last = full_racks(scene).last().filter(|_| scene.chain.nodes_have_old_key)?;
    Some(last.place.pose.child(vec3(0.2, 0.05, 1.0)))
}

/// Both ends of the pipe between two neighbors.
pub fn pipe(scene: &SceneState, from: &Service, to: &Service) -> [Vec3; 2] {
    [(from, 0.5), (to, -0.5)].map(|(service, side)| {
        let Bounds { pose, size } = bounds(scene, service.id);
        pose.world(vec3(side * size.x, PIPE_HEIGHT, 0.0))
    })
}

/// What a click on a service selects.
pub(super) const fn thing_of(id: ServiceId) -> Option<Thing> {
    match id {
        ServiceId::Storage | ServiceId::StateDirectory => Some(Thing::Storage),
        ServiceId::Database | ServiceId::Accounting | ServiceId::Records => Some(Thing::Accounting),
        ServiceId::Controller => Some(Thing::Signal),
        ServiceId::Script | ServiceId::Collector | ServiceId::Reaper => None,
    }
}

/// The box of the service that stands for a thing, while a chain is shown.
pub(super) fn bounds_of(scene: &SceneState, thing: Thing) -> Option<Bounds> {
    let failure = scene.staging.chain?;
    let has = |id| scene.chain.services.iter().any(|service| service.id == id);
    let id = match thing {
        Thing::Storage if has(ServiceId::Storage) && failure != Failure::StateDirectory => ServiceId::Storage,
        Thing::Storage => ServiceId::StateDirectory,
        Thing::Accounting if has(ServiceId::Accounting) => ServiceId::Accounting,
        Thing::Signal | Thing::Replica(_) => ServiceId::Controller,
        _ => return None,
    };
    Some(bounds(scene, id))
}

/// The points that keep any chain and its labels in a view of this size, so that the camera stays put when the chain changes.
pub(super) fn extent(scene: &SceneState, free: Vec2) -> [Vec3; 2] {
    let pixels_per_meter = (free.x / (6.0 * PITCH)).min((free.y - 60.0) / 3.6).max(12.0);
    [-2.9, 2.8].map(|position| {
        row(scene).world(vec3(position * PITCH, -LABEL_HEIGHT / pixels_per_meter, DEPTH / 2.0))
    })
}

/// Slides in the services that weren't there `before`, by `share` of the remaining way. Returns whether they are still moving.
pub fn slide(scene: &mut SceneState, before: &SceneState, share: f32) -> bool {
    let [new, old] = [&*scene, before].map(|scene| scene.chain.services.first().map(|first| first.id));
    let left = (1.0 - share)
        * if new.zip(old).is_some_and(|(new, old)| new != old) { 1.0 } else { before.chain_slide };
    scene.chain_slide = if left > 0.004 { left } else { 0.0 };
    scene.chain_slide > 0.0
}
