//! The small charts below the metrics.

use egui::{Align2, Rect, Stroke, Ui, pos2, vec2};
use switchyard_drawing::{Area, Axis, Canvas, Color, Dots, Label, Line, LineChart, Plot};
use switchyard_view::captions::Tone;
use switchyard_view::cost::CostChart;
use switchyard_view::metrics::{Metric, Sparkline};

use crate::control::take_left;
use crate::drawing;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, paint_hatch, strong_font};

/// The room to the right of a sparkline, for the labels of its axis.
pub(crate) const AXIS: f32 = 38.0;
const TIME_AXIS: f32 = 20.0;

fn unit_plot(ui: &Ui, rect: Rect) -> (Canvas, Plot) {
    let axis = Axis::linear(0.0, 1.0, Vec::new());
    (drawing::canvas(ui, rect.expand(2.0 * AXIS)), Plot::new(rect.into(), axis.clone(), axis))
}

fn label_times(canvas: &mut Canvas, plot: &Plot, begin: &str) {
    let y = plot.area.bottom() + 12.0;
    canvas.label("begin", Label::start(plot.area.left, y).plain(begin, Color::Muted));
    canvas.label("now", Label::end(plot.area.right(), y).plain("now", Color::Muted));
}

pub(crate) fn paint_sparkline(
    ui: &Ui,
    rect: Rect,
    metric: &Metric,
    (has_time_axis, has_value_axis): (bool, bool),
) {
    let ((mut canvas, plot), line) = (unit_plot(ui, rect), &metric.sparkline);
    paint_stuck(ui, rect, line);
    line.drawing().draw(&mut canvas, &plot);
    if let Some([low, high, begin]) = line.labels.as_ref().filter(|_| has_value_axis) {
        let area = plot.area;
        canvas.label("high", Label::start(area.right() + 9.0, area.top + 2.0).plain(high, Color::Muted));
        canvas.label("low", Label::start(area.right() + 9.0, area.bottom() - 1.0).plain(low, Color::Muted));
        if has_time_axis {
            label_times(&mut canvas, &plot, begin);
        }
    }
    drawing::paint(ui, canvas);
    // The labels go on the left, because the stall is at the right end.
    if let Some([working, stuck]) = metric.split.as_ref().filter(|_| rect.height() >= 34.0) {
        let (colors, mut corner) = (UiColours::of(ui), rect.left_bottom() + vec2(3.0, -1.0));
        for (text, color) in [(working, colors.text), (stuck, colors.bad)] {
            let galley = ui.painter().layout_no_wrap(text.clone(), strong_font(12.0), color);
            let place = Align2::LEFT_BOTTOM.anchor_size(corner, galley.size());
            ui.painter().rect_filled(place.expand2(vec2(3.0, 0.0)), 2.0, colors.backdrop);
            ui.painter().galley(place.min, galley, color);
            corner = place.left_top();
        }
    }
}

/// Hatches the area between the working GPUs and all those that jobs hold.
fn paint_stuck(ui: &Ui, rect: Rect, line: &Sparkline) {
    let (color, at) = (UiColours::of(ui).bad, |[x, y]: [f32; 2]| rect.lerp_inside(vec2(x, 1.0 - y)));
    let mut bands: Vec<Rect> = Vec::new();
    for (working, top) in line.shown.windows(2).zip(&line.stuck) {
        let band = Rect::from_min_max(at(*top), pos2(at(working[1]).x, at(working[0]).y));
        match bands.last_mut().filter(|last| last.y_range() == band.y_range()) {
            Some(last) => last.max.x = band.right(),
            None => bands.push(band),
        }
    }
    for band in bands.into_iter().filter(Rect::is_positive) {
        ui.painter().rect_filled(band, 0.0, color.gamma_multiply(0.18));
        paint_hatch(&ui.painter().with_clip_rect(band), rect, Stroke::new(1.5, color));
    }
}

pub(crate) fn paint_cost_chart(ui: &Ui, rect: Rect, chart: &CostChart, tone: Tone) {
    match chart {
        CostChart::Total { points, begin } => {
            let has_time_axis = rect.height() >= 2.0 * TIME_AXIS;
            let (mut canvas, plot) =
                unit_plot(ui, rect.with_max_y(rect.bottom() - if has_time_axis { TIME_AXIS } else { 6.0 }));
            let color = match tone {
                Tone::Plain | Tone::Info => Color::Ink,
                Tone::Good => Color::Good,
                Tone::Bad => Color::Failed,
            };
            let line = Line { dots: Dots::Last, ..Line::new("", color, points.clone()) };
            LineChart { areas: vec![Area::under(points, color, 0.14)], lines: vec![line] }
                .draw(&mut canvas, &plot);
            if has_time_axis {
                label_times(&mut canvas, &plot, begin);
            }
            drawing::paint(ui, canvas);
        }
        CostChart::Outage { before, after } if rect.height() >= 30.0 && rect.width() >= 160.0 => {
            paint_outage(ui, rect, [*before, *after]);
        }
        CostChart::Outage { .. } => {}
    }
}

fn paint_outage(ui: &Ui, rect: Rect, leaders: [Option<char>; 2]) {
    let (painter, colors, mut bar) = (ui.painter(), UiColours::of(ui), rect.with_max_y(rect.top() + 14.0));
    let [before, outage, after] =
        [0.29, 0.42, 0.29].map(|share| take_left(&mut bar, share * rect.width()).shrink2(vec2(1.0, 0.0)));
    let label = |part: Rect, text: &str, color| {
        painter.text(
            part.center_bottom() + vec2(0.0, 2.0),
            Align2::CENTER_TOP,
            text,
            medium_font(12.0),
            color,
        )
    };
    for (part, leader, verb) in [(before, leaders[0], "led"), (after, leaders[1], "leads")] {
        let Some(leader) = leader else { continue };
        painter.rect_filled(part, 2.0, colors.faint);
        label(part, &format!("{leader} {verb}"), colors.muted);
    }
    paint_hatch(painter, outage, Stroke::new(1.5, colors.bad));
    label(outage, "no commits", colors.bad);
}
