//! The camera. It frames the scene by itself, until an app moves the [`Orbit`] or sends a [`LookAt`].

mod orbit;
mod steering;

use bevy::prelude::*;
use switchyard_actions::camera::Camera;

pub use self::orbit::Orbit;
pub use self::steering::{free_rect, plugin};
use crate::layout::projection;

/// The camera's projection for this frame.
#[derive(Resource, Deref, Clone, Copy, PartialEq)]
pub struct Projection(pub(crate) projection::Projection);

/// The part of the canvas that no panel covers, in logical pixels; the panels set it. Without panels it is the
/// whole canvas.
#[derive(Resource, Default, Clone, Copy, PartialEq)]
pub struct FreeRect(pub Option<Rect>);

/// The systems that move the camera and update [`Projection`].
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Aiming;

/// Asks the camera to go somewhere.
#[derive(Message, Clone, Copy, Debug, PartialEq)]
pub enum LookAt {
    /// What the caption is about, which is usually the whole cluster.
    Home,
    Thing(switchyard_actions::thing::Thing),
    /// A pod of the data hall, counted from 0.
    Pod(u32),
    /// Jump to the camera position from a link.
    Linked(Camera),
}
