//! A scene's leading number and its prediction, in the column beside the scene or in the strip.

use egui::{
    Align, Align2, Color32, CursorIcon, FontId, Rect, Sense, Stroke, StrokeKind, Ui, Vec2, WidgetInfo,
    WidgetType, vec2,
};
use switchyard_view::legend::LegendView;
use switchyard_view::metrics::{Metric, Sparkline};
use switchyard_view::scenes::{Lead, LeadOfPair, Prediction, StripChart};

use crate::access::Accessible;
use crate::changes;
use crate::control::{Control, Look, paint_note, paint_text, take_bottom, take_left, take_top, wrapped};
use crate::drawing::{self, paint_legend};
use crate::metric_charts::paint_sparkline;
use crate::metrics::{LAB_HEIGHT, charts_ui, cost_ui, is_large_column, lab_ui};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, strong_font};

pub(super) const ROW_HEIGHT: f32 = 92.0;
const KEY_HEIGHT: f32 = 72.0;
/// The leading number and a prediction need this much of a large column, and the live charts get the rest.
const LEAD_HEIGHT: f32 = 176.0;
const PART_HEIGHT: f32 = 22.0;
/// The room that a prediction gets before the parts and the chart get theirs.
const PREDICTION_HEIGHT: f32 = 62.0;

pub(super) const fn row_height(lead: &Lead) -> f32 {
    if lead.pair.is_some() { 56.0 } else { ROW_HEIGHT }
}

/// The number on the left, and the chart or the prediction on the right.
pub(super) fn row_ui(ui: &Ui, lead: &Lead, mut row: Rect, is_interactive: bool, out: &mut Outbox) {
    let width = (0.36 * row.width()).clamp(if lead.pair.is_some() { 160.0 } else { 144.0 }, 260.0);
    let mut numbers = take_left(&mut row, width).with_max_x(row.left() - 12.0);
    if let Some(second) = &lead.second {
        cost_ui(ui, &lead.number, take_top(&mut numbers, 44.0), 20.0);
        cost_ui(ui, second, numbers, 20.0);
    } else {
        cost_ui(ui, &lead.number, numbers, 26.0);
    }
    if let Some(chart) = &lead.chart {
        let width = if row.width() >= 400.0 && lead.pair.is_none() { 240.0 } else { row.width() };
        chart_ui(ui, &**chart, take_left(&mut row, width).with_max_y(row.bottom() - 4.0));
        take_left(&mut row, 16.0);
    }
    if row.width() >= 100.0 {
        let size = if row.width() < 300.0 { 14.0 } else { 16.0 };
        advice_ui(ui, lead, &mut row, size, is_interactive, out);
    }
}

/// The lead at the top, and the usual metrics and Your changes at the bottom.
pub(crate) fn column_ui(ui: &Ui, view: &PageView, lead: &Lead, out: &mut Outbox) {
    let (room, colors) = (ui.max_rect(), UiColors::of(ui));
    let is_large = is_large_column(room);
    let mut rest = room.shrink2(if is_large { vec2(20.0, 12.0) } else { vec2(10.0, 8.0) });
    if view.metrics.changes.can_undo {
        changes::menu_button_ui(ui, view, take_bottom(&mut rest, 28.0).translate(vec2(8.0, 0.0)), out);
    }
    if let Some(pair) = &lead.pair {
        return pair_column_ui(ui, &view.legend, (lead, pair), rest, is_large, out);
    }
    if view.scene.name.is_none() && is_large {
        key_ui(ui, &view.legend, true, take_bottom(&mut rest, KEY_HEIGHT));
        let height = (rest.height() - LEAD_HEIGHT - LAB_HEIGHT).min(280.0);
        charts_ui(ui, &view.metrics, take_bottom(&mut rest, height).shrink2(vec2(0.0, 4.0)));
    } else {
        let height = if is_large { 28.0 } else { 22.0 };
        let mut rows = take_bottom(&mut rest, 2.0 * height + 8.0);
        ui.painter().hline(rows.x_range(), take_top(&mut rows, 6.0).top(), Stroke::new(1.0, colors.line));
        for metric in [&view.metrics.pending, &view.metrics.utilization] {
            metric_row_ui(ui, metric, take_top(&mut rows, height));
        }
    }
    let (size, gap) = match is_large {
        true => (if lead.second.is_some() { 32.0 } else { 42.0 }, 10.0),
        false => (24.0, 4.0),
    };
    for number in [&lead.number].into_iter().chain(&lead.second) {
        rest.min.y = cost_ui(ui, number, rest, size) + gap;
    }
    if let Some(table) = &view.scene.table {
        if is_large {
            lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
        }
        return crate::job_table::policies_ui(ui, table, rest);
    }
    let chart_height = if lead.chart.is_some() { (0.3 * rest.height()).clamp(116.0, 200.0) } else { 0.0 };
    if !lead.parts.is_empty()
        && rest.width() >= 170.0
        && rest.height() >= lead.parts.len() as f32 * PART_HEIGHT + chart_height + PREDICTION_HEIGHT + 30.0
    {
        parts_ui(ui, lead, &mut rest);
        take_top(&mut rest, gap);
    }
    if let Some(chart) = lead.chart.as_ref().filter(|_| rest.height() >= chart_height) {
        chart_ui(ui, &**chart, take_top(&mut rest, chart_height));
        take_top(&mut rest, gap);
    }
    advice_ui(ui, lead, &mut rest, if is_large { 15.0 } else { 14.0 }, true, out);
    if is_large {
        take_top(&mut rest, 6.0);
        paragraph_ui(ui, lead.footnote, &mut rest, FontId::proportional(14.0), colors.muted);
        if rest.height() >= LAB_HEIGHT {
            lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
        }
    }
}

/// The column for two sides. The key and the lab only get the room that the explanation leaves.
fn pair_column_ui(
    ui: &Ui,
    legend: &LegendView,
    (lead, pair): (&Lead, &LeadOfPair),
    mut rest: Rect,
    is_large: bool,
    out: &mut Outbox,
) {
    let colors = UiColors::of(ui);
    rest.min.y = cost_ui(ui, &lead.number, rest, if is_large { 46.0 } else { 24.0 }) + 6.0;
    if let Some(chart) = &lead.chart {
        chart_ui(ui, &**chart, take_top(&mut rest, if is_large { 96.0 } else { 82.0 }));
    }
    if let Some(action) = pair.action.as_ref().filter(|_| rest.height() >= 30.0) {
        let link = Control::new(&action.label, Look::Outlined).size(14.0);
        let place = take_left(&mut take_top(&mut rest, 30.0), link.width(ui));
        link.sends(ui, place, action.intent.clone(), "", out);
    }
    for paragraph in lead.explanation.lines().filter(|line| !line.is_empty()) {
        take_top(&mut rest, 10.0);
        paragraph_ui(
            ui,
            paragraph,
            &mut rest,
            FontId::proportional(if is_large { 15.0 } else { 14.0 }),
            colors.muted,
        );
    }
    if is_large && rest.height() >= LAB_HEIGHT + KEY_HEIGHT {
        lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
    }
    if !is_large || rest.height() < KEY_HEIGHT {
        return;
    }
    let mut key = take_bottom(&mut rest, KEY_HEIGHT);
    let Some(sample) = &pair.sample else { return key_ui(ui, legend, false, key) };
    for (name, size, color) in [
        (&*format!("Mean of {sample}"), vec2(18.0, 12.0), colors.faint.gamma_multiply(0.5)),
        ("One of them", Vec2::splat(7.0), colors.faint),
        ("The one that is playing", Vec2::splat(8.0), colors.text),
    ] {
        let mut row = take_top(&mut key, 22.0);
        ui.painter().rect_filled(
            Rect::from_center_size(take_left(&mut row, 18.0).center(), size),
            4.0,
            color,
        );
        paint_note(ui, row.translate(vec2(8.0, 0.0)), Align2::LEFT_CENTER, name);
    }
}

fn parts_ui(ui: &Ui, lead: &Lead, rest: &mut Rect) {
    for (swatch, name, value) in &lead.parts {
        let row = take_top(rest, PART_HEIGHT);
        paint_legend(ui, row.with_min_y(row.center().y - 9.0), &[(*swatch, "")]);
        paint_note(ui, row.with_min_x(row.left() + 22.0), Align2::LEFT_CENTER, name);
        paint_text(ui, row, Align2::RIGHT_CENTER, value, strong_font(14.0), UiColors::of(ui).text);
        ui.interact(row, ui.id().with(name), Sense::hover()).reads(|| format!("{name}: {value}"));
    }
    if let Some(dots) = lead.dots {
        paint_dots(ui, dots, take_top(rest, 18.0));
    }
}

fn chart_ui(ui: &Ui, chart: &dyn StripChart, rect: Rect) {
    let mut canvas = drawing::canvas(ui, rect);
    chart.draw(&mut canvas);
    drawing::paint(ui, canvas);
    ui.interact(rect, ui.id().with("lead chart"), Sense::hover()).picture(|| chart.description());
}

/// The prediction, or else the explanation of the number.
fn advice_ui(ui: &Ui, lead: &Lead, rest: &mut Rect, size: f32, is_interactive: bool, out: &mut Outbox) {
    match &lead.prediction {
        Some(prediction) => prediction_ui(ui, prediction, rest, size, is_interactive, out),
        None => paragraph_ui(ui, &lead.explanation, rest, FontId::proportional(size), UiColors::of(ui).text),
    }
}

/// Writes text at the top of `rest` if all of it fits, and takes that room.
fn paint_paragraph(ui: &Ui, text: &str, rest: &mut Rect, font: FontId, color: Color32) -> Option<Rect> {
    let galley = wrapped(ui, text, font, color, vec2(rest.width(), f32::MAX), Align::Min);
    (!text.is_empty() && galley.size().y <= rest.height()).then(|| {
        let place = take_top(rest, galley.size().y + 2.0);
        ui.painter().galley(place.min.round(), galley, color);
        place
    })
}

fn paragraph_ui(ui: &Ui, text: &str, rest: &mut Rect, font: FontId, color: Color32) {
    if let Some(place) = paint_paragraph(ui, text, rest, font, color) {
        ui.interact(place, ui.id().with(text), Sense::hover()).reads(|| text.to_owned());
    }
}

/// Clicking a prediction takes its advice.
fn prediction_ui(
    ui: &Ui,
    prediction: &Prediction,
    rest: &mut Rect,
    size: f32,
    is_interactive: bool,
    out: &mut Outbox,
) {
    let colors = UiColors::of(ui);
    let Some(place) = paint_paragraph(ui, &prediction.text, rest, medium_font(size), colors.info) else {
        return;
    };
    if is_interactive {
        let response = ui.interact(place, ui.id().with("prediction"), Sense::click());
        response.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, &prediction.text));
        let response = response.on_hover_cursor(CursorIcon::PointingHand).explained("Make this change");
        // By the second click of a double-click, it may already predict something else.
        if response.clicked() && !response.double_clicked() {
            out.push(prediction.intent.clone());
        }
    } else {
        ui.interact(place, ui.id().with("prediction"), Sense::hover()).reads(|| prediction.text.clone());
    }
    paragraph_ui(ui, &prediction.drawback, rest, FontId::proportional(14.0), colors.muted);
}

fn paint_dots(ui: &Ui, (filled, all): (u64, u64), row: Rect) {
    let (colors, pitch) = (UiColors::of(ui), (row.width() / all as f32).min(15.0));
    for index in (0..all).take_while(|_| pitch >= 6.0) {
        let (fill, edge) =
            if index < filled { (colors.text, colors.text) } else { (Color32::TRANSPARENT, colors.bad) };
        ui.painter().circle(
            row.left_center() + vec2((index as f32 + 0.5) * pitch, 0.0),
            pitch / 2.0 - 2.5,
            fill,
            Stroke::new(1.5, edge),
        );
    }
}

fn metric_row_ui(ui: &Ui, metric: &Metric, row: Rect) {
    let colors = UiColors::of(ui);
    paint_text(ui, row, Align2::LEFT_CENTER, &metric.label, medium_font(14.0), colors.muted);
    paint_text(
        ui,
        row,
        Align2::RIGHT_CENTER,
        &metric.value,
        strong_font((0.64 * row.height()).round()),
        colors.text,
    );
    let chart = Rect::from_min_max(row.min + vec2(102.0, 5.0), row.max - vec2(56.0, 5.0));
    if chart.width() >= 40.0 {
        // There is no room to name the other run here.
        paint_sparkline(ui, chart, &Sparkline { baseline: Vec::new(), ..metric.sparkline.clone() });
    }
    ui.interact(row, ui.id().with(&metric.label), Sense::hover())
        .reads(|| format!("{}: {}", metric.label, metric.value))
        .explained(&metric.about);
}

/// Explains the colors, the outline and the heights in the scene. Pointing at a color names it.
fn key_ui(ui: &Ui, legend: &LegendView, has_your_job: bool, mut rest: Rect) {
    let (colors, painter) = (UiColors::of(ui), ui.painter());
    let square = |row: &mut Rect| {
        Rect::from_center_size(take_left(row, 14.0).left_center() + vec2(5.0, 0.0), Vec2::splat(10.0))
    };
    let mut row = take_top(&mut rest, 22.0);
    for (color, name) in &legend.colors {
        let swatch = square(&mut row);
        painter.rect_filled(swatch, 2.0, colors.job(legend.by.palette(), *color));
        ui.interact(swatch.expand(2.0), ui.id().with(("key", name)), Sense::hover()).on_hover_text(&**name);
    }
    paint_note(ui, row.translate(vec2(4.0, 0.0)), Align2::LEFT_CENTER, &format!("By {}", legend.by.name()));
    let mut row = take_top(&mut rest, 22.0);
    let marks = [("Your job", Color32::WHITE, colors.text), ("Reserved", Color32::TRANSPARENT, colors.muted)];
    let idle = [("Idle", Color32::TRANSPARENT, colors.faint)];
    for &(name, fill, edge) in if has_your_job { &marks[..] } else { &idle } {
        painter.rect(square(&mut row), 2.0, fill, Stroke::new(1.5, edge), StrokeKind::Inside);
        paint_note(ui, take_left(&mut row, 76.0).translate(vec2(4.0, 0.0)), Align2::LEFT_CENTER, name);
    }
    paint_note(ui, take_top(&mut rest, 22.0), Align2::LEFT_CENTER, "Taller jobs have longer limits.");
}
