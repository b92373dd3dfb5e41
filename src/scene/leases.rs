//! The ring that counts down the lease of a dead node, around the cross on its face.

use bevy::prelude::*;
use switchyard_view::layout::face::RELIEF;
use switchyard_view::layout::pose::Pose;
use switchyard_view::layout::racks::{face_pose, node_face};
use switchyard_view::scene_state::{Health, Lease};

use super::CurrentScene;
use super::draw_list::{CachedZone, Frame};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

/// When a whole row of a hall loses power, its rings are too small to see anyway.
const MOST: usize = 64;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

fn draw(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<(Pose, f32, f32)>>) {
    let scene = &scene.0;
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
