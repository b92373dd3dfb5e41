//! Turns keys, clicks and gestures into intents, and hands each intent to its owner.

mod camera;
mod clicks;
pub(crate) mod intents;
pub(crate) mod keys;
pub(crate) mod pointer;
pub(crate) mod reactions;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        intents::plugin,
        reactions::plugin,
        camera::plugin,
        pointer::plugin,
        clicks::plugin,
        keys::plugin,
    ));
}
