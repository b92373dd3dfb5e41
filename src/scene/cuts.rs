//! The curtain along a partition: it rises from a line about the striped floor of those who are cut off.

use bevy::prelude::*;
use switchyard_view::layout::cut::{cut_arrows, cut_lines, cut_stripes};
use switchyard_view::layout::hall::rack_scale;
use switchyard_view::layout::measures::WALL_HEIGHT;

use super::draw_list::{DrawList, Pen};
use super::{CurrentScene, ReducedMotion, ease_out};
use crate::app::AppSystems;
use crate::render::{Curtain, Picture, Zone};
use crate::theme::palette::MaterialId;

/// Seconds in which the curtain rises.
const RISE: f32 = 0.3;
/// The curtain shrinks with a hall's racks, but not below this share, so that it stays visible around the replicas.
const LOWEST: f32 = 0.4;
/// Half the length of an arrow on the floor, where one way is open.
const ARROW: f32 = 0.2;

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, draw.in_set(AppSystems::Mirror));
}

#[derive(Default)]
struct View {
    line: Zone,
    curtain: Zone,
    lines: Vec<Vec<Vec3>>,
    arrows: Vec<(Vec3, Vec3)>,
    begin: f32,
    risen: bool,
}

fn draw(
    scene: Res<CurrentScene>,
    reduced: Res<ReducedMotion>,
    time: Res<Time<Real>>,
    mut picture: ResMut<Picture>,
    mut view: Local<View>,
) {
    let now = time.elapsed_secs();
    if scene.is_changed() {
        let lines = cut_lines(&scene.0);
        let arrows = cut_arrows(&scene.0, &lines);
        if lines != view.lines || arrows != view.arrows {
            view.lines = lines;
            view.arrows = arrows;
            view.begin = now;
            view.risen = false;
            draw_lines(&mut picture, &mut view, &cut_stripes(&scene.0));
        }
    }
    if view.risen {
        return;
    }
    let share = if reduced.0 { 1.0 } else { ((now - view.begin) / RISE).min(1.0) };
    view.risen = share >= 1.0;
    let height = WALL_HEIGHT * rack_scale(scene.0.racks.len()).max(LOWEST);
    let draw_list =
        DrawList { curtains: curtain(&view.lines, height * ease_out(share)), ..DrawList::default() };
    picture.print(&mut view.curtain, &draw_list);
}

fn draw_lines(picture: &mut Picture, view: &mut View, stripes: &[Vec<Vec3>]) {
    let mut draw_list = DrawList::default();
    for stripe in stripes {
        draw_list.path(stripe, Pen::new(MaterialId::CutWall, 2.2).alpha(0.4));
    }
    for line in &view.lines {
        let floor: Vec<Vec3> = line.iter().map(|point| point.with_y(0.012)).collect();
        draw_list.path(&floor, Pen::new(MaterialId::CutWall, 3.0));
    }
    for &(middle, way) in &view.arrows {
        let (at, side) = (middle.with_y(0.014), way.cross(Vec3::Y));
        let (tail, tip) = (at - way * ARROW, at + way * ARROW);
        let barb = |side: Vec3| tip - (way + side) * ARROW * 0.6;
        draw_list.path(&[tail, tip], Pen::new(MaterialId::CutWall, 3.0));
        draw_list.path(&[barb(side), tip, barb(-side)], Pen::new(MaterialId::CutWall, 3.0));
    }
    picture.print(&mut view.line, &draw_list);
}

/// The pieces of the curtain over all lines.
fn curtain(lines: &[Vec<Vec3>], height: f32) -> Vec<Curtain> {
    let mut pieces = Vec::new();
    for line in lines {
        let mut along = 0.0;
        for pair in line.windows(2) {
            pieces.push(Curtain::new(pair[0], pair[1], along, height));
            along += pair[0].distance(pair[1]);
        }
    }
    pieces
}
