//! The resources and messages that several layers share. They know nothing of the layers that use them.

pub(crate) mod display;
pub(crate) mod extras;
pub(crate) mod link;
pub(crate) mod messages;
pub(crate) mod modes;
pub(crate) mod page;
pub(crate) mod redraw;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((messages::plugin, modes::plugin));
}
