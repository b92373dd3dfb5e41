//! Turns keys, clicks and gestures into intents, and hands each intent to its owner.

mod camera;
mod clicks;
pub(crate) mod html;
mod intents;
pub(crate) mod keys;
pub(crate) mod pointer;
mod reactions;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        intents::plugin,
        camera::plugin,
        pointer::plugin,
        clicks::plugin,
        keys::plugin,
        html::plugin,
    ));
}
