//! The small charts below the metrics.

use egui::{Align, Align2, FontId, Rect, Stroke, Ui, Vec2, pos2, vec2};
use switchyard_drawing::{Area, Axis, Canvas, Color, Dots, Line, LineChart, Plot};
use switchyard_view::captions::Tone;
use switchyard_view::cost::CostChart;
use switchyard_view::metrics::Sparkline;

use crate::control::{take_bottom, take_left, take_right, text_width};
use crate::drawing;
use crate::html::{Cells, picture_text};
use crate::icons::paint_mark;
use crate::ui_colors::UiColors;
use crate::widgets::{medium_font, paint_hatch, paint_label};

/// The room to the right of a sparkline, for the labels of its axis.
const AXIS: f32 = 42.0;
const TIME_AXIS: f32 = 22.0;

fn unit_plot(ui: &Ui, rect: Rect) -> (Canvas, Plot) {
    let axis = Axis::linear(0.0, 1.0, Vec::new());
    (drawing::canvas(ui, rect.expand(2.0 * AXIS)), Plot::new(rect.into(), axis.clone(), axis))
}

fn add_times(cells: &mut Cells<'_>, row: Rect, begin: &str) {
    let (ui, font, mut row) = (cells.ui, FontId::proportional(14.0), row.with_min_y(row.bottom() - 18.0));
    let label = |words, align| picture_text(words, &font, UiColors::of(ui).muted, align);
    cells.label(take_right(&mut row, text_width(ui, "now", font.clone())), label("now", Align::Max));
    if text_width(ui, begin, font.clone()) + 6.0 <= row.width() {
        cells.label(row, label(begin, Align::Min));
    }
}

/// A sparkline without labels.
pub(crate) fn paint_sparkline(ui: &Ui, rect: Rect, line: &Sparkline) {
    let (mut canvas, plot) = unit_plot(ui, rect);
    line.drawing().draw(&mut canvas, &plot);
    drawing::paint(ui, canvas);
}

/// A sparkline with as many of its labels and marks as fit in `rect`.
pub(crate) fn add_chart(cells: &mut Cells<'_>, mut rect: Rect, line: &Sparkline, has_time_axis: bool) {
    let ui = cells.ui;
    let Some([low, high, begin]) = line.labels.as_ref().filter(|_| rect.height() >= 14.0) else { return };
    rect.max.x -= AXIS;
    if has_time_axis && rect.height() >= 34.0 + TIME_AXIS {
        add_times(cells, take_bottom(&mut rect, TIME_AXIS), begin);
    }
    paint_sparkline(ui, rect, line);
    if rect.height() < 30.0 {
        return;
    }
    paint_label(ui, rect.right_top() + vec2(AXIS, 4.0), Align2::RIGHT_CENTER, high);
    paint_label(ui, rect.right_bottom() + vec2(AXIS, -5.0), Align2::RIGHT_CENTER, low);
    // The marks are newest first, so of two that would overlap, the later one is drawn.
    let mut free_until = f32::MAX;
    for &(share, mark) in &line.marks {
        let center = pos2(egui::lerp(rect.x_range(), share), rect.bottom() - 7.0);
        if center.x <= free_until {
            paint_mark(
                ui.painter(),
                Rect::from_center_size(center, Vec2::splat(9.0)),
                mark,
                UiColors::of(ui),
            );
            free_until = center.x - 9.0;
        }
    }
}

pub(crate) fn add_cost_chart(cells: &mut Cells<'_>, rect: Rect, chart: &CostChart, tone: Tone) {
    let ui = cells.ui;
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
                add_times(cells, rect, begin);
            }
            drawing::paint(ui, canvas);
        }
        CostChart::Outage { before, after } if rect.height() >= 34.0 && rect.width() >= 190.0 => {
            add_outage(cells, rect, [*before, *after]);
        }
        CostChart::Outage { .. } => {}
    }
}

fn add_outage(cells: &mut Cells<'_>, rect: Rect, leaders: [Option<char>; 2]) {
    let ui = cells.ui;
    let (painter, colors, mut bar) = (ui.painter(), UiColors::of(ui), rect.with_max_y(rect.top() + 14.0));
    let [before, outage, after] =
        [0.29, 0.42, 0.29].map(|share| take_left(&mut bar, share * rect.width()).shrink2(vec2(1.0, 0.0)));
    let mut label = |part: Rect, text: &str, color| {
        let below = Rect::from_min_size(part.left_bottom() + vec2(0.0, 2.0), vec2(part.width(), 18.0));
        cells.label(below, picture_text(text, &medium_font(14.0), color, Align::Center));
    };
    for (part, leader, verb) in [(before, leaders[0], "led"), (after, leaders[1], "leads")] {
        let Some(leader) = leader else { continue };
        painter.rect_filled(part, 2.0, colors.faint);
        label(part, &format!("{leader} {verb}"), colors.muted);
    }
    paint_hatch(painter, outage, Stroke::new(1.5, colors.bad));
    label(outage, "no commits", colors.bad);
}
