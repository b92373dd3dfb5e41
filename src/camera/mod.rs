//! The camera and its controls.

mod controls;
mod orbit;
pub(crate) mod pointer;
mod steering;

use bevy::prelude::*;
use switchyard_view::layout::sight;

pub(crate) use orbit::Orbit;

/// The camera's projection for this frame.
#[derive(Resource, Deref, Clone, Copy, PartialEq)]
pub(crate) struct Sight(sight::Sight);

impl Sight {
    /// Where a place in the scene is on the page.
    pub(crate) fn on_page(&self, at: Vec3) -> Option<egui::Pos2> {
        self.point(at).map(|at| egui::pos2(at.x, at.y))
    }
}

/// The part of the canvas that no panel covers, in logical pixels; the panels set it. Without panels it is the
/// whole canvas.
#[derive(Resource, Default, Clone, Copy, PartialEq)]
pub(crate) struct FreeRect(pub Option<Rect>);

/// Whether the panels have captured the pointer or the keyboard.
#[derive(Resource, Default, Clone, Copy, PartialEq)]
pub(crate) struct InputCapture {
    /// The pointer is over a panel or dragging one of its widgets.
    pub pointer: bool,
    /// Keys go to a text field.
    pub keyboard: bool,
}

/// The systems that move the camera and update [`Sight`].
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Aiming;

/// Asks the camera to go somewhere.
#[derive(Message, Clone, Copy, Debug, PartialEq)]
pub(crate) enum LookAt {
    /// What the caption is about, which is usually the whole cluster.
    Home,
    Thing(switchyard_actions::thing::Thing),
    /// A pod of the data hall, counted from 0.
    Pod(u32),
    /// Jump to the camera position from a link.
    Linked(switchyard_link::Camera),
}

pub(crate) fn plugin(app: &mut App) {
    app.init_resource::<FreeRect>().init_resource::<InputCapture>().add_message::<LookAt>();
    app.add_plugins((controls::plugin, steering::plugin, pointer::plugin));
}
