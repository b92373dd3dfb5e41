//! The meshes that all boxes share. Each vertex encodes how it moves with a box's size.

use bevy::prelude::*;
use bytemuck::{Pod, Zeroable};

use crate::render::record::Field;

/// A vertex of the shared box mesh.
#[repr(C)]
#[derive(Clone, Copy, Debug, PartialEq, Pod, Zeroable)]
pub(super) struct CubeCorner {
    /// The corner of the box: -1 or 1 for x and z, and 0 or 1 for y.
    side: [i8; 4],
    /// The axes along which the chamfer insets this vertex.
    inset: [i8; 4],
    normal: [i8; 4],
}

impl CubeCorner {
    /// The vertex attributes, in memory order.
    pub(super) const FIELDS: &'static [Field] = &[Field::Snorm8x4; 3];
}

/// A vertex as its `side` and `inset`.
type Point = ([i8; 3], [i8; 3]);

/// The triangles of a box without chamfers, which has about a third of the vertices.
pub(super) fn plain_cube() -> Vec<CubeCorner> {
    let mut out = Vec::new();
    let quad = [(-1, 0), (1, 0), (1, 1), (-1, 1)];
    for s in [-1, 1] {
        face(&mut out, &quad.map(|(x, y)| ([x, y, s], [0; 3])));
        face(&mut out, &quad.map(|(z, y)| ([s, y, z], [0; 3])));
        face(&mut out, &quad.map(|(x, z)| ([x, s.max(0), 2 * z - 1], [0; 3])));
    }
    out
}

/// All triangles of the chamfered box, three corners each.
pub(super) fn cube() -> Vec<CubeCorner> {
    let mut out = Vec::new();
    let quad = [(-1, -1), (1, -1), (1, 1), (-1, 1)];
    face(&mut out, &quad.map(|(x, z)| ([x, 1, z], [1, 0, 1])));
    face(&mut out, &quad.map(|(x, z)| ([x, 0, z], [1, 0, 1])));
    for s in [-1, 1] {
        // The sides, and the chamfers between them and the top.
        let side = |x: i8, y: i8| ([x, y, s], [1, y, 0]);
        face(&mut out, &[side(-1, 0), side(1, 0), side(1, 1), side(-1, 1)]);
        face(&mut out, &[side(-1, 1), side(1, 1), ([1, 1, s], [1, 0, 1]), ([-1, 1, s], [1, 0, 1])]);
        let side = |z: i8, y: i8| ([s, y, z], [0, y, 1]);
        face(&mut out, &[side(-1, 0), side(1, 0), side(1, 1), side(-1, 1)]);
        face(&mut out, &[side(-1, 1), side(1, 1), ([s, 1, 1], [1, 0, 1]), ([s, 1, -1], [1, 0, 1])]);
        for t in [-1, 1] {
            // The vertical edges and their top corners.
            let (a, b) = (|y: i8| ([s, y, t], [0, y, 1]), |y: i8| ([s, y, t], [1, y, 0]));
            face(&mut out, &[a(0), b(0), b(1), a(1)]);
            face(&mut out, &[a(1), b(1), ([s, 1, t], [1, 0, 1])]);
        }
    }
    out
}

/// Adds a flat face, its corners counter-clockwise as seen from outside.
fn face(out: &mut Vec<CubeCorner>, points: &[Point]) {
    // Compute positions on a 2 × 2 × 2 m box with a 0.5 m chamfer.
    let place = |&(side, inset): &Point| {
        let part = |i: usize| f32::from(side[i]) * (1.0 - 0.5 * f32::from(inset[i]));
        let high = f32::from(side[1]) * (2.0 - 0.5 * f32::from(inset[1]));
        Vec3::new(part(0), high, part(2))
    };
    let at: Vec<Vec3> = points.iter().map(place).collect();
    let normal = (at[1] - at[0]).cross(at[2] - at[0]).normalize_or_zero();
    let outward = normal.dot(at[0] - Vec3::Y) > 0.0;
    let normal = if outward { normal } else { -normal };
    let [x, y, z] = normal.to_array().map(|part| (part * 127.0).round() as i8);
    let corner = |i: usize| {
        let (side, inset) = points[i];
        let wide = |parts: [i8; 3]| [parts[0] * 127, parts[1] * 127, parts[2] * 127, 0];
        CubeCorner { side: wide(side), inset: wide(inset), normal: [x, y, z, 0] }
    };
    for i in 1..points.len() - 1 {
        let (b, c) = if outward { (i, i + 1) } else { (i + 1, i) };
        out.extend([corner(0), corner(b), corner(c)]);
    }
}
