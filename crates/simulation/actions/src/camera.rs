//! Where the camera stands. Links store this.

use glam::{Quat, Vec3};

use crate::thing::Thing;

/// Minimum and maximum distance from the camera to its target.
pub const DISTANCE: (f32, f32) = (4.0, 240.0);

/// The camera's position and orientation.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    /// The point at the center of the area that panels don't cover.
    pub target: Vec3,
    /// Rotation around the vertical axis.
    pub yaw_deg: f32,
    /// Angle above the horizon.
    pub pitch_deg: f32,
    /// Distance from the target.
    pub distance: f32,
}

impl View {
    /// The camera's rotation, relative to looking along -z.
    pub fn rotation(&self) -> Quat {
        Quat::from_rotation_y(self.yaw_deg.to_radians()) * Quat::from_rotation_x(-self.pitch_deg.to_radians())
    }

    /// The camera's position.
    pub fn eye(&self) -> Vec3 {
        self.target + self.rotation() * Vec3::Z * self.distance
    }
}

/// What a link asks the camera to show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Camera {
    Home,
    On(Thing),
    At(View),
    /// A view of the floor plan that the scene had up to version 0.3.
    Legacy(View),
}
