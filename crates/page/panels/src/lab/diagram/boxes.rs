//! Labeled boxes on a grid, with arrows from one column to the next.

use switchyard_drawing::{Align, Canvas, Color, Point, Rect, point};
use switchyard_lessons::lab::BoxState;
use switchyard_view::diagram::boxes::{BoxView, BoxesView};

pub(super) fn draw(canvas: &mut Canvas, view: &BoxesView) {
    let extent = |end: fn(&BoxView) -> u8| f64::from(view.boxes.iter().map(end).max().unwrap_or(1));
    let (columns, rows) = (extent(|item| item.columns.end), extent(|item| item.rows.end));
    let (gap, tallest) = if canvas.is_narrow() {
        (point(14.0, 8.0), 96.0)
    } else {
        (point(30.0, (canvas.bounds.height / rows / 7.0).min(30.0)), 130.0)
    };
    let heading = if view.headings.is_empty() { 0.0 } else { canvas.line_height() + 4.0 };
    let mut rect = canvas.bounds.limit_height(heading + rows * (gap.y + tallest));
    let headings = rect.take_top(heading);
    let x = |column: u8| rect.left + (rect.width + gap.x) * f64::from(column) / columns;
    let y = |row: u8| rect.top + (rect.height + gap.y) * f64::from(row) / rows;
    for (column, text) in (0..).zip(view.headings.iter().take(columns as usize)) {
        let room = Rect::between(x(column), headings.top, x(column + 1) - gap.x, rect.top);
        canvas.note(room, Align::Center, text);
    }
    for item in &view.boxes {
        let (right, bottom) = (x(item.columns.end) - gap.x, y(item.rows.end) - gap.y);
        let place = Rect::between(x(item.columns.start), y(item.rows.start), right, bottom);
        draw_box(canvas, place, item);
        if item.has_arrow {
            let [from, to] = [2.0, gap.x - 1.0].map(|offset| point(right + offset, place.center().y));
            canvas.arrow("arrow", from, to, Color::Muted);
        }
    }
}

const fn color(state: BoxState) -> Color {
    match state {
        BoxState::Ok => Color::Good,
        BoxState::Waiting => Color::Warning,
        BoxState::Failed => Color::Failed,
    }
}

fn draw_box(canvas: &mut Canvas, place: Rect, item: &BoxView) {
    let (size, line) = (canvas.text_size(), canvas.line_height());
    canvas.card("box", place, item.state.map_or(Color::Faint, color), 0.14);
    if let Some(state) = item.state {
        draw_badge(canvas, point(place.right() - 3.0, place.top + 3.0), state);
    }
    let lines = (canvas.text_width(&item.text, size, false) * 1.15 / (place.width - 8.0)).ceil();
    let mut inside = place.inset(4.0, 2.0).limit_height((1.0 + lines) * line + 4.0);
    canvas.fit_text(inside.take_top(line + 2.0), Align::Center, &[&item.name], size + 2.0, Color::Ink);
    canvas.paragraph(inside, Align::Top, &item.text, size, item.state.map_or(Color::Muted, color));
}

/// A check mark, a pause sign or a cross, so that color isn't the only sign of the state.
fn draw_badge(canvas: &mut Canvas, at: Point, state: BoxState) {
    let size = canvas.text_size();
    canvas.circle("badge", at, 0.7 * size).fill(Color::Backdrop, 1.0);
    let offset = |(x, y): (f64, f64)| point(at.x + x * size, at.y + y * size);
    match state {
        BoxState::Ok => {
            let check = [(-0.38, 0.04), (-0.1, 0.32), (0.4, -0.3)];
            canvas.line("mark", &check.map(offset)).stroke(color(state), 2.0, 1.0);
        }
        BoxState::Waiting => {
            for x in [-0.2, 0.2] {
                canvas.line("mark", &[(x, -0.38), (x, 0.38)].map(offset)).stroke(color(state), 3.0, 1.0);
            }
        }
        BoxState::Failed => _ = canvas.cross("mark", at, 0.32 * size),
    }
}
