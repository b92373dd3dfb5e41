//! The Inference view: the results of a service's day, and its GPU-hours. Outside the inference scene, it also has that
//! scene's chart and slider.

use std::sync::Arc;

use egui::{Align2, FontId, Id, Rect, Sense, Stroke, Ui, Vec2, pos2, vec2};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_actions::scenes::Scene;
use switchyard_view::inference::{InferenceView, early_slider};
use switchyard_view::scenes::Strip;

use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{take_left, take_right};
use crate::drawing;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::price::price_ui;
use crate::scene_layout::{seek_ui, slider_ui};
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, medium_font, muted, paint_label, strong_font};

/// The label and the tooltip of the button that opens the example.
const EXAMPLE: (&str, &str) = (
    "Inference beside training",
    "Start a cluster that serves a model by day, and lends its GPUs to training at night",
);
/// From this width on, related things share a row.
const WIDE: f32 = 480.0;
/// The height of everything but the chart, in a wide panel.
const OTHER_ROWS: f32 = 232.0;
const ROW: f32 = 19.0;

/// If the scene `has_strip`, that shows the first service's day.
pub(crate) fn inference_ui(
    ui: &mut Ui,
    view: Option<&InferenceView>,
    can_restart: bool,
    has_strip: bool,
    out: &mut Outbox,
) {
    let Some(view) = view else {
        ui.label(muted(
            ui,
            "This run has no inference service. Add one in New cluster, or open the example.",
        ));
        if can_restart && ui.button(EXAMPLE.0).explained(EXAMPLE.1).clicked() {
            out.push(Intent::OpenScene(Scene::Inference));
        }
        return;
    };
    let room = ui.available_size();
    scrolling(ui, &mut |ui| {
        ui.spacing_mut().item_spacing.y = 2.0;
        let index = service_ui(ui, view);
        if let Some(service) = view.services().nth(index).filter(|_| index > 0 || !has_strip) {
            if can_restart {
                let rect = allocate(ui, if has_keys(ui) { 36.0 } else { 44.0 });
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
                let button = ui.add(egui::Button::selectable(index == chosen, &*service.name));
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
    let mut canvas = drawing::canvas(ui, rect);
    let plot = strip.chart.draw(&mut canvas).plot;
    drawing::paint(ui, canvas);
    ui.interact(rect, ui.id().with("chart"), Sense::hover()).picture(|| strip.chart.description());
    let shown = view.now.since(view.day.from).as_secs_f64() / view.day.length().as_secs_f64();
    seek_ui(ui, &strip, plot.into(), shown.min(1.0) as f32, out);
}

fn results_ui(ui: &mut Ui, results: &[(&str, String, String)]) {
    let is_wide = ui.available_width() >= WIDE;
    let mut rect = allocate(ui, if is_wide { 36.0 } else { 72.0 });
    let width = rect.width();
    let cells = match is_wide {
        true => [0.21, 0.17, 0.34, 0.28].map(|share| take_left(&mut rect, share * width)).to_vec(),
        false => grid(rect, 4, 2),
    };
    for ((label, value, about), cell) in results.iter().zip(cells) {
        paint_label(ui, cell.min, Align2::LEFT_TOP, label);
        let at = cell.min + vec2(0.0, 14.0);
        ui.painter().text(at, Align2::LEFT_TOP, value, strong_font(14.0), UiColours::of(ui).text);
        ui.interact(cell, ui.id().with(label), Sense::hover())
            .reads(|| format!("{label}: {value}"))
            .explained(about);
    }
}

fn table_ui(ui: &mut Ui, view: &InferenceView, out: &mut Outbox) {
    let (colors, width) = (UiColours::of(ui), ui.available_width());
    ui.spacing_mut().item_spacing.y = 0.0;
    if has_keys(ui) {
        ui.spacing_mut().interact_size.y = 22.0;
    }
    let top = ui.cursor().min;
    price_ui(ui, view.price, out);
    let beside_price = Rect::from_min_max(top, pos2(top.x + width, ui.cursor().top()));
    let header = if width >= WIDE { beside_price } else { allocate(ui, ROW) };
    let column = if width >= WIDE { 80.0 } else { 58.0 };
    let cells = |ui: &Ui, mut row: Rect, texts: [&str; 3], font: &FontId, color| {
        for text in texts.into_iter().rev().filter(|text| !text.is_empty()) {
            ui.painter().text(
                take_right(&mut row, column).right_center(),
                Align2::RIGHT_CENTER,
                text,
                font.clone(),
                color,
            );
        }
    };
    let cost = if view.price.is_some() { "Cost" } else { "" };
    cells(ui, header, ["GPU-hours", cost, "Share"], &medium_font(12.0), colors.muted);
    for (index, row) in view.rows.iter().enumerate() {
        let is_total = index + 1 == view.rows.len();
        let mut rect = allocate(ui, if is_total { ROW + 3.0 } else { ROW });
        let painter = ui.painter();
        if index == 0 || is_total {
            painter.hline(rect.x_range(), rect.top() + 1.0, Stroke::new(1.0, colors.line));
        }
        ui.interact(rect, ui.id().with(index), Sense::hover()).reads(|| {
            let cost = if row.cost.is_empty() { String::new() } else { format!(" ({})", row.cost) };
            format!("{}: {} GPU-hours{cost}, {}", row.label, row.gpu_hours, row.share)
        });
        if !is_total {
            let mark = Rect::from_center_size(
                take_left(&mut rect, 20.0).left_center() + vec2(6.0, 1.0),
                Vec2::splat(12.0),
            );
            match index {
                0 => drop(painter.rect_filled(mark, 2.0, colors.account(TRAINING))),
                1..=3 => paint_mark(
                    painter,
                    mark,
                    [Mark::Serving, Mark::Loading, Mark::Evicting][index - 1],
                    colors,
                ),
                _ => drop(painter.rect_stroke(mark, 2.0, (1.0, colors.faint), egui::StrokeKind::Inside)),
            }
        }
        let size = if width >= WIDE { 13.0 } else { 12.0 };
        let font = if is_total { strong_font(size) } else { FontId::proportional(size) };
        let (at, label) = (
            rect.left_center() + vec2(0.0, 1.0),
            if is_total && width < WIDE { "Total" } else { &row.label },
        );
        painter.text(at, Align2::LEFT_CENTER, label, font.clone(), colors.text);
        cells(
            ui,
            rect.translate(vec2(0.0, 1.0)),
            [&row.gpu_hours, &row.cost, &row.share],
            &font,
            colors.text,
        );
    }
}
