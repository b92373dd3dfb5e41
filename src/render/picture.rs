//! What the renderer draws: lists of records, materials, and the frame's environment.

use bevy::prelude::*;

use super::arena::{Arena, Span};
use super::record::{Block, Curtain, Halo, Segment, Triangle};
use super::uniforms::{Dimming, Materials};

/// What is drawn. Whoever draws a part of the scene keeps a [`Zone`] of it.
#[derive(Resource, Default)]
pub(crate) struct Picture {
    pub(super) blocks: Arena<Block>,
    pub(super) triangles: Arena<Triangle>,
    pub(super) ghosts: Arena<Block>,
    pub(super) curtains: Arena<Curtain>,
    pub(super) segments: Arena<Segment>,
    pub(super) halos: Arena<Halo>,
    /// What colours there are, and how they take light.
    pub(crate) materials: Materials,
    /// What is dimmed, and how much.
    pub(crate) dimming: Dimming,
    /// Fog and light about the point that the camera looks at.
    pub(crate) environment: FrameEnvironment,
}

/// What of the picture depends on where the camera is, beside its own matrices.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct FrameEnvironment {
    /// What the fog fades to, in linear light.
    pub background: Vec3,
    /// Begin and end of the fog, in metres from the camera.
    pub fog: (f32, f32),
    /// The middle of what is in view.
    pub about: Vec3,
    /// How far about it there are shadows, in metres.
    pub reach: f32,
}

/// What a part of the scene consists of.
#[derive(Default)]
pub(crate) struct DrawList {
    /// Opaque boxes.
    pub(crate) blocks: Vec<Block>,
    /// Opaque triangles.
    pub(crate) triangles: Vec<Triangle>,
    /// See-through boxes.
    pub(crate) ghosts: Vec<Block>,
    /// The curtain along a cut.
    pub(crate) curtains: Vec<Curtain>,
    /// Lines.
    pub(crate) segments: Vec<Segment>,
    pub(crate) halos: Vec<Halo>,
}

/// Where a part of the scene lies that changes as a whole.
#[derive(Debug, Default)]
pub(crate) struct Zone {
    blocks: Span,
    triangles: Span,
    ghosts: Span,
    curtains: Span,
    segments: Span,
    halos: Span,
}

impl Picture {
    /// Replaces what a zone shows.
    pub(crate) fn print(&mut self, zone: &mut Zone, list: &DrawList) {
        self.blocks.write(&mut zone.blocks, &list.blocks);
        self.triangles.write(&mut zone.triangles, &list.triangles);
        self.ghosts.write(&mut zone.ghosts, &list.ghosts);
        self.curtains.write(&mut zone.curtains, &list.curtains);
        self.segments.write(&mut zone.segments, &list.segments);
        self.halos.write(&mut zone.halos, &list.halos);
    }

    /// Takes a zone off the picture.
    pub(crate) fn remove(&mut self, mut zone: Zone) {
        self.blocks.clear(&mut zone.blocks);
        self.triangles.clear(&mut zone.triangles);
        self.ghosts.clear(&mut zone.ghosts);
        self.curtains.clear(&mut zone.curtains);
        self.segments.clear(&mut zone.segments);
        self.halos.clear(&mut zone.halos);
    }
}
