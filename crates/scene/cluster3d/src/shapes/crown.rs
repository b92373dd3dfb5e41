//! The leader's crown.

use std::f32::consts::TAU;

use bevy::prelude::*;

use super::draw_list::{DrawList, Frame, Pen};
use crate::palette::MaterialId;

const RADIUS: f32 = 0.135;
/// The wall has this many pieces from one of its five points to the next.
const STEPS: i8 = 8;

/// The bottom and the top of the wall, `step` pieces from the front.
fn wall(foot: &Frame, step: i8) -> [Vec3; 2] {
    let (sin, cos) = (TAU * f32::from(step) / f32::from(5 * STEPS)).sin_cos();
    let tip = (2.0 * f32::from(step.rem_euclid(STEPS)) / f32::from(STEPS) - 1.0).abs();
    [0.0, 0.095 + 0.115 * tip.powf(1.25)]
        .map(|y| foot.point((Vec3::new(sin, 0.0, cos) * (RADIUS + 0.22 * y)).with_y(y)))
}

pub(super) fn solid(draw_list: &mut DrawList, foot: &Frame) {
    let middle = foot.point(Vec3::Y * 0.1);
    for step in 0..5 * STEPS {
        let ([bottom, top], [next_bottom, next_top]) = (wall(foot, step), wall(foot, step + 1));
        let piece = [bottom, next_bottom, next_top, top];
        draw_list.face(&piece, middle, MaterialId::Crown);
        draw_list.face(&piece, 3.0 * bottom - 2.0 * middle, MaterialId::CrownInner);
        if step % STEPS == 0 {
            draw_list.ball(top, foot.length(0.017), MaterialId::Crown);
        }
    }
    draw_list.ring(&foot.moved(Vec3::Y * 0.005), 20, RADIUS, 0.012, MaterialId::Crown);
    draw_list.halo(middle, foot.length(0.55), MaterialId::Leader, 0.25);
}

/// Draws only the outline of the crown's front, for a leader that has lost its majority.
pub(super) fn hollow(draw_list: &mut DrawList, foot: &Frame) {
    let edge = |side: usize| (-STEPS..=STEPS).map(move |step| wall(foot, step)[side]);
    let outline: Vec<Vec3> = edge(1).chain(edge(0).rev()).chain(edge(1).take(1)).collect();
    draw_list.path(&outline, Pen::new(MaterialId::HollowCrown, 2.6));
}
