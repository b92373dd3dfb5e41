//! The Inference view: a service's day, the slider that scales it up early, and the day's GPU-hours.

mod chart;

use egui::{Align2, FontId, Id, Key, Rect, Sense, Stroke, Ui, Vec2, WidgetInfo, pos2, vec2};
use switchyard_actions::accounts::TRAINING;
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_actions::scenes::Scene;
use switchyard_actions::words::span;
use switchyard_model::{Service, SimDuration};
use switchyard_view::inference::{DayChart, InferenceView, scale_up_early};

use crate::access::{self, Accessible};
use crate::action_bar::grid;
use crate::control::{take_left, take_right};
use crate::focus::slider_key;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::page::scrolling;
use crate::price::price_ui;
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, medium_font, muted, paint_label, strong, strong_font};

/// The label and the tooltip of the button that opens the example.
const EXAMPLE: (&str, &str) = (
    "Inference beside training",
    "Start a cluster that serves a model by day, and lends its GPUs to training at night",
);
/// From this width on, related things share a row.
const WIDE: f32 = 480.0;
/// The height of everything but the chart, in a wide panel.
const OTHER_ROWS: f32 = 232.0;
const SLIDER_WIDTH: f32 = 270.0;
/// The slider moves in steps of this many seconds, and has at least this many.
const STEP_SECS: u64 = 300;
const LEAST_STEPS: u64 = 24;
const ROW: f32 = 19.0;

pub(crate) fn inference_ui(ui: &mut Ui, view: Option<&InferenceView>, can_restart: bool, out: &mut Outbox) {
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
        let (width, index) = (ui.available_width(), service_ui(ui, view));
        let (Some(chart), Some(service)) = (view.chart(index), view.services().nth(index)) else { return };
        let height = if has_keys(ui) { 22.0 } else { 32.0 };
        let title = ui.label(strong(&chart.title, 14.0)).heading().rect;
        if can_restart {
            let beside = Rect::from_min_size(
                pos2(title.left() + width - SLIDER_WIDTH, title.center().y - height / 2.0 + 2.0),
                vec2(SLIDER_WIDTH, height - 4.0),
            );
            let rect = if width >= WIDE { beside } else { allocate(ui, height) };
            early_ui(ui, rect, service, out);
        }
        let key = allocate(ui, 18.0);
        chart::paint_key(ui, key);
        let height = (room.y - OTHER_ROWS).clamp(130.0, 440.0);
        let rect = allocate(ui, height);
        chart::chart_ui(ui, rect, view, &chart, out);
        results_ui(ui, &chart);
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

/// Each change restarts the run, so a drag only takes effect when it ends.
fn early_ui(ui: &Ui, mut rect: Rect, service: &Service, out: &mut Outbox) {
    const NAME: &str = "Scale up early by";
    const ABOUT: &str =
        "The service asks for model replicas this long before it needs them. A change runs the day again.";
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    let words = |early: SimDuration| if early.is_zero() { "0 min".to_owned() } else { span(early) };
    let early_at = |step: u64| SimDuration::from_secs(step * STEP_SECS);
    let steps_in = |time: SimDuration| time.as_micros().div_ceil(STEP_SECS * 1_000_000);
    let current = steps_in(service.early);
    let last = LEAST_STEPS.max(2 * steps_in(service.load)).max(current);
    let label = take_left(&mut rect, 100.0);
    painter.text(label.left_center(), Align2::LEFT_CENTER, NAME, FontId::proportional(13.0), colors.muted);
    let value = take_right(&mut rect, 62.0);
    let track = rect.shrink2(vec2(8.0, 0.0)).x_range();
    let response = ui.interact(rect, Id::new(NAME), Sense::click_and_drag());
    response.widget_info(|| WidgetInfo::slider(true, current as f64, NAME));
    // A tooltip on the slider itself would cover the chart that it changes.
    ui.interact(label, Id::new(ABOUT), Sense::hover()).on_hover_text(ABOUT);
    let response = response.with_node(|node| node.set_description(ABOUT));
    let set = access::slider(&response, current as f64, 0.0..=last as f64, || words(service.early));
    let pointed = response
        .interact_pointer_pos()
        .map(|at| (((at.x - track.min) / track.span()).clamp(0.0, 1.0) * last as f32).round() as u64);
    let wanted = match slider_key(ui, &response) {
        Some(Key::ArrowLeft) => Some(current.saturating_sub(1)),
        Some(Key::ArrowRight) => Some(last.min(current + 1)),
        Some(Key::Home) => Some(0),
        Some(_) => Some(last),
        None => pointed
            .filter(|_| response.clicked() || response.drag_stopped())
            .or(set.map(|step| step.round() as u64)),
    };
    if let Some(early) = wanted.map(early_at).filter(|early| *early != service.early) {
        out.push(scale_up_early(service, early));
    }
    let knob = pos2(egui::lerp(track, pointed.unwrap_or(current) as f32 / last as f32), rect.center().y);
    painter.hline(track, knob.y, Stroke::new(4.0, colors.line_strong));
    painter.hline(track.min..=knob.x, knob.y, Stroke::new(4.0, colors.info));
    painter.circle_filled(knob, 7.0, colors.text);
    let shown = words(pointed.map_or(service.early, early_at));
    painter.text(value.right_center(), Align2::RIGHT_CENTER, shown, strong_font(13.0), colors.text);
}

fn results_ui(ui: &mut Ui, chart: &DayChart) {
    let is_wide = ui.available_width() >= WIDE;
    let mut rect = allocate(ui, if is_wide { 36.0 } else { 72.0 });
    let width = rect.width();
    let cells = match is_wide {
        true => [0.21, 0.17, 0.34, 0.28].map(|share| take_left(&mut rect, share * width)).to_vec(),
        false => grid(rect, 4, 2),
    };
    for ((label, value, about), cell) in chart.results.iter().zip(cells) {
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
