//! Draws the planned cluster's racks, with the first jobs on their GPUs, above its key totals.

use egui::emath::GuiRounding;
use egui::text::LayoutJob;
use egui::{
    Align2, Color32, FontId, Mesh, Rect, Sense, Stroke, StrokeKind, TextFormat, Ui, Vec2, pos2, vec2,
};
use switchyard_view::planner::{PlannerView, Preview};

use crate::access::Accessible;
use crate::control::take_bottom;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

/// A node is at most this wide, and this many times as wide as it is high.
const NODE_WIDTH: f32 = 62.0;
const NODE_ASPECT: f32 = 3.6;
/// The room that a rack takes, as a multiple of its nodes' width.
const RACK_PITCH: f32 = 1.26;
/// On a narrower node, GPUs can't be told apart, and it gets one color.
const WIDTH_WITH_GPUS: f32 = 22.0;

pub(super) fn preview_ui(ui: &mut Ui, view: &PlannerView, height: f32) {
    let (mut rect, response) = ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover());
    let colors = UiColours::of(ui);
    ui.painter().rect_filled(
        rect,
        6.0,
        if ui.visuals().dark_mode { colors.backdrop } else { colors.panel_alt },
    );
    let Some(preview) = &view.preview else { return };
    let facts = || preview.facts.iter().map(|(value, what)| format!("{value} {what}")).collect::<Vec<_>>();
    response.picture(|| format!("Preview: {}. {}.", view.totals, facts().join(", ")));
    let text = facts_text(ui, preview, rect.width() - 16.0);
    let strip = take_bottom(&mut rect, text.size().y + 10.0);
    ui.painter().galley(
        pos2(strip.center().x - text.size().x / 2.0, strip.top() + 2.0).round(),
        text,
        colors.text,
    );
    paint_racks(ui, rect.shrink2(vec2(10.0, 8.0)), preview);
}

/// As many facts as fit on one line. The last ones are the least obvious, so they stay.
fn facts_text(ui: &Ui, preview: &Preview, width: f32) -> std::sync::Arc<egui::Galley> {
    let colors = UiColours::of(ui);
    let lay_out = |skipped: usize| {
        let mut job = LayoutJob::default();
        for (index, (value, what)) in preview.facts.iter().skip(skipped).enumerate() {
            job.append(
                value,
                if index > 0 { 18.0 } else { 0.0 },
                TextFormat::simple(medium_font(13.0), colors.text),
            );
            job.append(what, 4.0, TextFormat::simple(FontId::proportional(13.0), colors.muted));
        }
        ui.painter().layout_job(job)
    };
    (0..preview.facts.len())
        .map(lay_out)
        .find(|text| text.size().x <= width)
        .unwrap_or_else(|| lay_out(usize::MAX))
}

fn paint_racks(ui: &Ui, room: Rect, preview: &Preview) {
    let (colors, racks) = (UiColours::of(ui), preview.racks.len());
    let tallest = preview.racks.iter().map(Vec::len).max().unwrap_or(1) as f32;
    // The room that a rack takes, for nodes of width 1.
    let pitch = vec2(RACK_PITCH, tallest / NODE_ASPECT + RACK_PITCH - 1.0);
    let width_with = |rows: usize| {
        let size = room.size() / (pitch * vec2(racks.div_ceil(rows) as f32, rows as f32));
        size.min_elem().min(NODE_WIDTH)
    };
    let Some(rows) = (1..=racks.min(40)).rev().max_by(|a, b| width_with(*a).total_cmp(&width_with(*b)))
    else {
        return;
    };
    let (width, columns) = (width_with(rows), racks.div_ceil(rows));
    // Nodes grow taller if there is room.
    let height = ((room.height() / rows as f32 - (RACK_PITCH - 1.0) * width) / tallest).min(width / 2.4);
    let cell = vec2(RACK_PITCH * width, tallest * height + (RACK_PITCH - 1.0) * width);
    let origin =
        Align2::CENTER_CENTER.align_size_within_rect(cell * vec2(columns as f32, rows as f32), room).min;
    let mut lights = Mesh::default();
    for (index, nodes) in preview.racks.iter().enumerate() {
        let place = Rect::from_min_size(
            origin + cell * vec2((index % columns) as f32, (index / columns) as f32),
            cell,
        );
        let inside = Rect::from_center_size(place.center(), vec2(width, tallest * height));
        if width >= WIDTH_WITH_GPUS {
            let edge = Stroke::new(1.0, colors.line_strong);
            ui.painter().rect(inside.expand(0.07 * width), 3.0, colors.panel, edge, StrokeKind::Inside);
        }
        for (tray, gpus) in nodes.iter().enumerate() {
            let bottom = inside.bottom() - tray as f32 * height;
            let node = Rect::from_x_y_ranges(inside.x_range(), bottom - height..=bottom)
                .shrink2(vec2(0.0, 0.12 * height));
            let color =
                |gpu: &Option<u8>| -> Color32 { gpu.map_or(colors.line, |account| colors.account(account)) };
            let drawn = if width >= WIDTH_WITH_GPUS { &gpus[..] } else { &gpus[..1] };
            let step = node.width() / drawn.len() as f32;
            for (slot, gpu) in drawn.iter().enumerate() {
                let light =
                    Rect::from_min_size(node.min + Vec2::X * step * slot as f32, vec2(step, node.height()));
                let light =
                    if drawn.len() > 1 { light.shrink2(vec2((0.12 * step).max(0.5), 0.0)) } else { light };
                lights.add_colored_rect(light.round_to_pixels(ui.pixels_per_point()), color(gpu));
            }
        }
    }
    ui.painter().add(lights);
}
