//! Draws a job as a block with one tick per GPU, and the outlines, arrows and labels around it.

use egui::{
    Align2, Color32, FontId, Pos2, Rect, Sense, Shape, Stroke, StrokeKind, Ui, WidgetInfo, WidgetType, pos2,
    vec2,
};
use switchyard_queues::JobState;
use switchyard_view::queues::{Block, gpu_count};

use super::Choice;
use crate::control::{paint_note, paint_text, text_width};
use crate::tooltip::HasTooltip;
use crate::ui_colors::{UiColors, ink_on};
use crate::widgets::{medium_font, paint_dashed_rect, strong_font};

/// Narrower blocks are merged with their neighbors.
pub(super) const LEAST_WIDTH: f32 = 9.0;
const RADIUS: f32 = 4.0;

/// Blocks side by side from the left of `lane`, at `unit` pixels per GPU. Returns each block's place.
pub(super) fn places(lane: Rect, unit: f32, blocks: &[Block]) -> impl Iterator<Item = (Rect, &Block)> {
    blocks.iter().scan(lane.left(), move |left, block| {
        let right = *left + block.gpus as f32 * unit;
        let place = Rect::from_x_y_ranges(*left..=right, lane.y_range());
        *left = right;
        Some((place, block))
    })
}

/// The part of `place` from `borrowed_from` on is hatched. `lane` tells apart the blocks of a job that is drawn several times.
pub(super) fn ui(ui: &Ui, lane: usize, place: Rect, block: &Block, borrowed_from: f32, choice: &mut Choice) {
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    let rect = place.shrink2(vec2((place.width() / 14.0).clamp(0.0, 3.0), 0.0));
    let color = colors.account(block.color);
    let tint = |amount| colors.backdrop.lerp_to_gamma(color, amount);
    let is_borrowed = rect.left() + rect.width().min(80.0) / 2.0 > borrowed_from;
    let (mut ink, mut tick) = (colors.text, color);
    match block.state {
        JobState::Pending => paint_dashes(ui, rect, Stroke::new(1.5, color)),
        JobState::Admitted => {
            _ = painter.rect(rect, RADIUS, tint(0.14), Stroke::new(1.5, color), StrokeKind::Inside);
        }
        _ => {
            painter.rect_filled(rect, RADIUS, color);
            if rect.right() > borrowed_from + 1.0 {
                paint_hatching(
                    ui,
                    rect.with_min_x(rect.left().max(borrowed_from)),
                    tint(0.28),
                    tint(0.6),
                    color,
                );
            }
            if !is_borrowed {
                (ink, tick) = (ink_on(color), tint(0.35));
            }
        }
    }
    let unit = rect.width() / block.gpus as f32;
    for gpu in (1..block.gpus.ceil() as u32).take_while(|_| unit >= 8.0 && rect.height() >= 28.0) {
        let length = (rect.height() / 8.0).min(9.0);
        painter.vline(
            rect.left() + unit * gpu as f32,
            rect.bottom() - length..=rect.bottom(),
            Stroke::new(1.5, tick),
        );
    }
    paint_labels(ui, rect, block, ink);

    let name =
        || format!("{}, {}, {}", block.label, gpu_count(block.gpus), state_name(block.state, is_borrowed));
    let Some(job) = block.job else {
        ui.interact(rect, ui.id().with((lane, place.left() as i32)), Sense::hover()).tooltip(name());
        return;
    };
    let response = ui.interact(rect, ui.id().with((lane, job)), Sense::click());
    response.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, choice.job == Some(job), name()));
    if choice.highlighted() == Some(job) || response.hovered() {
        painter.rect_stroke(rect, RADIUS, Stroke::new(2.0, colors.accent), StrokeKind::Outside);
    }
    if response.lazy_tooltip(name).clicked() {
        *choice = Choice { job: (choice.job != Some(job)).then_some(job), step: None };
    }
}

const fn state_name(state: JobState, is_borrowed: bool) -> &'static str {
    match state {
        JobState::Running if is_borrowed => "running on borrowed quota",
        JobState::Running => "running",
        JobState::Terminating => "preempted",
        JobState::Admitted => "admitted, but not running",
        _ => "pending",
    }
}

/// As much of the label and the detail as fits. A narrow block shows only the job's number.
fn paint_labels(ui: &Ui, rect: Rect, block: &Block, ink: Color32) {
    let size = if rect.height() >= 50.0 { 15.0 } else { 14.0 };
    let (font, room) =
        (strong_font(size), rect.shrink2(vec2(if rect.width() > 70.0 { 10.0 } else { 4.0 }, 0.0)));
    let number = block.number.as_deref();
    if number.is_some() && text_width(ui, &block.label, font.clone()) > room.width() || room.width() < 34.0 {
        if let Some(number) =
            number.filter(|number| text_width(ui, number, font.clone()) + 2.0 <= rect.width())
        {
            ui.painter().text(rect.center(), Align2::CENTER_CENTER, number, font, ink);
        }
        return;
    }
    let detail_font = FontId::proportional(14.0);
    let fits = |text: &&str| {
        !text.is_empty() && rect.height() >= 40.0 && text_width(ui, text, detail_font.clone()) <= room.width()
    };
    let detail = [&block.detail, block.detail.split(',').next().unwrap_or_default()].into_iter().find(fits);
    let shift = if detail.is_some() { size * 0.7 } else { 0.0 };
    let middle = room.left_center() - vec2(0.0, if detail.is_some() { 2.0 } else { 0.0 });
    // A dump's jobs are named "namespace/name", and the name is what tells them apart.
    let is_too_wide = text_width(ui, &block.label, font.clone()) > room.width();
    let name = block.label.split_once('/').filter(|_| is_too_wide).map_or(&*block.label, |(_, name)| name);
    label(ui, middle - vec2(0.0, shift), room.width(), name, font, ink);
    if let Some(detail) = detail {
        label(ui, middle + vec2(0.0, shift), room.width(), detail, detail_font, ink);
    }
}

/// One line of text that starts at `left_center`, with an ellipsis if it is wider than `width`. Returns its right edge.
pub(super) fn label(ui: &Ui, left_center: Pos2, width: f32, text: &str, font: FontId, color: Color32) -> f32 {
    paint_text(ui, Rect::from_min_size(left_center, vec2(width, 0.0)), Align2::LEFT_CENTER, text, font, color)
        .right()
}

/// Like `label`, for secondary text.
pub(super) fn note(ui: &Ui, left_center: Pos2, width: f32, text: &str) {
    paint_note(ui, Rect::from_min_size(left_center, vec2(width, 0.0)), Align2::LEFT_CENTER, text);
}

/// Centered text, if it fits.
pub(super) fn centered(ui: &Ui, rect: Rect, text: &str, color: Color32) {
    let font = medium_font(14.0);
    if text_width(ui, text, font.clone()) + 4.0 <= rect.width() {
        ui.painter().text(rect.center(), Align2::CENTER_CENTER, text, font, color);
    }
}

/// The box of a quota or a node, drawn around `inside`.
pub(super) fn paint_box(ui: &Ui, inside: Rect, edge: Color32) {
    let (colors, margin) = (UiColors::of(ui), (inside.height() / 10.0).clamp(3.0, 7.0));
    let fill = colors.backdrop.lerp_to_gamma(Color32::BLACK, if ui.visuals().dark_mode { 0.4 } else { 0.0 });
    let rect = inside.expand2(vec2(margin.min(4.0), margin));
    ui.painter().rect(
        rect,
        7.0,
        fill,
        Stroke::new(if margin > 4.0 { 2.0 } else { 1.5 }, edge),
        StrokeKind::Middle,
    );
}

pub(super) fn paint_dashes(ui: &Ui, rect: Rect, stroke: Stroke) {
    paint_dashed_rect(ui.painter(), rect, stroke, 5.0, 4.0);
}

fn paint_hatching(ui: &Ui, rect: Rect, fill: Color32, stripe: Color32, edge: Color32) {
    ui.painter().rect_filled(rect, RADIUS, fill);
    let clipped = ui.painter().with_clip_rect(rect.shrink(1.0).intersect(ui.clip_rect()));
    for offset in (0..(rect.width() + rect.height()) as u32).step_by(12) {
        let x = rect.left() + offset as f32;
        clipped.line_segment(
            [pos2(x, rect.top()), pos2(x - rect.height(), rect.bottom())],
            Stroke::new(2.5, stripe),
        );
    }
    ui.painter().rect_stroke(rect, RADIUS, Stroke::new(1.5, edge), StrokeKind::Inside);
}

/// A horizontal arrow with a label above it.
pub(super) fn paint_arrow(ui: &Ui, from: f32, to: f32, y: f32, text: &str, color: Color32) {
    if (to - from).abs() < 14.0 {
        return;
    }
    let base = to - 11.0 * (to - from).signum();
    ui.painter().hline(from.min(base)..=from.max(base), y, Stroke::new(2.0, color));
    ui.painter().add(Shape::convex_polygon(
        vec![pos2(to, y), pos2(base, y - 5.5), pos2(base, y + 5.5)],
        color,
        Stroke::NONE,
    ));
    let height = if (to - from).abs() > 100.0 { 50.0 } else { 20.0 };
    centered(
        ui,
        Rect::from_center_size(pos2((from + to) / 2.0, y - 14.0), vec2((to - from).abs(), height)),
        text,
        color,
    );
}
