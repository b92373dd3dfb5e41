//! A row for each job: its nodes with the GPUs that it has, and a bar of its training step.

use egui::{Align2, Rect, Stroke, StrokeKind, vec2};
use switchyard_view::diagram::placements::{NodeUse, PlacementsView, StepBar};

use super::pen::{Pen, Style, at_most};
use crate::control::{take_bottom, take_left, take_top};

pub(super) fn step_legend(pen: &Pen<'_>, room: Rect) {
    let waiting = (Style::Hatched(pen.colors.warn), "Waiting for data".to_owned());
    pen.legend(room, &[(Style::Solid(pen.colors.info), "Computing".to_owned()), waiting]);
}

/// A step as a bar, at a scale on which `longest` seconds fill the row.
pub(super) fn step_bar(pen: &Pen<'_>, mut row: Rect, step: &StepBar, longest: f64) {
    let scale = f64::from(row.width() - 7.4 * pen.size).max(0.0) / longest;
    pen.painter.rect_filled(take_left(&mut row, (step.compute * scale) as f32), 0.0, pen.colors.info);
    pen.fill(take_left(&mut row, (step.waiting * scale) as f32), Style::Hatched(pen.colors.warn));
    pen.text(
        row.with_min_x(row.left() + 6.0),
        Align2::LEFT_CENTER,
        &format!("{} per step", step.text),
        pen.colors.text,
    );
}

pub(super) fn placements_ui(pen: &Pen<'_>, rect: Rect, view: &PlacementsView) {
    let mut rect = at_most(rect, pen.line() + 200.0 * view.rows as f32);
    step_legend(pen, take_top(&mut rect, pen.line()));
    let height = rect.height() / view.rows as f32;
    let longest = view.jobs.iter().map(|job| job.step.compute + job.step.waiting).fold(1e-9, f64::max);
    for job in &view.jobs {
        let mut lane = take_top(&mut rect, height);
        lane.min.y += (0.1 * height).min(12.0);
        let title = take_top(&mut lane, pen.line().min(0.4 * height));
        let taken = pen.text(title, Align2::LEFT_CENTER, &job.title, pen.colors.text);
        if let Some((fault, taken)) = job.fault.as_ref().zip(taken) {
            pen.text(title.with_min_x(taken.right() + 10.0), Align2::RIGHT_CENTER, fault, pen.colors.bad);
        }
        step_bar(pen, take_bottom(&mut lane, (0.2 * height).clamp(12.0, 26.0)), &job.step, longest);
        let mut nodes = lane.shrink2(vec2(0.0, 4.0));
        let width = (nodes.width() / job.nodes.len() as f32).min(0.8 * nodes.height());
        for node in job.nodes.iter().filter(|_| width > 4.0) {
            node_ui(pen, take_left(&mut nodes, width).shrink2(vec2((0.08 * width).min(4.0), 0.0)), node);
        }
    }
}

/// Two columns of GPUs, with the node's name below them if it fits.
fn node_ui(pen: &Pen<'_>, mut rect: Rect, node: &NodeUse) {
    if rect.width() >= 26.0 && rect.height() >= 50.0 {
        pen.note(take_bottom(&mut rect, 16.0), Align2::CENTER_CENTER, &node.name);
    }
    let edge =
        if node.is_faulty { Stroke::new(2.5, pen.colors.bad) } else { Stroke::new(1.0, pen.colors.faint) };
    pen.painter.rect_stroke(rect, 2.0, edge, StrokeKind::Middle);
    let inside = rect.shrink((0.1 * rect.width()).min(4.0));
    let cell = inside.size() / vec2(2.0, node.gpus.len().div_ceil(2) as f32);
    for (index, is_used) in node.gpus.iter().enumerate() {
        let place =
            Rect::from_min_size(inside.min + cell * vec2((index % 2) as f32, (index / 2) as f32), cell);
        let color = if *is_used { pen.colors.info } else { pen.colors.raised };
        pen.fill(place.shrink((0.1 * cell.min_elem()).min(1.5)), Style::Solid(color));
    }
}
