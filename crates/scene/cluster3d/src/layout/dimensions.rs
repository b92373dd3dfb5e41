//! Sizes in the scene, in meters. The x axis points right, y up, and z toward the viewer.

use glam::Vec3;

/// The center of the arc of racks.
pub const CENTRE: Vec3 = Vec3::new(0.0, 0.0, 7.1);
/// The width, height and depth of a rack.
pub const RACK: Vec3 = Vec3::new(1.02, 2.34, 0.93);
/// The radius of the arc through the middles of the racks.
pub const RACK_RADIUS: f32 = 9.0 + RACK.z / 2.0;
/// The angle between two racks on the arc, in radians. Their fronts almost touch.
pub const RACK_ANGLE: f32 = 1.055 / 9.0;
/// The distance between two racks in a hall.
pub const RACK_SPACING: f32 = 1.14;

/// A switch of the management network, and the height of its underside.
pub const SPINE: Vec3 = Vec3::new(1.5, 0.13, 0.34);
pub const SPINE_HEIGHT: f32 = 2.8;
pub const SPINES: usize = 2;
/// How far a cable sags, as a share of its length.
pub const CABLE_SAG: f32 = 0.03;

/// A replica in its own frame. Its pose scales it down in the row, and up in a column.
pub const REPLICA: Vec3 = Vec3::new(1.29, 0.35, 0.56);
/// The height of the crown or flag on a replica.
pub const CROWN: f32 = 0.27;

/// The terminal that stands for the login host.
pub const TERMINAL: Vec3 = Vec3::new(0.44, 0.4, 0.36);
/// The scheduler's signal light.
pub const SIGNAL: Vec3 = Vec3::new(0.2, 0.43, 0.2);
