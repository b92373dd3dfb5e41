//! An HTML element as plain data. Tags and attribute names are constants, so a user's text can only ever be text.

use std::fmt::Display;

use serde::Serialize;
use switchyard_lessons::lab::{LabView, Language};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Element {
    /// The tag and its classes, as in `p.muted`.
    pub tag: &'static str,
    /// A name that starts with `--` sets a CSS variable. A DOM node is only reused for an element with the same `data-key`.
    pub attributes: Vec<(&'static str, String)>,
    /// An element has either text or children.
    pub text: String,
    pub children: Vec<Element>,
}

pub(crate) fn text(tag: &'static str, text: impl Into<String>) -> Element {
    Element { tag, attributes: Vec::new(), text: text.into(), children: Vec::new() }
}

pub(crate) fn group(tag: &'static str, children: impl IntoIterator<Item = Element>) -> Element {
    text(tag, "").with(children)
}

/// Words that only a screen reader gets.
pub(crate) fn unseen(words: impl Into<String>) -> Element {
    text("span.unseen", words)
}

/// One of the symbols in `assets/pictures.svg`.
pub(crate) fn picture(name: &str) -> Element {
    group("svg.picture", [text("use", "").set("href", format!("#picture-{name}"))]).set("aria-hidden", true)
}

/// A drawing of 14 by 14 pixels, in the color of the text.
pub(crate) fn icon(paths: impl IntoIterator<Item = Element>) -> Element {
    group("svg.icon", paths).set("viewBox", "0 0 14 14").set("aria-hidden", true)
}

pub(crate) fn path(data: &str) -> Element {
    text("path", "").set("d", data)
}

impl Element {
    pub(crate) fn with(mut self, children: impl IntoIterator<Item = Element>) -> Self {
        self.children.extend(children);
        self
    }

    pub(crate) fn set(mut self, name: &'static str, value: impl Display) -> Self {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Sets a CSS variable to a length in logical pixels.
    pub(crate) fn length(self, name: &'static str, length: f32) -> Self {
        self.set(name, format!("{}px", length.round() as i32))
    }

    /// Marks this as text of a lab that may have stated its language.
    pub(crate) fn in_language_of(self, lab: &LabView) -> Self {
        self.set_some("lang", lab.language.as_ref().map(Language::tag))
    }

    /// Makes this an image for screen readers.
    pub(crate) fn described(self, alt_text: &str) -> Self {
        self.set("role", "img").set("aria-label", alt_text)
    }

    pub(crate) fn set_some(self, name: &'static str, value: Option<impl Display>) -> Self {
        value.into_iter().fold(self, |element, value| element.set(name, value))
    }
}
