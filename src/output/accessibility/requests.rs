//! What is done to the mirror of the painted controls becomes input for egui.

use std::cell::RefCell;

use egui::accesskit::{Action, ActionData, ActionRequest, NodeId, TreeId};
use egui::{Event, Key, Modifiers};

use crate::platform::frames::request_frames;

thread_local! {
    static EVENTS: RefCell<Vec<Event>> = const { RefCell::new(Vec::new()) };
}

/// Performs an action on a control, for `web/shell/controls.mjs`. Every call refreshes the controls on the next frame.
#[cfg_attr(target_arch = "wasm32", wasm_bindgen::prelude::wasm_bindgen)]
#[allow(unreachable_pub, reason = "exported to JavaScript")]
pub fn switchyard_control(action: &str, id: &str, value: &str) {
    request_frames();
    let target_node = NodeId(id.parse().unwrap_or(0));
    let request = |action, data| {
        Event::AccessKitActionRequest(ActionRequest { action, target_tree: TreeId::ROOT, target_node, data })
    };
    let number = value.parse().ok().filter(|number: &f64| number.is_finite());
    EVENTS.with_borrow_mut(|events| match action {
        "click" => events.push(request(Action::Click, None)),
        "focus" => events.push(request(Action::Focus, None)),
        "blur" => events.push(request(Action::Blur, None)),
        "number" => events.push(request(Action::SetValue, number.map(ActionData::NumericValue))),
        // egui's text fields don't support setting a value, so select all and retype.
        "text" => {
            events.push(request(Action::Focus, None));
            events.extend(stroke(Key::A, Modifiers::COMMAND));
            events.extend(stroke(Key::Backspace, Modifiers::NONE));
            events.push(Event::Text(value.to_owned()));
        }
        "text_after_caret" => {
            events.push(Event::Text(value.to_owned()));
            for _ in value.chars() {
                events.extend(stroke(Key::ArrowLeft, Modifiers::NONE));
            }
        }
        _ => events.push(request(Action::ScrollIntoView, None)),
    });
}

fn stroke(key: Key, modifiers: Modifiers) -> [Event; 2] {
    [true, false].map(|pressed| Event::Key { key, physical_key: None, pressed, repeat: false, modifiers })
}

/// Inserts queued requests ahead of this frame's input, so that text arrives before the Enter that submits it.
pub(super) fn deliver(ctx: &egui::Context, input: &mut Vec<Event>) {
    for (place, event) in EVENTS.take().into_iter().enumerate() {
        // egui does not know this action.
        if matches!(event, Event::AccessKitActionRequest(ActionRequest { action: Action::Blur, .. })) {
            ctx.memory_mut(egui::Memory::stop_text_input);
        }
        input.insert(place, event);
    }
}
