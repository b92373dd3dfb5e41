//! The way that the first in line is going to take: a dashed line along the rails to the racks that are kept for it.

use bevy::prelude::*;
use switchyard_view::layout::measures::PLATFORM_HEIGHT;
use switchyard_view::layout::paths::track;
use switchyard_view::layout::racks::rack_places;
use switchyard_view::scene_state::{Node, SceneState};

use super::CurrentScene;
use super::draw_list::{CachedZone, Pen};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

fn draw(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<(f32, u8)>>) {
    zone.show(ways(&scene.0), |draw_list, ways| {
        for &(angle, colour) in ways {
            let (from, to) = track(angle);
            let above = Vec3::Y * (PLATFORM_HEIGHT + 0.01);
            draw_list
                .path(&[from + above, to + above], Pen::new(MaterialId::Reserved(colour), 2.0).dashed(0.2));
        }
    });
}

/// The angles of the racks of which something is kept, with the colour of the job for which it is. A hall has no rails.
fn ways(scene: &SceneState) -> Vec<(f32, u8)> {
    let racks = rack_places(scene.racks.len()).into_iter().zip(&scene.racks);
    racks
        .filter_map(|(place, rack)| Some((place.angle?, rack.nodes.iter().find_map(Node::kept_for)?)))
        .collect()
}
