//! The page around the canvas: what it may ask and hand over, and what it is told.

pub(crate) mod exports;
pub(crate) mod guest;
mod live_region;
mod preferences;
mod report;

use bevy::prelude::*;

pub(crate) use exports::StateExtras;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((
        exports::plugin,
        guest::plugin,
        live_region::plugin,
        preferences::plugin,
        report::plugin,
    ));
}
