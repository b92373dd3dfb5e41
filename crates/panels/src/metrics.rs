//! The metrics beside or below the scene: large numbers with small charts, and the other run's value next to each.

use egui::{Align, Align2, Color32, FontId, Rect, Sense, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::words::grouped;
use switchyard_view::captions::LabLink;
use switchyard_view::cost::Cost;
use switchyard_view::metrics::{Metric, MetricsView};

use crate::access::Accessible;
use crate::changes::{self, BUTTON_WIDTH, KEY_HEIGHT};
use crate::control::{Control, Look, take_bottom, take_left, take_right, take_top, text_width, wrapped};
use crate::html::{self, group, text};
use crate::metric_charts::{paint_chart, paint_cost_chart, paint_sparkline};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, paint_card, strong_font};

/// The height of a metric in a column that has room to spare.
const METRIC_HEIGHT: f32 = 164.0;
/// What the charts need before the column adds anything optional.
const LEAST_CHARTS: f32 = 250.0;
pub(crate) const LAB_HEIGHT: f32 = 52.0;
/// A narrower row has neither a card nor Your changes.
const WIDE_ROW: f32 = 600.0;

/// Draws the metrics in a column, or in a row if the room is low and wide.
pub(crate) fn metrics_ui(ui: &Ui, view: &PageView, has_changes: bool, out: &mut Outbox) {
    if is_row(ui.max_rect()) {
        row_ui(ui, view, has_changes, out);
    } else {
        column_ui(ui, view, has_changes, out);
    }
}

/// Only a large column has the key, the list of changes and the link to the lab.
pub(crate) fn is_large_column(room: Rect) -> bool {
    room.height() >= 460.0 && room.width() >= 240.0
}

pub(crate) fn is_row(room: Rect) -> bool {
    room.height() <= 120.0
}

/// Whether metrics in this room can include Your changes.
pub(crate) fn fits_changes(room: Rect) -> bool {
    !is_row(room) || room.width() >= WIDE_ROW
}

/// The number that comes before the two charts, if there is one.
fn leading_cost(view: &MetricsView) -> Option<&Cost> {
    view.cost.as_ref().filter(|_| view.is_about_fault).or(view.model_replicas.as_ref())
}

fn row_ui(ui: &Ui, page: &PageView, has_changes: bool, out: &mut Outbox) {
    let (room, view) = (ui.max_rect(), &page.metrics);
    let mut rest = room.shrink2(vec2(if room.width() < 320.0 { 6.0 } else { 16.0 }, 2.0));
    if room.width() >= WIDE_ROW && room.height() >= 80.0 {
        let card = Rect::from_min_max(room.min + vec2(20.0, 0.0), room.max - vec2(14.0, 12.0));
        paint_card(ui, card);
        rest = card.shrink2(vec2(16.0, 8.0));
    } else {
        // Any further height keeps the last line clear of the timeline.
        rest.set_height(rest.height().min(68.0));
    }
    let changes = has_changes.then(|| take_right(&mut rest, BUTTON_WIDTH + 8.0));
    let cost = page.scene.lead.as_ref().map(|lead| &lead.number).or(leading_cost(view));
    if let Some(cost) = cost.filter(|_| rest.width() >= 700.0) {
        cost_ui(ui, cost, take_left(&mut rest, 190.0), 26.0);
    }
    // A wide gap shows which number each chart belongs to.
    let gap = ((rest.width() - 280.0) / 12.0).clamp(4.0, 40.0);
    let width = (rest.width() - gap) / 2.0;
    let below = (rest.height() >= 66.0).then(|| take_bottom(&mut rest, 19.0));
    let cells = [
        (&view.pending, take_left(&mut rest, width - 6.0)),
        (&view.utilization, take_right(&mut rest, width + 6.0)),
    ];
    for (metric, cell) in cells {
        inline_metric_ui(ui, metric, &view.other, cell, below.is_some());
    }
    if let Some(line) = below {
        paint_comparison_line(ui, cells, &view.other, line);
    }
    if let Some(cell) = changes {
        ui.painter().vline(
            cell.left() + 12.0,
            cell.y_range().shrink(4.0),
            Stroke::new(1.0, UiColors::of(ui).line),
        );
        changes::menu_button_ui(
            ui,
            page,
            Rect::from_center_size(cell.center() + vec2(14.0, 0.0), vec2(BUTTON_WIDTH, 36.0)),
            out,
        );
    }
}

fn column_ui(ui: &Ui, page: &PageView, has_changes: bool, out: &mut Outbox) {
    let (room, view) = (ui.max_rect(), &page.metrics);
    let is_large = is_large_column(room);
    let mut rest = room.shrink2(if is_large { vec2(20.0, 12.0) } else { vec2(10.0, 8.0) });
    // The key keeps its room while the other run is computed, so that the charts don't jump.
    let is_compared = view.changes.can_undo || view.legend.is_some();
    let key = if is_large && is_compared { KEY_HEIGHT + 4.0 } else { 0.0 };
    if is_large {
        changes::list_ui(ui, page, &mut rest, out);
    } else if is_compared && has_changes {
        changes::menu_button_ui(ui, page, take_bottom(&mut rest, 28.0), out);
    }
    let (size, least) = if is_large { (28.0, 82.0) } else { (22.0, 50.0) };
    let lab = if is_large && view.lab.is_some() { LAB_HEIGHT } else { 0.0 };
    if rest.height() - key - least >= 2.0 * 56.0 {
        let spare = rest.height() - key - least - lab - LEAST_CHARTS;
        if let Some(cost) = leading_cost(view) {
            let chart = if cost.chart.is_some() && spare >= 110.0 { 76.0 } else { 0.0 };
            cost_ui(ui, cost, take_top(&mut rest, least + chart), size);
            take_top(&mut rest, 0.2 * chart);
        } else if let Some(down) = view.down {
            down_ui(ui, down, take_top(&mut rest, least.max(70.0)), size, out);
        }
    }
    if let Some(link) = view.lab.filter(|_| is_large && rest.height() - key - lab >= LEAST_CHARTS) {
        lab_ui(ui, link, take_bottom(&mut rest, lab));
    }
    let height = (rest.height() - key).min(2.0 * METRIC_HEIGHT.max(0.22 * room.height()));
    charts_ui(ui, view, take_top(&mut rest, height));
    if key > 0.0 {
        changes::key_ui(ui, page, take_top(&mut rest, KEY_HEIGHT), out);
    }
}

/// Both charts, one above the other. They share the time axis below the second.
pub(crate) fn charts_ui(ui: &Ui, view: &MetricsView, mut rest: Rect) {
    let (sizes, gap, share) = match rest.height() {
        290.0.. if rest.width() >= 200.0 => ([44.0, 30.0], 16.0, 0.5),
        230.0.. if rest.width() >= 200.0 => ([28.0; 2], 10.0, 0.46),
        _ => ([22.0; 2], 6.0, 0.5),
    };
    let height = share * rest.height() - gap / 2.0;
    let first = take_top(&mut rest, height);
    take_top(&mut rest, gap);
    for (metric, rect, size, is_last) in
        [(&view.pending, first, sizes[0], false), (&view.utilization, rest, sizes[1], true)]
    {
        let value = paint_metric(ui, metric, &view.other, rect, size);
        let beside = Rect::from_min_max(
            pos2(value.right() + 8.0, rect.top() + 19.0),
            pos2(rect.right(), rect.bottom().min(rect.top() + 60.0)),
        );
        let bottom = paint_comparison(
            ui,
            metric.baseline.as_deref(),
            &view.other,
            beside,
            value.bottom() - 0.15 * size,
            Align::Max,
        );
        paint_chart(
            ui,
            rect.with_min_y(bottom + 7.0).with_max_y(rect.bottom() - 3.0),
            &metric.sparkline,
            is_last,
        );
    }
}

/// Paints the other run's values below their metrics. They share the line if its name doesn't fit after each one.
fn paint_comparison_line(ui: &Ui, cells: [(&Metric, Rect); 2], other: &str, line: Rect) {
    let (mut values, mut fits) = (Vec::new(), true);
    for (metric, cell) in cells {
        if let Some(value) = metric.baseline.as_deref() {
            fits &= text_width(ui, &format!("{value} {other}"), medium_font(14.0)) < cell.width();
            values.push(value);
        }
    }
    if fits {
        for (metric, cell) in cells {
            let room = Rect::from_x_y_ranges(cell.x_range(), line.y_range());
            paint_comparison(ui, metric.baseline.as_deref(), other, room, line.top(), Align::Min);
        }
    } else {
        paint_comparison(ui, Some(&values.join(" and ")), other, line, line.top(), Align::Min);
    }
}

/// A metric with its chart on the right. The other run's value goes between them, unless there is a line for it below.
fn inline_metric_ui(ui: &Ui, metric: &Metric, other: &str, rect: Rect, has_line_below: bool) {
    let words = if has_line_below {
        text_width(ui, &metric.label, medium_font(14.0)) + 4.0
    } else {
        (0.6 * rect.width()).clamp(164.0, 240.0)
    };
    let (text, chart) = rect.split_left_right_at_x(rect.right().min(rect.left() + words));
    let value = paint_metric(ui, metric, other, text, if rect.height() >= 48.0 { 26.0 } else { 20.0 });
    if !has_line_below {
        let beside = Rect::from_min_max(pos2(value.right() + 8.0, rect.top() + 18.0), text.max);
        paint_comparison(ui, metric.baseline.as_deref(), other, beside, value.bottom() - 3.0, Align::Min);
    }
    if chart.width() >= 32.0 {
        paint_sparkline(ui, chart.shrink2(vec2(4.0, 5.0)), &metric.sparkline);
    }
}

pub(crate) fn lab_ui(ui: &Ui, lab: LabLink, rect: Rect) {
    html::show(ui, "lab link", rect, lab_link(lab));
}

pub(crate) fn lab_link(lab: LabLink) -> html::Element {
    let link = text("a", format!("Lab: {}", lab.title)).lab_link(lab.name);
    group("div.lab-link", [text("p.muted", lab.question), link])
}

/// Paints a label with a large value below it, and returns where the value is.
fn paint_number(ui: &Ui, rect: Rect, label: &str, value: &str, size: f32, color: Color32) -> Rect {
    let (font, muted) = (
        medium_font(if size >= 28.0 && rect.width() >= 200.0 { 15.0 } else { 14.0 }),
        UiColors::of(ui).muted,
    );
    let label = wrapped(ui, label, font, muted, vec2(rect.width() + 8.0, f32::MAX), Align::Min);
    let corner = rect.min + vec2(0.0, label.size().y - 0.08 * size);
    ui.painter().galley(rect.min.round(), label, muted);
    ui.painter().text(corner, Align2::LEFT_TOP, value, strong_font(size), color)
}

/// Paints a metric's label and value, and describes it to screen readers. Returns where the value is.
fn paint_metric(ui: &Ui, metric: &Metric, other: &str, rect: Rect, size: f32) -> Rect {
    let noted = metric.note.as_ref().map(|note| format!("{} (+{note})", metric.label));
    let spoken = || {
        let split = metric.split.as_ref().map(|[working, stuck]| format!(" ({working}, {stuck})"));
        let compared = metric.baseline.as_ref().map(|value| format!(", or {value} {other}"));
        format!(
            "{}: {}{}{}",
            noted.as_ref().unwrap_or(&metric.label),
            metric.value,
            split.unwrap_or_default(),
            compared.unwrap_or_default()
        )
    };
    ui.interact(rect, ui.id().with(&metric.label), Sense::hover()).reads(spoken).explained(&metric.about);
    let label = noted.as_ref().filter(|label| text_width(ui, label, medium_font(15.0)) <= rect.width());
    paint_number(ui, rect, label.unwrap_or(&metric.label), &metric.value, size, UiColors::of(ui).text)
}

/// Paints `6 with backfill` in `room`. The text ends at `bottom` unless it needs more height. Returns where it ends.
fn paint_comparison(ui: &Ui, value: Option<&str>, other: &str, room: Rect, bottom: f32, align: Align) -> f32 {
    let Some(value) = value else { return bottom };
    let color = UiColors::of(ui).info;
    let texts = [format!("{value} {other}"), format!("{value} otherwise"), format!("vs. {value}")];
    let mut layouts =
        texts.iter().map(|text| wrapped(ui, text, medium_font(14.0), color, room.size(), align));
    let Some(text) = layouts.find(|text| !text.elided) else { return bottom };
    let (x, height) = (if align == Align::Max { room.right() } else { room.left() }, text.size().y);
    let top = (bottom - height).max(room.top());
    ui.painter().galley(pos2(x, top).round(), text, color);
    top + height
}

/// Draws a number with its unit, and its detail and chart if they fit. Returns the bottom of its text.
pub(crate) fn cost_ui(ui: &Ui, cost: &Cost, rect: Rect, size: f32) -> f32 {
    let colors = UiColors::of(ui);
    let color = colors.tone(cost.tone);
    let value = paint_number(ui, rect, cost.label, &cost.value, size, color);
    let left = value.right() + 6.0;
    // Dollars that don't fit after the unit go on a second line.
    let unit = ui.painter().layout(
        cost.unit.clone(),
        medium_font(14.0),
        color,
        (rect.right() + 8.0 - left).max(70.0),
    );
    let top = (value.bottom() - 0.13 * size - unit.size().y).max(value.top() + 0.08 * size);
    let mut bottom = (top + unit.size().y).max(value.bottom() - 2.0);
    ui.painter().galley(pos2(left, top).round(), unit, color);
    let detail = wrapped(
        ui,
        &cost.detail,
        FontId::proportional(14.0),
        colors.muted,
        vec2(rect.width() + 8.0, f32::MAX),
        Align::Min,
    );
    if !cost.detail.is_empty() && bottom + detail.size().y <= rect.bottom() + 2.0 {
        let corner = pos2(rect.left(), bottom).round();
        bottom += detail.size().y;
        ui.painter().galley(corner, detail, colors.muted);
    }
    let plot = rect.with_min_y(bottom + 8.0).with_max_x(rect.right() - 4.0);
    if let Some(chart) = cost.chart.as_ref().filter(|_| plot.height() >= 20.0) {
        paint_cost_chart(ui, plot, chart, cost.tone);
    }
    let spoken = || format!("{}: {} {}. {}", cost.label, cost.value, cost.unit, cost.detail);
    ui.interact(rect.with_max_y(bottom.min(rect.bottom())), ui.id().with(cost.label), Sense::hover())
        .reads(spoken)
        .explained(cost.about);
    bottom
}

/// How many of a hall's nodes are down, with a link to them.
fn down_ui(ui: &Ui, (down, all): (u64, u64), rect: Rect, size: f32, out: &mut Outbox) {
    let colors = UiColors::of(ui);
    let value = paint_number(
        ui,
        rect,
        "Nodes down",
        &grouped(down),
        size,
        if down > 0 { colors.bad } else { colors.text },
    );
    let (at, of_all) = (value.right_bottom() + vec2(10.0, -0.17 * size), format!("of {}", grouped(all)));
    let total = ui.painter().text(at, Align2::LEFT_BOTTOM, &of_all, medium_font(14.0), colors.muted);
    let spoken = || format!("Nodes down: {} {of_all}", grouped(down));
    ui.interact(rect.with_max_y(value.bottom()), ui.id().with("down"), Sense::hover()).reads(spoken);
    if down > 0 {
        let link = Control::new("Show the next one", Look::Link).size(14.0);
        let is_below = value.bottom() + 20.0 <= rect.bottom();
        let corner =
            if is_below { value.left_bottom() - vec2(12.0, 4.0) } else { total.right_top() - vec2(0.0, 4.0) };
        let place = Rect::from_min_size(corner, vec2(link.width(ui), 24.0));
        link.sends(
            ui,
            place,
            Intent::ShowNextDown,
            "Select the next node that is down, and zoom in on it",
            out,
        );
    }
}
