//! The Raft diagram of labs and demonstrations.

use switchyard_drawing::raft::Grid;
use switchyard_drawing::{Align, Canvas};
use switchyard_view::diagram::log::ENTRIES;
use switchyard_view::diagram::replicas::ReplicasView;

pub(super) fn draw(canvas: &mut Canvas, view: &ReplicasView) {
    let (rows, line) = (view.diagram.replicas.len(), canvas.line_height());
    let mut stack = canvas.bounds.limit_height(110.0 * rows as f64);
    if stack.height >= 200.0 {
        canvas.note(stack.take_bottom(line + 6.0).take_bottom(line), Align::Center, &view.jobs);
    }
    // The labels of the rows stay above the note.
    canvas.bounds = stack;
    if view.log.is_none() {
        let widest = (9.0 * stack.height / rows as f64).clamp(480.0, 760.0);
        stack = stack.limit_width(widest);
    }
    stack.width -= if canvas.is_narrow() { 28.0 } else { 0.22 * stack.width };
    let grid = Grid::new(stack, Grid::names_width(canvas, stack.height / rows as f64), rows, ENTRIES);
    view.diagram.draw_rows(canvas, &grid);
}
