//! The cards about an open node or a selected job. `web/cards.css` lays them out.

mod node;
mod step;
mod strip;

use egui::Context;
use switchyard_actions::coloring::Palette;
use switchyard_view::cards::Cards;

use crate::html::{self, Region, Slot, group};
use crate::ui_colors::UiColors;

/// Below the scene, there is no room for the node's card.
pub(crate) fn cards_ui(ctx: &Context, cards: &Cards, palette: Palette, slot: Slot) {
    let colors = UiColors::of_context(ctx);
    let color = |number: u8| colors.job(palette, number);
    if let Some(card) = &cards.strip {
        Region::Card.show(ctx, "progress strip", Slot::Below, |ui| {
            html::show(ui, "progress strip", strip::card(ui, card, color(card.color)));
        });
    }
    let node =
        cards.node.as_ref().filter(|_| slot != Slot::Below).map(|card| node::card(card, colors, &color));
    let step = cards.step.as_ref().map(|card| step::card(card, color(card.color)));
    if node.is_some() || step.is_some() {
        Region::Clear.show(ctx, "cards", slot, |ui| {
            html::show(ui, "cards", group("div.scene-cards", node).with(step));
        });
    }
}
