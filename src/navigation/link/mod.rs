//! Opens links, tracks the link to the current view and keeps the address bar in sync.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

mod address;
mod current;
mod history;
mod open;
mod pending;

use std::cell::RefCell;

use bevy::prelude::*;
pub(crate) use current::{fragment, is_private, share_plan, share_round};
pub(crate) use open::Opener;

use crate::app::{AppSystems, BeforeSimulate};
use crate::navigation::modes::LinkState;
use crate::platform::idle::request_frames;

thread_local! {
    /// The link that a script has asked for since the last frame.
    static INBOX: RefCell<Option<open::Request>> = const { RefCell::new(None) };
}

/// Opens Share or export for what is shown, at this tab.
#[derive(Message, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Share {
    Link,
    Embed,
}

pub(crate) fn plugin(app: &mut App) {
    app.add_message::<Share>();
    app.add_systems(PreUpdate, receive);
    let opening = (open::begin, open::work.run_if(in_state(LinkState::Opening))).chain();
    app.add_systems(OnExit(LinkState::Opening), open::finish);
    app.add_systems(Update, opening.in_set(BeforeSimulate::OpenLink));
    app.add_systems(
        Update,
        (history::follow, history::follow_levels, current::follow).chain().in_set(AppSystems::Publish),
    );
}

fn receive(mut opener: NonSendMut<Opener>) {
    if let Some(request) = INBOX.take() {
        opener.start(request);
    }
}

/// The fragment that restores the current view, without `#`. Empty if the run can't be encoded in a link.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_link() -> String {
    fragment()
}

/// Starts opening a link. Returns an error message if it is invalid.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_open_link(fragment: &str) -> Option<String> {
    request_frames();
    open::Request::read(fragment, open::Source::App)
        .map(|request| INBOX.set(Some(request)))
        .err()
        .map(|refusal| refusal.message)
}

/// The same for a link that is already in the address bar; for `web/shell/history.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_navigate(fragment: &str, is_same_run: bool) -> Option<String> {
    request_frames();
    let source = if is_same_run { open::Source::SameRun } else { open::Source::History };
    open::Request::read(fragment, source)
        .map(|request| INBOX.set(Some(request)))
        .err()
        .map(|refusal| refusal.message)
}
