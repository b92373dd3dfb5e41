//! Positions and orientations in the scene.

use glam::{Quat, Vec3};

use super::dimensions::CENTRE;

/// A position, a rotation around the vertical axis and a scale.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pose {
    /// Position in the world.
    pub at: Vec3,
    /// Rotation around y in radians, where 0 faces the viewer (+z).
    pub yaw: f32,
    /// The length in the world of one meter of its own frame. It is below 1 in a large [hall](super::hall).
    pub scale: f32,
}

impl Pose {
    /// A pose on a circle around the scene's center, facing inward. `angle` is in radians, with 0 directly
    /// behind the center and positive to the right.
    pub fn on_arc(radius: f32, angle: f32) -> Self {
        let at = CENTRE + radius * Vec3::new(angle.sin(), 0.0, -angle.cos());
        Self { at, yaw: -angle, scale: 1.0 }
    }

    /// A pose with no rotation.
    pub const fn upright(at: Vec3) -> Self {
        Self { at, yaw: 0.0, scale: 1.0 }
    }

    /// The same pose at height `y`.
    pub fn with_y(self, y: f32) -> Self {
        Self { at: self.at.with_y(y), ..self }
    }

    /// Transforms a point from local to world space.
    pub fn world(&self, local: Vec3) -> Vec3 {
        self.at + Quat::from_rotation_y(self.yaw) * local * self.scale
    }

    /// Transforms a point from world to local space.
    pub fn local(&self, world: Vec3) -> Vec3 {
        Quat::from_rotation_y(-self.yaw) * (world - self.at) / self.scale
    }

    /// Transforms a direction from world to local space.
    pub fn local_direction(&self, world: Vec3) -> Vec3 {
        Quat::from_rotation_y(-self.yaw) * world / self.scale
    }

    /// A pose at the local position `local`, with the same orientation.
    pub fn child(&self, local: Vec3) -> Self {
        Self { at: self.world(local), ..*self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pose_on_the_arc_faces_the_center() {
        for angle in [-0.6, 0.0, 0.9] {
            let pose = Pose::on_arc(6.6, angle);
            let ahead = pose.world(Vec3::new(0.0, 0.0, 6.6));
            assert!((ahead - CENTRE).length() < 1e-4, "{ahead} is not the centre");
        }
    }

    #[test]
    fn local_is_the_inverse_of_world() {
        let pose = Pose::on_arc(5.0, 0.4);
        let point = Vec3::new(0.3, 0.2, -0.1);
        assert!((pose.local(pose.world(point)) - point).length() < 1e-5);
    }
}
