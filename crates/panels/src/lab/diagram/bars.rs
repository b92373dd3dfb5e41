//! A lab's sweep as a table of bars: a row for each value, and a column for each series.

use egui::{Align2, Stroke};
use switchyard_view::diagram::sweep::SweepChart;

use super::pen::{Pen, Style, at_most};
use super::slider::series_color;
use crate::control::{take_left, take_top};
use crate::drawing;

pub(super) fn bars_ui(pen: &Pen<'_>, rect: egui::Rect, view: &SweepChart) {
    let (sweep, columns) = (&view.sweep, view.sweep.series.len() as f32);
    let mut rect = at_most(rect, 60.0 + 84.0 * sweep.points.len() as f32);
    let names = if pen.is_wide { 190.0 } else { 88.0 };
    let width = (rect.width() - names) / columns;
    let mut header = take_top(&mut rect, pen.line() + 6.0);
    pen.note(take_left(&mut header, names), Align2::LEFT_CENTER, &sweep.axis);
    for (name, _) in &sweep.series {
        pen.text(take_left(&mut header, width), Align2::LEFT_CENTER, name, pen.colors.text);
    }
    let (height, highest) = (rect.height() / sweep.points.len() as f32, view.highest().max(1e-9));
    for point in &sweep.points {
        let mut row = take_top(&mut rect, height);
        pen.painter.hline(row.x_range(), row.top(), Stroke::new(1.0, pen.colors.line));
        row = at_most(row, 2.0 * pen.line() + 6.0);
        let (name, is_tall) = (take_left(&mut row, names), height >= 2.0 * pen.size + 4.0);
        let (title, detail) = name.split_top_bottom_at_fraction(if is_tall { 0.5 } else { 1.0 });
        let Some(result) = &point.result else {
            pen.text(title, Align2::LEFT_CENTER, &point.label, pen.colors.muted);
            continue;
        };
        pen.text(title, Align2::LEFT_CENTER, &point.label, pen.colors.text);
        pen.note(detail, Align2::LEFT_CENTER, &result.text);
        for series in 0..sweep.series.len() {
            let mut cell = take_left(&mut row, width);
            // The number follows its bar, or goes below it in a narrow column.
            let is_beside = pen.is_wide || !is_tall;
            let share = (view.height(point, series).unwrap_or(0.0) / highest) as f32;
            let length = (share * (width - if is_beside { 4.6 * pen.size } else { 8.0 })).max(2.0);
            let bar = if is_beside {
                take_left(&mut cell, length)
            } else {
                take_top(&mut cell, 20.0).with_max_x(cell.left() + length)
            };
            pen.fill(
                at_most(bar, (0.6 * height).min(if is_beside { 30.0 } else { 16.0 })),
                Style::Solid(drawing::color(pen.ui, series_color(view, series))),
            );
            cell.min.x += if is_beside { 6.0 } else { 0.0 };
            pen.text(cell, Align2::LEFT_CENTER, &sweep.words(result.values[series]), pen.colors.text);
        }
    }
}
