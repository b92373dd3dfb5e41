//! Tooltips for painted widgets. They are HTML, so that they can cover the rest of the page.

use egui::{Rect, Response, Tooltip, Vec2};

use crate::html::{group, place_over_scene, text};

pub(crate) trait HasTooltip: Sized {
    /// `words` is only called while the tooltip shows.
    fn lazy_tooltip(self, words: impl FnOnce() -> String) -> Self;

    fn tooltip(self, words: impl Into<String>) -> Self {
        self.lazy_tooltip(|| words.into())
    }
}

impl HasTooltip for Response {
    fn lazy_tooltip(self, words: impl FnOnce() -> String) -> Self {
        if let Some(pointer) = self.hover_pos()
            && Tooltip::should_show_tooltip(&self, false)
        {
            let anchor = group("div.tooltip", [text("p", words())]).set("aria-hidden", true);
            let is_above = pointer.y > self.ctx.content_rect().center().y;
            let anchor = anchor.set("data-key", "tooltip").set("data-above", is_above);
            place_over_scene(&self.ctx, Rect::from_min_size(pointer, Vec2::ZERO), anchor);
        }
        self
    }
}
