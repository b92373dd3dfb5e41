//! Shapes on the front of a rack. Each takes the rack's frame and a rectangle on its front.

use std::f32::consts::FRAC_PI_2;

use bevy::prelude::*;

use super::solid::Frame;
use crate::layout::face::Patch;
use crate::palette::MaterialId;
use crate::render::{DrawList, Pen};

impl Frame {
    /// A frame in the middle of `patch`, whose y axis points out of the rack.
    pub(crate) fn out_of(&self, patch: &Patch, depth: f32) -> Frame {
        self.moved(patch.point(depth)).turned(Quat::from_rotation_x(FRAC_PI_2))
    }
}

impl DrawList {
    /// A plate that stands `depth` out from the rack, with a chamfer around its front.
    pub(crate) fn plate(
        &mut self,
        rack: &Frame,
        patch: &Patch,
        depth: f32,
        chamfer: f32,
        material: MaterialId,
    ) {
        self.block(&rack.out_of(patch, 0.0), Vec3::new(patch.size.x, depth, patch.size.y), chamfer, material);
    }

    /// Like `plate`, but darkening toward the rack like the fin of a heat sink.
    pub(crate) fn fin_plate(&mut self, rack: &Frame, patch: &Patch, depth: f32, material: MaterialId) {
        self.fin(&rack.out_of(patch, 0.0), Vec3::new(patch.size.x, depth, patch.size.y), 0.004, material);
    }

    /// A flat patch of color.
    pub(crate) fn decal(&mut self, rack: &Frame, patch: &Patch, depth: f32, material: MaterialId) {
        self.rectangle(&rack.moved(patch.point(depth)), patch.size, material);
    }

    /// The two bars of a pause.
    pub(crate) fn pause_mark(&mut self, rack: &Frame, tile: &Patch, depth: f32, material: MaterialId) {
        for side in [-0.13, 0.13] {
            self.decal(rack, &tile.part(Vec2::X * side, Vec2::new(0.125, 0.48)), depth, material);
        }
    }

    /// The blue stripes of a GPU that backfill could use.
    pub(crate) fn idle_mark(&mut self, rack: &Frame, tile: &Patch, depth: f32) {
        self.decal(rack, tile, depth, MaterialId::IdleGround);
        // Where a diagonal at this distance from the middle meets the tile's edges.
        let ends = |offset: f32| {
            let (long, short) = ((offset + 0.5).min(0.5), (offset - 0.5).max(-0.5));
            [Vec2::new(-long, short), Vec2::new(-short, long)]
                .map(|at| rack.point(tile.part(at, Vec2::ZERO).point(depth + 0.003)))
        };
        for (from, to) in [(-0.85, -0.62), (-0.36, -0.12), (0.12, 0.36), (0.62, 0.85)] {
            let ([a, b], [d, c]) = (ends(from), ends(to));
            self.face(&[a, b, c, d], rack.point(tile.point(-1.0)), MaterialId::IdleStripe);
        }
    }

    pub(crate) fn border(&mut self, rack: &Frame, patch: &Patch, depth: f32, pen: Pen) {
        let corners = [(-0.5, -0.5), (0.5, -0.5), (0.5, 0.5), (-0.5, 0.5), (-0.5, -0.5)];
        let corners = corners.map(|(x, y)| rack.point(patch.part(Vec2::new(x, y), Vec2::ZERO).point(depth)));
        self.path(&corners, pen);
    }
}
