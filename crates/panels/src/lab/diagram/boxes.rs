//! Labeled boxes on a grid, with arrows from one column to the next.

use egui::{Align2, Rect, Vec2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_lessons::lab::BoxState;
use switchyard_view::diagram::boxes::{BoxView, BoxesView};

use super::pen::{Pen, Style, at_most, label};
use crate::control::{take_top, text_width};
use crate::widgets::medium_font;

pub(super) fn boxes_ui(pen: &Pen<'_>, rect: Rect, view: &BoxesView) {
    let extent = |end: fn(&BoxView) -> u8| f32::from(view.boxes.iter().map(end).max().unwrap_or(1));
    let cells = vec2(extent(|item| item.columns.end), extent(|item| item.rows.end));
    let gap =
        if pen.is_wide { vec2(30.0, (rect.height() / cells.y / 7.0).min(30.0)) } else { vec2(14.0, 8.0) };
    let heading = if view.headings.is_empty() { 0.0 } else { pen.line() + 4.0 };
    let mut rect = at_most(rect, heading + cells.y * (gap.y + if pen.is_wide { 130.0 } else { 96.0 }));
    let headings = take_top(&mut rect, heading);
    let step = (rect.size() + gap) / cells;
    let corner = |column: u8, row: u8| rect.min + step * vec2(column.into(), row.into());
    for (column, text) in (0..).zip(view.headings.iter().take(cells.x as usize)) {
        let room =
            Rect::from_x_y_ranges(corner(column, 0).x..=corner(column + 1, 0).x - gap.x, headings.y_range());
        pen.note(room, Align2::CENTER_CENTER, text);
    }
    for item in &view.boxes {
        let place = Rect::from_min_max(
            corner(item.columns.start, item.rows.start),
            corner(item.columns.end, item.rows.end) - gap,
        );
        let (color, mark) = match item.state {
            None => (pen.colors.faint, None),
            Some(BoxState::Ok) => (pen.colors.ok, Some(Mark::Check)),
            Some(BoxState::Waiting) => (pen.colors.warn, Some(Mark::HalfStarted)),
            Some(BoxState::Failed) => (pen.colors.bad, Some(Mark::Cross)),
        };
        pen.frame(place, color, 0.14);
        if let Some(mark) = mark {
            let at = place.right_top() + vec2(-3.0, 3.0);
            pen.painter.circle_filled(at, pen.size * 0.7, pen.colors.backdrop);
            pen.fill(Rect::from_center_size(at, Vec2::splat(pen.size)), Style::Mark(mark));
        }
        if item.has_arrow {
            pen.arrow(
                place.right_center() + vec2(2.0, 0.0),
                place.right_center() + vec2(gap.x - 1.0, 0.0),
                pen.colors.muted,
            );
        }
        let lines =
            (text_width(pen.ui, &item.text, medium_font(pen.size)) * 1.15 / (place.width() - 8.0)).ceil();
        let mut inside = at_most(place.shrink2(vec2(4.0, 3.0)), (1.0 + lines) * pen.line() + 4.0);
        let name = take_top(&mut inside, (pen.line() + 2.0).min(place.height() - 4.0));
        label(pen.painter, name, Align2::CENTER_CENTER, &[&item.name], pen.size + 2.0, pen.colors.text);
        pen.paragraph(
            inside,
            Align2::CENTER_TOP,
            &item.text,
            if mark.is_some() { color } else { pen.colors.muted },
        );
    }
}
