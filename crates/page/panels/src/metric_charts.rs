//! The small charts of the metrics.

use egui::{Align2, Rect, Ui, Vec2, pos2, vec2};
use switchyard_drawing::{Area, Axis, Canvas, Color, Dots, Line, LineChart, Plot};
use switchyard_view::captions::Tone;
use switchyard_view::cost::CostChart;
use switchyard_view::metrics::Sparkline;

use crate::drawing;
use crate::html::{Element, group, painting, text};
use crate::icons::paint_mark;
use crate::ui_colors::UiColors;
use crate::widgets::paint_label;

/// The room to the right of a sparkline, for the labels of its axis.
const AXIS: f32 = 42.0;

fn unit_plot(ui: &Ui, rect: Rect) -> (Canvas, Plot) {
    let axis = Axis::linear(0.0, 1.0, Vec::new());
    (drawing::canvas(ui, rect.expand(2.0 * AXIS)), Plot::new(rect.into(), axis.clone(), axis))
}

pub(crate) fn time_axis(begin: &str) -> Element {
    group("div.time-axis", [text("span", begin), text("span", "now")]).set("aria-hidden", true)
}

fn paint_sparkline(ui: &Ui, rect: Rect, line: &Sparkline) {
    let (mut canvas, plot) = unit_plot(ui, rect);
    line.drawing().draw(&mut canvas, &plot);
    drawing::paint(ui, canvas);
}

/// A sparkline without labels.
pub(crate) fn sparkline(ui: &Ui, room: &str, line: &Sparkline) -> Element {
    painting(ui, room, |_, rect| paint_sparkline(ui, rect, line))
}

/// A sparkline with its labels and marks, if it is high enough for them.
pub(crate) fn labeled_sparkline(ui: &Ui, room: &str, line: &Sparkline) -> Element {
    painting(ui, room, |_, mut rect| {
        let Some([low, high, _]) = &line.labels else { return };
        rect.max.x -= AXIS;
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
    })
}

pub(crate) fn cost_chart(ui: &Ui, chart: &CostChart, tone: Tone) -> Element {
    match chart {
        CostChart::Total { points, begin } => {
            let plot = painting(ui, "cost chart", |_, rect| {
                let (mut canvas, plot) = unit_plot(ui, rect);
                let color = match tone {
                    Tone::Plain | Tone::Info => Color::Ink,
                    Tone::Good => Color::Good,
                    Tone::Bad => Color::Failed,
                };
                let line = Line { dots: Dots::Last, ..Line::new("", color, points.clone()) };
                LineChart { areas: vec![Area::under(points, color, 0.14)], lines: vec![line] }
                    .draw(&mut canvas, &plot);
                drawing::paint(ui, canvas);
            });
            group("div.cost-chart", [plot, time_axis(begin)])
        }
        CostChart::Outage { before, after } => {
            let term = |leader: &Option<char>, verb| {
                text("span", leader.map_or(String::new(), |leader| format!("{leader} {verb}")))
            };
            let parts = [term(before, "led"), text("span", "no commits"), term(after, "leads")];
            group("div.cost-chart.leaders", parts).set("aria-hidden", true)
        }
    }
}
