//! Racks that are one NVLink domain, such as the NVL72: where they stand, where their spine is, and their labels.

use glam::{Vec3, vec2, vec3};
use switchyard_actions::thing::RACKS_IN_FIRST_ROW;
use switchyard_actions::words::counted;

use super::face::{Patch, RELIEF, RackShape};
use super::labels::{Label, LabelKind};
use super::pose::Pose;
use super::racks::{PlacedRack, placed_racks};
use crate::scene_state::SceneState;

const SPACING: f32 = 1.56;
/// How far each rack is turned away from the viewer, in radians.
const TURN: f32 = 0.56;
/// The camera's usual distance. From there, all racks appear equally turned.
const VIEWER: f32 = 26.0;
pub const COPPER_RODS: u8 = 9;

/// Whether the racks stand apart and show their spines. In a hall, they stand in rows like any others.
pub const fn are_turned(scene: &SceneState) -> bool {
    scene.hardware.build.rack_switches > 0 && scene.floor_size() <= RACKS_IN_FIRST_ROW
}

/// The pose of the rack that is so many places to the right of the middle.
pub(super) fn pose(from_middle: f32) -> Pose {
    let x = from_middle * SPACING;
    Pose { at: vec3(x, 0.0, -1.9), yaw: -TURN - x / VIEWER, scale: 1.0 }
}

/// A point on one rod of the spine. The real cables are at the back; these are on the open side, where they can be seen.
pub fn on_rod(shape: &RackShape, rod: u8, height: f32) -> Vec3 {
    vec3(shape.size.x / 2.0 - 0.02, height, 0.06 - 0.056 * f32::from(rod))
}

/// `NVL72`, after the number of GPUs in a full rack.
pub(super) fn model_name(scene: &SceneState) -> Option<String> {
    let gpus = usize::from(scene.hardware.build.rack_nodes) * scene.racks.first()?.nodes.first()?.slots.len();
    (gpus > 0).then(|| format!("NVL{gpus}"))
}

/// Points that the camera keeps in view, so that the labels fit.
pub(super) fn label_room(scene: &SceneState) -> Vec<Vec3> {
    if !are_turned(scene) {
        return Vec::new();
    }
    let first = pose((1.0 - scene.floor_size() as f32) / 2.0).at;
    if scene.staging.is_narrow {
        return vec![first.with_y(3.4)];
    }
    [1.0, -1.0].map(|side| first.with_x(side * (first.x - 2.1)).with_y(3.18)).into()
}

/// Points at the spine of the last rack, and at the trays of the first.
pub(super) fn part_labels(scene: &SceneState) -> Vec<Label> {
    let racks = placed_racks(scene);
    let Some((first, last)) = racks.first().zip(racks.last()) else { return Vec::new() };
    let pointer = |placed: &PlacedRack<'_>, foot: Vec3, target: Vec3, text: &str| Label {
        until: Some(placed.place.pose.world(target)),
        ..Label::new(placed.place.pose.world(foot), text, LabelKind::Pointer)
    };
    let rod = |share: f32| on_rod(&last.shape, COPPER_RODS / 2, share * last.shape.size.y);

    let PlacedRack { rack, place, shape, .. } = first;
    let top_tray = shape.switch_tray(shape.switch_trays.saturating_sub(1));
    if scene.staging.is_narrow {
        let chip = top_tray.part(vec2(0.25, 0.0), top_tray.size).point(RELIEF);
        return vec![
            pointer(last, rod(1.1), rod(0.82), "NVLink spine"),
            pointer(first, shape.size * vec3(0.5, 1.14, 0.3), chip, "NVSwitches"),
        ];
    }
    let spine = last.place.pose.world(rod(0.75));
    let mut labels = vec![Label {
        until: Some(spine),
        ..Label::new(spine + Vec3::X * 0.4, "Copper\nNVLink spine", LabelKind::Aside)
    }];
    let mut bracket = |bottom: Patch, top: Patch, text: String| {
        let beside = |tray: Patch, y| place.pose.world(tray.part(vec2(-0.68, y), tray.size).point(0.0));
        labels.push(Label {
            until: Some(beside(bottom, -0.3)),
            ..Label::new(beside(top, 0.3), text, LabelKind::Bracket)
        });
    };
    bracket(shape.switch_tray(0), top_tray, counted(shape.switch_trays as u64, "NVSwitch tray"));
    let lower = shape.lower_nodes().min(rack.nodes.len());
    for nodes in [lower..rack.nodes.len(), 0..lower].into_iter().filter(|nodes| !nodes.is_empty()) {
        let gpus = counted(rack.nodes[nodes.start].slots.len() as u64, "GPU");
        let text = format!("{}\n{gpus} each", counted(nodes.len() as u64, "node"));
        bracket(shape.face(nodes.start).0, shape.face(nodes.end - 1).0, text);
    }
    labels
}
