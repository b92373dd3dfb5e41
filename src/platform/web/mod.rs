//! The interface between the app and the HTML page around the canvas.

pub(crate) mod embed;
pub(crate) mod exports;
pub(crate) mod host_colors;
mod live_region;
mod preferences;
mod report;

use bevy::prelude::*;

pub(crate) use exports::StateExtras;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        exports::plugin,
        embed::plugin,
        host_colors::plugin,
        live_region::plugin,
        preferences::plugin,
        report::plugin,
    ));
}
