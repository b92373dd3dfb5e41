//! The app's surroundings: the browser, its clock and workers, the host page, and the decision to run or draw a frame.

pub(crate) mod browser;
#[cfg_attr(test, path = "../tests/clock.rs")]
pub(crate) mod clock;
#[cfg_attr(not(target_arch = "wasm32"), path = "../tests/gui.rs")]
pub(crate) mod gui;
mod host;
pub(crate) mod idle;
pub(crate) mod redraw;
mod runtime;
pub(crate) mod web;
pub(crate) mod worker;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((runtime::plugin, idle::plugin, gui::plugin, web::plugin, redraw::plugin, host::plugin));
}
