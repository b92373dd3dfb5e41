//! The wires of the management network, their cuts, and what cutting the one under the pointer would do.

use bevy::prelude::*;
use switchyard_actions::wires::{Side, Wire};

use super::draw_list::{DrawList, Frame, Pen, ZoneCache};
use crate::layout::cut::{Wall, walls_after};
use crate::layout::wires::{Strand, Wiring, is_on_floor, thickness};
use crate::palette::MaterialId;
use crate::render::Picture;
use crate::scene_state::SceneState;

/// How much is missing on each side of a cut, as a multiple of the wire's thickness.
const GAP: f32 = 4.5;

pub(super) type Cache = ZoneCache<Drawn>;

#[derive(PartialEq)]
pub(super) struct Drawn {
    wiring: Wiring,
    thickness: f32,
    /// The material of each side.
    materials: Vec<MaterialId>,
}

pub(super) fn draw(scene: &SceneState, picture: &mut Picture, zone: &mut Cache) {
    let material = |side: &Side| match side.has_majority {
        _ if !scene.network.is_split() => MaterialId::Wire,
        true => MaterialId::MajorityWire,
        false => MaterialId::CutWall,
    };
    let drawn = Drawn {
        wiring: Wiring::of(scene),
        thickness: if is_on_floor(scene) { thickness(scene) } else { 0.016 },
        materials: scene.network.sides.iter().map(material).collect(),
    };
    zone.show(picture, drawn, |draw_list, Drawn { wiring, thickness, materials }| {
        for strand in &wiring.strands {
            let material = materials.get(strand.side).copied().unwrap_or(MaterialId::Wire);
            draw_strand(draw_list, strand, *thickness, material);
        }
    });
}

fn draw_strand(draw_list: &mut DrawList, strand: &Strand, thickness: f32, material: MaterialId) {
    let Some(gap) = strand.gap else {
        strand.points.windows(2).for_each(|pair| draw_list.tube(pair[0], pair[1], thickness, material));
        if let (Wire::Drop(_), Some(junction)) = (strand.wire, strand.points.last()) {
            let radius = 1.7 * thickness;
            draw_list.prism(
                &Frame::at(*junction - Vec3::Y * thickness / 2.0),
                4,
                (1.3 * radius, radius),
                1.3 * thickness,
                material,
            );
        }
        return;
    };
    let reach = GAP * thickness.max(0.028);
    for pair in strand.points.windows(2) {
        let is_cut = pair[0].distance(gap) + gap.distance(pair[1]) < pair[0].distance(pair[1]) + 0.001;
        if !is_cut {
            draw_list.tube(pair[0], pair[1], 0.7 * thickness, MaterialId::CutWall);
        }
        for end in pair.iter().filter(|end| is_cut && end.distance(gap) > reach) {
            draw_list.tube(*end, gap.move_towards(*end, reach), 0.7 * thickness, MaterialId::CutWall);
        }
    }
    let arm = 0.6 * reach;
    draw_list.cross(&Frame::at(gap.with_y(gap.y.max(0.8 * arm))), (arm, arm), 0.45 * arm);
}

/// A wire that is pointed at or selected, with the walls that cutting it would raise.
#[derive(PartialEq)]
pub(super) struct Lit {
    points: Vec<Vec3>,
    walls: Vec<Wall>,
}

impl Lit {
    pub(super) fn of(scene: &SceneState, wire: Wire) -> Option<Self> {
        let walls = if scene.network.is_cut(wire) { Vec::new() } else { walls_after(scene, wire) };
        let lift = Vec3::Y * thickness(scene);
        Some(Lit {
            points: Wiring::of(scene).strand(wire)?.points.iter().map(|point| *point + lift).collect(),
            walls,
        })
    }

    pub(super) fn draw(&self, draw_list: &mut DrawList) {
        draw_list.path(&self.points, Pen::new(MaterialId::Hovered, 16.0).alpha(0.22));
        draw_list.path(&self.points, Pen::new(MaterialId::Hovered, 6.0));
        let pen = Pen::new(MaterialId::Hovered, 2.4).dashed(0.12);
        for Wall { points, height } in &self.walls {
            // The first half of a wall's points is its front.
            let front = &points[..points.len() / 2];
            let top = front.iter().rev().map(|point| *point + Vec3::Y * *height);
            draw_list.path(
                &front.iter().copied().chain(top).chain(front.first().copied()).collect::<Vec<_>>(),
                pen,
            );
        }
    }
}
