//! Flat-shaded solids: chamfered boxes, prisms, rings and shapes built from them.

use std::f32::consts::TAU;

use bevy::prelude::*;

use crate::layout::pose::Pose;
use crate::palette::MaterialId;
use crate::render::{Block, DrawList, Glow, Opacity, Triangle};

/// A local coordinate frame, with y up and the origin at the shape's bottom center.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Frame {
    at: Vec3,
    turn: Quat,
    scale: f32,
}

impl From<Pose> for Frame {
    fn from(pose: Pose) -> Self {
        Self { at: pose.at, turn: Quat::from_rotation_y(pose.yaw), scale: pose.scale }
    }
}

impl Frame {
    /// An unrotated frame at a point.
    pub(crate) fn at(at: Vec3) -> Self {
        Self { at, turn: Quat::IDENTITY, scale: 1.0 }
    }

    /// A frame at a point, with -z pointing along `direction`.
    pub(crate) fn towards(at: Vec3, direction: Vec3) -> Self {
        let up = if direction.y.abs() > 0.99 { Vec3::X } else { Vec3::Y };
        Self { at, turn: Transform::default().looking_to(direction, up).rotation, scale: 1.0 }
    }

    /// Translates the frame in local space.
    pub(crate) fn moved(&self, by: Vec3) -> Self {
        Self { at: self.point(by), ..*self }
    }

    /// Rotates the frame in local space.
    pub(crate) fn turned(&self, by: Quat) -> Self {
        Self { turn: self.turn * by, ..*self }
    }

    /// Transforms a point from local to world space.
    pub(crate) fn point(&self, local: Vec3) -> Vec3 {
        self.at + self.turn * local * self.scale
    }

    /// Converts a length from local to world space.
    pub(crate) fn length(&self, local: f32) -> f32 {
        local * self.scale
    }

    fn block(&self, size: Vec3, chamfer: f32, material: MaterialId) -> Block {
        Block::new(self.at, self.turn, size * self.scale, chamfer * self.scale, material)
    }

    /// A blurred rectangle in the frame's horizontal plane.
    pub(crate) fn glow(&self, size: Vec2, blur: f32, material: MaterialId, opacity: Opacity) -> Glow {
        Glow::new(self.at, Some(self.turn), size * self.scale, blur * self.scale, material, opacity)
    }

    pub(crate) fn scaled(&self, by: f32) -> Self {
        Self { scale: self.scale * by, ..*self }
    }

    /// Corner `i` of a regular polygon around the frame's y axis, at height `y`.
    pub(crate) fn corner(&self, sides: u32, i: u32, radius: f32, y: f32) -> Vec3 {
        let angle = (i as f32 + 0.5) / sides as f32 * TAU;
        self.point(Vec3::new(radius * angle.sin(), y, radius * angle.cos()))
    }
}

impl DrawList {
    /// A box anchored at its bottom center, with chamfered top and vertical edges.
    pub(crate) fn block(&mut self, frame: &Frame, size: Vec3, chamfer: f32, material: MaterialId) {
        self.blocks.push(frame.block(size, chamfer, material));
    }

    /// A box that darkens toward its foot, as a fin does between its neighbors.
    pub(crate) fn fin(&mut self, frame: &Frame, size: Vec3, chamfer: f32, material: MaterialId) {
        self.blocks.push(frame.block(size, chamfer, material).with_dark_foot(0.6));
    }

    /// A flat convex polygon, wound to face away from `inside`.
    pub(crate) fn face(&mut self, points: &[Vec3], inside: Vec3, material: MaterialId) {
        let normal = (points[1] - points[0]).cross(points[2] - points[0]).normalize_or(Vec3::Y);
        let outward = normal.dot(points[0] - inside) >= 0.0;
        let normal = if outward { normal } else { -normal };
        for i in 1..points.len() - 1 {
            let (b, c) = if outward { (i, i + 1) } else { (i + 1, i) };
            self.triangles.push(Triangle::new([0, b, c].map(|k| points[k]), normal, material));
        }
    }

    /// A flat rectangle around the frame's origin that faces along its z axis. It is much cheaper to draw than a box.
    pub(crate) fn rectangle(&mut self, frame: &Frame, size: Vec2, material: MaterialId) {
        let [middle, right, up] = [
            frame.at,
            frame.turn * Vec3::X * (0.5 * size.x * frame.scale),
            frame.turn * Vec3::Y * (0.5 * size.y * frame.scale),
        ];
        let (low, high, normal) = (middle - right - up, middle + right + up, frame.turn * Vec3::Z);
        self.triangles.extend(
            [[low, middle + right - up, high], [low, high, middle - right + up]]
                .map(|corners| Triangle::new(corners, normal, material)),
        );
    }

    /// The outline of a flat rectangle around the frame's origin, facing along its z axis.
    pub(crate) fn hollow_rectangle(&mut self, frame: &Frame, size: Vec2, width: f32, material: MaterialId) {
        for reach in [(size - width) / 2.0, (width - size) / 2.0] {
            self.rectangle(&frame.moved(Vec3::Y * reach.y), Vec2::new(size.x - width, width), material);
            self.rectangle(&frame.moved(Vec3::X * reach.x), Vec2::new(width, size.y - width), material);
        }
    }

    /// A flat ring that faces along the frame's z axis. It covers `share` of a turn, counterclockwise from the top.
    pub(crate) fn dial(
        &mut self,
        frame: &Frame,
        (inner, outer): (f32, f32),
        share: f32,
        material: MaterialId,
    ) {
        let (steps, normal) = ((32.0 * share).ceil() as u8, frame.turn * Vec3::Z);
        let spoke = |step: u8| {
            let way = Vec2::from_angle(share * TAU * f32::from(step) / f32::from(steps)).perp().extend(0.0);
            [inner, outer].map(|radius| frame.point(way * radius))
        };
        let mut last = spoke(0);
        for next in (1..=steps).map(spoke) {
            self.triangles.extend(
                [[last[0], last[1], next[1]], [last[0], next[1], next[0]]]
                    .map(|corners| Triangle::new(corners, normal, material)),
            );
            last = next;
        }
    }

    /// An upright prism or frustum with `sides` sides. A top radius of 0 makes a pyramid.
    pub(crate) fn prism(
        &mut self,
        frame: &Frame,
        sides: u32,
        radii: (f32, f32),
        height: f32,
        material: MaterialId,
    ) {
        let inside = frame.point(Vec3::Y * height * 0.4);
        let corner = |i, radius, y| frame.corner(sides, i, radius, y);
        for i in 0..sides {
            let (a, b) = (corner(i, radii.0, 0.0), corner(i + 1, radii.0, 0.0));
            if radii.1 <= 0.0 {
                self.face(&[a, b, frame.point(Vec3::Y * height)], inside, material);
            } else {
                self.face(
                    &[a, b, corner(i + 1, radii.1, height), corner(i, radii.1, height)],
                    inside,
                    material,
                );
            }
        }
        for (radius, y) in [(radii.1, height), (radii.0, 0.0)] {
            if radius > 0.0 {
                let lid: Vec<Vec3> = (0..sides).map(|i| corner(i, radius, y)).collect();
                self.face(&lid, inside, material);
            }
        }
    }

    /// A low-poly sphere.
    pub(crate) fn ball(&mut self, at: Vec3, radius: f32, material: MaterialId) {
        let (rings, sides) = (5, 10);
        let point = |i: u32, j: u32| {
            let (up, around) = (i as f32 / rings as f32 * TAU / 2.0, j as f32 / sides as f32 * TAU);
            at + radius * Vec3::new(up.sin() * around.cos(), up.cos(), up.sin() * around.sin())
        };
        for i in 0..rings {
            for j in 0..sides {
                let quad = [point(i, j), point(i, j + 1), point(i + 1, j + 1), point(i + 1, j)];
                match i {
                    0 => self.face(&[quad[0], quad[2], quad[3]], at, material),
                    _ if i == rings - 1 => self.face(&[quad[0], quad[1], quad[2]], at, material),
                    _ => self.face(&quad, at, material),
                }
            }
        }
    }

    /// A ring around the frame's y axis, with `sides` segments and a square cross section.
    pub(crate) fn ring(&mut self, frame: &Frame, sides: u32, radius: f32, tube: f32, material: MaterialId) {
        for i in 0..sides {
            let section = |k: u32| {
                [(radius - tube, -tube), (radius - tube, tube), (radius + tube, tube), (radius + tube, -tube)]
                    .map(|(r, y)| frame.corner(sides, k, r, y))
            };
            let (a, b) = (section(i), section(i + 1));
            let inside = (a.iter().chain(&b).copied().sum::<Vec3>()) / 8.0;
            for k in 0..4 {
                self.face(&[a[k], a[(k + 1) % 4], b[(k + 1) % 4], b[k]], inside, material);
            }
        }
    }

    /// A straight bar with a square section between two points.
    pub(crate) fn bar(&mut self, a: Vec3, b: Vec3, thick: f32, material: MaterialId) {
        let frame = Frame::towards((a + b) / 2.0, (b - a).normalize_or(Vec3::Y));
        let size = Vec3::new(thick, thick, a.distance(b));
        self.block(&frame.moved(Vec3::Y * -thick / 2.0), size, 0.0, material);
    }

    /// A bar without ends, which is cheaper to draw. One of its edges is on top, so that it catches the light.
    pub(crate) fn tube(&mut self, a: Vec3, b: Vec3, thick: f32, material: MaterialId) {
        let frame = Frame::towards(a, (b - a).normalize_or(Vec3::Y));
        let rim =
            [Vec3::X, Vec3::Y, Vec3::NEG_X, Vec3::NEG_Y, Vec3::X].map(|out| frame.point(out * 0.6 * thick));
        for edge in rim.windows(2) {
            self.face(&[edge[0], edge[1], edge[1] + b - a, edge[0] + b - a], a, material);
        }
    }

    /// Two crossed bars, which mark something as broken. They reach `x` and `y` from the frame's origin.
    pub(crate) fn cross(&mut self, frame: &Frame, (x, y): (f32, f32), thick: f32) {
        for side in [-1.0, 1.0] {
            let half = Vec3::new(x, side * y, 0.0);
            self.bar(frame.point(-half), frame.point(half), frame.length(thick), MaterialId::Bad);
        }
    }
}
