//! The features that have their own state, workers or dialogs. Each takes part in several stages of a frame.

pub(crate) mod baseline;
mod classroom;
pub(crate) mod cluster_builder;
pub(crate) mod compare;
pub(crate) mod export;
pub(crate) mod files;
pub(crate) mod forecast;
pub(crate) mod hero;
pub(crate) mod labs;
pub(crate) mod present;
mod replay_check;
pub(crate) mod script;
pub(crate) mod script_replay;
pub(crate) mod split;
pub(crate) mod terminal;

use bevy::prelude::*;

/// An intent for the feature that `T` belongs to.
#[derive(Message)]
pub(crate) struct Routed<T>(pub(crate) T);

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((baseline::plugin, compare::plugin, forecast::plugin, labs::plugin, export::plugin));
    app.add_plugins((cluster_builder::plugin, present::plugin, classroom::plugin, replay_check::plugin));
    app.add_plugins((script::plugin, files::plugin, terminal::plugin, hero::plugin, split::plugin));
}
