//! The planned cluster's racks, with the first jobs on their GPUs, above its key totals.

use egui::Context;
use switchyard_drawing::Rect;
use switchyard_view::cluster_builder::Preview;

use crate::colors::ACCOUNTS;
use crate::html::{self, Element, group, path, text};
use crate::ui_colors::UiColors;

/// Lengths are in the picture's own units. Whole numbers keep the paths of a large cluster short.
const NODE_WIDTH: usize = 160;
const NODE_HEIGHT: usize = 56;
/// The room on each side of a rack's nodes. Its frame runs through the middle of that.
const MARGIN: usize = 20;
/// The maximum scale, in pixels per unit of the picture.
const LARGEST_SCALE: f64 = 0.4;
/// Below this scale, GPUs can't be told apart, and each node gets one color.
const SCALE_WITH_GPUS: f64 = 0.14;

pub(super) fn preview(ctx: &Context, preview: &Preview, totals: &str) -> Element {
    let facts = preview
        .facts
        .iter()
        .map(|(value, what)| group("p", [text("b", value), text("span.muted", format!(" {what}"))]));
    let picture =
        html::chart(ctx, "preview", &|canvas| vec![racks(preview, canvas.bounds, UiColors::of_context(ctx))]);
    let parts = [picture.described(&format!("Preview: {totals}.")), group("div.facts", facts)];
    group("div.preview", parts).set("data-key", "preview")
}

fn rectangle(left: usize, top: usize, width: usize, height: usize) -> String {
    format!("M{left} {top}h{width}v{height}h-{width}z")
}

fn racks(preview: &Preview, room: Rect, colors: &UiColors) -> Element {
    let (count, tallest) =
        (preview.racks.len().max(1), preview.racks.iter().map(Vec::len).max().unwrap_or(1));
    let (width, height) = (NODE_WIDTH + 2 * MARGIN, tallest * NODE_HEIGHT + 2 * MARGIN);
    let scale_with = |rows: usize| {
        let across = room.width / (count.div_ceil(rows) * width) as f64;
        across.min(room.height / (rows * height) as f64).min(LARGEST_SCALE)
    };
    let rows =
        (1..=count.min(40)).rev().max_by(|a, b| scale_with(*a).total_cmp(&scale_with(*b))).unwrap_or(1);
    let (scale, columns) = (scale_with(rows), count.div_ceil(rows));
    let shows_gpus = scale >= SCALE_WITH_GPUS;

    let (mut frames, mut idle, mut busy) =
        (String::new(), String::new(), [const { String::new() }; ACCOUNTS]);
    for (index, nodes) in preview.racks.iter().enumerate() {
        let (left, top) = (index % columns * width, index / columns * height);
        if shows_gpus {
            frames += &rectangle(left + MARGIN / 2, top + MARGIN / 2, width - MARGIN, height - MARGIN);
        }
        for (tray, gpus) in nodes.iter().enumerate() {
            let y = top + MARGIN + (tallest - 1 - tray) * NODE_HEIGHT;
            let drawn = if shows_gpus { gpus.len().clamp(1, NODE_WIDTH / 5) } else { 1 };
            for (slot, gpu) in gpus.iter().take(drawn).enumerate() {
                let lights = gpu.map_or(&mut idle, |account| &mut busy[usize::from(account) % ACCOUNTS]);
                let x = left + MARGIN + slot * NODE_WIDTH / drawn;
                *lights += &rectangle(x + 2, y + 6, NODE_WIDTH / drawn - 4, NODE_HEIGHT - 12);
            }
        }
    }
    group("svg", [text("path.frames", "").set("d", frames), path(&idle).set("fill", colors.line.to_hex())])
        .with(
            (0..)
                .zip(&busy)
                .map(|(account, lights)| path(lights).set("fill", colors.account(account).to_hex())),
        )
        .set("viewBox", format!("0 0 {} {}", columns * width, rows * height))
        .set("--width", format!("{:.0}px", scale * (columns * width) as f64))
}
