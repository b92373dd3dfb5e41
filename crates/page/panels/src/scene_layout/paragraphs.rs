//! The text below a scene's leading number. A paragraph that doesn't fit is left out.

use egui::{FontId, Rect, Ui};
use switchyard_view::scenes::Lead;

use crate::control::text_size;
use crate::html::{Cells, Element, group, text};
use crate::widgets::medium_font;

pub(super) struct Paragraphs<'a> {
    ui: &'a Ui,
    top: f32,
    /// The room below the paragraphs so far.
    pub rest: Rect,
    elements: Vec<Element>,
}

impl<'a> Paragraphs<'a> {
    pub(super) const fn new(ui: &'a Ui, room: Rect) -> Self {
        Paragraphs { ui, top: room.min.y, rest: room, elements: Vec::new() }
    }

    /// Adds a paragraph with `gap` above it, and returns whether it fits.
    pub(super) fn add(&mut self, paragraph: Element, font: FontId, gap: f32) -> bool {
        let size = font.size;
        let height = gap + text_size(self.ui.ctx(), &paragraph.text, font, self.rest.width()).y;
        let fits = !paragraph.text.is_empty() && height <= self.rest.height();
        if fits {
            self.rest.min.y += height + 2.0;
            self.elements.push(paragraph.length("--size", size).length("--gap", gap));
        }
        fits
    }

    /// Adds the prediction, and then the explanation of the number. Clicking a prediction takes its advice.
    pub(super) fn add_advice(&mut self, lead: &Lead, size: f32, is_interactive: bool) {
        if let Some(prediction) = &lead.prediction {
            let advice = if is_interactive {
                text("button.predicts", &prediction.text)
                    .sends_explained(&prediction.intent, "Make this change")
            } else {
                text("p.predicts", &prediction.text)
            };
            if self.add(advice, medium_font(size), 0.0) {
                self.add(text("p.muted", &prediction.drawback), FontId::proportional(14.0), 0.0);
            }
        }
        let gap = if self.elements.is_empty() { 0.0 } else { 6.0 };
        self.add(text("p", &lead.explanation), FontId::proportional(size), gap);
    }

    /// The cell reaches down to `bottom`, and scrolls if a translation needs more.
    pub(super) fn place(self, cells: &mut Cells<'_>, bottom: f32) {
        if !self.elements.is_empty() {
            let place = Rect::from_x_y_ranges(self.rest.x_range(), self.top..=bottom);
            cells.add(place, group("div.paragraphs", self.elements).set("data-key", "paragraphs"));
        }
    }
}
