//! A scene's leading number and its prediction, in the column beside the scene or in the strip.

use egui::{Color32, Context, FontId, Rect, Sense, Stroke, Ui, Vec2, vec2};
use switchyard_view::legend::LegendView;
use switchyard_view::metrics::{Metric, Sparkline};
use switchyard_view::scenes::{Lead, LeadOfPair, StripChart};

use super::paragraphs::Paragraphs;
use crate::access::Accessible;
use crate::changes;
use crate::control::{Control, Look, take_bottom, take_left, take_top, text_size};
use crate::drawing::{self, paint_legend};
use crate::html::{Cells, Element, group, text, unseen};
use crate::metric_charts::paint_sparkline;
use crate::metrics::{LAB_HEIGHT, add_charts, is_large_column, lab_ui};
use crate::numbers::{add_cost, add_cost_with_tooltip};
use crate::page::PageView;
use crate::ui_colors::UiColors;

pub(super) const ROW_HEIGHT: f32 = 92.0;
const KEY_HEIGHT: f32 = 72.0;
/// The leading number and a prediction need this much of a large column, and the live charts get the rest.
const LEAD_HEIGHT: f32 = 176.0;
const PART_HEIGHT: f32 = 22.0;
/// The room that a prediction gets before the parts and the chart get theirs.
const PREDICTION_HEIGHT: f32 = 62.0;

pub(super) fn row_height(ctx: &Context, lead: &Lead, width: f32) -> f32 {
    footnote_height(ctx, lead, width) + if lead.pair.is_some() { 56.0 } else { ROW_HEIGHT }
}

fn footnote_height(ctx: &Context, lead: &Lead, width: f32) -> f32 {
    if lead.footnote.is_empty() {
        return 0.0;
    }
    text_size(ctx, lead.footnote, FontId::proportional(14.0), width).y + 6.0
}

/// Adds the footnote at the top of `rest`, and takes that room.
fn add_footnote(cells: &mut Cells<'_>, lead: &Lead, rest: &mut Rect) {
    let place = take_top(rest, footnote_height(cells.ui.ctx(), lead, rest.width()));
    if place.is_positive() {
        cells.add(place, text("p.muted.footnote", lead.footnote).set("data-key", "footnote"));
    }
}

/// The number on the left, the chart or the prediction on the right, and the footnote below them.
pub(super) fn add_row(cells: &mut Cells<'_>, lead: &Lead, mut row: Rect, is_interactive: bool) {
    let height = footnote_height(cells.ui.ctx(), lead, row.width());
    add_footnote(cells, lead, &mut take_bottom(&mut row, height));
    let width = (0.36 * row.width()).clamp(if lead.pair.is_some() { 160.0 } else { 144.0 }, 260.0);
    let mut numbers = take_left(&mut row, width).with_max_x(row.left() - 12.0);
    if let Some(second) = &lead.second {
        add_cost(cells, &lead.number, take_top(&mut numbers, 44.0), 20.0);
        add_cost(cells, second, numbers, 20.0);
    } else {
        add_cost(cells, &lead.number, numbers, 26.0);
    }
    if let Some(chart) = &lead.chart {
        let width = if row.width() >= 400.0 && lead.pair.is_none() { 240.0 } else { row.width() };
        add_chart(cells, &**chart, take_left(&mut row, width).with_max_y(row.bottom() - 4.0));
        take_left(&mut row, 16.0);
    }
    if row.width() >= 100.0 {
        let size = if row.width() < 300.0 { 14.0 } else { 16.0 };
        let mut paragraphs = Paragraphs::new(cells.ui, row);
        paragraphs.add_advice(lead, size, is_interactive);
        paragraphs.place(cells, row.bottom());
    }
}

/// The lead at the top, and the usual metrics and Your changes at the bottom.
pub(crate) fn column_ui(ui: &Ui, view: &PageView, lead: &Lead) {
    let mut cells = Cells::new(ui);
    add_column(&mut cells, view, lead);
    cells.show("metrics");
}

fn add_column(cells: &mut Cells<'_>, view: &PageView, lead: &Lead) {
    let (ui, room, colors) = (cells.ui, cells.ui.max_rect(), UiColors::of(cells.ui));
    let is_large = is_large_column(room);
    let mut rest = room.shrink2(if is_large { vec2(20.0, 12.0) } else { vec2(10.0, 8.0) });
    if view.metrics.changes.can_undo {
        changes::add_menu_button(cells, view, take_bottom(&mut rest, 28.0).translate(vec2(8.0, 0.0)));
    }
    if let Some(pair) = &lead.pair {
        return add_pair_column(cells, &view.legend, (lead, pair), rest, is_large);
    }
    let mut metric_rows = None;
    if view.scene.name.is_none() && is_large {
        cells.add(take_bottom(&mut rest, KEY_HEIGHT), scene_key(colors, &view.legend, true));
        let height = (rest.height() - LEAD_HEIGHT - LAB_HEIGHT).min(280.0);
        add_charts(cells, &view.metrics, take_bottom(&mut rest, height).shrink2(vec2(0.0, 4.0)));
    } else {
        metric_rows = Some(take_bottom(&mut rest, if is_large { 64.0 } else { 52.0 }));
    }
    let (size, gap) = match is_large {
        true => (if lead.second.is_some() { 32.0 } else { 42.0 }, 10.0),
        false => (24.0, 4.0),
    };
    for number in [&lead.number].into_iter().chain(&lead.second) {
        rest.min.y = add_cost(cells, number, rest, size) + gap;
    }
    match metric_rows {
        // In a very low column, the footnote matters more than the usual metrics.
        Some(rows)
            if !lead.footnote.is_empty() && footnote_height(ui.ctx(), lead, rest.width()) > rest.height() =>
        {
            rest.max.y = rows.bottom();
        }
        Some(mut rows) => {
            let height = (rows.height() - 8.0) / 2.0;
            ui.painter().hline(rows.x_range(), take_top(&mut rows, 6.0).top(), Stroke::new(1.0, colors.line));
            for metric in [&view.metrics.pending, &view.metrics.utilization] {
                add_metric_row(cells, metric, take_top(&mut rows, height));
            }
        }
        None => {}
    }
    if let Some(table) = &view.scene.table {
        if is_large {
            lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
        }
        return crate::job_table::policies_ui(ui, table, rest);
    }
    let chart_height = if lead.chart.is_some() { (0.3 * rest.height()).clamp(116.0, 200.0) } else { 0.0 };
    let below_parts = footnote_height(ui.ctx(), lead, rest.width()) + chart_height + PREDICTION_HEIGHT + 30.0;
    if !lead.parts.is_empty()
        && rest.width() >= 170.0
        && rest.height() >= lead.parts.len() as f32 * PART_HEIGHT + below_parts
    {
        add_parts(cells, lead, &mut rest);
        take_top(&mut rest, gap);
    }
    add_footnote(cells, lead, &mut rest);
    if let Some(chart) = lead.chart.as_ref().filter(|_| rest.height() >= chart_height) {
        add_chart(cells, &**chart, take_top(&mut rest, chart_height));
        take_top(&mut rest, gap);
    }
    let mut paragraphs = Paragraphs::new(ui, rest);
    paragraphs.add_advice(lead, if is_large { 15.0 } else { 14.0 }, true);
    if is_large && paragraphs.rest.height() >= LAB_HEIGHT {
        lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
    }
    paragraphs.place(cells, rest.bottom());
}

/// The column for two sides. The key and the lab only get the room that the explanation leaves.
fn add_pair_column(
    cells: &mut Cells<'_>,
    legend: &LegendView,
    (lead, pair): (&Lead, &LeadOfPair),
    mut rest: Rect,
    is_large: bool,
) {
    let ui = cells.ui;
    let tooltip = format!("{}. {}", lead.number.about, pair.interval);
    rest.min.y = add_cost_with_tooltip(
        cells,
        (&lead.number, tooltip.trim_end()),
        rest,
        if is_large { 46.0 } else { 24.0 },
    ) + 6.0;
    add_footnote(cells, lead, &mut rest);
    if let Some(chart) = &lead.chart {
        add_chart(cells, &**chart, take_top(&mut rest, if is_large { 96.0 } else { 82.0 }));
    }
    if let Some(action) = pair.action.as_ref().filter(|_| rest.height() >= 30.0) {
        let link = Control::new(&action.label, Look::Outlined).size(14.0);
        let place = take_left(&mut take_top(&mut rest, 30.0), link.width(ui));
        cells.add(place, link.html().sends(&action.intent).set("data-key", "action"));
    }
    let mut paragraphs = Paragraphs::new(ui, rest);
    for paragraph in lead.explanation.lines() {
        paragraphs.add(
            text("p.muted", paragraph),
            FontId::proportional(if is_large { 15.0 } else { 14.0 }),
            10.0,
        );
    }
    let spare = if is_large { paragraphs.rest.height() } else { 0.0 };
    if spare >= LAB_HEIGHT + KEY_HEIGHT {
        lab_ui(ui, lead.lab, take_bottom(&mut rest, LAB_HEIGHT));
    }
    if spare >= KEY_HEIGHT {
        let colors = UiColors::of(ui);
        let key = pair
            .sample
            .as_ref()
            .map_or_else(|| scene_key(colors, legend, false), |sample| sample_key(colors, sample));
        cells.add(take_bottom(&mut rest, KEY_HEIGHT), key);
    }
    paragraphs.place(cells, rest.bottom());
}

fn add_parts(cells: &mut Cells<'_>, lead: &Lead, rest: &mut Rect) {
    for (swatch, name, value) in &lead.parts {
        let row = take_top(rest, PART_HEIGHT);
        paint_legend(cells.ui, row.with_min_y(row.center().y - 9.0), &[(*swatch, "")]);
        cells.add(row.with_min_x(row.left() + 22.0), named_value(name, value));
    }
    if let Some(dots) = lead.dots {
        paint_dots(cells.ui, dots, take_top(rest, 18.0));
    }
}

fn add_chart(cells: &mut Cells<'_>, chart: &dyn StripChart, rect: Rect) {
    let ui = cells.ui;
    let mut canvas = drawing::canvas(ui, rect);
    chart.draw(&mut canvas);
    drawing::add(cells, canvas);
    ui.interact(rect, ui.id().with("lead chart"), Sense::hover()).picture(|| chart.description());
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

/// A name on the left, and its value on the right.
fn named_value(name: &str, value: &str) -> Element {
    group("p.named-value", [text("span", name), unseen(": "), text("b", value)])
}

fn add_metric_row(cells: &mut Cells<'_>, metric: &Metric, row: Rect) {
    let line = named_value(&metric.label, &metric.value).length("--size", 0.64 * row.height());
    cells.add(row, line.set("title", &metric.about).set("data-key", &metric.label));
    let chart = Rect::from_min_max(row.min + vec2(102.0, 5.0), row.max - vec2(56.0, 5.0));
    if chart.width() >= 40.0 {
        // There is no room to name the other run here.
        paint_sparkline(cells.ui, chart, &Sparkline { baseline: Vec::new(), ..metric.sparkline.clone() });
    }
}

fn swatch(fill: Color32, edge: Color32) -> Element {
    text("i", "").set("--fill", fill.to_hex()).set("--edge", edge.to_hex())
}

/// Explains the colors, the outline and the heights in the scene. Pointing at a color names it.
fn scene_key(colors: &UiColors, legend: &LegendView, has_your_job: bool) -> Element {
    let teams = legend.colors.iter().map(|(color, name)| {
        let color = colors.job(legend.by.palette(), *color);
        swatch(color, color).set("title", name)
    });
    let marks = [("Your job", Color32::WHITE, colors.text), ("Reserved", Color32::TRANSPARENT, colors.muted)];
    let idle = [("Idle", Color32::TRANSPARENT, colors.faint)];
    let marks = if has_your_job { &marks[..] } else { &idle };
    group(
        "div.color-key",
        [
            group("p", teams).with([text("span", format!("By {}", legend.by.name()))]),
            group("p", marks.iter().flat_map(|&(name, fill, edge)| [swatch(fill, edge), text("span", name)])),
            text("p.one-line", "Taller jobs have longer limits."),
        ],
    )
}

/// Explains the chart of several workloads.
fn sample_key(colors: &UiColors, sample: &str) -> Element {
    let rows = [
        (format!("Mean of {sample}"), vec2(18.0, 12.0), colors.faint.gamma_multiply(0.5)),
        ("One of them".to_owned(), Vec2::splat(7.0), colors.faint),
        ("The one that is playing".to_owned(), Vec2::splat(8.0), colors.text),
    ];
    let rows = rows.map(|(name, size, color)| {
        let dot =
            swatch(color, Color32::TRANSPARENT).length("--dot-width", size.x).length("--dot-height", size.y);
        group("p", [dot, text("span", name)])
    });
    group("div.color-key.dots", rows)
}
