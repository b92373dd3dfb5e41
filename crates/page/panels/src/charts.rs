//! A metric over time, with marks for what was done.

use std::ops::RangeInclusive;

use egui::{Rect, Response, Sense, Shape, Stroke, Ui, Vec2, pos2, vec2};
use switchyard_actions::coloring::Palette;
use switchyard_actions::mark::Mark;
use switchyard_controls::intent::Intent;
use switchyard_drawing::{Axis, Canvas, Color, Plot, legend, time_step};
use switchyard_view::charts::{Chart, ChartsView, Curve, TimeMark};

use crate::access::Accessible;
use crate::drawing;
use crate::icons::{mark_color, paint_mark};
use crate::outbox::Outbox;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;

/// A click goes to that moment.
pub(crate) fn chart_ui(ui: &mut Ui, view: &ChartsView, chart: &Chart, height: f32, out: &mut Outbox) {
    let size = vec2(ui.available_width(), height);
    let (rect, response) = ui.allocate_exact_size(size, Sense::CLICK);
    drawing::strip_chart(ui, rect, Palette::Kinds, |canvas| {
        plot_ui(ui, canvas, (view, chart), response, out);
    });
}

fn plot_ui(
    ui: &Ui,
    canvas: &mut Canvas,
    (view, chart): (&ChartsView, &Chart),
    response: Response,
    out: &mut Outbox,
) {
    let (colors, rect, lines) = (UiColors::of(ui), response.rect, chart.drawing());
    let mut bounds = rect.with_min_y(rect.top() + 6.0);
    if lines.lines.len() > 1 {
        bounds.min.y += legend(canvas, rect.into(), &lines.legend()) as f32;
    }
    let end = view.begin + (view.end - view.begin).max(1e-3) * 1.04;
    let step = time_step((end - view.begin) * 3_600.0 / f64::from(rect.width() / 80.0).max(2.0));
    let time = Axis::stepped(view.begin * 3_600.0, end * 3_600.0, step, &|secs| {
        time_of(secs / 3_600.0, &(view.begin..=end))
    });
    let plot = Plot::fit(canvas, bounds.into(), time, chart.axis());
    let (frame, x) = (Rect::from(plot.area), |hours: f64| plot.x(hours * 3_600.0) as f32);
    let marks = &view.marks[view.marks.partition_point(|mark| mark.hours < view.begin)
        ..view.marks.partition_point(|mark| mark.hours <= end)];
    for mark in marks {
        let ends = [frame.top(), frame.bottom()].map(|y| pos2(x(mark.hours), y));
        let stroke = Stroke::new(1.0, mark_color(mark.mark, colors).gamma_multiply(0.5));
        ui.painter().extend(Shape::dashed_line(&ends, stroke, 1.5, 3.0));
    }
    lines.draw(canvas, &plot);
    plot.now_line(canvas, view.now * 3_600.0);

    let secs_at = |at: egui::Pos2| plot.values(at.into()).0.min(view.end * 3_600.0);
    let hovered = response.hover_pos().map(secs_at);
    if let Some(secs) = hovered {
        lines.draw_cursor(canvas, &plot, secs, Color::Muted);
    }
    if let Some(at) = response.interact_pointer_pos().filter(|_| response.clicked()) {
        out.push(Intent::Seek { secs: secs_at(at) });
    }
    let response = response.picture(|| description(chart));
    if let Some(secs) = hovered {
        response.tooltip(readings(chart, secs / 3_600.0));
    }
    time_marks(ui, marks, frame, 2, x);
}

/// For screen readers: the value now, and where each curve starts, peaks and ends.
fn description(chart: &Chart) -> String {
    let curves = chart.curves.iter().filter_map(|curve| describe_curve(curve, chart.unit));
    format!("Chart of {}: {}.{}", chart.title, chart.now, curves.collect::<String>())
}

fn describe_curve(Curve { name, points, .. }: &Curve, unit: &str) -> Option<String> {
    let ([_, first], [_, last]) = (points.first()?, points.last()?);
    let [at, peak] = points.iter().rev().max_by(|a, b| a[1].total_cmp(&b[1]))?;
    let at = time_of(*at, &(0.0..=1.0));
    Some(format!(
        " {name} goes from {first:.0}{unit} to {last:.0}{unit}, and peaks at {peak:.0}{unit} at {at}."
    ))
}

/// The time, and the value of each curve at that time.
fn readings(chart: &Chart, hours: f64) -> String {
    let reading = |curve: &Curve| {
        let [_, value] = curve.points.iter().rfind(|[at, _]| *at <= hours + 1e-9)?;
        Some(format!("\n{}: {value:.0}{}", curve.name, chart.unit))
    };
    time_of(hours, &(0.0..=0.0)) + &chart.curves.iter().filter_map(reading).collect::<String>()
}

/// Draws election markers in the top row and the others in the last row. Of overlapping markers, only the
/// later is drawn. `x` maps a time to a position.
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
        paint_mark(ui.painter(), rect, mark.mark, UiColors::of(ui));
        let id = ui.id().with(("mark", number));
        ui.interact(rect.expand(2.0), id, Sense::hover()).tooltip(&mark.words);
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

#[cfg(test)]
mod tests {
    use switchyard_view::charts::Shows;

    use super::*;

    #[test]
    fn a_curve_is_described_by_its_ends_and_its_first_peak() {
        let points = vec![[0.0, 10.0], [1.5, 90.0], [2.0, 90.0], [3.0, 40.4]];
        let curve = Curve { name: "Utilization".to_owned(), shows: Shows::Busy, points };
        let expected = " Utilization goes from 10% to 40%, and peaks at 90% at 01:30.";
        assert_eq!(describe_curve(&curve, "%").as_deref(), Some(expected));
    }
}
