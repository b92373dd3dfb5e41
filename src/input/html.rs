//! Receives what the HTML controls send, and the rooms that the browser's layout has left for the painted parts.

use std::cell::RefCell;

use bevy::prelude::*;
use switchyard_controls::intent::Intent;
use switchyard_panels::html::{receive_value, set_rooms};

use crate::app::InputSource;
use crate::output::accessibility::Mirrored;
use crate::platform::frames::request_frames;
use crate::platform::gui::EguiContext;
use crate::state::messages::IntentMessage;
use crate::state::redraw::RedrawState;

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
        if matches!(report, Report::Rooms(_)) {
            redraw.is_rearranged = true;
        } else {
            redraw.touch(&time);
        }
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

pub(super) fn plugin(app: &mut App) {
    app.add_systems(Update, receive.in_set(InputSource::Panels).after(crate::output::panels::send_intents));
}
