//! The pending jobs, counted by team or by reason.

use egui::{Align, Align2, Rect, Sense, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::words::{grouped, span};
use switchyard_view::queue_table::{QueueView, Tally};

use crate::access::Accessible;
use crate::control::{paint_note, take_right};
use crate::outbox::Outbox;
use crate::table::{INSET, ROOMY, heading_row, paint_cell, row_button, rows_ui};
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
    for (name, width) in columns.iter().rev() {
        paint_note(ui, take_right(&mut headings, *width), Align2::RIGHT_CENTER, name);
    }
    paint_note(
        ui,
        headings,
        Align2::LEFT_CENTER,
        if view.filter == QueueFilter::ByAccount { "Team" } else { "Reason" },
    );
    rows_ui(ui, view.groups().len(), None, &mut |ui, index, row| {
        let (group, inside) = (&view.groups()[index], row.shrink2(vec2(INSET, 0.0)));
        let (name, mut rest) = inside.split_left_right_at_x(headings.right());
        let (id, tally) = (ui.id().with(&*group.name), &group.tally);
        if row_button(ui, id, (row, name), &group.name, false).clicked() {
            out.push(Intent::FilterQueue(group.filter));
        }
        let wait = tally.oldest.map(|at| span(view.now.since(at))).unwrap_or_default();
        let values = [grouped(tally.jobs as u64), grouped(units(tally)), wait];
        ui.interact(rest, id.with("values"), Sense::hover()).reads(|| {
            format!("{} pending, {} {}, longest wait {}", values[0], values[1], columns[1].0, values[2])
        });
        paint_cell(ui, name, Align::Min, &group.name, colors.text);
        for ((_, width), value) in columns.iter().zip(&values).rev() {
            paint_cell(ui, take_right(&mut rest, *width), Align::Max, value, colors.text);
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
    });
}
