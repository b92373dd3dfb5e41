//! What a figure says outside a lab: one sentence, and the two main acts.

use egui::{Align, Layout, RichText, TextStyle, Ui, WidgetText, vec2};
use switchyard_view::card::CardView;
use switchyard_view::embed::sentence;
use switchyard_view::intent::Intent;

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::widgets::{gold_button, intent_button};

/// Room for the acts beside the sentence.
const ACTS: f32 = 268.0;
/// Height of two lines.
const ROW: f32 = 38.0;

pub(super) fn sentence_ui(ui: &mut Ui, card: &CardView, is_narrow: bool, out: &mut Outbox) {
    let text = RichText::new(sentence(card)).size(14.0);
    if is_narrow || card.summary.is_some() {
        ui.label(text);
        ui.horizontal_wrapped(|ui| acts(ui, card, out));
        return;
    }
    ui.horizontal_top(|ui| {
        let width = ui.available_width() - ACTS;
        ui.vertical(|ui| {
            ui.set_width(width);
            let text = WidgetText::from(text).into_galley(ui, None, width, TextStyle::Body);
            ui.add_space(((ROW - text.size().y) / 2.0).max(0.0).round());
            ui.label(text);
        });
        let size = vec2(ui.available_width(), ROW);
        ui.allocate_ui_with_layout(size, Layout::right_to_left(Align::Center), |ui| acts(ui, card, out));
    });
}

fn acts(ui: &mut Ui, card: &CardView, out: &mut Outbox) {
    if let Some(summary) = &card.summary {
        let [first, second] = summary.next.clone();
        gold_button(ui, first.0, first.1, out);
        intent_button(ui, second.0, second.1, out);
        return;
    }
    // What mends takes the place of what breaks.
    match card.down.first() {
        _ if card.cut.is_some() => intent_button(ui, "Heal the network", Intent::Heal, out),
        Some(down) => intent_button(ui, &format!("Restart {}", down.name), down.mend.clone(), out),
        None if card.asks() => gold_button(ui, "Kill the leader", Intent::KillLeader, out),
        None => intent_button(ui, "Kill the leader", Intent::KillLeader, out),
    };
    intent_button(ui, &card.backfill.act, card.backfill.intent.clone(), out).explained(&card.backfill.words);
}
