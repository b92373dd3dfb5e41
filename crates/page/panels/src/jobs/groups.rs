//! The pending jobs, counted by team or by reason.

use egui::{Align, Rect, Ui, vec2};
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::words::{grouped, span};
use switchyard_controls::intent::Intent;
use switchyard_view::queue_table::{QueueView, Tally};

use crate::control::{take_left, take_right};
use crate::outbox::Outbox;
use crate::table::{INSET, ROOMY, heading_row, paint_cell, plain_heading, read_cell, row_button, rows_ui};
use crate::ui_colors::UiColors;

/// A row for each group, underlined by its share of the demand. A click shows its jobs.
pub(super) fn groups_ui(ui: &mut Ui, view: &QueueView, out: &mut Outbox) {
    let (colors, is_roomy) = (UiColors::of(ui), ui.available_width() >= ROOMY);
    let has_gpus = view.groups().iter().any(|group| group.tally.gpus > 0);
    let units = |tally: &Tally| if has_gpus { tally.gpus } else { tally.cpus };
    let total = view.groups().iter().map(|group| units(&group.tally)).sum::<u64>().max(1);
    let columns =
        [("Pending", 56.0), (if has_gpus { "GPUs" } else { "CPUs" }, 60.0), ("Longest wait", 110.0)];
    let columns = &columns[..if is_roomy { 3 } else { 2 }];

    let mut headings = heading_row(ui);
    let (count, mut figures) =
        (view.groups().len(), take_right(&mut headings, columns.iter().map(|column| column.1).sum()));
    plain_heading(
        ui,
        (headings, Align::Min),
        if view.filter == QueueFilter::ByAccount { "Team" } else { "Reason" },
        0,
        count,
    );
    for ((name, width), column) in columns.iter().zip(1..) {
        plain_heading(ui, (take_left(&mut figures, *width), Align::Max), name, column, count);
    }
    rows_ui(ui, count, None, &mut |ui, index, row| {
        let (group, inside) = (&view.groups()[index], row.shrink2(vec2(INSET, 0.0)));
        let (name, mut rest) = inside.split_left_right_at_x(headings.right());
        let (id, tally) = (ui.id().with(&*group.name), &group.tally);
        if row_button(ui, (id, index), (row, name), &group.name, false).clicked() {
            out.push(Intent::FilterQueue(group.filter));
        }
        let wait = tally.oldest.map(|at| span(view.now.since(at))).unwrap_or_default();
        let values = [grouped(tally.jobs as u64), grouped(units(tally)), wait];
        paint_cell(ui, name, Align::Min, &group.name, colors.text);
        for (((_, width), value), column) in columns.iter().zip(&values).zip(1..) {
            let cell = take_left(&mut rest, *width);
            paint_cell(ui, cell, Align::Max, value, colors.text);
            read_cell(ui, id, cell, (index, column), || value.clone());
        }
        let track = inside.with_min_y(inside.bottom() - 3.0);
        let share =
            Rect::from_min_size(track.min, vec2(track.width() * units(tally) as f32 / total as f32, 3.0));
        ui.painter().rect_filled(track, 1.5, colors.line);
        ui.painter().rect_filled(
            share,
            1.5,
            group.account.map_or(colors.info, |account| colors.account(account)),
        );
        Some(id)
    });
}
