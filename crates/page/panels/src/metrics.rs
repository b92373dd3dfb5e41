//! The metrics beside or below the scene: large numbers with small charts, and the other run's value next to each.

use egui::{Align, Rect, Stroke, Ui, vec2};
use switchyard_actions::words::grouped;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{LabLink, Tone};
use switchyard_view::cost::Cost;
use switchyard_view::metrics::{Metric, MetricsView};

use crate::changes::{self, BUTTON_WIDTH, KEY_HEIGHT};
use crate::control::{Control, Look, take_bottom, take_left, take_right, take_top, text_width};
use crate::html::{self, Cells, group, text, unseen};
use crate::metric_charts::{add_chart, paint_sparkline};
use crate::numbers::{add_cost, add_metric, comparison, figure};
use crate::page::PageView;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, paint_card};

/// The height of a metric in a column that has room to spare.
const METRIC_HEIGHT: f32 = 164.0;
/// What the charts need before the column adds anything optional.
const LEAST_CHARTS: f32 = 250.0;
pub(crate) const LAB_HEIGHT: f32 = 52.0;
/// A narrower row has neither a card nor Your changes.
const WIDE_ROW: f32 = 600.0;

/// Shows the metrics in a column, or in a row if the room is low and wide.
pub(crate) fn metrics_ui(ui: &Ui, view: &PageView, has_changes: bool) {
    let mut cells = Cells::new(ui);
    if is_row(ui.max_rect()) {
        add_row(&mut cells, view, has_changes);
    } else {
        add_column(&mut cells, view, has_changes);
    }
    cells.show("metrics");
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

fn add_row(cells: &mut Cells<'_>, page: &PageView, has_changes: bool) {
    let (ui, room, view) = (cells.ui, cells.ui.max_rect(), &page.metrics);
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
        add_cost(cells, cost, take_left(&mut rest, 180.0), 26.0);
        take_left(&mut rest, 10.0);
    }
    // A wide gap shows which number each chart belongs to.
    let gap = ((rest.width() - 280.0) / 12.0).clamp(4.0, 40.0);
    let width = (rest.width() - gap) / 2.0;
    let below = (rest.height() >= 66.0).then(|| take_bottom(&mut rest, 19.0));
    let places = [
        (&view.pending, take_left(&mut rest, width - 6.0)),
        (&view.utilization, take_right(&mut rest, width + 6.0)),
    ];
    for (metric, cell) in places {
        add_inline_metric(cells, metric, &view.other, cell, below.is_some());
    }
    if let Some(line) = below {
        add_comparison_line(cells, places, &view.other, line);
    }
    if let Some(cell) = changes {
        ui.painter().vline(
            cell.left() + 12.0,
            cell.y_range().shrink(4.0),
            Stroke::new(1.0, UiColors::of(ui).line),
        );
        let button = Rect::from_center_size(cell.center() + vec2(14.0, 0.0), vec2(BUTTON_WIDTH, 36.0));
        changes::add_menu_button(cells, page, button);
    }
}

fn add_column(cells: &mut Cells<'_>, page: &PageView, has_changes: bool) {
    let (room, view) = (cells.ui.max_rect(), &page.metrics);
    let is_large = is_large_column(room);
    let mut rest = room.shrink2(if is_large { vec2(20.0, 12.0) } else { vec2(10.0, 8.0) });
    // The key keeps its room while the other run is computed, so that the charts don't jump.
    let is_compared = view.changes.can_undo || view.legend.is_some();
    let key = if is_large && is_compared { KEY_HEIGHT + 4.0 } else { 0.0 };
    if is_large {
        changes::add_list(cells, &view.changes, &mut rest);
    } else if is_compared && has_changes {
        changes::add_menu_button(cells, page, take_bottom(&mut rest, 28.0));
    }
    let (size, least) = if is_large { (28.0, 82.0) } else { (22.0, 50.0) };
    let lab = if is_large && view.lab.is_some() { LAB_HEIGHT } else { 0.0 };
    if rest.height() - key - least >= 2.0 * 56.0 {
        let spare = rest.height() - key - least - lab - LEAST_CHARTS;
        if let Some(cost) = leading_cost(view) {
            let chart = if cost.chart.is_some() && spare >= 110.0 { 76.0 } else { 0.0 };
            add_cost(cells, cost, take_top(&mut rest, least + chart), size);
            take_top(&mut rest, 0.2 * chart);
        } else if let Some(down) = view.down {
            add_nodes_down(cells, down, take_top(&mut rest, least.max(70.0)), size);
        }
    }
    if let Some(link) = view.lab.filter(|_| is_large && rest.height() - key - lab >= LEAST_CHARTS) {
        lab_ui(cells.ui, link, take_bottom(&mut rest, lab));
    }
    let height = (rest.height() - key).min(2.0 * METRIC_HEIGHT.max(0.22 * room.height()));
    add_charts(cells, view, take_top(&mut rest, height));
    if key > 0.0 {
        changes::add_key(cells, page, take_top(&mut rest, KEY_HEIGHT));
    }
}

/// Both charts, one above the other. They share the time axis below the second.
pub(crate) fn add_charts(cells: &mut Cells<'_>, view: &MetricsView, mut rest: Rect) {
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
        let bottom = add_metric(cells, (metric, &view.other), rect, size, Some(Align::Max));
        let chart = rect.with_min_y(bottom + 7.0).with_max_y(rect.bottom() - 3.0);
        add_chart(cells, chart, &metric.sparkline, is_last);
    }
}

/// Adds the other run's values below their metrics. They share the line if its name doesn't fit after each one.
fn add_comparison_line(cells: &mut Cells<'_>, places: [(&Metric, Rect); 2], other: &str, line: Rect) {
    let below = |cell: Rect| Rect::from_x_y_ranges(cell.x_range(), line.y_range());
    let mut values = Vec::from_iter(
        places.iter().filter_map(|(metric, cell)| Some((metric.baseline.clone()?, below(*cell)))),
    );
    let fits = |(value, room): &(String, Rect)| {
        text_width(cells.ui, &format!("{value} {other}"), medium_font(14.0)) < room.width()
    };
    if !values.iter().all(fits) {
        values = vec![(Vec::from_iter(values.into_iter().map(|(value, _)| value)).join(" and "), line)];
    }
    for (value, room) in values {
        if let Some((words, _)) = comparison(cells.ui, &value, other, room.size()) {
            cells.add(room, words);
        }
    }
}

/// A metric with its chart on the right. The other run's value goes between them, unless there is a line for it below.
fn add_inline_metric(cells: &mut Cells<'_>, metric: &Metric, other: &str, rect: Rect, has_line_below: bool) {
    let words = if has_line_below {
        text_width(cells.ui, &metric.label, medium_font(14.0)) + 4.0
    } else {
        (0.6 * rect.width()).clamp(164.0, 240.0)
    };
    let (text, chart) = rect.split_left_right_at_x(rect.right().min(rect.left() + words));
    let size = if rect.height() >= 48.0 { 26.0 } else { 20.0 };
    add_metric(cells, (metric, other), text, size, (!has_line_below).then_some(Align::Min));
    if chart.width() >= 32.0 {
        paint_sparkline(cells.ui, chart.shrink2(vec2(4.0, 5.0)), &metric.sparkline);
    }
}

pub(crate) fn lab_ui(ui: &Ui, lab: LabLink, rect: Rect) {
    html::show(ui, "lab link", rect, lab_link(lab));
}

pub(crate) fn lab_link(lab: LabLink) -> html::Element {
    let link = text("a", format!("Lab: {}", lab.title)).lab_link(lab.name);
    group("div.lab-link", [text("p.muted", lab.question), link])
}

/// How many of a hall's nodes are down, with a link to them.
fn add_nodes_down(cells: &mut Cells<'_>, (down, all): (u64, u64), rect: Rect, size: f32) {
    let (ui, tone) = (cells.ui, if down > 0 { Tone::Bad } else { Tone::Plain });
    let (figure, value) = figure(ui, rect, ("Nodes down", &grouped(down)), size, tone);
    let of_all = format!("of {}", grouped(all));
    let is_below = value.bottom() + 20.0 <= rect.bottom();
    let width = if is_below {
        rect.width()
    } else {
        value.width() + text_width(ui, &of_all, medium_font(14.0)) + 10.0
    };
    let place = Rect::from_min_size(rect.min, vec2(width, value.bottom() - 4.0 - rect.top()));
    cells.add(place, figure.with([unseen(" "), text("span.unit.muted", of_all)]));
    if down > 0 {
        let link = Control::new("Show the next one", Look::Link).size(14.0);
        let corner = if is_below {
            place.left_bottom() - vec2(12.0, 0.0)
        } else {
            place.right_bottom() - vec2(0.0, 22.0)
        };
        let about = "Select the next node that is down, and zoom in on it";
        let button =
            link.html().sends_explained(&Intent::ShowNextDown, about).repeats().set("data-key", "next down");
        cells.add(Rect::from_min_size(corner, vec2(link.width(ui), 24.0)), button);
    }
}
