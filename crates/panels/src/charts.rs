//! Figures over time, with marks for what was done and one cursor for all.

use std::ops::RangeInclusive;

use egui::{Align, Color32, Layout, Rect, RichText, Sense, Stroke, Ui, Vec2, pos2, vec2};
use egui_plot::{
    AxisHints, GridMark, HoverPosition, Line, LineStyle, Plot, PlotPoint, PlotPoints, PlotTransform, VLine,
};
use switchyard_actions::intent::Intent;
use switchyard_actions::mark::Mark;
use switchyard_view::charts::{Chart, ChartsView, Curve, Shows, TimeMark};

use crate::access::Accessible;
use crate::marks::{mark_colour, paint_mark};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::medium_font;

/// A chart needs this much room.
const LEAST: Vec2 = vec2(250.0, 130.0);

/// The charts, in two columns if `room` is wide enough. They take most of its height, so that what follows peeks out. A click
/// goes to that moment.
pub(crate) fn charts_ui(ui: &mut Ui, view: &ChartsView, room: Vec2, out: &mut Outbox) {
    let columns = if room.x >= 2.0 * LEAST.x { 2 } else { 1 };
    let rows = view.charts.len().div_ceil(columns);
    let height = (0.85 * room.y / rows as f32).clamp(LEAST.y, 220.0);
    for row in view.charts.chunks(columns) {
        row_ui(ui, view, row, (columns, height), out);
    }
}

fn row_ui(ui: &mut Ui, view: &ChartsView, row: &[Chart], (columns, height): (usize, f32), out: &mut Outbox) {
    ui.allocate_ui(vec2(ui.available_width(), height), |ui| {
        ui.spacing_mut().item_spacing.x = 24.0;
        ui.columns(columns, |columns| {
            for (ui, chart) in columns.iter_mut().zip(row) {
                ui.spacing_mut().item_spacing.x = 8.0;
                chart_ui(ui, view, chart, height, out);
            }
        });
    });
}

/// How a curve is drawn: its colour, whether it is dashed, whether the ground below it is filled.
const fn style(shows: Shows, colours: &UiColours) -> (Color32, bool, bool) {
    match shows {
        Shows::Busy => (colours.info, false, true),
        Shows::Running | Shows::Wait => (colours.text, false, false),
        Shows::Pending => (colours.warn, true, false),
        Shows::Shown => (colours.text, false, false),
        Shows::Other => (colours.info, true, false),
        Shows::Carved => (colours.muted, false, true),
    }
}

fn chart_ui(ui: &mut Ui, view: &ChartsView, chart: &Chart, height: f32, out: &mut Outbox) {
    let colours = UiColours::of(ui);
    ui.spacing_mut().item_spacing.y = 2.0;
    let top = ui.cursor().top();
    ui.spacing_mut().interact_size.y = 20.0;
    ui.horizontal(|ui| {
        ui.label(RichText::new(chart.title).font(medium_font(13.0))).on_hover_text(chart.about);
        ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
            ui.label(RichText::new(&chart.now).font(medium_font(13.0))).on_hover_text(chart.about);
        });
    });
    if chart.curves.len() > 1 {
        keys(ui, chart);
    }
    ui.style_mut().text_styles.insert(egui::TextStyle::Body, medium_font(12.0));
    // A label of the time axis is about 60 px wide, and wants as much air.
    let labels = f64::from((ui.available_width() / 80.0).max(2.0));
    let unit = chart.unit;
    let highest =
        chart.curves.iter().flat_map(|curve| &curve.points).map(|point| point[1]).fold(1.0, f64::max);
    let lowest = chart.bottom;
    let highest = lowest + (chart.top.unwrap_or(highest) - lowest) * 1.08;
    let hours = (view.end - view.begin).max(1e-3);
    // As close as the labels are high: a low chart would have none otherwise.
    let values = AxisHints::new_y().min_thickness(34.0).label_spacing(10.0..=11.0);
    let values = values.formatter(move |mark, _| format!("{:.0}{unit} ", mark.value));
    let plot = Plot::new(chart.title)
        .height((height - (ui.cursor().top() - top)).max(50.0))
        .allow_drag(false)
        .allow_zoom(false)
        .allow_scroll(false)
        .allow_boxed_zoom(false)
        .allow_axis_zoom_drag(false)
        .allow_double_click_reset(false)
        .sense(Sense::CLICK)
        .link_cursor("charts", [true, false])
        .show_background(false)
        .grid_spacing(8.0..=24.0)
        .grid_color(colours.line)
        .x_grid_spacer(move |input| steps(input.bounds, time_step(hours, labels)))
        .y_grid_spacer(move |input| steps(input.bounds, round_step((highest - lowest) / 2.5)))
        .custom_y_axes(vec![values])
        .x_axis_formatter(move |mark: GridMark, range: &RangeInclusive<f64>| {
            match mark.value > range.start() + hours / 20.0 && mark.value < range.end() - hours / 12.0 {
                true => time_of(mark.value, range),
                // The label would touch the other axis, or be cut off at the right edge.
                false => String::new(),
            }
        })
        .label_formatter(move |at: &HoverPosition<'_>| match at {
            HoverPosition::NearDataPoint { plot_name, position, .. } if !plot_name.is_empty() => {
                Some(format!("{plot_name} {:.0}{unit}\n{}", position.y, time_of(position.x, &(0.0..=0.0))))
            }
            _ => None,
        })
        .show(ui, |plot| {
            plot.set_plot_bounds_x(view.begin..=view.begin + hours * 1.04);
            plot.set_plot_bounds_y(lowest..=highest);
            for curve in chart.curves.iter().rev() {
                plot.line(line_of(curve, colours));
            }
            for mark in &view.marks {
                let colour = mark_colour(mark.mark, colours).gamma_multiply(0.5);
                let line = VLine::new("", mark.hours).color(colour).width(1.0).allow_hover(false);
                plot.vline(line.style(LineStyle::Dotted { spacing: 4.0 }));
            }
            plot.vline(VLine::new("", view.now).color(colours.accent).width(1.5).allow_hover(false));
        });
    if let Some(at) = plot.response.interact_pointer_pos().filter(|_| plot.response.clicked()) {
        let hours = plot.transform.value_from_position(at).x.max(view.begin).min(view.end);
        out.push(Intent::Seek { secs: hours * 3_600.0 });
    }
    plot.response.picture(|| format!("Chart of {}: {}", chart.title, chart.now));
    if let [shown, other @ Curve { shows: Shows::Other, .. }] = &chart.curves[..] {
        shade_between(ui, shown, other, &plot.transform);
    }
    let x = |hours| plot.transform.position_from_point(&PlotPoint::new(hours, 0.0)).x;
    time_marks(ui, &view.marks, *plot.transform.frame(), 2, x);
}

/// Fills what lies between two curves whose points have the same times.
fn shade_between(ui: &Ui, shown: &Curve, other: &Curve, transform: &PlotTransform) {
    let colour = UiColours::of(ui).text.gamma_multiply(0.1);
    let place = |hours: f64, value: f64| transform.position_from_point(&PlotPoint::new(hours, value));
    let mut mesh = egui::Mesh::default();
    for ([from, to], there) in shown.points.array_windows().zip(&other.points) {
        mesh.add_colored_rect(Rect::from_two_pos(place(from[0], from[1]), place(to[0], there[1])), colour);
    }
    ui.painter().add(mesh);
}

/// What the curves of a chart are called, in a row above it.
fn keys(ui: &mut Ui, chart: &Chart) {
    let (frame, _) = ui.allocate_exact_size(vec2(ui.available_width(), 15.0), Sense::hover());
    let (colours, mut left) = (UiColours::of(ui), frame.left() + 34.0);
    for curve in &chart.curves {
        let (colour, dashed, _) = style(curve.shows, colours);
        let name = ui.painter().layout_no_wrap(curve.name.clone(), medium_font(12.0), colours.muted);
        let corner = pos2(left + 19.0, frame.bottom() - name.size().y - 1.0);
        let middle = corner.y + name.size().y / 2.0;
        let ends = [pos2(left, middle), pos2(left + 15.0, middle)];
        let stroke = Stroke::new(1.6, colour);
        if dashed {
            ui.painter().extend(egui::Shape::dashed_line(&ends, stroke, 4.0, 2.0));
        } else {
            ui.painter().line_segment(ends, stroke);
        }
        left = corner.x + name.size().x + 12.0;
        ui.painter().galley(corner, name, colours.muted);
    }
}

/// A curve holds its value until the next point: corners, not slopes.
fn line_of<'a>(curve: &Curve, colours: &UiColours) -> Line<'a> {
    let mut points = Vec::with_capacity(curve.points.len() * 2);
    for pair in curve.points.windows(2) {
        if let [from, to] = pair {
            points.push(*from);
            points.push([to[0], from[1]]);
        }
    }
    points.extend(curve.points.last());
    let (colour, dashed, filled) = style(curve.shows, colours);
    let line = Line::new(&curve.name, PlotPoints::from(points)).color(colour).width(1.5);
    let line = if dashed { line.style(LineStyle::Dashed { length: 5.0 }) } else { line };
    if filled { line.fill(0.0).fill_alpha(0.18) } else { line }
}

/// Elections on the upper edge, interventions in the last row; where marks of a row would cover each other only the later one is
/// painted. `x` tells where a time is.
pub(super) fn time_marks(ui: &Ui, marks: &[TimeMark], frame: Rect, rows: usize, x: impl Fn(f64) -> f32) {
    let mut free_to = vec![f32::INFINITY; rows];
    for (number, mark) in marks.iter().enumerate().rev() {
        let x = x(mark.hours);
        let row = if mark.mark == Mark::Election { 0 } else { rows.saturating_sub(1) };
        let Some(free_to) = free_to.get_mut(row).filter(|free_to| x + 6.0 <= **free_to && x >= frame.left())
        else {
            continue;
        };
        *free_to = x - 6.0;
        let middle = pos2(x, frame.top() + 6.0 + row as f32 * 13.0);
        let rect = Rect::from_center_size(middle, Vec2::splat(10.0));
        paint_mark(ui.painter(), rect, mark.mark, UiColours::of(ui));
        let id = ui.id().with(("mark", number));
        ui.interact(rect.expand(2.0), id, Sense::hover()).on_hover_text(&mark.words);
    }
}

/// Marks at all multiples of `step` within the bounds.
fn steps((from, to): (f64, f64), step: f64) -> Vec<GridMark> {
    let first = (from / step).ceil().max(0.0) as u64;
    let last = (to / step).floor().max(0.0) as u64;
    (first..=last.min(first + 100)).map(|n| GridMark { value: n as f64 * step, step_size: step }).collect()
}

/// A step of the time axis in hours, so that at most `labels` of them make `last` hours.
pub(super) fn time_step(last: f64, labels: f64) -> f64 {
    const SECS: [f64; 16] = [
        1.0, 5.0, 10.0, 30.0, 60.0, 120.0, 300.0, 600.0, 1_200.0, 1_800.0, 3_600.0, 7_200.0, 14_400.0,
        21_600.0, 43_200.0, 86_400.0,
    ];
    let least = last * 3_600.0 / labels;
    let secs = SECS.into_iter().find(|secs| *secs >= least);
    secs.unwrap_or_else(|| (least / 86_400.0).ceil() * 86_400.0) / 3_600.0
}

/// 1, 2 or 5 times a power of ten, at least `least` and at least 1.
pub(super) fn round_step(least: f64) -> f64 {
    let mut step = 1.0;
    loop {
        for factor in [1.0, 2.0, 5.0] {
            if step * factor >= least {
                return step * factor;
            }
        }
        step *= 10.0;
    }
}

/// Hours since the start as a time of day; with seconds if the chart spans less than ten minutes.
pub(super) fn time_of(hours: f64, range: &RangeInclusive<f64>) -> String {
    let secs = (hours.max(0.0) * 3_600.0).round() as u64;
    let (day, h, m, s) = (secs / 86_400 + 1, secs / 3_600 % 24, secs / 60 % 60, secs % 60);
    let day = if day > 1 { format!("d{day} ") } else { String::new() };
    let span = range.end() - range.start();
    if span > 1.0 / 6.0 { format!("{day}{h:02}:{m:02}") } else { format!("{day}{h:02}:{m:02}:{s:02}") }
}
