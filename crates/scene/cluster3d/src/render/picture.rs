//! What the renderer draws: lists of records and their materials.

use bevy::prelude::*;

use super::arena::{Arena, Span};
use super::record::{Block, Curtain, Glow, Segment, Triangle};
use super::uniforms::{Dimming, Materials};

/// All geometry to render. Each system that draws part of the scene owns a `Zone` in it.
#[derive(Resource, Default)]
pub struct Picture {
    pub(super) blocks: Arena<Block>,
    pub(super) triangles: Arena<Triangle>,
    pub(super) shadows: Arena<Glow>,
    pub(super) reflections: Arena<Glow>,
    pub(super) curtains: Arena<Curtain>,
    pub(super) segments: Arena<Segment>,
    pub(super) halos: Arena<Glow>,
    /// The colors and lighting properties.
    pub(crate) materials: Materials,
    /// The scale of the racks. Shading and reflections near the floor shrink with them.
    pub(crate) rack_scale: f32,
    pub dimming: Dimming,
}

/// The geometry of one part of the scene.
#[derive(Default)]
pub(crate) struct DrawList {
    /// Opaque boxes.
    pub(crate) blocks: Vec<Block>,
    /// Opaque triangles.
    pub(crate) triangles: Vec<Triangle>,
    pub(crate) shadows: Vec<Glow>,
    /// Light on the floor.
    pub(crate) reflections: Vec<Glow>,
    /// The curtains that show a network partition.
    pub(crate) curtains: Vec<Curtain>,
    /// Lines.
    pub(crate) segments: Vec<Segment>,
    pub(crate) halos: Vec<Glow>,
}

/// The buffer spans of a part of the scene that is updated as a unit.
#[derive(Debug, Default)]
pub(crate) struct Zone {
    blocks: Span,
    triangles: Span,
    shadows: Span,
    reflections: Span,
    curtains: Span,
    segments: Span,
    halos: Span,
}

impl Picture {
    /// Replaces what a zone shows.
    pub(crate) fn print(&mut self, zone: &mut Zone, list: &DrawList) {
        self.blocks.write(&mut zone.blocks, &list.blocks);
        self.triangles.write(&mut zone.triangles, &list.triangles);
        self.shadows.write(&mut zone.shadows, &list.shadows);
        self.reflections.write(&mut zone.reflections, &list.reflections);
        self.curtains.write(&mut zone.curtains, &list.curtains);
        self.segments.write(&mut zone.segments, &list.segments);
        self.halos.write(&mut zone.halos, &list.halos);
    }

    /// The number of GPUs that are drawn lit.
    pub fn lit_tiles(&self) -> usize {
        self.blocks.items().iter().filter(|block| block.is_lit_tile()).count()
    }

    /// Removes a zone's geometry.
    pub(crate) fn remove(&mut self, mut zone: Zone) {
        self.blocks.clear(&mut zone.blocks);
        self.triangles.clear(&mut zone.triangles);
        self.shadows.clear(&mut zone.shadows);
        self.reflections.clear(&mut zone.reflections);
        self.curtains.clear(&mut zone.curtains);
        self.segments.clear(&mut zone.segments);
        self.halos.clear(&mut zone.halos);
    }
}
