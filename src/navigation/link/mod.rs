//! Opens links, tracks the link to the current view and keeps the address bar in sync.
#![expect(unreachable_pub, reason = "wasm-bindgen exports public functions only")]

mod current;
mod open;
mod pending;

use std::cell::RefCell;

use bevy::prelude::*;
use switchyard_controls::location::Navigate;

use super::history::{self, Revisit};
use crate::app::{AppSystems, BeforeSimulate};
use crate::platform::browser::{Browser, Command};
use crate::platform::frames::request_frames;
use crate::state::link::{Opener, Request, address, fragment};
use crate::state::modes::LinkState;
use crate::state::page::{Navigator, Page};

thread_local! {
    /// The link that a script or the browser has asked for since the last frame, and its history entry if that is known.
    static INBOX: RefCell<Option<(Request, Option<usize>)>> = const { RefCell::new(None) };
}

/// The system that updates the current link.
#[derive(SystemSet, Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Updating;

/// Opens Share or export for what is shown, at this tab.
#[derive(Message, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Share {
    Link,
    Embed,
}

pub(crate) fn plugin(app: &mut App) {
    let browser = app.world().resource::<Browser>().clone();
    app.insert_non_send(Opener::at_start(&browser, history::reload::restore(&browser)));
    app.add_message::<Share>().init_non_send::<open::Progress>();
    app.add_systems(PreUpdate, receive);
    let opening = (open::begin, open::work.run_if(in_state(LinkState::Opening))).chain();
    app.add_systems(OnExit(LinkState::Opening), open::finish);
    app.add_systems(Update, opening.in_set(BeforeSimulate::OpenLink));
    app.add_systems(Update, current::update.in_set(Updating).in_set(AppSystems::Publish));
}

fn receive(
    mut opener: NonSendMut<Opener>,
    (page, browser): (Res<Page>, Res<Browser>),
    mut commands: Commands,
) {
    let Some((request, entry)) = INBOX.take() else { return };
    let Some(entry) = entry else { return opener.start(request) };
    let revisit = history::revisit(entry, request, &page);
    if let Revisit::Open(request) = revisit {
        return opener.start(*request);
    }
    browser.run(Command::SetEntry(entry));
    if opener.is_opening() {
        // The visitor has changed their mind while another entry was loading.
        return opener.cancel();
    }
    address::refresh(&browser);
    match revisit {
        Revisit::CloseDialog { is_apps: true } => {
            commands.navigate(Navigate::Swap(Box::new(page.without_dialogs())));
        }
        Revisit::Skip { is_back } => browser.run(Command::SkipEntry { is_back }),
        _ => {}
    }
}

fn request(fragment: &str, has_entry: bool, entry: Option<usize>) -> Option<String> {
    request_frames();
    let queue = |mut request: Request| {
        request.arrival.has_entry = has_entry;
        INBOX.set(Some((request, entry)));
    };
    Request::read(fragment).map(queue).err().map(|refusal| refusal.message)
}

/// The fragment that restores the current view, without `#`. Empty if the run can't be encoded in a link.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_link() -> String {
    fragment()
}

/// Starts opening a link. Returns an error message if it is invalid.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_open_link(fragment: &str) -> Option<String> {
    request(fragment, false, None)
}

/// The same for a link that is already in the address bar; for `web/shell/history.mjs`.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_navigate(fragment: &str) -> Option<String> {
    request(fragment, true, None)
}

/// A dialog of the shell has opened or closed, which the history has to record.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_dialogs_changed() {
    request_frames();
}

/// Like [`switchyard_navigate`], after Back or Forward, to an entry that the history knows.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
pub fn switchyard_revisit(fragment: &str, entry: usize) -> Option<String> {
    request(fragment, true, Some(entry))
}
