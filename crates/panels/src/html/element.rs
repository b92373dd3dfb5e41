//! An HTML element as plain data. Tags and attribute names are constants, so a user's text can only ever be text.

use std::fmt::Display;

use egui::Response;
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Element {
    /// The tag and its classes, as in `p.muted`.
    pub tag: &'static str,
    /// A name that starts with `--` sets a CSS variable.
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

/// One of the symbols in `assets/pictures.svg`.
pub(crate) fn picture(name: &str) -> Element {
    group("svg.picture", [text("use", "").set("href", format!("#picture-{name}"))]).set("aria-hidden", true)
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

    pub(crate) fn set_some(self, name: &'static str, value: Option<impl Display>) -> Self {
        value.into_iter().fold(self, |element, value| element.set(name, value))
    }

    /// Sends this element's clicks to a [`proxy`](super::proxy), and has it follow that widget's focus.
    pub(crate) fn bound_to(self, proxy: &Response) -> Self {
        self.set("data-id", proxy.id.accesskit_id().0)
    }
}
