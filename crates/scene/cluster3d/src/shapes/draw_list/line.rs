//! Lines of a constant width in pixels.

use std::f32::consts::TAU;

use bevy::prelude::*;

use super::solid::Frame;
use crate::render::{DrawList, Pen, Segment};

impl DrawList {
    /// A straight line.
    pub(crate) fn segment(&mut self, a: Vec3, b: Vec3, pen: Pen) {
        self.segments.push(Segment::new(a, b, 0.0, &pen, (1.0, 1.0), true));
    }

    /// A line through points.
    pub(crate) fn path(&mut self, points: &[Vec3], pen: Pen) {
        self.fading(points, pen, (1.0, 1.0));
    }

    /// A polyline that fades from `alphas.0` at its start to `alphas.1` at its end.
    pub(crate) fn fading(&mut self, points: &[Vec3], pen: Pen, alphas: (f32, f32)) {
        let last = points.len().saturating_sub(1).max(1) as f32;
        let alpha = |i: usize| alphas.0 + (alphas.1 - alphas.0) * i as f32 / last;
        let mut from = 0.0;
        for (i, pair) in points.windows(2).enumerate() {
            self.segments.push(Segment::new(pair[0], pair[1], from, &pen, (alpha(i), alpha(i + 1)), false));
            from += pair[0].distance(pair[1]);
        }
    }

    /// A horizontal arc. `from` and `to` are fractions of a full turn, starting at the front.
    pub(crate) fn circle(&mut self, middle: Vec3, radius: f32, from: f32, to: f32, pen: Pen) {
        let steps = ((to - from).abs() * 56.0).ceil().max(1.0) as usize;
        let points: Vec<Vec3> = (0..=steps)
            .map(|i| {
                let angle = (from + (to - from) * i as f32 / steps as f32) * TAU;
                middle + radius * Vec3::new(angle.sin(), 0.0, angle.cos())
            })
            .collect();
        self.path(&points, pen);
    }

    /// The edges of a box anchored at its bottom center.
    pub(crate) fn outline(&mut self, frame: &Frame, size: Vec3, pen: Pen) {
        let (x, z) = (size.x / 2.0, size.z / 2.0);
        let corners = [(-x, -z), (x, -z), (x, z), (-x, z)];
        for i in 0..4 {
            let ((ax, az), (bx, bz)) = (corners[i], corners[(i + 1) % 4]);
            let p = |px: f32, py: f32, pz: f32| frame.point(Vec3::new(px, py, pz));
            self.segment(p(ax, 0.0, az), p(bx, 0.0, bz), pen);
            self.segment(p(ax, size.y, az), p(bx, size.y, bz), pen);
            self.segment(p(ax, 0.0, az), p(ax, size.y, az), pen);
        }
    }
}
