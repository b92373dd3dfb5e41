//! Where the camera stands. Links store this.

use glam::{Quat, Vec3};

/// Nearest and farthest distance of the camera from what it looks at.
pub const DISTANCE: (f32, f32) = (4.0, 240.0);

/// How the camera looks at the yard.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    /// The point in the middle of the free rectangle.
    pub target: Vec3,
    /// Turn about the upright axis in degrees.
    pub yaw_deg: f32,
    /// Degrees over the horizon.
    pub pitch_deg: f32,
    /// Distance from the target.
    pub distance: f32,
}

impl View {
    /// Turn of the camera from its rest, looking along -z.
    pub fn rotation(&self) -> Quat {
        Quat::from_rotation_y(self.yaw_deg.to_radians()) * Quat::from_rotation_x(-self.pitch_deg.to_radians())
    }

    /// Where the camera stands.
    pub fn eye(&self) -> Vec3 {
        self.target + self.rotation() * Vec3::Z * self.distance
    }
}
