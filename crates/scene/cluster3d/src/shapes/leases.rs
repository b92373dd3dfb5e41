//! The ring that counts down the lease of a dead node, around the cross on its face.

use bevy::prelude::*;

use super::draw_list::{Frame, ZoneCache};
use crate::layout::face::RELIEF;
use crate::layout::pose::Pose;
use crate::layout::racks::{face_pose, node_face};
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::{Health, Lease, SceneState};

/// The maximum number of rings. When a whole row of a hall loses power, its rings are too small to see anyway.
const MOST: usize = 64;

pub(super) type Cache = ZoneCache<Vec<(Pose, f32, f32)>>;

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, zone: &mut Cache) {
    let ring = |lease: &Lease| {
        let (node, face, rack) = node_face(scene, lease.node).filter(|(_, face, _)| !face.is_slim())?;
        let [patch, _] = face.countdown();
        Some((face_pose(node, rack).child(patch.point(RELIEF)), patch.size.min_element() / 2.0, lease.share))
    };
    let is_shown = |lease: &&Lease| {
        scene.hardware.open.is_none()
            && scene.node(lease.node).is_some_and(|node| node.health == Health::Down)
    };
    zone.show(
        picture,
        scene.leases.iter().filter(is_shown).take(MOST).filter_map(ring).collect(),
        |draw_list, rings| {
            for &(pose, radius, left) in rings {
                let (frame, radii) = (Frame::from(pose), (0.78 * radius, radius));
                draw_list.dial(&frame, radii, 1.0, MaterialId::Vent);
                draw_list.dial(&frame.moved(Vec3::Z * 0.004), radii, left, MaterialId::Lamp);
            }
        },
    );
}
