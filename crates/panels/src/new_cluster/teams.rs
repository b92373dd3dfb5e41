//! The table of teams: a name, a quota and a borrowing limit in each row.

use egui::{Align, FontId, Id, Rect, Ui, vec2};
use switchyard_view::planner::TeamTable;

use super::fields::{control_height, note_ui, text_ui};
use super::line;
use crate::access::Accessible;
use crate::control::{Control, Look, take_left, take_right};
use crate::marks::Icon;
use crate::ui_colours::UiColours;

const GAP: f32 = 6.0;
const NUMBER_WIDTH: f32 = 76.0;

/// Draws the button and the summary in `rect`, and the table below it. Returns the field's new text after an edit.
pub(super) fn teams_ui(ui: &mut Ui, id: Id, mut rect: Rect, table: &TeamTable) -> Option<String> {
    let mut entered = None;
    if let Some((label, text)) = &table.add {
        let button = Control::new(label, Look::Raised).size(14.0);
        if button.show(ui, id.with("add"), take_left(&mut rect, 100.0)).clicked() {
            entered = Some(text.clone());
        }
        take_left(&mut rect, 10.0);
    }
    note_ui(ui, rect, &table.summary);
    if table.rows.is_empty() {
        return entered;
    }
    ui.add_space(GAP);
    let (headings, _) = cells(ui, 20.0);
    for (cell, (heading, about)) in headings.into_iter().zip(TeamTable::COLUMNS) {
        let muted = UiColours::of(ui).muted;
        line(ui, cell, heading, FontId::proportional(13.0), muted, Align::Center)
            .on_hover_text(about)
            .reads(String::new);
    }
    for (row, texts) in table.rows.iter().enumerate() {
        let (fields, button) = cells(ui, control_height(ui));
        for (column, (heading, about)) in TeamTable::COLUMNS.into_iter().enumerate() {
            let name = format!("Team {}: {heading}", row + 1);
            let text = if column == 2 && texts[2].is_empty() { "any" } else { &texts[column] };
            if let Some(typed) =
                text_ui(ui, id.with((row, column)), fields[column], (&name, about), text, false)
            {
                entered = Some(table.edited(row, column, &typed));
            }
        }
        let name = format!("Remove team {}", row + 1);
        if Control::icon_only(&name, Icon::Close, Look::Quiet)
            .show(ui, id.with((row, "remove")), button)
            .clicked()
        {
            entered = Some(table.without(row));
        }
        ui.add_space(GAP);
    }
    entered
}

/// Allocates a row, and returns the places of its three fields and of its button.
fn cells(ui: &mut Ui, height: f32) -> ([Rect; 3], Rect) {
    let (_, mut rect) = ui.allocate_space(vec2(ui.available_width(), height));
    let mut take = |width| {
        let cell = take_right(&mut rect, width);
        take_right(&mut rect, GAP);
        cell
    };
    let (button, borrow, quota) = (take(44.0), take(NUMBER_WIDTH), take(NUMBER_WIDTH));
    ([rect, quota, borrow], button)
}
