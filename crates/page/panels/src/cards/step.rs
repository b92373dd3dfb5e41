//! Bars that compare a job's time per step with what it could be.

use egui::{Color32, Context, FontId, Rect};
use switchyard_view::cards::{StepCard, StepRow};

use super::PADDING;
use crate::control::text_size;
use crate::html::{Cells, Element, group, text, unseen};

// `.step-card` in `web/cells.css` has the same heights.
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

/// The height of the sentence about the bottleneck, with the rule above it.
fn bottleneck_height(ctx: &Context, card: &StepCard, width: f32) -> f32 {
    card.bottleneck
        .as_ref()
        .map_or(0.0, |text| text_size(ctx, text, FontId::proportional(14.0), width).y + 12.0)
}

/// The height of the card's tallest layout that fits in `room`.
pub(super) fn height(ctx: &Context, card: &StepCard, room: Rect) -> f32 {
    let text = bottleneck_height(ctx, card, room.width() - 2.0 * PADDING);
    let heights = [tall_height(card) + text, tall_height(card)];
    heights.into_iter().find(|height| *height <= room.height()).unwrap_or_else(|| low_height(card))
}

pub(super) fn add(cells: &mut Cells<'_>, rect: Rect, card: &StepCard, color: Color32) {
    let spare = rect.height() + MARGINS + 0.5 - tall_height(card);
    let is_tall = spare >= 0.0;
    let mut parts = vec![text("h2", &card.title)];
    parts.extend(is_tall.then(|| text("p.one-line", &card.profile)));
    parts.extend(card.rows.iter().map(|row| bar(row, is_tall)));
    if is_tall {
        let key =
            [text("i.compute", ""), text("span", "Compute"), text("i", ""), text("span", "Waiting for data")];
        parts.push(group("p.step-key", key).set("aria-hidden", true));
    }
    let has_room = spare >= bottleneck_height(cells.ui.ctx(), card, rect.width());
    parts.extend(
        card.bottleneck.as_ref().map(|words| text(if has_room { "p.bottleneck" } else { "p.unseen" }, words)),
    );
    let tag = if is_tall { "div.step-card.tall" } else { "div.step-card" };
    cells.add(rect, group(tag, parts).set("--color", color.to_hex()).set("title", ABOUT));
}

fn bar(row: &StepRow, is_tall: bool) -> Element {
    let part = |tag, share: f32| (share > 0.0).then(|| text(tag, "").set("--share", share));
    let bar = group("span.step-bar", part("i.compute", row.compute)).with(part("i", row.waiting));
    let placement = if is_tall { text("span.placement", &row.placement) } else { unseen(&row.placement) };
    group(
        "p.step-row",
        [text("span.name", row.label), unseen(", "), placement, unseen(": "), bar, text("b", &row.time)],
    )
}
