//! A large number below its label. The browser shows the text, and this measures it to leave room for the charts.

use egui::{Align, Color32, FontId, Rect, Ui, Vec2, pos2, vec2};
use switchyard_view::captions::Tone;
use switchyard_view::cost::Cost;
use switchyard_view::metrics::Metric;

use crate::control::{text_size, text_width, wrapped};
use crate::html::{Cells, Element, group, text, unseen};
use crate::metric_charts::add_cost_chart;
use crate::widgets::{medium_font, strong_font};

/// The height of a line, as a multiple of its font's size. `.cells` in `web/cells.css` has the same.
const LINE_HEIGHT: f32 = 1.3;
/// A cost's text may reach this far into the margin.
const OVERHANG: f32 = 8.0;

/// A label and its value, for the top of `rect`. Also returns where the value is.
pub(crate) fn figure(
    ui: &Ui,
    rect: Rect,
    (label, value): (&str, &str),
    size: f32,
    tone: Tone,
) -> (Element, Rect) {
    let label_size = if size >= 28.0 && rect.width() >= 200.0 { 15.0 } else { 14.0 };
    let label_height = text_size(ui.ctx(), label, medium_font(label_size), rect.width() + OVERHANG).y;
    let corner = rect.min + vec2(0.0, label_height - 0.08 * size);
    let place =
        Rect::from_min_size(corner, vec2(text_width(ui, value, strong_font(size)), LINE_HEIGHT * size));
    let tone = match tone {
        Tone::Plain => "var(--ink)",
        Tone::Info => "var(--info)",
        Tone::Good => "var(--good)",
        Tone::Bad => "var(--bad)",
    };
    let figure = group("p.figure", [text("span.label", label), unseen(": "), text("b", value)]);
    (figure.length("--label-size", label_size).length("--size", size).set("--tone", tone), place)
}

/// Adds a metric at the top of `rect`, and returns the bottom of its text. With `beside`, the other run's value is next
/// to its own, aligned that way.
pub(crate) fn add_metric(
    cells: &mut Cells<'_>,
    (metric, other): (&Metric, &str),
    rect: Rect,
    size: f32,
    beside: Option<Align>,
) -> f32 {
    let ui = cells.ui;
    let note = metric.note.as_ref().map_or(String::new(), |note| format!(" (+{note})"));
    let noted = format!("{}{note}", metric.label);
    let has_note = text_width(ui, &noted, medium_font(15.0)) <= rect.width();
    let (figure, value) =
        figure(ui, rect, (if has_note { &noted } else { &metric.label }, &metric.value), size, Tone::Plain);
    let split =
        metric.split.as_ref().map_or(String::new(), |[working, stuck]| format!(" ({working}, {stuck})"));
    let compared = metric.baseline.as_ref().map_or(String::new(), |value| format!(", or {value} {other}"));
    let mut figure = figure.with([unseen(format!("{}{split}{compared}", if has_note { "" } else { &note }))]);
    let mut bottom = value.bottom() - 0.15 * size;
    let room = Rect::from_min_max(
        pos2(value.right() + 6.0, rect.top() + 18.0),
        pos2(rect.right(), rect.bottom().min(rect.top() + 60.0)),
    );
    let comparison = metric.baseline.as_ref().and_then(|value| comparison(ui, value, other, room.size()));
    if let Some(((words, height), align)) = comparison.zip(beside) {
        bottom = bottom.max(room.top() + height);
        figure = figure.with([words.aligned(align)]);
    }
    cells.add(rect.with_max_y(bottom), figure.set("title", &metric.about).set("data-key", &metric.label));
    bottom
}

/// `Would be 6 with backfill`, or a shorter form that fits in `room`, and its height. Screen readers get it with its metric.
pub(crate) fn comparison(ui: &Ui, value: &str, other: &str, room: Vec2) -> Option<(Element, f32)> {
    let height = |words: &str| {
        let galley = wrapped(ui, words, medium_font(14.0), Color32::PLACEHOLDER, room, Align::Min);
        (!galley.elided).then(|| galley.size().y)
    };
    let (full, short) = (format!("Would be {value} {other}"), format!("{value} {other}"));
    // The two extra words aren't worth another line.
    let first = if height(&full) == height(&short) { full } else { short };
    [first, format!("{value} otherwise"), format!("vs. {value}")].into_iter().find_map(|words| {
        let height = height(&words)?;
        Some((text("span.other-run", words).set("aria-hidden", true), height))
    })
}

/// Adds a number with its unit, and its detail and chart if they fit. Returns the bottom of its text.
pub(crate) fn add_cost(cells: &mut Cells<'_>, cost: &Cost, rect: Rect, size: f32) -> f32 {
    add_cost_with_tooltip(cells, (cost, cost.about), rect, size)
}

pub(crate) fn add_cost_with_tooltip(
    cells: &mut Cells<'_>,
    (cost, tooltip): (&Cost, &str),
    rect: Rect,
    size: f32,
) -> f32 {
    let (ui, room) = (cells.ui, rect.with_max_x(rect.right() + OVERHANG));
    let (figure, value) = figure(ui, rect, (cost.label, &cost.value), size, cost.tone);
    // Dollars that don't fit after the unit go on a second line.
    let unit =
        text_size(ui.ctx(), &cost.unit, medium_font(14.0), (room.right() - value.right() - 6.0).max(70.0)).y;
    let mut bottom = (value.top() + 0.08 * size + unit).max(value.bottom() - 2.0);
    let detail_height = text_size(ui.ctx(), &cost.detail, FontId::proportional(14.0), room.width()).y;
    let detail = if !cost.detail.is_empty() && bottom + detail_height <= rect.bottom() + 2.0 {
        bottom += detail_height;
        text("span.detail", &cost.detail)
    } else {
        unseen(&cost.detail)
    };
    let figure = figure.with([unseen(" "), text("span.unit", &cost.unit), unseen(". "), detail]);
    let place = room.with_max_y(bottom.min(rect.bottom()));
    cells.add(place, figure.set("title", tooltip).set("data-key", cost.label));
    let plot = rect.with_min_y(bottom + 8.0).with_max_x(rect.right() - 4.0);
    if let Some(chart) = cost.chart.as_ref().filter(|_| plot.height() >= 20.0) {
        add_cost_chart(cells, plot, chart, cost.tone);
    }
    bottom
}
