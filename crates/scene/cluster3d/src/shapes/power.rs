//! Draws each power feed as a rail with a lamp along the base of its racks. A failed feed is dark and crossed out.

use bevy::prelude::*;

use super::draw_list::{DrawList, Frame, ZoneCache};
use crate::layout::dimensions::{RACK, RACK_SPACING};
use crate::layout::pose::Pose;
use crate::layout::racks::{FloorPlan, RackPlace, has_far_racks, rack_places};
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::{Feed, SceneState};

/// The rail's height above the floor.
const HEIGHT: f32 = 0.05;
const THICK: f32 = 0.035;

pub(super) type Cache = ZoneCache<(Vec<Feed>, FloorPlan)>;

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, zone: &mut Cache) {
    let shows_all = scene.staging.shows_cables && !has_far_racks(scene.racks.len());
    let feeds = scene.feeds.iter().filter(|feed| shows_all || !feed.is_live).cloned().collect();
    zone.show(picture, (feeds, FloorPlan::of(scene)), |draw_list, (feeds, _)| {
        feeds.iter().for_each(|feed| rails(draw_list, scene, feed));
    });
}

/// Draws a feed's rails, one per row of racks.
fn rails(draw_list: &mut DrawList, scene: &SceneState, feed: &Feed) {
    let places = rack_places(scene);

    let Some(own) = places.get(feed.racks.clone()) else {
        return;
    };
    for racks in own.chunk_by(|one, next| (one.pod, one.row) == (next.pod, next.row)) {
        rail(draw_list, racks, feed.is_live);
    }
}

fn rail(draw_list: &mut DrawList, racks: &[RackPlace], is_live: bool) {
    let ends = |place: &RackPlace| {
        [-0.42, 0.42].map(|x| place.pose.world(Vec3::new(x * RACK_SPACING, HEIGHT, RACK.z / 2.0 + 0.07)))
    };
    let points: Vec<Vec3> = racks.iter().flat_map(ends).collect();
    let pose = racks[0].pose;
    let material = if is_live { MaterialId::Handle } else { MaterialId::GpuDead };
    points.windows(2).for_each(|piece| draw_list.bar(piece[0], piece[1], THICK * pose.scale, material));
    let middle = points[racks.len() - 1].midpoint(points[racks.len()]);
    let middle = Frame::from(Pose { at: middle, yaw: 0.0, ..pose });
    if is_live {
        draw_list.block(
            &middle.moved(Vec3::Y * -THICK),
            Vec3::new(0.07, 0.07, 0.07),
            0.01,
            MaterialId::StatusLight,
        );
    } else {
        draw_list.cross(&middle.moved(Vec3::Y * 0.16), (0.16, 0.16), 0.045);
    }
}
