//! An off-axis perspective projection, which centers the cluster in the uncovered part of the canvas without
//! rotating the camera.

use glam::{Mat4, Quat, Vec2, Vec3};
use switchyard_actions::camera::View;

use super::home::FOV_DEG;
use super::pick::Ray;

/// Up to this pitch the camera stays level and shifts its lens, which keeps verticals upright.
const LEVEL_DEG: f32 = 30.0;
/// From this pitch on, a close camera only tilts, because a shifted lens would distort an open node.
const STEEP_DEG: f32 = 43.0;
/// The distances between which a close camera becomes a distant one.
const CLOSE: (f32, f32) = (14.0, 22.0);

/// The part of the view's pitch that comes from shifting the lens, in radians.
fn lens_shift(view: &View) -> f32 {
    let close =
        view.pitch_deg.min(LEVEL_DEG * (STEEP_DEG - view.pitch_deg) / (STEEP_DEG - LEVEL_DEG)).max(0.0);
    let distant = ((view.distance - CLOSE.0) / (CLOSE.1 - CLOSE.0)).clamp(0.0, 1.0);
    (close + (view.pitch_deg.min(STEEP_DEG) - close) * distant).to_radians()
}

/// The position of a camera that stays within `reach` of its target, and how many times wider its lens is to make up for that.
fn eye_within(view: &View, reach: f32) -> (Vec3, f32) {
    let distance = view.distance.min(reach);
    (View { distance, ..*view }.eye(), view.distance / distance)
}

/// Where points appear relative to the view's target, as fractions of its distance.
pub(super) fn on_picture_plane(view: &View, reach: f32, points: &[Vec3]) -> impl Iterator<Item = Vec2> {
    let (shift, (eye, wider)) = (lens_shift(view), eye_within(view, reach));
    let (back, (sin, cos)) = ((view.rotation() * Quat::from_rotation_x(shift)).inverse(), shift.sin_cos());
    points.iter().map(move |point| {
        let seen = back * (*point - eye);
        (seen.truncate() * cos / (-seen.z).max(0.1 * view.distance / wider) + Vec2::Y * sin) / wider
    })
}

/// A camera and its projection onto the canvas.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Projection {
    /// The camera's position.
    pub position: Vec3,
    /// The camera's rotation, relative to looking along -z.
    pub turn: Quat,
    /// Size of the canvas in logical pixels.
    pub canvas: Vec2,
    /// Where the lens's axis meets the canvas, from -1 to 1, to the right and up.
    middle: Vec2,
    /// Half the height of the picture at a depth of one meter.
    half_height: f32,
    /// Distance to the near clipping plane.
    near: f32,
}

impl Projection {
    /// Projects the view's target onto the canvas point `target`. `canvas` and `target` are in logical pixels.
    pub fn new(view: &View, canvas: Vec2, target: Vec2) -> Self {
        Self::within(f32::INFINITY, view, canvas, target)
    }

    /// Like `new`, for a camera with a limited [reach](super::hall::camera_reach).
    pub fn within(reach: f32, view: &View, canvas: Vec2, target: Vec2) -> Self {
        let (position, wider) = eye_within(view, reach);
        let canvas = canvas.max(Vec2::ONE);
        let off = (target - canvas / 2.0) / (canvas / 2.0);
        let shift = lens_shift(view);
        let half_height = wider * (FOV_DEG / 2.0).to_radians().tan() / shift.cos();
        Self {
            position,
            turn: view.rotation() * Quat::from_rotation_x(shift),
            canvas,
            half_height,
            middle: Vec2::new(off.x, shift.tan() / half_height - off.y),
            near: (view.distance / wider * 0.1).max(0.05),
        }
    }

    fn aspect(&self) -> f32 {
        self.canvas.x / self.canvas.y
    }

    /// The view-projection matrix. Depth is reversed: 1 at the near plane and 0 at infinity.
    pub fn clip_from_world(&self) -> Mat4 {
        let mut clip = glam::camera::rh::proj::directx::perspective_infinite_reverse(
            2.0 * self.half_height.atan(),
            self.aspect(),
            self.near,
        );
        clip.z_axis.x = -self.middle.x;
        clip.z_axis.y = -self.middle.y;
        clip * Mat4::from_rotation_translation(self.turn, self.position).inverse()
    }

    /// Projects a world position to logical pixels, or returns `None` if it is behind the camera.
    pub fn point(&self, at: Vec3) -> Option<Vec2> {
        let clip = self.clip_from_world() * at.extend(1.0);
        let share = Vec2::new(clip.x, -clip.y) / clip.w;
        (clip.w > self.near).then_some((share + 1.0) / 2.0 * self.canvas)
    }

    /// How many logical pixels a meter covers at a place.
    pub fn pixels_per_meter(&self, at: Vec3) -> f32 {
        self.canvas.y
            / (2.0 * self.half_height * (self.position - at).dot(self.turn * Vec3::Z).max(self.near))
    }

    /// The ray through a point on the canvas.
    pub fn ray(&self, at: Vec2) -> Ray {
        let share = at / self.canvas * 2.0 - 1.0;
        let plane = (Vec2::new(share.x, -share.y) - self.middle) * self.half_height;
        let direction = self.turn * Vec3::new(plane.x * self.aspect(), plane.y, -1.0);
        Ray { origin: self.position, direction: direction.normalize() }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn projection() -> (View, Projection) {
        let view = View { target: Vec3::new(1.0, 0.5, -2.0), yaw_deg: 20.0, pitch_deg: 30.0, distance: 25.0 };
        (view, Projection::new(&view, Vec2::new(1280.0, 720.0), Vec2::new(700.0, 300.0)))
    }

    #[test]
    fn the_target_projects_to_the_requested_point() {
        let (view, projection) = projection();
        assert!(projection.point(view.target).unwrap().distance(Vec2::new(700.0, 300.0)) < 0.01);
        assert_eq!(
            projection.point(view.eye() * 2.0 - view.target),
            None,
            "what lies behind the eye is not seen"
        );
    }

    #[test]
    fn a_screen_ray_passes_through_the_point_projected_there() {
        let (_, projection) = projection();
        for place in [Vec3::ZERO, Vec3::new(-6.0, 2.0, -3.0), Vec3::new(4.0, 0.0, 4.0)] {
            let ray = projection.ray(projection.point(place).unwrap());
            let along = (place - ray.origin).dot(ray.direction);
            assert!((ray.origin + ray.direction * along).distance(place) < 0.001, "{place}");
        }
    }
}
