//! Elements at places that a panel has chosen, such as the buttons of a bar or the numbers around a painted chart.

use egui::{Align, Color32, FontFamily, FontId, Rect, Ui};
use switchyard_controls::intent::Intent;
use switchyard_model::SharedSort;

use super::{Element, Menu, group, show, text};
use crate::control::Control;
use crate::fonts::STRONG;

/// The elements of one block. Their places don't depend on their words, so nothing moves when those change.
pub(crate) struct Cells<'a> {
    /// The area behind the cells, for measuring text and painting charts.
    pub ui: &'a Ui,
    placed: Vec<(Rect, Element)>,
}

impl<'a> Cells<'a> {
    pub(crate) const fn new(ui: &'a Ui) -> Self {
        Cells { ui, placed: Vec::new() }
    }

    pub(crate) fn add(&mut self, rect: Rect, element: Element) {
        self.placed.push((rect, element));
    }

    /// Adds a label of a painted chart, which has its own description for screen readers.
    pub(crate) fn label(&mut self, rect: Rect, label: Element) {
        self.add(rect, as_label(label, &self.placed));
    }

    /// Adds one line of secondary text, which ends in an ellipsis if it is too long.
    pub(crate) fn note(&mut self, rect: Rect, align: Align, words: &str) {
        self.add(rect, text("p.one-line", words).aligned(align));
    }

    /// Adds a button that sends `intent`. `about` is its tooltip, and may be empty.
    pub(crate) fn button(&mut self, rect: Rect, control: Control<'_>, intent: &Intent, about: &str) {
        self.add(rect, control.shrunk(self.ui, rect.width()).html().sends_explained(intent, about).repeats());
    }

    /// Adds a button that opens a menu. `about` is its tooltip, and may be empty.
    pub(crate) fn menu_button(&mut self, rect: Rect, control: Control<'_>, about: &str, menu: Menu<'_>) {
        let button = control.shrunk(self.ui, rect.width()).html();
        let button = button.set_some("title", Some(about).filter(|about| !about.is_empty()));
        self.add(rect, menu.opened_by(self.ui.ctx(), button, rect));
    }

    /// Shows the cells in reading order, as the block with this name.
    pub(crate) fn show(mut self, name: &'static str) {
        if self.placed.is_empty() {
            return;
        }
        self.placed.shared_sort_by_key(|(rect, _)| (rect.top() as i32, rect.left() as i32));
        let block = self.ui.clip_rect();
        show(self.ui, name, block, within(block, self.placed));
    }
}

/// The content of a block that has these cells.
pub(super) fn within(block: Rect, placed: Vec<(Rect, Element)>) -> Element {
    let cells = placed.into_iter().map(|(rect, element)| {
        let (corner, size) = (rect.min.round() - block.min.round(), rect.max.round() - rect.min.round());
        element
            .length("--left", corner.x)
            .length("--top", corner.y)
            .length("--width", size.x)
            .length("--height", size.y)
    });
    group("div.cells", cells)
}

/// Hides a label from screen readers, and keys it by its letters. It then stays translated while its numbers change, and
/// while other labels come and go.
pub(super) fn as_label(label: Element, earlier: &[(Rect, Element)]) -> Element {
    fn letters(element: &Element) -> String {
        let own = element.text.chars().filter(|letter| letter.is_alphabetic()).collect();
        element.children.iter().fold(own, |all: String, child| all + &letters(child))
    }
    let stem = letters(&label) + "#";
    let is_namesake = |other: &Element| {
        other.attributes.iter().any(|(name, key)| *name == "data-key" && key.starts_with(&stem))
    };
    let key = format!("{stem}{}", earlier.iter().filter(|(_, other)| is_namesake(other)).count());
    label.set("data-key", key).set("aria-hidden", true)
}

/// One line of text over a picture. A longer translation gets smaller, and then grows away from `anchor`.
pub(crate) fn picture_text(words: &str, font: &FontId, ink: Color32, anchor: Align) -> Element {
    let weight = match &font.family {
        FontFamily::Name(name) if **name == *STRONG => 600,
        FontFamily::Name(_) => 500,
        _ => 400,
    };
    let label = text("span.picture-text", words).set("--weight", weight).set("--color", ink.to_hex());
    label.set("--size", format!("{}px", font.size)).aligned(anchor)
}

impl Element {
    pub(crate) fn aligned(self, align: Align) -> Self {
        let side = match align {
            Align::Min => "left",
            Align::Center => "center",
            Align::Max => "right",
        };
        self.set("--align", side)
    }
}
