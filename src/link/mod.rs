//! Links in the page: opens them, keeps the link of what is shown, and has the address follow it.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

mod address;
mod current;
mod open;
mod pending;

use std::cell::RefCell;

use bevy::prelude::*;

pub(crate) use current::{fragment, is_private, share_plan};
pub(crate) use open::Opener;

use crate::app::AppSystems;
use crate::browser::Browser;

thread_local! {
    /// The link that a script has asked for since the last frame.
    static INBOX: RefCell<Option<open::Request>> = const { RefCell::new(None) };
}

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(PreUpdate, receive);
    app.add_systems(Update, open::work.after(AppSystems::Decide).before(AppSystems::Simulate));
    app.add_systems(Update, current::follow.in_set(AppSystems::Publish));
}

fn receive(mut opener: NonSendMut<Opener>) {
    if let Some(request) = INBOX.take() {
        opener.start(request);
    }
}

/// Where "Start again" leads in a figure: the link that its author gave, unless the visitor's own file runs.
pub(crate) fn figure_start(browser: &Browser) -> Option<String> {
    browser.figure_start().filter(|_| !is_private())
}

/// The fragment that restores what is shown, without `#`; empty if the run fits into no link.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_link() -> String {
    fragment()
}

/// Begins to open a link. Returns what is wrong with it, or nothing.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_open_link(fragment: &str) -> Option<String> {
    open::Request::read(fragment).map(|request| INBOX.set(Some(request))).err()
}
