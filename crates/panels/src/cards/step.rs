//! Bars that compare a job's time per step with what it could be.

use std::sync::Arc;

use egui::{Align2, Color32, Context, FontId, Galley, Rect, Sense, Ui, Vec2, vec2};
use switchyard_view::cards::{StepCard, StepRow};

use super::PADDING;
use crate::access::Accessible;
use crate::control::{paint_note, paint_text, take_left, take_right, take_top};
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, paint_swatch, strong_font};

const TITLE: f32 = 28.0;
const SUBTITLE: f32 = 20.0;
const TALL_ROW: f32 = 52.0;
const LOW_ROW: f32 = 22.0;
const LEGEND: f32 = 28.0;
const MARGINS: f32 = 16.0;

const ABOUT: &str = "In each step, the job's GPUs compute and then exchange data. The colored part of a bar is compute time, and the rest is time spent waiting for communication. The times come from a model that is fitted to published measurements.";

/// The height with one line for each bar.
pub(super) fn low_height(card: &StepCard) -> f32 {
    MARGINS + TITLE + LOW_ROW * card.rows.len() as f32
}

pub(super) fn tall_height(card: &StepCard) -> f32 {
    MARGINS + TITLE + SUBTITLE + TALL_ROW * card.rows.len() as f32 + LEGEND
}

fn bottleneck(ctx: &Context, card: &StepCard, width: f32) -> Option<Arc<Galley>> {
    let text = card.bottleneck.clone()?;
    Some(ctx.fonts_mut(|fonts| fonts.layout(text, FontId::proportional(14.0), Color32::PLACEHOLDER, width)))
}

/// The height of the card's tallest layout that fits in `room`.
pub(super) fn height(ctx: &Context, card: &StepCard, room: Rect) -> f32 {
    let text = bottleneck(ctx, card, room.width() - 2.0 * PADDING).map_or(0.0, |text| text.size().y + 12.0);
    let heights = [tall_height(card) + text, tall_height(card)];
    heights.into_iter().find(|height| *height <= room.height()).unwrap_or_else(|| low_height(card))
}

pub(super) fn ui(ui: &Ui, whole: Rect, card: &StepCard, color: Color32) {
    let (colors, mut rest) = (UiColors::of(ui), whole);
    let is_tall = whole.height() + MARGINS + 0.5 >= tall_height(card);
    paint_text(
        ui,
        take_top(&mut rest, TITLE),
        Align2::LEFT_CENTER,
        &card.title,
        strong_font(if is_tall { 16.0 } else { 14.0 }),
        colors.text,
    );
    if is_tall {
        paint_note(ui, take_top(&mut rest, SUBTITLE), Align2::LEFT_TOP, &card.profile);
    }
    for row in &card.rows {
        let mut cell = take_top(&mut rest, if is_tall { TALL_ROW } else { LOW_ROW });
        if is_tall {
            let top = take_top(&mut cell, 26.0);
            let label = paint_text(ui, top, Align2::LEFT_CENTER, row.label, strong_font(14.0), colors.text);
            paint_note(ui, top.with_min_x(label.right() + 8.0), Align2::RIGHT_CENTER, &row.placement);
            cell.max.y -= 6.0;
        } else {
            paint_text(
                ui,
                take_left(&mut cell, 104.0),
                Align2::LEFT_CENTER,
                row.label,
                medium_font(14.0),
                colors.text,
            );
        }
        let time = take_right(&mut cell, if is_tall { 64.0 } else { 56.0 });
        paint_text(
            ui,
            time,
            Align2::RIGHT_CENTER,
            &row.time,
            strong_font(if is_tall { 16.0 } else { 14.0 }),
            colors.text,
        );
        bar(
            ui,
            Rect::from_center_size(cell.center(), vec2(cell.width(), if is_tall { 16.0 } else { 12.0 })),
            row,
            color,
        );
    }
    if is_tall {
        let mut legend = take_top(&mut rest, LEGEND);
        for (label, color) in [("Compute", color), ("Waiting for data", colors.text)] {
            paint_swatch(
                ui,
                Rect::from_center_size(
                    take_left(&mut legend, 16.0).left_center() + vec2(5.0, 0.0),
                    Vec2::splat(10.0),
                ),
                2,
                color,
            );
            legend.min.x = paint_note(ui, legend, Align2::LEFT_CENTER, label).right() + 14.0;
        }
        if let Some(text) =
            bottleneck(ui.ctx(), card, rest.width()).filter(|text| text.size().y + 10.0 <= rest.height())
        {
            ui.painter().hline(rest.x_range(), rest.top() + 1.5, (1.0, colors.line));
            ui.painter().galley(rest.min + vec2(0.0, 9.0), text, colors.muted);
        }
    }
    let spoken = || {
        let rows: Vec<String> =
            card.rows.iter().map(|row| format!("{}, {}: {}.", row.label, row.placement, row.time)).collect();
        format!("{}. {} {}", card.title, rows.join(" "), card.bottleneck.as_deref().unwrap_or_default())
    };
    ui.interact(whole, ui.id().with("step"), Sense::hover()).reads(spoken).explained(ABOUT);
}

fn bar(ui: &Ui, rect: Rect, row: &StepRow, color: Color32) {
    let compute = rect.with_max_x(rect.left() + rect.width() * row.compute);
    ui.painter().rect_filled(compute, 2.0, color);
    if row.waiting > 0.0 {
        let width = (rect.width() * row.waiting - 1.0).max(1.0);
        let waiting = Rect::from_min_size(compute.right_top() + vec2(1.0, 0.0), vec2(width, rect.height()));
        ui.painter().rect_filled(waiting, 2.0, UiColors::of(ui).text);
    }
}
