//! Hands the page's text to the browser: blocks of HTML, and painted text that needs a system font.
//! Receives what the controls in those blocks send.
//!
//! `web/shell/regions.mjs` puts those blocks in reading order, along with an invisible mirror of the painted controls.
//! The browser moves the focus through both, and `web/shell/focus.mjs` tells egui when a painted control has it. The
//! browser also draws painted text that our fonts don't cover (`crates/page/panels/src/system_text.rs`).

use std::cell::RefCell;

use bevy::prelude::*;
use bevy_window::Window;
use serde_json::json;
use switchyard_controls::intent::Intent;
use switchyard_panels::html::{PageHtml, receive_value, set_rooms, take_html};
use switchyard_panels::system_text::SystemText;

use crate::app::InputSource;
use crate::input::intents::IntentMessage;
use crate::output::accessibility::{Mirrored, Mirroring, to_json};
use crate::platform::browser::{Browser, Command};
use crate::platform::gui::{EguiContext, EguiPostUpdateSet};
use crate::platform::idle::request_frames;
use crate::platform::redraw::RedrawState;

enum Report {
    Intents(Vec<Intent>),
    Value { name: String, text: String },
    Rooms(Vec<(String, [f32; 4])>),
}

thread_local! {
    static REPORTS: RefCell<Vec<Report>> = const { RefCell::new(Vec::new()) };
}

/// Takes a control's `intents`, a named `value` or the layout's `rooms` from `web/shell/text/`, and returns whether it is valid.
/// Unlike a script's intents, these don't wait for files to be read.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_html(kind: &str, name: &str, value: &str) -> bool {
    request_frames();
    let report = match kind {
        "intents" => serde_json::from_str(value).ok().map(Report::Intents),
        "value" => Some(Report::Value { name: name.to_owned(), text: value.to_owned() }),
        "rooms" => serde_json::from_str(value).ok().map(Report::Rooms),
        _ => None,
    };
    let is_valid = report.is_some();
    REPORTS.with_borrow_mut(|reports| reports.extend(report));
    is_valid
}

fn receive(
    mut context: Single<&mut EguiContext>,
    (mut mirrored, mut redraw, time): (ResMut<Mirrored>, ResMut<RedrawState>, Res<Time<Real>>),
    mut out: MessageWriter<IntentMessage>,
) {
    for report in REPORTS.take() {
        mirrored.refresh();
        redraw.touch(&time);
        match report {
            Report::Intents(intents) => drop(out.write_batch(intents.into_iter().map(IntentMessage))),
            Report::Value { name, text } => receive_value(context.get_mut(), name, text),
            Report::Rooms(rooms) => {
                let rect = |[left, top, right, bottom]: [f32; 4]| {
                    egui::Rect::from_x_y_ranges(left..=right, top..=bottom)
                };
                set_rooms(
                    context.get_mut(),
                    rooms.into_iter().map(|(name, edges)| (name, rect(edges))).collect(),
                );
            }
        }
    }
}

pub(crate) fn plugin(app: &mut App) {
    app.add_systems(
        Update,
        (use_system_fonts, receive.in_set(InputSource::Panels).after(crate::output::panels::send_intents)),
    );
    app.add_systems(PostUpdate, publish.in_set(EguiPostUpdateSet::PostProcessOutput).before(Mirroring));
}

fn use_system_fonts(mut context: Single<&mut EguiContext, Added<EguiContext>>, browser: Res<Browser>) {
    let browser = browser.clone();
    context.get_mut().add_plugin(SystemText::new(Box::new(move |image| browser.rasterize(image))));
}

/// Sends only the blocks that have changed.
fn publish(
    mut context: Single<&mut EguiContext>,
    window: Single<&Window>,
    browser: Res<Browser>,
    mut mirrored: ResMut<Mirrored>,
    (mut shown, mut shown_scale): (Local<PageHtml>, Local<u32>),
) {
    let page = take_html(context.get_mut());
    let scale = window.scale_factor() / window.resolution.base_scale_factor();
    let is_rescaled = std::mem::replace(&mut *shown_scale, scale.to_bits()) != scale.to_bits();
    if page == *shown && !is_rescaled {
        return;
    }
    let names: Vec<_> = page.blocks.iter().map(|block| block.name).collect();
    if !names.iter().eq(shown.blocks.iter().map(|block| &block.name)) {
        mirrored.refresh();
    }
    let changed = page.blocks.iter().filter(|block| !shown.blocks.contains(block)).map(|block| {
        json!({
            "name": block.name,
            "key": block.key.to_string(),
            "content": block.content,
            "region": to_json(std::slice::from_ref(&block.region))[0],
        })
    });
    let update = json!({ "scale": scale, "arrangement": page.arrangement, "names": names, "changed": Vec::from_iter(changed) });
    browser.run(Command::ShowText(&update.to_string()));
    *shown = page;
}
