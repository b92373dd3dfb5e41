//! The app's surroundings: the browser, its clock and its workers.

pub(crate) mod browser;
#[cfg_attr(test, path = "../tests/clock.rs")]
pub(crate) mod clock;
pub(crate) mod frames;
#[cfg_attr(not(target_arch = "wasm32"), path = "../tests/gui.rs")]
pub(crate) mod gui;
pub(crate) mod runtime;
pub(crate) mod worker;

use bevy::prelude::*;

pub(crate) fn plugin(app: &mut App) {
    app.add_plugins((runtime::plugin, gui::plugin));
}
