//! The metrics beside or below the scene: large numbers with sparklines, and the baseline next to each.

use egui::{Align, Align2, Color32, FontId, Painter, Pos2, Rect, Sense, Shape, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::words::grouped;
use switchyard_view::captions::LabLink;
use switchyard_view::cost::Cost;
use switchyard_view::metrics::{Metric, MetricsView};

use crate::access::Accessible;
use crate::control::{Control, Look, take_bottom, take_left, take_top, text_width, wrapped};
use crate::html::{self, group, text};
use crate::metric_charts::{AXIS, paint_cost_chart, paint_sparkline};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

/// The size of the numbers in a full-height column.
const LARGE: f32 = 36.0;
/// A narrower metric has no room for the labels of its axis.
const NARROW: f32 = 135.0;

/// Draws the metrics in a column if the room is taller than wide, and otherwise in a row. The cost of the last action comes first.
pub(crate) fn metrics_ui(ui: &Ui, view: &MetricsView, out: &mut Outbox) {
    let room = ui.max_rect();
    let count = 2 + usize::from(
        view.cost.is_some() || view.model_replicas.is_some() || view.down.is_some() && !is_small_row(room),
    );
    let (cells, size) = if is_row(room) { row(room, count) } else { column(ui, room, view, count) };
    let mut cells = cells.into_iter();
    if let Some(cost) = &view.cost
        && let Some(cell) = cells.next()
    {
        cost_ui(ui, cost, cell, size);
    }
    for (metric, cell) in [&view.pending, &view.utilization].into_iter().zip(&mut cells) {
        metric_ui(ui, metric, view.other, cell, size);
    }
    match (cells.next(), &view.model_replicas, view.down) {
        (Some(cell), Some(replicas), _) => cost_ui(ui, replicas, cell, size),
        (Some(cell), None, Some(down)) => down_ui(ui, down, cell, size, out),
        _ => {}
    }
}

/// Only a large column has the legend and the link to the lab.
pub(crate) fn is_large_column(room: Rect) -> bool {
    room.height() >= 460.0 && room.width() >= 240.0
}

fn is_row(room: Rect) -> bool {
    room.width() > 1.5 * room.height()
}

fn is_small_row(room: Rect) -> bool {
    is_row(room) && room.width() < 600.0
}

/// The places of the metrics, and the size of their numbers.
fn row(room: Rect, count: usize) -> (Vec<Rect>, f32) {
    // Except on a phone, the timeline reaches into the bottom of the room.
    let (bottom, gap) = if is_small_row(room) { (3.0, 4.0) } else { (8.0, 24.0) };
    let mut rest = room.shrink2(vec2(16.0, 3.0)).with_max_y(room.bottom() - bottom);
    let width = rest.width();
    let shares: &[f32] = if count == 2 { &[0.5, 0.5] } else { &[0.42, 0.27, 0.31] };
    let cells = shares.iter().map(|share| {
        let cell = take_left(&mut rest, share * width);
        cell.with_max_x(cell.right() - gap - 4.0)
    });
    (
        cells.collect(),
        if room.height() < 60.0 || width < 115.0 * count as f32 {
            18.0
        } else if is_small_row(room) && count > 2 {
            22.0
        } else {
            26.0
        },
    )
}

/// The places of the metrics in a column, and the size of their numbers. The column ends with the legend and the link to the lab if
/// it is high enough.
fn column(ui: &Ui, room: Rect, view: &MetricsView, count: usize) -> (Vec<Rect>, f32) {
    let is_large = is_large_column(room);
    let (size, inset, gap) = if is_large {
        (LARGE, vec2(20.0, 18.0), if view.lab.is_some() { 10.0 } else { 24.0 })
    } else {
        (22.0, vec2(10.0, 6.0), 4.0)
    };
    let mut rest = Rect::from_min_max(room.min + inset, room.max - vec2(inset.x + 4.0, 10.0));
    if let Some(lab) = view.lab.filter(|_| is_large) {
        lab_ui(ui, lab, take_bottom(&mut rest, 52.0));
    }
    let height = ((rest.height() - if is_large { 20.0 } else { 0.0 }) / count as f32).min(182.0);
    let cells = (0..count)
        .map(|_| {
            let cell = take_top(&mut rest, height);
            cell.with_max_y(cell.bottom() - gap)
        })
        .collect();
    if let Some(legend) = view.legend.as_ref().filter(|_| is_large) {
        let color = UiColours::of(ui).info;
        let text = wrapped(
            ui,
            legend,
            FontId::proportional(12.0),
            color,
            vec2(rest.width() - 10.0, 32.0),
            Align::Min,
        );
        let at = rest.min + vec2(24.0, 4.0 - text.size().y / 2.0);
        paint_dashes(ui.painter(), at + vec2(-6.0, 8.0), color);
        ui.painter().galley(at, text, color);
    }
    (cells, size)
}

pub(crate) fn lab_ui(ui: &Ui, lab: LabLink, rect: Rect) {
    html::show(ui, "lab link", rect, lab_link(lab));
}

pub(crate) fn lab_link(lab: LabLink) -> html::Element {
    let link = text("a", format!("Lab: {}", lab.title)).lab_link(lab.name);
    group("div.lab-link", [text("p.muted", lab.question), link])
}

/// The dashes that stand for the baseline, ending at `right`.
fn paint_dashes(painter: &Painter, right: Pos2, color: Color32) {
    painter.extend(Shape::dashed_line(&[right - vec2(18.0, 0.0), right], Stroke::new(1.5, color), 4.0, 3.0));
}

/// Paints a label with a large value below it, and returns where the value is.
fn paint_number(ui: &Ui, rect: Rect, label: &str, value: &str, size: f32, color: Color32) -> Rect {
    let label_size = if size >= 26.0 && rect.width() >= NARROW { 14.0 } else { 12.0 };
    let label = ui.painter().text(
        rect.min,
        Align2::LEFT_TOP,
        label,
        medium_font(label_size),
        UiColours::of(ui).muted,
    );
    ui.painter().text(
        pos2(rect.left(), label.bottom() - 0.1 * size),
        Align2::LEFT_TOP,
        value,
        medium_font(size),
        color,
    )
}

pub(crate) fn metric_ui(ui: &Ui, metric: &Metric, other: &str, rect: Rect, size: f32) {
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    // On the narrowest phones, the number makes room for the baseline.
    let room = rect.width()
        - metric
            .baseline
            .as_ref()
            .map_or(0.0, |short| 4.0 + text_width(ui, &format!("vs. {short}"), medium_font(12.0)));
    let size = (size * (room / text_width(ui, &metric.value, medium_font(size))).clamp(0.6, 1.0)).floor();
    let noted = metric.note.as_ref().map(|note| format!("{} (+{note})", metric.label));
    let label = noted.as_ref().filter(|label| text_width(ui, label, medium_font(14.0)) <= rect.width());
    let value = paint_number(ui, rect, label.unwrap_or(&metric.label), &metric.value, size, colors.text);
    let baseline = metric.baseline.as_ref().map(|baseline| format!("{other} {baseline}"));
    if let Some((long, short)) = baseline.as_ref().zip(metric.baseline.as_ref()) {
        let fits = value.right() + 16.0 + text_width(ui, long, medium_font(12.0)) <= rect.right();
        let baseline = if fits { long.clone() } else { format!("vs. {short}") };
        // In a narrow cell, the right edge is closer to the next metric than to this one.
        let beside = value.right() + 6.0 + text_width(ui, &baseline, medium_font(12.0));
        let at =
            pos2(if rect.width() < NARROW { beside } else { rect.right() }, value.bottom() - 0.19 * size);
        let text = painter.text(
            at,
            Align2::RIGHT_BOTTOM,
            baseline,
            medium_font(if size >= LARGE { 14.0 } else { 12.0 }),
            colors.info,
        );
        if text.left() - 30.0 > value.right() {
            paint_dashes(painter, text.left_center() - vec2(6.0, 0.0), colors.info);
        }
    }
    let has_time_axis = size >= LARGE;
    let plot = Rect::from_min_max(
        pos2(rect.left(), value.bottom() + 0.15 * size),
        rect.max
            - vec2(if rect.width() < NARROW { 4.0 } else { AXIS }, if has_time_axis { 22.0 } else { 6.0 }),
    );
    if plot.height() >= 16.0 {
        paint_sparkline(ui, plot, metric, (has_time_axis, rect.width() >= NARROW));
    }
    let spoken = || {
        format!(
            "{}: {}{}{}",
            noted.as_ref().unwrap_or(&metric.label),
            metric.value,
            metric
                .split
                .as_ref()
                .map(|[working, stuck]| format!(" ({working}, {stuck})"))
                .unwrap_or_default(),
            baseline.map(|text| format!(", {text}")).unwrap_or_default()
        )
    };
    ui.interact(rect, ui.id().with(&metric.label), Sense::hover()).reads(spoken).explained(&metric.about);
}

pub(crate) fn cost_ui(ui: &Ui, cost: &Cost, rect: Rect, size: f32) {
    let colors = UiColours::of(ui);
    let color = colors.tone(cost.tone);
    let value = paint_number(ui, rect, cost.label, &cost.value, size, color);
    let at = value.right_bottom() + vec2(8.0, -0.17 * size);
    let font = medium_font(if size >= LARGE { 16.0 } else { 13.0 });
    // Dollars that don't fit after the unit go on a second line.
    let unit = ui.painter().layout(cost.unit.clone(), font, color, (rect.right() + 8.0 - at.x).max(80.0));
    ui.painter().galley(at - vec2(0.0, unit.size().y), unit, color);
    if value.bottom() + 15.0 <= rect.bottom() {
        let font = FontId::proportional(if size >= LARGE { 13.0 } else { 12.0 });
        let detail =
            wrapped(ui, &cost.detail, font, colors.muted, vec2(rect.width() + 8.0, 18.0), Align::Min);
        ui.painter().galley(value.left_bottom() - vec2(0.0, 2.0), detail, colors.muted);
    }
    let plot = rect.with_min_y(value.bottom() + 22.0).with_max_x(rect.right() - 4.0);
    if let Some(chart) = cost.chart.as_ref().filter(|_| plot.height() >= 20.0) {
        paint_cost_chart(ui, plot, chart, cost.tone);
    }
    let spoken = || format!("{}: {} {}. {}", cost.label, cost.value, cost.unit, cost.detail);
    ui.interact(rect, ui.id().with("cost"), Sense::hover()).reads(spoken).explained(cost.about);
}

/// How many of a hall's nodes are down, with a link to them.
fn down_ui(ui: &Ui, (down, all): (u64, u64), rect: Rect, size: f32, out: &mut Outbox) {
    let colors = UiColours::of(ui);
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
