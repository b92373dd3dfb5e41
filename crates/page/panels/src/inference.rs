//! Inference in the Metrics tab: a service's day, its results, and its GPU-hours.

use std::sync::Arc;

use egui::{Align2, Id, Rect, Sense, Ui, Vec2, vec2};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::coloring::Palette;
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::Scene;
use switchyard_view::inference::{InferenceView, early_slider};
use switchyard_view::scenes::Strip;

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::drawing;
use crate::icons::paint_mark;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::painted_inputs::slider_ui;
use crate::price::price_ui;
use crate::scene_layout::seek_ui;
use crate::table::text_row;
use crate::ui_colors::UiColors;
use crate::widgets::muted;

/// The label and the tooltip of the button that opens the example.
const EXAMPLE: (&str, &str) = (
    "Inference beside training",
    "Start a cluster that serves a model by day, and lends its GPUs to training at night",
);
/// The height of everything but the chart, in a wide panel.
const OTHER_ROWS: f32 = 232.0;

/// If the scene `has_slider`, that controls the first service.
pub(crate) fn inference_ui(
    ui: &mut Ui,
    view: Option<&InferenceView>,
    can_restart: bool,
    has_slider: bool,
    out: &mut Outbox,
) {
    let Some(view) = view else {
        ui.label(muted(
            ui,
            "This run has no inference service. Add one in Build a cluster, or open the example.",
        ));
        if can_restart
            && Control::new(EXAMPLE.0, Look::Raised).size(14.0).add(ui).explained(EXAMPLE.1).clicked()
        {
            out.push(Intent::OpenScene(Scene::Inference));
        }
        return;
    };
    let room = ui.available_size();
    scrolling(ui, &mut |ui| {
        ui.spacing_mut().item_spacing.y = 2.0;
        let index = service_ui(ui, view);
        if let Some(service) = view.services().nth(index) {
            if can_restart && (index > 0 || !has_slider) {
                let rect = allocate(ui, 44.0);
                slider_ui(ui, &early_slider(service), rect, out);
            }
            chart_ui(ui, view, index, (room.y - OTHER_ROWS).clamp(150.0, 440.0), out);
        }
        if let Some(results) = view.results(index) {
            results_ui(ui, &results);
        }
        table_ui(ui, view, out);
    });
}

fn allocate(ui: &mut Ui, height: f32) -> Rect {
    ui.allocate_exact_size(vec2(ui.available_width(), height), Sense::hover()).0
}

/// With several services, a row of buttons picks one. Returns its index.
fn service_ui(ui: &mut Ui, view: &InferenceView) -> usize {
    let (id, count) = (Id::new("inference service"), view.services().len());
    let mut chosen = ui.data(|data| data.get_temp(id)).filter(|index| *index < count).unwrap_or(0);
    if count > 1 {
        ui.horizontal_wrapped(|ui| {
            for (index, service) in view.services().enumerate() {
                let button = Control::new(&service.name, Look::Quiet).selected(index == chosen).add(ui);
                if button.named(|| format!("Service: {}", service.name)).clicked() {
                    chosen = index;
                }
            }
        });
        ui.data_mut(|data| data.insert_temp(id, chosen));
    }
    chosen
}

fn chart_ui(ui: &mut Ui, view: &InferenceView, index: usize, height: f32, out: &mut Outbox) {
    let Some(chart) = view.chart(index) else { return };
    let strip = Strip { chart: Arc::new(chart), height, period: Some(view.day), steppers: Vec::new() };
    let rect = allocate(ui, height);
    let plot = drawing::strip_chart(ui, rect, Palette::Kinds, |canvas| strip.chart.draw(canvas).plot);
    ui.interact(rect, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
    let shown = view.now.since(view.day.from).as_secs_f64() / view.day.length().as_secs_f64();
    seek_ui(ui, &strip, plot.into(), shown.min(1.0) as f32, out);
}

fn results_ui(ui: &mut Ui, results: &[(&str, String, String)]) {
    let width = 0.42 * ui.available_width();
    for (label, value, about) in results {
        text_row(ui, 0.0, label, &[(value, width, UiColors::of(ui).text)])
            .reads(|| format!("{label}: {value}"))
            .explained(about);
    }
}

fn table_ui(ui: &mut Ui, view: &InferenceView, out: &mut Outbox) {
    let colors = UiColors::of(ui);
    let row_ui = |ui: &mut Ui, name: &str, [hours, cost, share]: [&str; 3], ink| {
        let cost = view.price.map(|_| (cost, 72.0, ink));
        text_row(
            ui,
            20.0,
            name,
            &Vec::from_iter([Some((hours, 74.0, ink)), cost, Some((share, 54.0, ink))].into_iter().flatten()),
        )
    };
    ui.add_space(10.0);
    row_ui(ui, "", ["GPU-hours", "Cost", "Share"], colors.muted);
    for (index, row) in view.rows.iter().enumerate() {
        let response =
            row_ui(ui, &row.label, [&row.gpu_hours, &row.cost, &row.share], colors.text).reads(|| {
                let cost = if row.cost.is_empty() { String::new() } else { format!(" ({})", row.cost) };
                format!("{}: {} GPU-hours{cost}, {}", row.label, row.gpu_hours, row.share)
            });
        let (painter, mark) =
            (ui.painter(), Align2::LEFT_CENTER.align_size_within_rect(Vec2::splat(12.0), response.rect));
        match index {
            _ if index + 1 == view.rows.len() => {}
            0 => drop(painter.rect_filled(mark, 2.0, colors.account(TRAINING))),
            1..=3 => {
                paint_mark(painter, mark, [Mark::Serving, Mark::Loading, Mark::Evicting][index - 1], colors);
            }
            _ => drop(painter.rect_stroke(mark, 2.0, (1.0, colors.faint), egui::StrokeKind::Inside)),
        }
    }
    ui.add_space(8.0);
    price_ui(ui, view.price, out);
}
