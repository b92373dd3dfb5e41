//! Blocks that cover the whole page: dialogs and menus. Escape clicks their element with `data-closes`.

use egui::{Area, Context, Id, Order, Pos2};
use switchyard_controls::intent::Intent;

use super::{Block, Element, group, text};

/// The empty area puts the block in order among egui's layers, so that a modal one blocks the painted controls below it.
pub(crate) fn show_overlay(ctx: &Context, name: &'static str, title: &str, is_modal: bool, content: Element) {
    let area = Area::new(Id::new(name)).order(Order::Foreground).fixed_pos(Pos2::ZERO).interactable(false);
    area.show(ctx, |ui| {
        if is_modal {
            ui.memory_mut(|memory| memory.set_modal_layer(ui.layer_id()));
        }
        let mut block = Block::new(ui, name, Id::new(title), ctx.content_rect(), content);
        (block.region.role, block.region.name, block.region.rect) = ("dialog", title.to_owned(), block.rect);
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
        show_overlay(ctx, self.name, self.title, true, content);
    }
}

/// A menu whose upper left corner is at `at`, if it fits there. Clicking `backdrop` must close it.
pub(crate) fn popup(at: Pos2, backdrop: Element, items: Vec<Element>) -> Element {
    group("div.overlay", [backdrop.set("data-closes", ""), group("div.popup.scroller", items)])
        .set("--x", format!("{}px", at.x.round()))
        .set("--y", format!("{}px", at.y.round()))
}
