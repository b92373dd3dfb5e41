//! The menu of in-flight Raft messages, and the fields of the chosen one.

use egui::{Align, Align2, Layout, Rect, RichText, Sense, Ui, vec2};
use switchyard_actions::message::{MessageRow, MessageView};
use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_view::raft::LogTable;

use crate::access::Accessible;
use crate::control::{Control, Look, paint_note, take_left};
use crate::inspector::field_ui;
use crate::outbox::Outbox;
use crate::painted_menu::{menu, menu_choice};
use crate::widgets::{intent_button, rule, strong};

/// Opening the menu pauses at the displayed time, because the messages would otherwise arrive at once.
pub(crate) fn messages_ui(ui: &Ui, mut row: Rect, view: &LogTable, out: &mut Outbox) {
    if view.recently_lost > 0 {
        paint_note(ui, row, Align2::RIGHT_CENTER, &format!("{} recently lost", view.recently_lost));
    }
    let label = format!("{} in flight", counted(view.messages.len() as u64, "message"));
    if view.messages.is_empty() {
        let text = paint_note(ui, row.shrink2(vec2(3.0, 0.0)), Align2::LEFT_CENTER, &label);
        ui.interact(text, ui.id().with("no messages"), Sense::hover()).reads(|| label);
        return;
    }
    let control = Control::new(&label, Look::Quiet).size(14.0).with_menu();
    let place = take_left(&mut row, control.width(ui)).translate(vec2(-9.0, 0.0));
    let button = control.show(ui, ui.id().with("messages"), place);
    if button.clicked() {
        out.extend([Intent::Pause, Intent::Seek { secs: view.secs }]);
    }
    menu(ui, &button, |ui| {
        let item = |row: &MessageRow| {
            let item = menu_choice(ui, &format!("{} to {}, {}", row.ends.0, row.ends.1, row.brief), false);
            out.extend(item.clicked().then_some(Intent::ReadMessage(Some(row.number))));
            item
        };
        view.messages.iter().map(item).collect()
    });
}

/// Shows a message's expected effect and its fields.
pub(crate) fn message_ui(ui: &mut Ui, message: &MessageView, out: &mut Outbox) {
    ui.horizontal(|ui| {
        ui.label(strong(message.title, 17.0)).heading();
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            intent_button(ui, "Done", Intent::ReadMessage(None), out);
        });
    });
    ui.label(RichText::new(&message.outlook).size(15.0));
    rule(ui);
    for (name, value) in &message.fields {
        field_ui(ui, name, &mut |ui| drop(ui.label(value)));
    }
}
