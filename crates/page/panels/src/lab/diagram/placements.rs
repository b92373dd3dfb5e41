//! A row for each job: its nodes with the GPUs that it has, and a bar of its training step.

use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Rect, Swatch, legend};
use switchyard_view::diagram::placements::{NodeUse, PlacementsView, StepBar};

const STEP_PARTS: [(Color, BarStyle, &str); 2] = [
    (Color::Baseline, BarStyle::Solid, "Computing"),
    (Color::Warning, BarStyle::Hatched, "Waiting for data"),
];

pub(super) fn step_legend(canvas: &mut Canvas, room: Rect) {
    legend(canvas, room, &STEP_PARTS.map(|(color, style, name)| (Swatch::Bar(color, style), name)));
}

/// A step as a bar, at a scale on which `longest` seconds fill the row.
pub(super) fn step_bar(canvas: &mut Canvas, mut row: Rect, step: &StepBar, longest: f64) {
    let scale = (row.width - 7.4 * canvas.text_size()).max(0.0) / longest;
    for ((color, style, name), secs) in STEP_PARTS.into_iter().zip([step.compute, step.waiting]) {
        Bar::new(row.take_left(secs * scale), color, style).draw(canvas, name);
    }
    row.take_left(6.0);
    canvas.text(row, Align::Left, &format!("{} per step", step.text), Color::Ink);
}

pub(super) fn draw(canvas: &mut Canvas, view: &PlacementsView) {
    let line = canvas.line_height();
    let mut rect = canvas.bounds.limit_height(line + 200.0 * view.rows as f64);
    step_legend(canvas, rect.take_top(line));
    let height = rect.height / view.rows as f64;
    let longest = view.jobs.iter().map(|job| job.step.compute + job.step.waiting).fold(1e-9, f64::max);
    for job in &view.jobs {
        let mut lane = rect.take_top(height);
        lane.take_top((0.1 * height).min(12.0));
        let title = lane.take_top(line.min(0.4 * height));
        canvas.text(title, Align::Left, &job.title, Color::Ink);
        if let Some(fault) = &job.fault {
            canvas.text(title, Align::Right, fault, Color::Failed);
        }
        step_bar(canvas, lane.take_bottom((0.2 * height).clamp(13.0, 26.0)), &job.step, longest);
        let mut nodes = lane.inset(0.0, 4.0);
        let width = (nodes.width / job.nodes.len() as f64).min(0.8 * nodes.height);
        for node in job.nodes.iter().filter(|_| width > 4.0) {
            draw_node(canvas, nodes.take_left(width).inset((0.08 * width).min(4.0), 0.0), node);
        }
    }
}

/// Two columns of GPUs, with the node's name below them if it fits.
fn draw_node(canvas: &mut Canvas, mut rect: Rect, node: &NodeUse) {
    if rect.width >= 26.0 && rect.height >= 50.0 {
        canvas.note(rect.take_bottom(16.0), Align::Center, &node.name);
    }
    let (edge, thickness) = if node.is_faulty { (Color::Failed, 2.5) } else { (Color::Faint, 1.0) };
    canvas.rect("node", rect, 2.0).stroke(edge, thickness, 1.0);
    let margin = (0.1 * rect.width).min(4.0);
    let mut inside = rect.inset(margin, margin);
    let (width, height) = (inside.width / 2.0, inside.height / node.gpus.len().div_ceil(2) as f64);
    let gap = (0.1 * width.min(height)).min(1.5);
    for pair in node.gpus.chunks(2) {
        let mut row = inside.take_top(height);
        for is_used in pair {
            let color = if *is_used { Color::Baseline } else { Color::Divider };
            Bar::new(row.take_left(width).inset(gap, gap), color, BarStyle::Solid).draw(canvas, "gpu");
        }
    }
}
