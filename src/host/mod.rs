//! The interface between the app and the HTML page around the canvas, its scripts and its host.

pub(crate) mod embed;
pub(crate) mod exports;
#[cfg(target_arch = "wasm32")]
mod files;
mod host_colors;
mod idle;
mod live_region;
mod preferences;
mod report;
mod requests;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        idle::plugin,
        exports::plugin,
        embed::plugin,
        host_colors::plugin,
        live_region::plugin,
        preferences::plugin,
        report::plugin,
        requests::plugin,
    ));
}
