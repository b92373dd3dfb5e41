//! State that only a panel cares about, such as a field's text or whether a menu is open.
//!
//! The browser reports each value by the ID of its control. It is kept for as long as a panel reads it, so a form starts over when it reopens.

use std::fmt::Display;

use egui::{Context, Id};

use super::{ControlId, Element, text};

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

/// Takes a value from the browser. `name` is the key of its control's ID.
pub fn receive_value(ctx: &Context, name: String, text: String) {
    with_values(ctx, |values| {
        values.retain(|value| value.name != name);
        values.push(Value { name, text, is_new: true, is_read: false });
    });
}

pub(crate) fn set_value(ctx: &Context, id: ControlId<'_>, value: impl Display) {
    receive_value(ctx, id.key(), value.to_string());
}

pub(crate) fn value(ctx: &Context, id: ControlId<'_>) -> Option<String> {
    value_if(ctx, id, &|_| true)
}

/// The value, if it is wanted. Otherwise this doesn't count as reading it.
pub(super) fn value_if(ctx: &Context, id: ControlId<'_>, is_wanted: &dyn Fn(&str) -> bool) -> Option<String> {
    with_values(ctx, |values| {
        let value = values.iter_mut().find(|value| value.name == id.key() && is_wanted(&value.text))?;
        value.is_read = true;
        Some(value.text.clone())
    })
}

pub(crate) fn number(ctx: &Context, id: ControlId<'_>) -> Option<usize> {
    value(ctx, id)?.parse().ok()
}

/// Whether the value arrived in this frame. Unlike egui's input, this holds in every pass of the frame.
pub(crate) fn was_set(ctx: &Context, id: ControlId<'_>) -> bool {
    with_values(ctx, |values| values.iter().any(|value| value.name == id.key() && value.is_new))
}

/// The value, if it arrived in this frame.
pub(crate) fn edited(ctx: &Context, id: ControlId<'_>) -> Option<String> {
    if was_set(ctx, id) { value(ctx, id) } else { None }
}

pub(super) fn end_frame(ctx: &Context) {
    with_values(ctx, |values| {
        values.retain_mut(|value| {
            value.is_new = false;
            std::mem::take(&mut value.is_read)
        });
    });
}

/// The browser keeps what is typed over `initial`.
pub(crate) fn input(id: ControlId<'_>, label: &str, initial: impl Display) -> Element {
    field(label).sets(id, initial)
}

/// A field whose value still needs an ID.
pub(crate) fn field(label: &str) -> Element {
    text("input", "").set("aria-label", label).set("autocomplete", "off").set("autocapitalize", "off")
}

/// A slider whose value is the index of one of its stops. `reading` is what that stop stands for.
pub(crate) fn slider(id: ControlId<'_>, label: &str, index: usize, stops: usize, reading: &str) -> Element {
    range(label, stops, reading).sets(id, index).controlled()
}

fn range(label: &str, stops: usize, reading: &str) -> Element {
    let range = text("input", "").set("type", "range").set("max", stops.saturating_sub(1));
    range.set("aria-label", label).set("aria-valuetext", reading)
}

/// The state of a scene's slider, which only takes effect when it is released.
pub(crate) struct Drag {
    /// Its index among the scene's controls.
    index: usize,
    /// The stop that the handle is on.
    pub shown: usize,
    /// Whether the handle was released in this frame.
    pub is_released: bool,
    is_held: bool,
}

impl Drag {
    pub(crate) fn of(ctx: &Context, index: usize, current: usize) -> Self {
        let released = edited(ctx, ControlId::SceneSliderRelease(index)).and_then(|stop| stop.parse().ok());
        let is_held = |stop: &str| released.is_none() && stop.parse() != Ok(current);
        let held = value_if(ctx, ControlId::SceneSlider(index), &is_held).and_then(|stop| stop.parse().ok());
        let shown = released.or(held).unwrap_or(current);
        Drag { index, shown, is_released: released.is_some(), is_held: held.is_some() }
    }

    /// `reading` is what the shown stop stands for.
    pub(crate) fn slider(&self, label: &str, stops: usize, reading: &str) -> Element {
        let range = range(label, stops, reading)
            .set("data-releases", ControlId::SceneSliderRelease(self.index).key());
        if self.is_held { range } else { range.controlled() }
            .sets(ControlId::SceneSlider(self.index), self.shown)
    }
}

impl Element {
    /// Makes a field show the app's value instead of what was typed, except while it has the focus.
    pub(crate) fn controlled(self) -> Self {
        self.set("data-controlled", "")
    }

    /// Makes a click set a value.
    pub(crate) fn sets(self, id: ControlId<'_>, value: impl Display) -> Self {
        self.set("data-sets", id.key()).set("value", value)
    }

    /// Makes this a button that shows or hides something. Returns it with whether that is shown.
    pub(crate) fn disclosure(self, ctx: &Context, id: ControlId<'_>) -> (Self, bool) {
        let is_open = value(ctx, id).is_some_and(|value| value.parse() == Ok(true));
        (self.sets(id, !is_open).set("aria-expanded", is_open), is_open)
    }
}
