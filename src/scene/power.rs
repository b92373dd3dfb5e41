//! Power feeds: a rail along the foot of the racks that hang on one, with a lamp; dark and crossed out when it fails.

use bevy::prelude::*;
use switchyard_view::layout::measures::{RACK, RACK_SPACING};
use switchyard_view::layout::paths::arc;
use switchyard_view::layout::racks::{is_far, rack_places, row_radius};
use switchyard_view::scene_state::{Feed, SceneState};

use super::CurrentScene;
use super::draw_list::DrawList;
use super::draw_list::solid::Frame;
use crate::app::AppSystems;
use crate::render::{Picture, Zone};
use crate::theme::palette::MaterialId;

/// Height of the rail over the floor, and how thick it is.
const HEIGHT: f32 = 0.05;
const THICK: f32 = 0.035;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

fn draw(
    scene: Res<CurrentScene>,
    mut picture: ResMut<Picture>,
    mut zone: Local<Zone>,
    mut drawn: Local<Vec<Feed>>,
) {
    if *drawn == scene.0.feeds {
        return;
    }
    drawn.clone_from(&scene.0.feeds);
    let mut draw_list = DrawList::default();
    scene.0.feeds.iter().for_each(|feed| rails(&mut draw_list, &scene.0, feed));
    picture.print(&mut zone, &draw_list);
}

/// The rail of a feed; one for each row, where its racks stand in two.
fn rails(draw_list: &mut DrawList, scene: &SceneState, feed: &Feed) {
    let places = rack_places(scene.racks.len());
    let near =
        places.get(feed.racks.clone()).into_iter().flatten().filter(|place| !is_far(place, places.len()));
    let near: Vec<_> = near.collect();
    for racks in near.chunk_by(|one, next| one.row == next.row) {
        let [first, .., last] = racks else {
            // A chunk is never empty: this is a rack by itself.
            racks.iter().for_each(|rack| rail(draw_list, rack.row, (rack.angle, rack.angle), feed.is_live));
            continue;
        };
        rail(draw_list, first.row, (first.angle, last.angle), feed.is_live);
    }
}

fn rail(draw_list: &mut DrawList, row: usize, (from, to): (f32, f32), is_live: bool) {
    let radius = row_radius(row) - RACK.z / 2.0 - 0.07;
    let beyond = 0.42 * RACK_SPACING / radius;
    let points = arc(radius, from - beyond, to + beyond, HEIGHT);
    let material = if is_live { MaterialId::RackPost } else { MaterialId::TrayDown };
    points.windows(2).for_each(|piece| draw_list.solid.bar(piece[0], piece[1], THICK, material));
    let Some(middle) = points.get(points.len() / 2) else { return };
    let lamp = Frame::at(*middle - Vec3::Y * THICK);
    if is_live {
        draw_list.solid.block(&lamp, Vec3::new(0.07, 0.07, 0.07), 0.01, MaterialId::StatusLight);
        return;
    }
    for side in [-1.0, 1.0] {
        let half = Vec3::new(0.16, side * 0.16, 0.0);
        let above = *middle + Vec3::Y * 0.16;
        draw_list.solid.bar(above - half, above + half, 0.045, MaterialId::Bad);
    }
}
