//! The walls of a partition, which rise from a line on the floor.

use bevy::prelude::*;

use super::draw_list::{CachedZone, DrawList, Pen};
use super::{Animating, CurrentScene, ReducedMotion, approach, ease_out};
use crate::layout::cut::{Wall, arrows, walls};
use crate::palette::MaterialId;
use crate::render::Curtain;

const RISE_SECS: f32 = 0.6;
/// Half the length of an arrow that shows the direction that still works.
const ARROW: f32 = 0.2;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(Animating));
}

#[derive(PartialEq)]
struct DrawnState {
    walls: Vec<Wall>,
    arrows: Vec<(Vec3, Vec3)>,
    risen: f32,
}

fn draw(
    (scene, reduced, time): (Res<CurrentScene>, Res<ReducedMotion>, Res<Time<Real>>),
    mut risen: Local<Option<f32>>,
    mut zone: CachedZone<DrawnState>,
) {
    let step = if reduced.0 { 1.0 } else { time.delta_secs() / RISE_SECS };
    if !risen.as_mut().is_some_and(|risen| approach(risen, 1.0, step)) && !scene.is_changed() {
        return;
    }
    let walls = walls(&scene.0);
    *risen = (!walls.is_empty()).then(|| risen.unwrap_or(0.0));
    zone.show(
        DrawnState { arrows: arrows(&scene.0, &walls), walls, risen: ease_out(risen.unwrap_or(0.0)) },
        paint,
    );
}

fn paint(draw_list: &mut DrawList, shown: &DrawnState) {
    let pen = Pen::new(MaterialId::CutWall, 3.4);
    for wall in &shown.walls {
        draw_list.path(&wall.points, pen);
        let mut along = 0.0;
        for pair in wall.points.windows(2) {
            draw_list.curtains.push(Curtain::new(pair[0], pair[1], along, wall.height * shown.risen));
            along += pair[0].distance(pair[1]);
        }
    }
    for &(middle, way) in &shown.arrows {
        let (tip, side) = (middle + way * ARROW, way.cross(Vec3::Y));
        let barb = |side: Vec3| tip - (way + side) * ARROW * 0.6;
        draw_list.path(&[middle - way * ARROW, tip], pen);
        draw_list.path(&[barb(side), tip, barb(-side)], pen);
    }
}
