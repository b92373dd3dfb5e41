//! The chart of a single queue on a few nodes: its quota, the nodes, and the jobs that can't start.

use egui::{Align, Align2, FontId, Rect, Sense, Stroke, StrokeKind, Ui, pos2, vec2};
use switchyard_queues::{JobState, StepKind};
use switchyard_view::queues::{Block, Meter, NodeRow, QueueRow, QueuesView, gpu_count};

use super::Choice;
use super::block::{self, centered, label, note, paint_box, places};
use crate::access::Accessible;
use crate::control::{take_left, take_right, take_top, text_width, wrapped};
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

const NODE_GAP: f32 = 16.0;

pub(super) fn ui(ui: &mut Ui, view: &QueuesView, row: &QueueRow, height: f32, choice: &mut Choice) {
    let (colors, width) = (UiColors::of(ui), ui.available_width() - 8.0);
    let bands = if view.has_quota { 3.0 } else { 2.0 };
    let band = ((height - 24.0) / bands).clamp(74.0, 510.0 / bands).floor();
    let (mut rest, response) = ui.allocate_exact_size(vec2(width, bands * band + 20.0), Sense::hover());
    response.reads(|| {
        let nodes =
            view.nodes.iter().map(|node| format!(" {} has {} idle.", node.name, gpu_count(node.idle)));
        (if view.has_quota { row.summary() } else { String::new() }) + &nodes.collect::<String>()
    });
    let has_column = width >= 640.0;
    let sees = format!("What {} counts", view.scheduler.project());
    // Each lane's name and note, whether it is shown, whether it has a line above it, and its offset.
    let lanes = [
        ("Quota", &*sees, view.has_quota, false, 8.0),
        ("Nodes", "Where pods run", true, view.has_quota, 8.0),
        ("Pending", "", true, true, -0.06 * band),
    ];
    let [quota, nodes, pending] = lanes.map(|(name, about, is_shown, has_line, offset)| {
        if !is_shown {
            return Rect::NOTHING;
        }
        let mut lane = take_top(&mut rest, band);
        if has_line {
            ui.painter().hline(lane.x_range(), lane.top(), Stroke::new(1.0, colors.line));
        }
        let middle = lane.center().y + offset;
        let column = take_left(&mut lane, if has_column { 0.155 * width } else { 5.0 });
        if has_column {
            label(
                ui,
                pos2(column.left(), middle - 13.0),
                column.width(),
                name,
                strong_font(18.0),
                colors.text,
            );
            note(ui, pos2(column.left(), middle + 11.0), column.width() - 10.0, about);
        }
        let height = (0.4 * band).min(60.0);
        Rect::from_x_y_ranges(lane.left()..=lane.right() - 5.0, middle - height / 2.0..=middle + height / 2.0)
    });
    let total: f64 = view.nodes.iter().map(|node| node.gpus).sum();
    let unit = (nodes.width() - NODE_GAP * (view.nodes.len() - 1) as f32) / total.max(row.quota) as f32;

    if view.has_quota {
        quota_ui(ui, quota, row, unit, has_column, choice);
    }
    let mut lane = nodes;
    for (index, node) in view.nodes.iter().enumerate() {
        node_ui(ui, 2 + index * 100, take_left(&mut lane, node.gpus as f32 * unit), node, choice);
        lane.min.x += NODE_GAP;
    }
    pending_ui(ui, pending, view, row, unit, choice);
}

fn quota_ui(ui: &Ui, quota: Rect, row: &QueueRow, unit: f32, has_column: bool, choice: &mut Choice) {
    let colors = UiColors::of(ui);
    let inside = quota.with_max_x(quota.left() + row.quota as f32 * unit);
    paint_box(ui, inside, colors.text);
    paint_captions(
        ui,
        inside,
        &format!("{}{}", if has_column { "" } else { "Quota: " }, gpu_count(row.quota)),
        &[],
    );
    places(quota, unit, &row.holding)
        .for_each(|(place, job)| block::ui(ui, 0, place, job, inside.right(), choice));
    // KAI stops counting a job as soon as it is evicted, but its block is still drawn.
    let left = row.quota - row.holding.iter().map(|job| job.gpus).sum::<f64>();
    centered(
        ui,
        inside.with_min_x(inside.right() - left as f32 * unit),
        &format!("{left} left"),
        colors.muted,
    );
}

/// Text above the left and the right end of a box. The right end gets the first text that fits.
fn paint_captions(ui: &Ui, inside: Rect, left: &str, right: &[String]) {
    let (colors, is_large) = (UiColors::of(ui), inside.height() >= 50.0);
    let (y, font) = (inside.top() - if is_large { 22.0 } else { 14.0 }, medium_font(14.0));
    let end = label(ui, pos2(inside.left(), y), inside.width(), left, font.clone(), colors.text);
    if let Some(text) =
        right.iter().find(|text| end + 8.0 + text_width(ui, text, font.clone()) <= inside.right())
    {
        ui.painter().text(pos2(inside.right(), y), Align2::RIGHT_CENTER, text, font, colors.muted);
    }
}

fn node_ui(ui: &Ui, lane: usize, inside: Rect, node: &NodeRow, choice: &mut Choice) {
    let (colors, unit) = (UiColors::of(ui), inside.width() / node.gpus.max(1.0) as f32);
    paint_box(ui, inside, colors.line_strong);
    let idle = [gpu_count(node.idle), ((node.idle * 10.0).round() / 10.0).to_string()]
        .map(|amount| amount + " idle");
    paint_captions(ui, inside, &node.name, &idle);
    for (index, (place, pod)) in places(inside, unit, &node.pods).enumerate() {
        block::ui(ui, lane + index, place, pod, f32::MAX, choice);
        if pod.is_terminating() {
            ui.painter().rect_stroke(place, 4.0, Stroke::new(2.5, colors.bad), StrokeKind::Outside);
            let below = pos2(place.left(), place.bottom() + if place.height() >= 50.0 { 20.0 } else { 12.0 });
            label(ui, below, place.width().max(60.0), "Evicted", medium_font(14.0), colors.bad);
        }
    }
    let mut idle = inside;
    for _ in 0..node.idle as u32 {
        let cell = take_right(&mut idle, unit).shrink2(vec2((unit / 10.0).min(3.5), 0.0));
        ui.painter().rect_stroke(
            cell,
            (unit / 8.0).min(4.0),
            Stroke::new(1.0, colors.line_strong),
            StrokeKind::Inside,
        );
    }
}

/// Each job that isn't running, with what it already has and the last step of the scheduler's reasoning.
fn pending_ui(ui: &Ui, mut lane: Rect, view: &QueuesView, row: &QueueRow, unit: f32, choice: &mut Choice) {
    let colors = UiColors::of(ui);
    let admitted = row.holding.iter().filter(|job| job.state == JobState::Admitted);
    let jobs: Vec<&Block> = admitted.chain(&row.pending).collect();
    if jobs.is_empty() {
        label(
            ui,
            lane.left_center(),
            lane.width(),
            "No jobs are pending.",
            FontId::proportional(14.0),
            colors.muted,
        );
    }
    let shown = jobs.len().min((lane.width() / 160.0) as usize).max(1);
    if jobs.len() > shown {
        centered(ui, take_right(&mut lane, 44.0), &format!("+{}", jobs.len() - shown), colors.muted);
    }
    let width = (lane.width() + NODE_GAP) / shown as f32 - NODE_GAP;
    for job in jobs.into_iter().take(shown) {
        let cell = take_left(&mut lane, width);
        lane.min.x += NODE_GAP;
        let detail = if job.state == JobState::Admitted { gpu_count(job.gpus) } else { job.detail.clone() };
        let place = cell.with_max_x(cell.left() + (job.gpus as f32 * unit).max(70.0).min(width));
        block::ui(
            ui,
            1,
            place,
            &Block { state: JobState::Pending, detail, ..(*job).clone() },
            f32::MAX,
            choice,
        );

        let last = job.job.and_then(|job| view.pending.get(&job)?.steps.last());
        let fits_on = view.nodes.iter().find(|node| node.idle >= job.gpus);
        let has = match (job.state, last.map(|step| step.kind)) {
            (JobState::Admitted, _) => Some("Has quota.".to_owned()),
            (_, Some(StepKind::NoQuota)) => fits_on.map(|node| format!("Would fit on {}.", node.name)),
            _ => None,
        };
        let (mut at, font) = (
            cell.left_bottom() + vec2(3.0, 8.0),
            medium_font(if cell.height() >= 50.0 { 15.0 } else { 14.0 }),
        );
        for (text, color) in [(has.as_deref(), colors.ok), (last.map(|step| &*step.text), colors.bad)] {
            let Some(text) = text else { continue };
            let galley = wrapped(ui, text, font.clone(), color, vec2(width, 2.7 * font.size), Align::Min);
            let height = galley.size().y;
            ui.painter().galley(at.round(), galley, color);
            at.y += height + 1.0;
        }
    }
}

pub(super) fn meters_ui(ui: &Ui, mut column: Rect, meters: &[Meter]) {
    let (colors, height) = (UiColors::of(ui), (column.height() / 3.0).min(160.0));
    let is_large = height >= 120.0;
    column.min.x += 20.0;
    for meter in meters {
        let whole = take_top(&mut column, height);
        let mut cell =
            Rect::from_center_size(whole.center(), vec2(whole.width(), if is_large { 90.0 } else { 66.0 }));
        let color = if meter.is_alarming { colors.bad } else { colors.text };
        label(
            ui,
            take_top(&mut cell, 20.0).left_center(),
            whole.width(),
            meter.label,
            medium_font(14.0),
            colors.muted,
        );
        let line = take_top(&mut cell, if is_large { 56.0 } else { 36.0 });
        label(
            ui,
            line.left_center(),
            line.width(),
            &meter.value,
            medium_font(if is_large { 40.0 } else { 26.0 }),
            color,
        );
        let baseline = line.right_center() + vec2(0.0, line.height() / 6.0);
        ui.painter().text(
            baseline,
            Align2::RIGHT_CENTER,
            &meter.detail,
            FontId::proportional(14.0),
            colors.muted,
        );
        if let Some(fraction) = meter.fraction {
            let bar = cell.with_max_y(cell.top() + 8.0);
            ui.painter().rect_filled(bar, 4.0, colors.line);
            ui.painter().rect_filled(bar.with_max_x(bar.left() + fraction * bar.width()), 4.0, color);
        }
        ui.interact(whole, ui.id().with(meter.label), Sense::hover())
            .reads(|| format!("{}: {}, {}", meter.label, meter.value, meter.detail));
    }
}
