//! State that only a panel cares about, such as a field's text or whether a menu is open.
//!
//! The browser reports each value by name. It is kept for as long as a panel reads it, so a form starts over when it reopens.

use std::fmt::Display;

use egui::{Context, Id};

use super::{Element, text};

#[derive(Clone)]
struct Value {
    name: String,
    text: String,
    is_new: bool,
    is_read: bool,
}

fn with_values<R>(ctx: &Context, access: impl FnOnce(&mut Vec<Value>) -> R) -> R {
    ctx.data_mut(|data| access(data.get_temp_mut_or_default(Id::NULL)))
}

pub fn set_value(ctx: &Context, name: String, text: String) {
    with_values(ctx, |values| {
        values.retain(|value| value.name != name);
        values.push(Value { name, text, is_new: true, is_read: false });
    });
}

pub(crate) fn value(ctx: &Context, name: &str) -> Option<String> {
    value_if(ctx, name, &|_| true)
}

/// The value, if it is wanted. Otherwise this doesn't count as reading it.
pub(super) fn value_if(ctx: &Context, name: &str, is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
    with_values(ctx, |values| {
        let value = values.iter_mut().find(|value| value.name == name && is_wanted(&value.text))?;
        value.is_read = true;
        Some(value.text.clone())
    })
}

pub(crate) fn number(ctx: &Context, name: &str) -> Option<usize> {
    value(ctx, name)?.parse().ok()
}

/// Whether the value arrived in this frame. Unlike egui's input, this holds in every pass of the frame.
pub(crate) fn was_set(ctx: &Context, name: &str) -> bool {
    with_values(ctx, |values| values.iter().any(|value| value.name == name && value.is_new))
}

/// The value, if it arrived in this frame.
pub(crate) fn edited(ctx: &Context, name: &str) -> Option<String> {
    if was_set(ctx, name) { value(ctx, name) } else { None }
}

pub(super) fn end_frame(ctx: &Context) {
    with_values(ctx, |values| {
        values.retain_mut(|value| {
            value.is_new = false;
            std::mem::take(&mut value.is_read)
        });
    });
}

/// A field whose value is named after its label. The browser keeps what is typed over `initial`.
pub(crate) fn input(label: &str, initial: impl Display) -> Element {
    field(label).sets(label, initial)
}

/// A field whose value still needs a name.
pub(crate) fn field(label: &str) -> Element {
    text("input", "").set("aria-label", label).set("autocomplete", "off").set("autocapitalize", "off")
}

/// A slider whose value is the index of one of its stops. `reading` is what that stop stands for.
pub(crate) fn slider(label: &str, index: usize, stops: usize, reading: &str) -> Element {
    range(label, stops, reading).sets(label, index).controlled()
}

fn range(label: &str, stops: usize, reading: &str) -> Element {
    let range = text("input", "").set("type", "range").set("max", stops.saturating_sub(1));
    range.set("aria-label", label).set("aria-valuetext", reading)
}

/// The state of a slider that only takes effect when it is released.
pub(crate) struct Drag<'a> {
    label: &'a str,
    /// The stop that the handle is on.
    pub shown: usize,
    /// Whether the handle was released in this frame.
    pub is_released: bool,
    is_held: bool,
}

impl<'a> Drag<'a> {
    pub(crate) fn of(ctx: &Context, label: &'a str, current: usize) -> Self {
        let released = edited(ctx, &format!("{label} released")).and_then(|stop| stop.parse().ok());
        let held = value_if(ctx, label, &|stop| released.is_none() && stop.parse() != Ok(current));
        let held = held.and_then(|stop| stop.parse().ok());
        let shown = released.or(held).unwrap_or(current);
        Drag { label, shown, is_released: released.is_some(), is_held: held.is_some() }
    }

    /// `reading` is what the shown stop stands for.
    pub(crate) fn slider(&self, stops: usize, reading: &str) -> Element {
        let range =
            range(self.label, stops, reading).set("data-releases", format!("{} released", self.label));
        if self.is_held { range } else { range.controlled() }.sets(self.label, self.shown)
    }
}

impl Element {
    /// Makes a field show the app's value instead of what was typed, except while it has the focus.
    pub(crate) fn controlled(self) -> Self {
        self.set("data-controlled", "")
    }

    /// Makes a click set a value.
    pub(crate) fn sets(self, name: &str, value: impl Display) -> Self {
        self.set("data-sets", name).set("value", value)
    }

    /// Makes this a button that shows or hides something. Returns it with whether that is shown.
    pub(crate) fn disclosure(self, ctx: &Context, name: &str) -> (Self, bool) {
        let is_open = value(ctx, name).is_some_and(|value| value.parse() == Ok(true));
        (self.sets(name, !is_open).set("aria-expanded", is_open), is_open)
    }
}
