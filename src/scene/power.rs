//! Power feeds: a rail along the foot of the racks that hang on one, with a lamp; dark and crossed out when it fails.

use bevy::prelude::*;
use switchyard_view::layout::measures::{RACK, RACK_SPACING};
use switchyard_view::layout::paths::arc;
use switchyard_view::layout::racks::{has_far_racks, rack_places, row_radius};
use switchyard_view::scene_state::{Feed, SceneState};

use super::CurrentScene;
use super::draw_list::{CachedZone, DrawList, Frame};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

/// Height of the rail over the floor, and how thick it is.
const HEIGHT: f32 = 0.05;
const THICK: f32 = 0.035;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

fn draw(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<Feed>>) {
    zone.show(scene.0.feeds.clone(), |draw_list, feeds| {
        feeds.iter().for_each(|feed| rails(draw_list, &scene.0, feed));
    });
}

/// The rail of a feed; one for each row, where its racks stand in two.
fn rails(draw_list: &mut DrawList, scene: &SceneState, feed: &Feed) {
    let places = rack_places(scene.racks.len());
    let near = places
        .get(feed.racks.clone())
        .into_iter()
        .flatten()
        .filter(|place| place.row == 0 || !has_far_racks(places.len()));
    let near: Vec<_> = near.collect();
    for racks in near.chunk_by(|one, next| one.row == next.row) {
        if let (Some(first), Some(last)) = (racks.first(), racks.last()) {
            rail(draw_list, first.row, (first.angle, last.angle), feed.is_live);
        }
    }
}

fn rail(draw_list: &mut DrawList, row: usize, (from, to): (f32, f32), is_live: bool) {
    let radius = row_radius(row) - RACK.z / 2.0 - 0.07;
    let beyond = 0.42 * RACK_SPACING / radius;
    let points = arc(radius, from - beyond, to + beyond, HEIGHT);
    let material = if is_live { MaterialId::RackPost } else { MaterialId::TrayDown };
    points.windows(2).for_each(|piece| draw_list.bar(piece[0], piece[1], THICK, material));
    let Some(middle) = points.get(points.len() / 2) else { return };
    let lamp = Frame::at(*middle - Vec3::Y * THICK);
    if is_live {
        draw_list.block(&lamp, Vec3::new(0.07, 0.07, 0.07), 0.01, MaterialId::StatusLight);
    } else {
        draw_list.cross(&Frame::at(*middle + Vec3::Y * 0.16), (0.16, 0.16), 0.045);
    }
}
