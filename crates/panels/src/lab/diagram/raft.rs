//! A lab's Raft diagram: the logs in rows, or the replicas side by side.

use egui::{Align2, Rect, vec2};
use switchyard_drawing::raft::Grid;
use switchyard_view::diagram::log::{ENTRIES, LogView};
use switchyard_view::diagram::replicas::ReplicasView;

use super::pen::{Pen, at_most};
use crate::control::take_bottom;
use crate::drawing;

pub(super) fn log_ui(pen: &Pen<'_>, rect: Rect, view: &LogView) {
    let mut canvas = pen.canvas(Rect::from_center_size(rect.center(), rect.size().min(vec2(900.0, 500.0))));
    let grid = Grid::new(canvas.bounds, if pen.is_wide { 150.0 } else { 84.0 }, view.rows.len(), ENTRIES);
    view.diagram().draw_rows(&mut canvas, &grid);
    drawing::paint(pen.ui, canvas);
}

pub(super) fn replicas_ui(pen: &Pen<'_>, rect: Rect, view: &ReplicasView) {
    let tallest = match (&view.log, pen.is_wide) {
        (Some(_), _) => 560.0,
        (None, true) => 420.0,
        (None, false) => 300.0,
    };
    let mut rect = at_most(rect, tallest);
    if rect.height() >= 200.0 {
        pen.note(take_bottom(&mut rect, pen.line() + 6.0), Align2::CENTER_BOTTOM, &view.jobs);
    }
    let mut canvas = pen.canvas(rect);
    view.diagram.draw_columns(&mut canvas);
    drawing::paint(pen.ui, canvas);
}
