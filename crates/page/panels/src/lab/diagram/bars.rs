//! A lab's sweep as a table of bars: a row for each value, and a column for each series.

use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Rect};
use switchyard_view::diagram::sweep::SweepChart;

use super::series::series_color;

pub(super) fn draw(canvas: &mut Canvas, view: &SweepChart) {
    let (sweep, size, line) = (&view.sweep, canvas.text_size(), canvas.line_height());
    let mut rect = canvas.bounds.limit_height(60.0 + 84.0 * sweep.points.len() as f64);
    let names = if canvas.is_narrow() { 88.0 } else { 190.0 };
    let width = (rect.width - names) / sweep.series.len() as f64;
    let mut header = rect.take_top(line + 6.0);
    canvas.note(header.take_left(names), Align::Left, &sweep.axis);
    for (name, _) in &sweep.series {
        canvas.text(header.take_left(width), Align::Left, name, Color::Ink);
    }
    let (height, highest) = (rect.height / sweep.points.len() as f64, view.highest().max(1e-9));
    for point in &sweep.points {
        canvas.rect("divider", Rect { height: 1.0, ..rect }, 0.0).fill(Color::Divider, 1.0);
        let mut row = rect.take_top(height).limit_height(2.0 * line + 6.0);
        let (mut title, is_tall) = (row.take_left(names), height >= 2.0 * size + 4.0);
        let detail = title.take_bottom(if is_tall { row.height / 2.0 } else { 0.0 });
        let Some(result) = &point.result else {
            canvas.text(title, Align::Left, &point.label, Color::Muted);
            continue;
        };
        canvas.text(title, Align::Left, &point.label, Color::Ink);
        canvas.note(detail, Align::Left, &result.text);
        for (series, &value) in result.values.iter().enumerate() {
            let mut cell = row.take_left(width);
            // The number follows its bar, or goes below it in a narrow column.
            let is_beside = !canvas.is_narrow() || !is_tall;
            let share = view.height(point, series).unwrap_or(0.0) / highest;
            let length = (share * (width - if is_beside { 4.6 * size } else { 8.0 })).max(2.0);
            let room = if is_beside { cell.take_left(length + 6.0) } else { cell.take_top(20.0) };
            let thickness = (0.6 * height).min(if is_beside { 30.0 } else { 16.0 });
            let bar = room.limit_height(thickness).take_left(length);
            Bar::new(bar, series_color(view, series), BarStyle::Solid).draw(canvas, "bar");
            canvas.text(cell, Align::Left, &sweep.words(value), Color::Ink);
        }
    }
}
