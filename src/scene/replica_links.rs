//! What the replicas say to each other while time is too fast for single messages: lines from the leader that glow.

use bevy::prelude::*;
use switchyard_view::layout::paths::{Way, replica_links};

use super::CurrentScene;
use super::draw_list::{CachedZone, Pen};
use crate::app::AppSystems;
use crate::theme::palette::MaterialId;

/// The light of a line that carries as much as it can.
const BRIGHTEST: f32 = 0.85;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror).run_if(resource_changed::<CurrentScene>));
}

/// A line with its light in sixteenths.
type Line = (Way, u8);

fn draw(scene: Res<CurrentScene>, mut zone: CachedZone<Vec<Line>>) {
    let lines = replica_links(&scene.0).into_iter().map(|(way, light)| (way, (light * 16.0).round() as u8));
    zone.show(lines.filter(|(_, light)| *light > 0).collect(), |draw_list, lines| {
        for (way, light) in lines {
            let points: Vec<Vec3> = (0..=14).map(|step| way.at(step as f32 / 14.0)).collect();
            let alpha = BRIGHTEST * f32::from(*light) / 16.0;
            draw_list.path(&points, Pen::new(MaterialId::CableBusy, 1.6).alpha(alpha));
        }
    });
}
