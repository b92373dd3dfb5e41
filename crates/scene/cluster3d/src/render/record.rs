//! The scene's GPU data: one small record per box, vertex, line or halo.
//!
//! Most of the scene is boxes. Each is one instance record that the GPU expands into 18 faces, so animating a
//! rack uploads only a few kilobytes.

use bevy::prelude::*;
use bytemuck::{Pod, Zeroable};

use crate::palette::MaterialId;

/// The format of a vertex attribute.
#[derive(Clone, Copy, Debug)]
pub enum Field {
    /// This many 32-bit floats.
    Floats(i32),
    /// Four 8-bit values, normalized to the range 0 to 1.
    Unorm8x4,
    /// Four 8-bit values, normalized to the range -1 to 1.
    Snorm8x4,
    /// Four 16-bit values, normalized to the range -1 to 1.
    Snorm16x4,
}

/// A type that can be stored in a GPU buffer.
pub(crate) trait Record: Pod {
    /// The vertex attributes, in memory order.
    const FIELDS: &'static [Field];
}

fn look(material: MaterialId) -> [u8; 4] {
    [material.index() as u8, 0, 0, 0]
}

fn packed(turn: Quat) -> [i16; 4] {
    turn.to_array().map(|part| (part * 32767.0).round() as i16)
}

fn byte(share: f32) -> u8 {
    (share.clamp(0.0, 1.0) * 255.0).round() as u8
}

/// A box anchored at its bottom center, with chamfered top and vertical edges.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Block {
    at: [f32; 3],
    size: [f32; 3],
    chamfer: f32,
    turn: [i16; 4],
    look: [u8; 4],
}

impl Record for Block {
    const FIELDS: &'static [Field] =
        &[Field::Floats(3), Field::Floats(3), Field::Floats(1), Field::Snorm16x4, Field::Unorm8x4];
}

impl Block {
    /// Sizes are in meters.
    pub(crate) fn new(at: Vec3, turn: Quat, size: Vec3, chamfer: f32, material: MaterialId) -> Self {
        Self {
            at: at.to_array(),
            size: size.to_array(),
            chamfer: chamfer.min(size.min_element() / 2.0).max(0.0),
            turn: packed(turn),
            look: look(material),
        }
    }

    pub(super) fn is_lit_tile(&self) -> bool {
        let groups = [
            (MaterialId::Run(0), MaterialId::Block(0)),
            (MaterialId::Dimmed(0), MaterialId::DimmedBlock(0)),
            (MaterialId::Faded(0), MaterialId::Term(0)),
        ];
        groups.iter().any(|(first, next)| (first.index()..next.index()).contains(&self.look[0].into()))
    }

    /// Darkens the box toward its base, where it loses `share` of its brightness.
    pub(crate) fn with_dark_foot(mut self, share: f32) -> Self {
        self.look[2] = byte(share);
        self
    }
}

/// Three vertices, each with a position, the face normal and a material.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Triangle([Corner; 3]);

#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
struct Corner {
    at: [f32; 3],
    normal: [i8; 4],
    look: [u8; 4],
}

impl Record for Triangle {
    /// The vertex attributes of one corner.
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Snorm8x4, Field::Unorm8x4];
}

impl Triangle {
    /// The vertices must be counterclockwise when seen from outside.
    pub(crate) fn new(corners: [Vec3; 3], normal: Vec3, material: MaterialId) -> Self {
        let [x, y, z] = normal.to_array().map(|part| (part * 127.0).round() as i8);
        Self(corners.map(|at| Corner { at: at.to_array(), normal: [x, y, z, 0], look: look(material) }))
    }
}

/// A straight piece of a line.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Segment {
    a: [f32; 3],
    b: [f32; 3],
    /// Half width in logical pixels, distances in meters along the line to `a` and `b`, and dash period.
    measures: [f32; 4],
    /// Material, opacity at `a` and `b`, and end cap fraction.
    look: [u8; 4],
}

impl Record for Segment {
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Floats(3), Field::Floats(4), Field::Unorm8x4];
}

/// Scale factor for line widths, to match artwork that was drawn at 2× and scaled down. Lines are at least
/// one pixel wide.
const SLIM: f32 = 0.72;

/// A line style.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pen {
    /// Its color.
    pub material: MaterialId,
    /// Its width in logical pixels.
    pub px: f32,
    /// Its opacity.
    pub alpha: f32,
    /// Dash period in meters, or 0 for a solid line.
    pub dash: f32,
}

impl Pen {
    /// An opaque line without dashes.
    pub(crate) fn new(material: MaterialId, px: f32) -> Self {
        Self { material, px, alpha: 1.0, dash: 0.0 }
    }

    /// Sets the opacity.
    pub(crate) fn alpha(self, alpha: f32) -> Self {
        Self { alpha, ..self }
    }

    /// Sets the dash period.
    pub(crate) fn dashed(self, dash: f32) -> Self {
        Self { dash, ..self }
    }
}

impl Segment {
    /// A piece that begins `from` meters into its line, with these opacities at its ends. If it is `capped`, it reaches half
    /// its width beyond them.
    pub(crate) fn new(a: Vec3, b: Vec3, from: f32, pen: &Pen, alphas: (f32, f32), capped: bool) -> Self {
        let (at_a, at_b) = (byte(pen.alpha * alphas.0), byte(pen.alpha * alphas.1));
        Self {
            a: a.to_array(),
            b: b.to_array(),
            measures: [pen.px * SLIM / 2.0, from, from + a.distance(b), pen.dash],
            look: [pen.material.index() as u8, at_a, at_b, byte(capped.into())],
        }
    }
}

/// The opacity of a [`Glow`] in the light and in the dark theme.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Opacity(pub f32, pub f32);

/// A rounded rectangle with a blurred edge: a shadow, a pool of light, a reflection or a halo.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Glow {
    at: [f32; 3],
    /// Half its width and height, and the width of its edge.
    measures: [f32; 3],
    turn: [i16; 4],
    look: [u8; 4],
}

impl Record for Glow {
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Floats(3), Field::Snorm16x4, Field::Unorm8x4];
}

impl Glow {
    /// Creates a glow that lies in the horizontal plane of `turn`, or faces the camera without one.
    pub(crate) fn new(
        at: Vec3,
        turn: Option<Quat>,
        size: Vec2,
        blur: f32,
        material: MaterialId,
        opacity: Opacity,
    ) -> Self {
        Self {
            at: at.to_array(),
            measures: (size / 2.0).extend(blur).to_array(),
            turn: packed(turn.unwrap_or_default()),
            look: [material.index() as u8, byte(opacity.0), byte(opacity.1), byte(turn.is_none().into())],
        }
    }
}

/// A vertical segment of the curtain that shows a network partition.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Curtain {
    a: [f32; 3],
    b: [f32; 3],
    /// Distances in meters along the curtain to `a` and `b`, and the height.
    measures: [f32; 3],
    look: [u8; 4],
}

impl Record for Curtain {
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Floats(3), Field::Floats(3), Field::Unorm8x4];
}

impl Curtain {
    /// A segment from `a` to `b` that starts `along` meters into the curtain.
    pub(crate) fn new(a: Vec3, b: Vec3, along: f32, height: f32) -> Self {
        Self {
            a: a.to_array(),
            b: b.to_array(),
            measures: [along, along + a.distance(b), height],
            look: look(MaterialId::CutWall),
        }
    }
}
