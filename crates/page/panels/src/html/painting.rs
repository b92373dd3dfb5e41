//! Pictures that egui paints in a room that the browser has laid out, with HTML labels and buttons at places in them.

use egui::{Align, Color32, FontFamily, FontId, Rect, Ui};
use switchyard_model::SharedSort;

use super::{Element, group, room, text};
use crate::fonts::STRONG;

/// The elements on a picture.
pub(crate) struct Painting<'a> {
    /// What the picture is painted with.
    pub ui: &'a Ui,
    placed: Vec<(Rect, Element)>,
}

/// The element that leaves room for a picture. `paint` is called once the browser has reported that room.
pub(crate) fn painting(ui: &Ui, name: &str, paint: impl FnOnce(&mut Painting<'_>, Rect)) -> Element {
    let (mut painting, rect) = (Painting { ui, placed: Vec::new() }, room(ui.ctx(), name));
    if let Some(rect) = rect {
        paint(&mut painting, rect);
    }
    // This is the reading order.
    painting.placed.shared_sort_by_key(|(rect, _)| (rect.top() as i32, rect.left() as i32));
    within(rect.unwrap_or(Rect::ZERO), painting.placed).reported_as(name).set("data-key", name)
}

impl Painting<'_> {
    pub(crate) fn add(&mut self, rect: Rect, element: Element) {
        self.placed.push((rect, element));
    }

    /// Adds a label of a chart, which has its own description for screen readers.
    pub(crate) fn label(&mut self, rect: Rect, label: Element) {
        self.add(rect, as_label(label, &self.placed));
    }
}

/// Puts each element at its place in a picture.
pub(super) fn within(picture: Rect, placed: Vec<(Rect, Element)>) -> Element {
    let elements = placed.into_iter().map(|(rect, element)| {
        let (corner, size) = (rect.min.round() - picture.min.round(), rect.max.round() - rect.min.round());
        element
            .length("--left", corner.x)
            .length("--top", corner.y)
            .length("--width", size.x)
            .length("--height", size.y)
    });
    group("div.painting", elements)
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

/// One line of text over a picture. A longer translation grows away from `anchor`.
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
