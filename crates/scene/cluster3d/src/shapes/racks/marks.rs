//! The marks in front of a node or a GPU that is not healthy. Each state has its own shape, so that color isn't the only cue.

use std::f32::consts::{PI, TAU};

use bevy::prelude::*;

use super::face::NodeFace;
use crate::layout::face::{Patch, RELIEF};
use crate::palette::MaterialId;
use crate::scene_state::{Health, LOADING_STEPS, Phase};
use crate::shapes::draw_list::{DrawList, Frame, Opacity, Pen};
use crate::shapes::ease_out;

/// How far in front of the rack the marks of nodes are.
const DEPTH: f32 = 0.075;
/// The height of a face in a rack of four, for which the marks are sized.
const FULL_HEIGHT: f32 = 0.45;

pub(super) fn draw(draw_list: &mut DrawList, node: &NodeFace<'_>) {
    let (face, frame) = (&node.face.0, &node.frame);
    let scale = (face.size.y / FULL_HEIGHT).max(0.45);
    let middle = frame.moved(face.point(DEPTH));
    match node.node.health {
        Health::Up => {}
        Health::Suspect => question(draw_list, &middle, 0.13 * scale, node.rack.bright),
        Health::Draining | Health::Drained => {
            let (x, scale) = if node.rack.has_small_cones { (0.45, 0.42 * scale) } else { (-0.33, scale) };
            let foot = frame.moved(face.part(Vec2::new(x, -0.5), Vec2::ZERO).point(0.14 * scale));
            cone(draw_list, &foot, scale, node.node.health == Health::Draining);
        }
        Health::Fenced => {
            draw_list.border(frame, face, RELIEF, Pen::new(MaterialId::Bad, 1.3).alpha(0.55));
            padlock(draw_list, &middle.moved(Vec3::Y * 0.05 * face.size.y).scaled(scale));
        }
        Health::Down => {
            let ([cross, _], reach) =
                (node.face.countdown(), 0.055 * scale.max(0.8) * ease_out(node.view.fall));
            draw_list.cross(&frame.moved(cross.point(RELIEF)), (reach, reach), 0.026);
            draw_list.hollow_rectangle(
                &frame.moved(face.point(RELIEF)),
                face.size,
                0.022 * scale,
                MaterialId::Bad,
            );
            draw_list.halos.push(frame.out_of(face, DEPTH).glow(
                0.9 * face.size,
                0.13,
                MaterialId::Bad,
                Opacity(0.2, 0.2),
            ));
        }
    }
    if node.node.apart != node.rack.is_apart {
        broken_link(draw_list, &middle.moved(Vec3::X * 0.3 * face.size.x), scale);
    }
}

/// Marks a GPU that a job holds without making progress.
pub(super) fn paused(draw_list: &mut DrawList, frame: &Frame, tile: &Patch, color: u8) {
    draw_list.border(frame, tile, RELIEF, Pen::new(MaterialId::Mark(color), 1.3).alpha(0.5));
    draw_list.pause_mark(frame, tile, RELIEF, MaterialId::Mark(color));
}

/// A GPU of a model replica is a disk, which fills clockwise while the model loads.
pub(super) fn model_replica(draw_list: &mut DrawList, frame: &Frame, tile: &Patch, depth: f32, phase: Phase) {
    let radius = (0.54 * tile.size.x).min(0.62 * tile.size.y);
    let middle = tile.point(depth);
    let rim = |step: u8| {
        let (sin, cos) = (f32::from(step) / f32::from(LOADING_STEPS) * TAU).sin_cos();
        frame.point(middle + radius * Vec3::new(sin, cos, 0.0))
    };
    let filled = if let Phase::Loading(steps) = phase { steps } else { LOADING_STEPS };
    for step in 0..filled {
        draw_list.face(
            &[frame.point(middle), rim(step), rim(step + 1)],
            frame.point(tile.point(0.0)),
            MaterialId::Serving,
        );
    }
    if filled < LOADING_STEPS {
        let outline: Vec<Vec3> = (0..=LOADING_STEPS).map(rim).collect();
        draw_list.path(&outline, Pen::new(MaterialId::Serving, 1.1).alpha(0.7));
    }
}

/// A warning triangle.
pub(super) fn memory_error(draw_list: &mut DrawList, frame: &Frame, tile: &Patch) {
    let radius = 0.72 * tile.size.y.max(0.07);
    let foot = frame.out_of(&tile.part(Vec2::Y * -0.14, Vec2::ONE), 0.0);
    draw_list.prism(&foot, 3, (radius, 0.8 * radius), RELIEF + 0.01, MaterialId::Bad);
}

/// A diamond with a question mark.
fn question(draw_list: &mut DrawList, at: &Frame, size: f32, is_bright: bool) {
    let point = |(x, y): (f32, f32)| at.point(Vec3::new(x * size, y * size, 0.0));
    let backing =
        at.moved(Vec3::Z * -0.012).turned(Quat::from_rotation_x(PI / 2.0) * Quat::from_rotation_y(PI / 4.0));
    draw_list.block(&backing, Vec3::new(1.4 * size, 0.004, 1.4 * size), 0.0, MaterialId::Recess);
    let pen = Pen::new(MaterialId::Warn, 2.0).alpha(if is_bright { 1.0 } else { 0.3 });
    let diamond = [(0.0, 1.0), (1.0, 0.0), (0.0, -1.0), (-1.0, 0.0), (0.0, 1.0)].map(point);
    diamond.windows(2).for_each(|side| draw_list.segment(side[0], side[1], pen));
    let hook =
        [(-0.24, 0.22), (-0.14, 0.42), (0.1, 0.44), (0.24, 0.26), (0.16, 0.06), (0.0, -0.06), (0.0, -0.22)];
    draw_list.path(&hook.map(point), pen);
    draw_list.segment(point((0.0, -0.42)), point((0.0, -0.46)), Pen { px: 2.4, ..pen });
}

/// A traffic cone, which is hollow while jobs still run.
fn cone(draw_list: &mut DrawList, at: &Frame, scale: f32, is_hollow: bool) {
    draw_list.block(at, Vec3::new(0.24, 0.03, 0.24) * scale, 0.006, MaterialId::Cone);
    let base = at.moved(Vec3::Y * 0.03 * scale);
    let height = 0.33 * scale;
    let radius = |share: f32| (0.1 - 0.08 * share) * scale;
    if is_hollow {
        let pen = Pen::new(MaterialId::Cone, 2.2);
        for rib in 0..6_u8 {
            let (sin, cos) = (f32::from(rib) / 6.0 * TAU).sin_cos();
            let on_rib =
                |share: f32| base.point(Vec3::new(radius(share) * sin, height * share, radius(share) * cos));
            draw_list.segment(on_rib(0.0), on_rib(1.0), pen);
        }
        for share in [0.0, 0.45, 0.7] {
            draw_list.circle(base.point(Vec3::Y * height * share), radius(share), 0.0, 1.0, pen);
        }
        return;
    }
    for (from, to, material) in
        [(0.0, 0.4, MaterialId::Cone), (0.4, 0.68, MaterialId::Lamp), (0.68, 1.0, MaterialId::Cone)]
    {
        let piece = base.moved(Vec3::Y * height * from);
        draw_list.prism(&piece, 12, (radius(from), radius(to)), height * (to - from), material);
    }
}

/// A padlock on a dark disk.
fn padlock(draw_list: &mut DrawList, at: &Frame) {
    let layer = |y: f32, z: f32| at.moved(Vec3::new(0.0, y, z));
    draw_list.dial(&layer(0.0, -0.02), (0.0, 0.165), 1.0, MaterialId::DeadPanel);
    draw_list.dial(&layer(0.042, -0.01), (0.034, 0.058), 1.0, MaterialId::Bad);
    draw_list.rectangle(&layer(-0.035, 0.0), Vec2::new(0.165, 0.12), MaterialId::Bad);
    draw_list.dial(&layer(-0.035, 0.01), (0.0, 0.02), 1.0, MaterialId::DeadPanel);
}

/// A link that ends on both sides of a bar.
fn broken_link(draw_list: &mut DrawList, at: &Frame, scale: f32) {
    let point = |(x, y): (f32, f32)| at.point(Vec3::new(x * scale, y * scale, 0.0));
    for (from, to) in [((-0.17, 0.0), (-0.05, 0.0)), ((0.05, 0.0), (0.17, 0.0)), ((0.0, -0.09), (0.0, 0.09))]
    {
        draw_list.bar(point(from), point(to), at.length(0.026), MaterialId::Bad);
    }
}
