//! What a part of the picture is drawn with: volumes, lines, halos, curtains.
//!
//! The scene is drawn in zones (a rack, the control plane, the lane ...). A zone that changed is drawn anew as plain
//! lists; one that did not is not touched.

pub(crate) mod line;
pub(crate) mod solid;

use bevy::prelude::*;

use self::line::Lines;
use self::solid::{Boxes, Solid};
use crate::render::{Curtain, Halo, Lists};
use crate::theme::palette::MaterialId;

/// The parts of a zone.
#[derive(Default)]
pub(crate) struct DrawList {
    /// Opaque volumes.
    pub solid: Solid,
    /// See-through boxes.
    pub ghost: Boxes,
    pub line: Lines,
    /// Halos.
    pub glow: Halos,
    /// Pieces of the curtain along a cut.
    pub curtain: Vec<Curtain>,
}

impl<'a> From<&'a DrawList> for Lists<'a> {
    fn from(draw_list: &'a DrawList) -> Self {
        Self {
            blocks: draw_list.solid.blocks(),
            triangles: draw_list.solid.triangles(),
            ghosts: draw_list.ghost.blocks(),
            curtains: &draw_list.curtain,
            segments: draw_list.line.segments(),
            halos: &draw_list.glow.0,
        }
    }
}

/// Halos: soft discs that face the camera.
#[derive(Default)]
pub(crate) struct Halos(Vec<Halo>);

impl Halos {
    /// A halo of a radius in metres; `strength` up to 1.
    pub(crate) fn halo(&mut self, at: Vec3, radius: f32, material: MaterialId, strength: f32) {
        self.0.push(Halo::new(at, radius, material, strength));
    }
}
