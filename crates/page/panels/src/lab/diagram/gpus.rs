//! A grid with a row of GPUs for each node, repeated for each definition of fragmentation, and the pending jobs below it.

use switchyard_drawing::{Align, Canvas, Color, Rect, point};
use switchyard_model::JobId;
use switchyard_view::diagram::gpus::{GpusView, Measure};

const GPUS_PER_ROW: f64 = 8.0;
const NAME_WIDTH: f64 = 30.0;

pub(super) fn draw(canvas: &mut Canvas, view: &GpusView) {
    let (bounds, copies) = (canvas.bounds, view.measures.len().max(1) as f64);
    let is_large = bounds.width >= 600.0 && bounds.height >= 360.0;
    let header = match (view.measures.is_empty(), is_large) {
        (true, _) => 0.0,
        (false, true) => 68.0,
        (false, false) => 50.0,
    };
    let (spacing, rows) = (if is_large { 28.0 } else { 8.0 }, view.nodes.len() as f64);
    let width = ((bounds.width - NAME_WIDTH - spacing * (copies - 1.0)) / copies / GPUS_PER_ROW).min(64.0);
    // The pending jobs take another row and a half.
    let height = ((bounds.height - header) / (rows + 1.5)).min(width * 2.4).min(50.0);
    let mut rect = bounds
        .limit_width(NAME_WIDTH + copies * (GPUS_PER_ROW * width + spacing) - spacing)
        .limit_height(header + (rows + 1.5) * height);
    let queue = rect.take_bottom(1.5 * height).take_bottom(height.max(13.0));
    let mut names = rect.take_left(NAME_WIDTH).take_bottom(rows * height);
    for node in &view.nodes {
        canvas.fit_text(names.take_top(height), Align::Left, &[&node.name], 12.0, Color::Muted);
    }
    for copy in 0..copies as usize {
        let mut grid = rect.take_left(GPUS_PER_ROW * width);
        rect.take_left(spacing);
        let (title, measure) = (grid.take_top(header), view.measures.get(copy));
        if let Some(measure) = measure {
            draw_title(canvas, title, measure, is_large);
        }
        draw_grid(canvas, grid, view, measure);
    }
    draw_queue(canvas, Rect { width: bounds.right() - queue.left, ..queue }, width, view);
}

fn draw_title(canvas: &mut Canvas, mut room: Rect, measure: &Measure, is_large: bool) {
    let (large, small) = if is_large { (32.0, 15.0) } else { (15.0, 12.0) };
    let color = if measure.percent > 0 { Color::Failed } else { Color::Ink };
    let percent = format!("{}%", measure.percent);
    canvas.fit_text(room.take_top(large * 1.1), Align::Left, &[&percent], large, color);
    canvas.paragraph(room, Align::TopLeft, measure.definition, small, Color::Muted);
}

fn draw_grid(canvas: &mut Canvas, mut grid: Rect, view: &GpusView, measure: Option<&Measure>) {
    let (width, height) = (grid.width / GPUS_PER_ROW, grid.height / view.nodes.len() as f64);
    for (index, node) in view.nodes.iter().enumerate() {
        let mut row = grid.take_top(height).inset(0.0, height * 0.08);
        for gpus in node.gpus.chunk_by(|a, b| a == b && a.is_some()) {
            let rect = row.take_left(width * gpus.len() as f64).inset(1.0, 0.0);
            match gpus[0] {
                Some((job, color)) => draw_pod(canvas, rect, job, color, gpus.len() as u32),
                None if measure.is_some_and(|measure| measure.marked[index]) => {
                    canvas.hatch("wasted", rect.inset(0.75, 0.75), 6.0).stroke(Color::Failed, 1.3, 1.0);
                    canvas.rect("gpu", rect.inset(0.75, 0.75), 2.0).stroke(Color::Failed, 1.5, 1.0);
                }
                None => _ = canvas.rect("gpu", rect.inset(0.5, 0.5), 2.0).stroke(Color::Faint, 1.0, 1.0),
            }
        }
    }
}

/// A job's adjacent GPUs, with notches between them so that they can be counted.
fn draw_pod(canvas: &mut Canvas, rect: Rect, job: JobId, color: u8, gpus: u32) {
    canvas.rect("pod", rect, 2.0).fill(Color::Account(color), 1.0);
    for gpu in 1..gpus {
        let x = rect.left + rect.width * f64::from(gpu) / f64::from(gpus);
        let notch = [point(x, rect.bottom() - rect.height * 0.2), point(x, rect.bottom())];
        canvas.line("notch", &notch).stroke(Color::Backdrop, 1.5, 1.0);
    }
    let texts = [&*format!("Job {job}"), &job.to_string()];
    canvas.fit_text(rect.inset(2.0, 0.0), Align::Center, &texts, 14.0, Color::OnAccount(color));
}

/// Pending jobs are drawn at the scale of the grid, to show whether they would fit.
fn draw_queue(canvas: &mut Canvas, mut row: Rect, gpu_width: f64, view: &GpusView) {
    let title = if view.pending.is_empty() { "Pending: none" } else { "Pending:" };
    let Some(title) = canvas.fit_text(row, Align::Left, &[title], 13.0, Color::Muted) else { return };
    row.take_left(title.width + 6.0);
    // A single grid has large cells, at which hardly one job would fit beside the title.
    let gpu_width = gpu_width.min((row.width - 30.0) / GPUS_PER_ROW);
    for (index, pod) in view.pending.iter().enumerate() {
        let width = gpu_width * f64::from(pod.gpus.max(1));
        if width + 29.0 > row.width {
            let more = format!(" +{}", view.pending.len() - index);
            canvas.fit_text(row, Align::Left, &[&more], 13.0, Color::Muted);
            return;
        }
        draw_pod(canvas, row.take_left(width).inset(1.0, 1.0), pod.job, pod.color, pod.gpus);
    }
}
