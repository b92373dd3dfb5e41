//! Shadows, light on the floor, and halos.

use bevy::prelude::*;

use super::solid::Frame;
use crate::palette::MaterialId;
use crate::render::{DrawList, Glow, Opacity};

impl DrawList {
    /// The shadow of a box that stands on the floor: dark where they touch, and faint farther out.
    pub(crate) fn shadow(&mut self, foot: &Frame, size: Vec3) {
        let cast = foot.moved(Vec3::new(0.04, 0.0, 0.02) * size.y);
        self.shadows.extend([
            cast.glow(
                size.xz() + Vec2::Y * 0.1 * size.y,
                0.07 + 0.07 * size.y,
                MaterialId::Shadow,
                Opacity(0.15, 0.35),
            ),
            foot.glow(size.xz() + Vec2::Y * 0.03, 0.04, MaterialId::Shadow, Opacity(0.55, 0.9)),
        ]);
    }

    /// A soft disk that faces the camera, with a radius in meters and a strength of up to 1.
    pub(crate) fn halo(&mut self, at: Vec3, radius: f32, material: MaterialId, strength: f32) {
        self.halos.push(Glow::new(
            at,
            None,
            Vec2::splat(0.2 * radius),
            0.35 * radius,
            material,
            Opacity(strength, 1.4 * strength),
        ));
    }
}
