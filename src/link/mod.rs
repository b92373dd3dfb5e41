//! Links in the page: opens them, keeps the link of what is shown, and has the address follow it.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

mod address;
mod current;
mod open;
mod shell;

use bevy::prelude::*;
use wasm_bindgen::prelude::*;

pub(crate) use current::{fragment, is_private};
pub(crate) use open::{cancel, holds_first_picture, is_opening, open, open_first, take_failure};
pub(crate) use shell::{has_manual, open_manual};

use crate::app::AppSystems;

pub(crate) fn plugin(app: &mut App) {
    app.init_non_send::<open::Opener>();
    app.add_systems(Update, open::work.after(AppSystems::Decide).before(AppSystems::Simulate));
    app.add_systems(Update, current::follow.in_set(AppSystems::Publish));
}

/// Where "Start again" leads in a figure: the link that its author gave, unless the visitor's own file runs.
pub(crate) fn figure_start() -> Option<String> {
    shell::figure_start().filter(|_| !is_private())
}

/// The fragment that restores what is shown, without `#`; empty if the run fits into no link.
#[wasm_bindgen]
pub fn switchyard_link() -> String {
    fragment()
}

/// Begins to open a link. Returns what is wrong with it, or nothing.
#[wasm_bindgen]
pub fn switchyard_open_link(fragment: &str) -> Option<String> {
    open(fragment).err()
}
