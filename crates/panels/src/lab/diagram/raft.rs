//! The Raft diagram of labs and demonstrations.

use egui::{Align2, Rect};
use switchyard_drawing::raft::Grid;
use switchyard_view::diagram::log::ENTRIES;
use switchyard_view::diagram::replicas::ReplicasView;

use super::pen::{Pen, at_most};
use crate::control::take_bottom;
use crate::drawing;

pub(super) fn replicas_ui(pen: &Pen<'_>, rect: Rect, view: &ReplicasView) {
    let rows = view.diagram.replicas.len();
    let mut rect = at_most(rect, 110.0 * rows as f32);
    if rect.height() >= 200.0 {
        pen.note(take_bottom(&mut rect, pen.line() + 6.0), Align2::CENTER_BOTTOM, &view.jobs);
    }
    let mut canvas = pen.canvas(rect);
    let mut stack = canvas.bounds;
    if view.log.is_none() {
        let widest = (9.0 * stack.height / rows as f64).clamp(480.0, 760.0);
        stack = stack.inset((stack.width - widest).max(0.0) / 2.0, 0.0);
    }
    stack.width -= if canvas.is_narrow() { 28.0 } else { 0.22 * stack.width };
    let grid = Grid::new(stack, Grid::names_width(&canvas, stack.height / rows as f64), rows, ENTRIES);
    view.diagram.draw_rows(&mut canvas, &grid);
    drawing::paint(pen.ui, canvas);
}
