//! What the scene is made of on the graphics card: one small record for a box, a corner, a line, a halo.
//!
//! Boxes are most of the picture. Each is a single record, and the card makes its 18 faces; so a rack whose GPUs rise
//! costs a few kilobytes, not a mesh.

use bevy::prelude::*;
use bytemuck::{Pod, Zeroable};

use crate::theme::palette::MaterialId;

/// A field of a record in a buffer.
#[derive(Clone, Copy, Debug)]
pub(super) enum Field {
    /// So many numbers.
    Floats(i32),
    /// Four shares from 0 to 1, a byte each.
    Unorm8x4,
    /// Four shares from -1 to 1, a byte each.
    Snorm8x4,
    /// Four shares from -1 to 1, two bytes each.
    Snorm16x4,
}

/// Something that can lie in a buffer.
pub(crate) trait Record: Pod {
    /// Its fields, in their order.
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

/// A box that stands on the middle of its underside, with a chamfer about its top and its upright edges.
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
    /// Sizes in metres.
    pub(crate) fn new(at: Vec3, turn: Quat, size: Vec3, chamfer: f32, material: MaterialId) -> Self {
        Self {
            at: at.to_array(),
            size: size.to_array(),
            chamfer: chamfer.min(size.min_element() / 2.0).max(0.0),
            turn: packed(turn),
            look: look(material),
        }
    }

    #[cfg(test)]
    pub(super) fn is_lit_tile(&self) -> bool {
        let groups =
            [(MaterialId::Run(0), MaterialId::Block(0)), (MaterialId::Dimmed(0), MaterialId::Term(0))];
        groups.iter().any(|(first, next)| (first.index()..next.index()).contains(&self.look[0].into()))
    }

    /// The same, with this share of its brightness gone at its foot.
    pub(crate) fn with_dark_foot(mut self, share: f32) -> Self {
        self.look[2] = byte(share);
        self
    }
}

/// A triangle. Its corners lie one after the other, each with a place, the face's normal and a look.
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
    /// Of one corner.
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Snorm8x4, Field::Unorm8x4];
}

impl Triangle {
    /// Its corners go counter-clockwise as seen from outside.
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
    /// Half its width in logical pixels, metres from the begin of the line to `a` and to `b`, period of the dashes.
    measures: [f32; 4],
    /// Material, opacity at `a` and at `b`, share of a cap.
    look: [u8; 4],
}

impl Record for Segment {
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Floats(3), Field::Floats(4), Field::Unorm8x4];
}

/// The art's widths were drawn at twice the size and scaled down; on the screen they are a little narrower than
/// written, but never thinner than a pixel.
const SLIM: f32 = 0.72;

/// How a line looks.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pen {
    /// Its color.
    pub material: MaterialId,
    /// Its width in logical pixels.
    pub px: f32,
    /// Its opacity.
    pub alpha: f32,
    /// Period of its dashes in metres; 0 for none.
    pub dash: f32,
}

impl Pen {
    /// An opaque line without dashes.
    pub(crate) fn new(material: MaterialId, px: f32) -> Self {
        Self { material, px, alpha: 1.0, dash: 0.0 }
    }

    /// The same with another opacity.
    pub(crate) fn alpha(self, alpha: f32) -> Self {
        Self { alpha, ..self }
    }

    /// The same with dashes.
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
    /// It lies in the horizontal plane of `turn`, or faces the camera without one.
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

/// A piece of the curtain along a cut: it rises from the floor between two points.
#[repr(C)]
#[derive(Clone, Copy, Debug, Pod, Zeroable)]
pub(crate) struct Curtain {
    a: [f32; 3],
    b: [f32; 3],
    /// Metres from the begin of the cut to `a` and to `b`, height.
    measures: [f32; 3],
    look: [u8; 4],
}

impl Record for Curtain {
    const FIELDS: &'static [Field] = &[Field::Floats(3), Field::Floats(3), Field::Floats(3), Field::Unorm8x4];
}

impl Curtain {
    /// A piece from `a` to `b` that begins so many metres after the begin of the cut.
    pub(crate) fn new(a: Vec3, b: Vec3, along: f32, height: f32) -> Self {
        Self {
            a: a.to_array(),
            b: b.to_array(),
            measures: [along, along + a.distance(b), height],
            look: look(MaterialId::CutWall),
        }
    }
}
