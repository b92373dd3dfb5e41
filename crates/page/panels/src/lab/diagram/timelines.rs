//! Jobs against time: a strip of what each one did, or a line of how far each has come.

use switchyard_drawing::{
    Align, Axis, Canvas, Color, Dots, Label, Line, LineChart, Plot, Rect, Swatch, legend, point,
};
use switchyard_sim::StretchKind;
use switchyard_view::cards::{draw_stretch, stretch_style};
use switchyard_view::diagram::timelines::TimelinesView;

use super::series::series_line;

fn legend_items(view: &TimelinesView) -> Vec<(Swatch, &str)> {
    let Some(first) = view.rows.first() else { return Vec::new() };
    let kinds = [(StretchKind::Saved, "Work, in the job's color")].into_iter().chain(view.legend());
    let stretches = kinds.map(|(kind, name)| {
        let (color, style) = stretch_style(kind, Color::Account(first.color));
        (Swatch::Bar(color, style), name)
    });
    let has_failures = view.rows.iter().any(|row| !row.failures.is_empty());
    stretches.chain(has_failures.then_some((Swatch::Cross, "Failure"))).collect()
}

pub(super) fn draw_strips(canvas: &mut Canvas, view: &TimelinesView) {
    let (count, line) = (view.rows.len() as f64, canvas.line_height());
    let mut rect = canvas.bounds.limit_height(70.0 + 120.0 * count);
    // The legend grows as the run goes on, so its room is fixed.
    let lines = if canvas.is_narrow() && rect.height >= 220.0 { 2.0 } else { 1.0 };
    legend(canvas, rect.take_top(lines * line), &legend_items(view));
    // Each label is above its strip if there is room for that, and otherwise to its left.
    let is_stacked = (rect.height - 22.0) / count >= line + 24.0;
    let names = rect.take_left(if is_stacked { 0.0 } else { (0.3 * rect.width).min(190.0) });
    rect.take_right(20.0);
    let plot = Plot::fit(canvas, rect, Axis::duration(0.0, view.span), Axis::linear(0.0, 1.0, Vec::new()));
    plot.draw_axes(canvas);
    let mut rest = plot.area;
    for row in &view.rows {
        let mut lane = rest.take_top(plot.area.height / count).limit_height(104.0);
        let name = if is_stacked {
            lane.take_top(line + 2.0)
        } else {
            Rect { top: lane.top, height: lane.height, ..names }
        };
        if canvas.text(name, Align::Left, &row.label, Color::Ink).is_none() {
            // The names of very thin rows would touch, so they alternate between the two sides.
            canvas.text(name, Align::Right, &row.label, Color::Ink);
        }
        let has_marks = is_stacked || !row.failures.is_empty();
        let marks = lane.take_top(if has_marks { (0.3 * lane.height).min(16.0) } else { 0.0 });
        let strip = lane.inset(0.0, (0.12 * lane.height).min(3.0));
        canvas.rect("strip", strip, 0.0).fill(Color::Surface, 1.0);
        for (kind, secs) in row.stretches.iter().filter(|(_, secs)| secs.start < view.span) {
            let part = Rect::between(plot.x(secs.start), strip.top, plot.x(secs.end), strip.bottom());
            draw_stretch(canvas, part, *kind, Color::Account(row.color));
        }
        for at in row.failures.iter().filter(|at| **at <= view.span) {
            canvas.cross("failure", point(plot.x(*at), marks.center().y), 0.32 * marks.height);
        }
        if view.now < view.span {
            let ends = [strip.top - 3.0, strip.bottom() + 3.0].map(|y| point(plot.x(view.now), y));
            canvas.line("now", &ends).stroke(Color::Now, 1.5, 1.0);
        }
    }
}

pub(super) fn draw_progress(canvas: &mut Canvas, view: &TimelinesView) {
    let (mut rect, mut chart) = (canvas.bounds, LineChart::default());
    for (index, row) in view.rows.iter().enumerate() {
        chart.lines.push(Line { dots: Dots::Last, ..series_line(index, &row.label, row.progress()) });
    }
    rect.take_top(legend(canvas, rect, &chart.legend()));
    canvas.note(rect.take_top(canvas.line_height() + 4.0), Align::Left, "Work done");
    let inner = Rect::between(rect.left, rect.top + 6.0, rect.right() - 20.0, rect.bottom());
    let plot = Plot::fit(canvas, inner, Axis::duration(0.0, view.span), Axis::percent().normalized());
    chart.draw(canvas, &plot);
    if let Some(at) = view.crossing().map(|values| plot.point(values)) {
        canvas.circle("crossing", at, 9.0).stroke(Color::Ink, 2.0, 1.0);
        let label = Label::start(at.x + 12.0, at.y + 14.0).size(canvas.font).shrinking().within(plot.area);
        canvas.label("crossing", label.plain("Catches up here", Color::Ink));
    }
}
