//! Turns keys, clicks and gestures into intents, and routes each intent to its handler.

mod camera;
pub(crate) mod intents;
pub(crate) mod keys;
pub(crate) mod pointer;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((intents::plugin, camera::plugin, pointer::plugin, keys::plugin));
}
