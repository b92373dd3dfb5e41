//! Uniforms that all shaders of the scene share: materials, camera and light.
//!
//! The records hold nothing but groups of four numbers, so that they lie in memory as the shaders' blocks do.

use bevy::prelude::*;
use bytemuck::{Pod, Zeroable};
use switchyard_view::layout::pick::Bounds;

use super::picture::FrameEnvironment;
use crate::camera::Sight;
use crate::theme::palette::MATERIAL_COUNT;

/// Pixels along an edge of the shadow map.
pub(super) const SHADOW_MAP: u32 = 2048;
/// Where the light shines from, and to.
const FROM: Vec3 = Vec3::new(-6.5, 11.0, 5.5);
const TO: Vec3 = Vec3::new(0.0, 0.0, -1.0);

/// Colours by the number of their material, and the light of the scene. Colours are in linear light.
#[repr(C)]
#[derive(Clone, Copy, Debug, PartialEq, Pod, Zeroable)]
pub(crate) struct Materials {
    /// Colour and opacity.
    pub colour: [[f32; 4]; MATERIAL_COUNT],
    /// Share that light reaches, share that shines by itself.
    pub part: [[f32; 4]; MATERIAL_COUNT],
    /// Irradiance from everywhere; then 1 where halos and pools add light, and 0 where pools cover.
    pub ambient: [f32; 4],
    /// Irradiance of the one directional light, and the share of it that a shadow takes.
    pub key: [f32; 4],
    /// Colour and opacity of the floor's grid.
    pub grid: [f32; 4],
    /// Middle and radii (x, z) of a pool of light on the floor, then its colour and strength; four times.
    pub pools: [[f32; 4]; 8],
}

impl Default for Materials {
    fn default() -> Self {
        Self::zeroed()
    }
}

/// How many boxes can stay lit while the rest is dimmed.
pub(crate) const MOST_SPOTS: usize = 32;

/// Fades everything outside some boxes into the background.
#[repr(C)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Pod, Zeroable)]
pub(crate) struct Dimming {
    /// The strength from 0 to 1, and the number of boxes.
    settings: [f32; 4],
    /// For each box, its middle and the cosine of its yaw; then half its size and the sine.
    spots: [[f32; 8]; MOST_SPOTS],
}

impl Dimming {
    pub(crate) fn around(boxes: &[Bounds], margin: Vec3) -> Self {
        let mut dimming = Self::zeroed();
        for (spot, Bounds { pose, size }) in dimming.spots.iter_mut().zip(boxes) {
            let (middle, half) = (pose.world(Vec3::Y * size.y / 2.0), (*size / 2.0 + margin) * pose.scale);
            *spot = [middle.x, middle.y, middle.z, pose.yaw.cos(), half.x, half.y, half.z, pose.yaw.sin()];
        }
        dimming.settings[1] = boxes.len().min(MOST_SPOTS) as f32;
        dimming
    }

    pub(crate) const fn set_strength(&mut self, strength: f32) {
        self.settings[0] = strength;
    }
}

/// Where the eye is, what it sees, and where the light stands.
#[repr(C)]
#[derive(Clone, Copy, Debug, PartialEq, Pod, Zeroable)]
pub(super) struct Eye {
    clip_from_world: [f32; 16],
    light_from_world: [f32; 16],
    position: [f32; 4],
    /// To the right in the picture; then the pixels that a logical one has.
    right: [f32; 4],
    up: [f32; 4],
    /// Towards the light; then the metres of a pixel of the shadow map.
    to_light: [f32; 4],
    /// The colour that fog fades to.
    background: [f32; 4],
    /// Begin and end of the fog, half the picture's width and height in pixels.
    fog_and_half: [f32; 4],
    /// Where the floor is drawn, and how far.
    ground: [f32; 4],
}

impl Eye {
    /// For a picture of so many pixels.
    pub(super) fn new(sight: &Sight, environment: &FrameEnvironment, size: UVec2) -> Self {
        let light = Light::about(environment.about, environment.reach);
        let four = |three: Vec3, last: f32| three.extend(last).to_array();
        Self {
            clip_from_world: sight.clip_from_world().to_cols_array(),
            light_from_world: light.from_world.to_cols_array(),
            position: four(sight.position, 1.0),
            right: four(sight.turn * Vec3::X, size.x as f32 / sight.canvas.x),
            up: four(sight.turn * Vec3::Y, 0.0),
            to_light: four(light.towards, light.pixel),
            background: four(environment.background, 1.0),
            fog_and_half: [environment.fog.0, environment.fog.1, size.x as f32 / 2.0, size.y as f32 / 2.0],
            ground: four(environment.about.with_y(0.0), environment.fog.1 + environment.reach),
        }
    }

    /// Whether the other one casts the same shadows.
    pub(super) fn is_lit_as(&self, other: &Self) -> bool {
        bytemuck::bytes_of(&self.light_from_world) == bytemuck::bytes_of(&other.light_from_world)
    }
}

/// The directional light, as the camera that draws the shadow map.
struct Light {
    from_world: Mat4,
    towards: Vec3,
    pixel: f32,
}

impl Light {
    /// The slice of the world about a point that gets shadows. It moves by whole pixels of the map and grows by steps, so
    /// that edges of shadows stand still while the camera moves.
    fn about(middle: Vec3, reach: f32) -> Self {
        let towards = (FROM - TO).normalize();
        let reach = ((reach.max(1.0).log2() * 3.0).ceil() / 3.0).exp2();
        let pixel = 2.0 * reach / SHADOW_MAP as f32;
        let turn = Mat4::look_to_rh(Vec3::ZERO, -towards, Vec3::Y);
        let seen = turn.transform_point3(middle);
        let x = (seen.x / pixel).round() * pixel;
        let y = (seen.y / pixel).round() * pixel;
        // Racks beyond the slice throw no shadow into it from farther than this.
        let depth = reach + 12.0;
        let slice = Mat4::orthographic_rh_gl(
            x - reach,
            x + reach,
            y - reach,
            y + reach,
            -seen.z - depth,
            -seen.z + depth,
        );
        Self { from_world: slice * turn, towards, pixel }
    }
}
