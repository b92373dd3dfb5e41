//! A grid with a row of GPUs for each node, repeated for each definition of fragmentation, and the pending jobs below it.

use egui::{Align, Align2, Rect, Stroke, StrokeKind, Ui, Vec2, pos2, vec2};
use switchyard_model::JobId;
use switchyard_view::diagram::gpus::{GpusView, Measure};

use super::label;
use crate::control::{take_bottom, take_left, take_top, wrapped};
use crate::ui_colours::{UiColours, ink_on};
use crate::widgets::{medium_font, paint_hatch};

const GPUS_PER_ROW: f32 = 8.0;
const NAME_WIDTH: f32 = 30.0;

pub(super) fn gpus_ui(ui: &Ui, mut rect: Rect, view: &GpusView) {
    let (is_large, copies) =
        (rect.width() >= 600.0 && rect.height() >= 360.0, view.measures.len().max(1) as f32);
    let header = match (view.measures.is_empty(), is_large) {
        (true, _) => 0.0,
        (false, true) => 68.0,
        (false, false) => 50.0,
    };
    let (spacing, rows) = (if is_large { 28.0 } else { 8.0 }, view.nodes.len() as f32);
    let width = (rect.width() - NAME_WIDTH - spacing * (copies - 1.0)) / copies / GPUS_PER_ROW;
    // The pending jobs take another row and a half.
    let height = ((rect.height() - header) / (rows + 1.5)).min(width * 2.4).min(50.0);
    let cell = vec2(width.min(64.0), height);
    let size = vec2(
        NAME_WIDTH + copies * (GPUS_PER_ROW * cell.x + spacing) - spacing,
        header + (rows + 1.5) * cell.y,
    );
    let whole_width = rect.right();
    rect = Rect::from_center_size(rect.center(), size);
    let queue = take_bottom(&mut rect, 1.5 * cell.y);
    let mut names = take_left(&mut rect, NAME_WIDTH).with_min_y(rect.top() + header);
    for node in &view.nodes {
        label(
            ui.painter(),
            take_top(&mut names, cell.y),
            Align2::LEFT_CENTER,
            &[&node.name],
            12.0,
            UiColours::of(ui).muted,
        );
    }
    for copy in 0..copies as usize {
        let mut grid = take_left(&mut rect, GPUS_PER_ROW * cell.x);
        take_left(&mut rect, spacing);
        let (title, measure) = (take_top(&mut grid, header), view.measures.get(copy));
        if let Some(measure) = measure {
            title_ui(ui, title, measure, is_large);
        }
        grid_ui(ui, grid, cell, view, measure);
    }
    queue_ui(ui, queue.with_min_y(queue.bottom() - cell.y).with_max_x(whole_width), cell.x, view);
}

fn title_ui(ui: &Ui, mut room: Rect, measure: &Measure, is_large: bool) {
    let colors = UiColours::of(ui);
    let (large, small) = if is_large { (32.0, 15.0) } else { (15.0, 12.0) };
    let color = if measure.percent > 0 { colors.bad } else { colors.text };
    let percent = format!("{}%", measure.percent);
    label(ui.painter(), take_top(&mut room, large * 1.1), Align2::LEFT_CENTER, &[&percent], large, color);
    let text = wrapped(
        ui,
        measure.definition,
        medium_font(small),
        colors.muted,
        room.size() + vec2(0.0, 2.0),
        Align::Min,
    );
    ui.painter().galley(room.min.round(), text, colors.muted);
}

fn grid_ui(ui: &Ui, mut grid: Rect, cell: Vec2, view: &GpusView, measure: Option<&Measure>) {
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    for (index, node) in view.nodes.iter().enumerate() {
        let mut row = take_top(&mut grid, cell.y).shrink2(vec2(0.0, cell.y * 0.08));
        for gpus in node.gpus.chunk_by(|a, b| a == b && a.is_some()) {
            let rect = take_left(&mut row, cell.x * gpus.len() as f32).shrink2(vec2(1.0, 0.0));
            match gpus[0] {
                Some((job, color)) => pod_ui(ui, rect, job, color, gpus.len() as u32),
                None if measure.is_some_and(|measure| measure.marked[index]) => {
                    paint_hatch(painter, rect, Stroke::new(1.3, colors.bad));
                    painter.rect_stroke(rect, 2.0, Stroke::new(1.5, colors.bad), StrokeKind::Inside);
                }
                None => {
                    _ = painter.rect_stroke(rect, 2.0, Stroke::new(1.0, colors.faint), StrokeKind::Inside);
                }
            }
        }
    }
}

/// A job's adjacent GPUs, with notches between them so that they can be counted.
fn pod_ui(ui: &Ui, rect: Rect, job: JobId, color: u8, gpus: u32) {
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    painter.rect_filled(rect, 2.0, colors.account(color));
    for gpu in 1..gpus {
        let x = rect.left() + rect.width() * gpu as f32 / gpus as f32;
        painter.line_segment(
            [pos2(x, rect.bottom() - rect.height() * 0.2), pos2(x, rect.bottom())],
            Stroke::new(1.5, colors.backdrop),
        );
    }
    let texts = [&*format!("Job {job}"), &job.to_string()];
    label(
        painter,
        rect.shrink2(vec2(2.0, 0.0)),
        Align2::CENTER_CENTER,
        &texts,
        14.0,
        ink_on(colors.account(color)),
    );
}

/// Pending jobs are drawn at the scale of the grid, to show whether they would fit.
fn queue_ui(ui: &Ui, mut row: Rect, gpu_width: f32, view: &GpusView) {
    let muted = UiColours::of(ui).muted;
    let title = if view.pending.is_empty() { "Pending: none" } else { "Pending:" };
    let Some(title) =
        label(ui.painter(), row.expand2(vec2(0.0, 2.0)), Align2::LEFT_CENTER, &[title], 13.0, muted)
    else {
        return;
    };
    row.min.x = title.right() + 6.0;
    // A single grid has large cells, at which hardly one job would fit beside the title.
    let gpu_width = gpu_width.min((row.width() - 30.0) / GPUS_PER_ROW);
    for (index, pod) in view.pending.iter().enumerate() {
        let width = gpu_width * pod.gpus.max(1) as f32;
        if width + 29.0 > row.width() {
            let more = format!(" +{}", view.pending.len() - index);
            label(ui.painter(), row, Align2::LEFT_CENTER, &[&more], 13.0, muted);
            return;
        }
        pod_ui(ui, take_left(&mut row, width).shrink(1.0), pod.job, pod.color, pod.gpus);
    }
}
