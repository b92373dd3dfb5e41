//! Blocks that cover the whole page: dialogs and menus. Escape clicks their element with `data-closes`.

use egui::{Area, Context, Id, Order, Pos2};
use switchyard_controls::intent::Intent;

use super::{Block, Element, group, text};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Modality {
    None,
    /// It replaces the page, but notices and menus still appear above it.
    Page,
    /// It is a modal `<dialog>`.
    Dialog,
}

/// The empty area puts the block in order among egui's layers, so that a modal one blocks the painted controls below it.
pub(crate) fn show_overlay(
    ctx: &Context,
    name: &'static str,
    title: &str,
    modality: Modality,
    content: Element,
) {
    let area = Area::new(Id::new(name)).order(Order::Foreground).fixed_pos(Pos2::ZERO).interactable(false);
    area.show(ctx, |ui| {
        if modality != Modality::None {
            ui.memory_mut(|memory| memory.set_modal_layer(ui.layer_id()));
        }
        let mut block = Block::new(ui, name, Id::new(title), content);
        let region = &mut block.region;
        (region.role, region.name, region.rect) = ("dialog", title.to_owned(), ctx.content_rect());
        region.attributes.push(("data-top-layer", (modality == Modality::Dialog).to_string()));
        block.add(ctx);
    });
}

pub(crate) struct Dialog<'a> {
    /// The name of the dialog's HTML block, by which `web/dialogs.css` finds it.
    pub name: &'static str,
    pub title: &'a str,
    pub subtitle: &'a str,
    pub close: Intent,
    /// Whether a click outside it closes it.
    pub has_light_dismiss: bool,
}

impl<'a> Dialog<'a> {
    pub(crate) const fn new(name: &'static str, title: &'a str, close: Intent) -> Self {
        Dialog { name, title, subtitle: "", close, has_light_dismiss: true }
    }

    pub(crate) fn show(self, ctx: &Context, parts: Vec<Element>) {
        let close = text("button.close", "").sends(&self.close).set("data-closes", "");
        let close = close.set("aria-label", "Close").set("title", "Close (Esc)");
        let heading = group("div.top", [text("h2", self.title), text("span.muted", self.subtitle), close]);
        let backdrop = text("div.backdrop", "");
        let backdrop = if self.has_light_dismiss { backdrop.sends(&self.close) } else { backdrop };
        let content = group("div.overlay.modal", [backdrop, group("div.dialog", [heading]).with(parts)]);
        show_overlay(ctx, self.name, self.title, Modality::Dialog, content);
    }
}
