//! The uniforms that all shaders of the scene share. `crates/scene/cluster3d/shaders/common.glsl` describes their fields.
//!
//! They hold only groups of four numbers, so that their layout in memory matches the shaders' blocks.

use bevy::prelude::*;
use bytemuck::{Pod, Zeroable};

use crate::camera::Projection;
use crate::layout::drawer::{Drawer, WIDTH};
use crate::palette::MATERIAL_COUNT;

#[repr(C)]
#[derive(Clone, Copy, Debug, PartialEq, Pod, Zeroable)]
pub(crate) struct Materials {
    pub color: [[f32; 4]; MATERIAL_COUNT],
    pub finish: [[f32; 4]; MATERIAL_COUNT],
    pub background: [f32; 4],
    pub theme: [f32; 4],
}

impl Default for Materials {
    fn default() -> Self {
        Self::zeroed()
    }
}

#[repr(C)]
#[derive(Clone, Copy, Debug, PartialEq, Pod, Zeroable)]
pub(super) struct Eye {
    clip_from_world: [f32; 16],
    position: [f32; 4],
    right: [f32; 4],
    up: [f32; 4],
    half_size: [f32; 4],
    dimming: Dimming,
}

/// Fades everything around an open node into the background.
#[repr(C)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Pod, Zeroable)]
pub struct Dimming {
    origin: [f32; 3],
    pub amount: f32,
    shape: [f32; 4],
}

impl Dimming {
    pub(crate) fn around(drawer: &Drawer, amount: f32) -> Self {
        let (sin, cos) = drawer.pose.yaw.sin_cos();
        Self { origin: drawer.pose.at.to_array(), amount, shape: [sin, cos, WIDTH / 2.0, drawer.length] }
    }
}

impl Eye {
    /// The uniforms for a picture of `size` device pixels.
    pub(super) fn new(projection: &Projection, rack_scale: f32, dimming: Dimming, size: UVec2) -> Self {
        Self {
            clip_from_world: projection.clip_from_world().to_cols_array(),
            position: projection.position.extend(rack_scale).to_array(),
            right: (projection.turn * Vec3::X).extend(size.x as f32 / projection.canvas.x).to_array(),
            up: (projection.turn * Vec3::Y).extend(0.0).to_array(),
            half_size: [size.x as f32 / 2.0, size.y as f32 / 2.0, 0.0, 0.0],
            dimming,
        }
    }
}
