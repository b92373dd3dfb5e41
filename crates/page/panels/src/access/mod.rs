//! Accessibility information beyond egui's defaults: headings, groups and alt text for painted content.
//!
//! Text is passed as closures because most frames don't build the accessibility tree.

mod item;
mod table;
mod tree;

use std::ops::RangeInclusive;

use crate::tooltip::HasTooltip;
use egui::accesskit::{Action, ActionData, Node, Role};
use egui::{Response, Ui};
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap::key_of;

pub use item::Item;
pub use tree::regions;

const WILL_COPY: &str = "data-will-copy";

/// Adds to a widget's AccessKit node. The closures run while egui's context is locked and must not use it.
pub trait Accessible: Sized {
    fn with_node(self, edit: impl FnOnce(&mut Node)) -> Self;

    /// A tooltip that screen readers get as the description.
    fn explained(self, about: &str) -> Self;

    /// Makes a label a heading. The first one also names a dialog.
    fn heading(self) -> Self {
        self.with_node(|node| node.set_level(2))
    }

    /// Sets the accessible name of a control whose visible label is missing or unclear.
    fn named(self, name: impl FnOnce() -> String) -> Self {
        self.with_node(|node| node.set_label(name()))
    }

    /// Sets the text that screen readers read for this widget. Empty text hides the widget from them.
    fn reads(self, text: impl FnOnce() -> String) -> Self {
        self.with_node(|node| {
            node.set_role(Role::Paragraph);
            node.set_value(text());
        })
    }

    /// Sets the alt text of a chart or drawing.
    fn picture(self, text: impl FnOnce() -> String) -> Self {
        self.named(text).with_node(|node| node.set_role(Role::Image))
    }

    /// Makes this the heading of a column, in a table with this many `rows` below its headings. Columns count from 0.
    fn column_heading(self, column: usize, rows: usize) -> Self {
        self.with_node(|node| {
            node.set_row_index(0);
            node.set_column_index(column);
            node.set_row_count(rows + 1);
        })
    }

    /// Puts this in a table's cell. Rows count from 0, below the headings.
    fn in_cell(self, row: usize, column: usize) -> Self {
        self.with_node(|node| {
            node.set_row_index(row + 1);
            node.set_column_index(column);
        })
    }

    /// Marks a control that writes to the clipboard, so that `web/shell/clipboard.mjs` can begin that within the click.
    fn will_copy(self) -> Self {
        self.with_node(|node| node.set_class_name(WILL_COPY))
    }

    /// Sets the keyboard shortcut, if the intent has one.
    fn shortcut(self, intent: &Intent) -> Self {
        self.with_node(|node| {
            key_of(intent).into_iter().for_each(|key| node.set_keyboard_shortcut(key.aria_name()));
        })
    }
}

impl Accessible for Response {
    fn with_node(self, edit: impl FnOnce(&mut Node)) -> Self {
        self.ctx.accesskit_node_builder(self.id, edit);
        self
    }

    fn explained(self, about: &str) -> Self {
        self.tooltip(about).with_node(|node| node.set_description(about))
    }
}

/// Marks the contents of `ui` as a named group.
pub fn group(ui: &Ui, name: impl FnOnce() -> String) {
    ui.ctx().accesskit_node_builder(ui.unique_id(), |node| {
        node.set_role(Role::Group);
        node.set_label(name());
    });
}

/// Makes a custom slider accessible, with a step of 1. Returns the value that a screen reader set, if any.
pub fn slider(
    response: &Response,
    value: f64,
    range: RangeInclusive<f64>,
    in_words: impl FnOnce() -> String,
) -> Option<f64> {
    let (min, max) = range.into_inner();
    response.ctx.accesskit_node_builder(response.id, |node| {
        node.set_numeric_value(value.round());
        node.set_min_numeric_value(min);
        node.set_max_numeric_value(max);
        node.set_numeric_value_step(1.0);
        node.set_value(in_words());
    });
    response.ctx.input(|input| {
        match input.accesskit_action_requests(response.id, Action::SetValue).last()?.data {
            Some(ActionData::NumericValue(value)) => Some(value.max(min).min(max)),
            _ => None,
        }
    })
}
