//! The metrics beside or below the scene: large numbers with sparklines, and the baseline next to each.

use egui::{Align, Align2, Color32, FontId, Painter, Pos2, Rect, Sense, Shape, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::words::grouped;
use switchyard_drawing::{Axis, Color, Label, Plot};
use switchyard_view::captions::Cost;
use switchyard_view::metrics::{Metric, MetricsView, Sparkline};

use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{Control, Look, text_width, wrapped};
use crate::drawing;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

/// Room to the right of a sparkline, for the labels of its axis.
const AXIS: f32 = 38.0;

/// In a column if the room is upright, else in a row.
pub(crate) fn metrics_ui(ui: &Ui, view: &MetricsView, out: &mut Outbox) {
    let room = ui.max_rect();
    let metrics = [&view.pending, &view.utilization];
    let third = view.cost.as_ref().or(view.model_replicas.as_ref());
    if room.width() > 1.5 * room.height() {
        // A phone has room for two, and its caption states the cost.
        let cost = third.filter(|_| room.width() >= 600.0);
        let columns = if room.width() >= 600.0 { 3 } else { 2 };
        // Except on a phone, the timeline reaches into the bottom of the room.
        let bottom = room.bottom() - if room.width() >= 600.0 { 8.0 } else { 3.0 };
        let cells = grid(room.shrink2(vec2(16.0, 3.0)).with_max_y(bottom), columns, columns);
        let gap = if room.width() >= 600.0 { 24.0 } else { 10.0 };
        let size = if room.height() < 60.0 { 18.0 } else { 26.0 };
        for (place, (metric, cell)) in metrics.into_iter().zip(&cells).enumerate() {
            if let Some(replicas) = view.model_replicas.as_ref().filter(|_| place + 1 == columns) {
                cost_ui(ui, replicas, *cell, size);
                continue;
            }
            metric_ui(ui, metric, view.other, cell.with_max_x(cell.right() - gap), size);
        }
        if let Some((cost, cell)) = cost.zip(cells.get(2)) {
            cost_ui(ui, cost, *cell, size);
        } else if let Some((down, cell)) = view.down.zip(cells.get(2)) {
            down_ui(ui, down, *cell, size, out);
        }
        return;
    }
    let is_large = room.height() >= 460.0 && room.width() >= 240.0;
    let (size, inset) = if is_large { (40.0, vec2(16.0, 32.0)) } else { (22.0, vec2(10.0, 6.0)) };
    let (cost_height, gap) = if is_large { (132.0, 24.0) } else { (64.0, 8.0) };
    // Two rows of lab buttons can leave too little room for the cost, which the caption states too.
    let cost_height = if room.height() < 180.0 { 0.0 } else { cost_height };
    let mut rest = Rect::from_min_max(room.min + inset, room.max - vec2(inset.x + 8.0, 8.0));
    let height = ((rest.height() - cost_height) / 2.0).min(182.0);
    for metric in metrics {
        metric_ui(ui, metric, view.other, rest.with_max_y(rest.top() + height - gap), size);
        rest.min.y += height;
    }
    if let Some(cost) = third.filter(|_| cost_height > 0.0) {
        cost_ui(ui, cost, rest.with_max_y(rest.top() + 92.0_f32.min(rest.height())), size);
    } else if let Some(down) = view.down.filter(|_| cost_height > 0.0) {
        down_ui(ui, down, rest.with_max_y(rest.top() + 92.0_f32.min(rest.height())), size, out);
    }
    if let Some(legend) = view.legend.as_ref().filter(|_| is_large) {
        let colors = UiColours::of(ui);
        let text = wrapped(
            ui,
            legend,
            FontId::proportional(13.0),
            colors.info,
            vec2(rest.width() - 24.0, 36.0),
            Align::Min,
        );
        let at = pos2(rest.left() + 24.0, rest.top() + cost_height - 34.0);
        paint_dashes(ui.painter(), at + vec2(-6.0, 9.0), colors.info);
        ui.painter().galley(at, text, colors.info);
    }
}

/// The dashes that stand for the baseline, ending at `right`.
fn paint_dashes(painter: &Painter, right: Pos2, color: Color32) {
    painter.extend(Shape::dashed_line(&[right - vec2(18.0, 0.0), right], Stroke::new(1.5, color), 4.0, 3.0));
}

/// Paints a label with a large value below it, and returns where the value is.
fn paint_number(ui: &Ui, rect: Rect, label: &str, value: &str, size: f32, color: Color32) -> Rect {
    let label_size = if size >= 26.0 { 14.0 } else { 12.0 };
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

fn metric_ui(ui: &Ui, metric: &Metric, other: &str, rect: Rect, size: f32) {
    let (colors, painter) = (UiColours::of(ui), ui.painter());
    let value = paint_number(ui, rect, &metric.label, &metric.value, size, colors.text);
    let baseline = metric.baseline.as_ref().map(|baseline| format!("{other} {baseline}"));
    if let Some(baseline) = &baseline {
        let at = pos2(rect.right(), value.bottom() - 0.19 * size);
        let text = painter.text(
            at,
            Align2::RIGHT_BOTTOM,
            baseline,
            medium_font(if size >= 40.0 { 14.0 } else { 12.0 }),
            colors.info,
        );
        if text.left() - 30.0 > value.right() {
            paint_dashes(painter, text.left_center() - vec2(6.0, 0.0), colors.info);
        }
    }
    let has_time_axis = size >= 40.0;
    let plot = Rect::from_min_max(
        pos2(rect.left(), value.bottom() + 0.15 * size),
        rect.max - vec2(AXIS, if has_time_axis { 22.0 } else { 6.0 }),
    );
    if plot.height() >= 16.0 {
        paint_sparkline(ui, plot, &metric.sparkline, has_time_axis);
    }
    let spoken = || {
        format!(
            "{}: {}{}",
            metric.label,
            metric.value,
            baseline.map(|text| format!(", {text}")).unwrap_or_default()
        )
    };
    ui.interact(rect, ui.id().with(&metric.label), Sense::hover()).reads(spoken).explained(&metric.about);
}

fn cost_ui(ui: &Ui, cost: &Cost, rect: Rect, size: f32) {
    let colors = UiColours::of(ui);
    let color = colors.tone(cost.tone);
    let value = paint_number(ui, rect, cost.label, &cost.value, size, color);
    let at = value.right_bottom() + vec2(8.0, -0.17 * size);
    let font = medium_font(if size >= 40.0 { 16.0 } else { 13.0 });
    // Dollars that don't fit after the unit go on a second line.
    let fits = at.x + text_width(ui, &cost.unit, font.clone()) <= rect.right() + 8.0;
    let unit = if fits { cost.unit.clone() } else { cost.unit.replace(" (", "\n(") };
    ui.painter().text(at, Align2::LEFT_BOTTOM, unit, font, color);
    if value.bottom() + 15.0 <= rect.bottom() {
        let font = FontId::proportional(if size >= 40.0 { 13.0 } else { 12.0 });
        let detail =
            wrapped(ui, &cost.detail, font, colors.muted, vec2(rect.width() + 8.0, 18.0), Align::Min);
        ui.painter().galley(value.left_bottom() - vec2(0.0, 2.0), detail, colors.muted);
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

fn paint_sparkline(ui: &Ui, rect: Rect, line: &Sparkline, has_time_axis: bool) {
    let (mut canvas, axis) =
        (drawing::canvas(ui, rect.expand(2.0 * AXIS)), Axis::linear(0.0, 1.0, Vec::new()));
    let plot = Plot::new(rect.into(), axis.clone(), axis);
    line.drawing().draw(&mut canvas, &plot);
    if let Some([low, high, begin]) = &line.labels {
        let area = plot.area;
        canvas.label("high", Label::start(area.right() + 9.0, area.top + 2.0).plain(high, Color::Muted));
        canvas.label("low", Label::start(area.right() + 9.0, area.bottom() - 1.0).plain(low, Color::Muted));
        if has_time_axis {
            canvas.label("begin", Label::start(area.left, area.bottom() + 13.0).plain(begin, Color::Muted));
            canvas.label("now", Label::end(area.right(), area.bottom() + 13.0).plain("now", Color::Muted));
        }
    }
    drawing::paint(ui, canvas);
}
