//! Jobs against time: a strip of what each one did, or a line of how far each has come.

use egui::{Align2, Rect, Stroke, Vec2, pos2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_drawing::{Axis, Color, Dots, Label, Line, LineChart, Plot, legend};
use switchyard_sim::StretchKind;
use switchyard_view::diagram::timelines::TimelinesView;

use super::pen::{Pen, Style, at_most, series_line};
use crate::control::{take_left, take_top};
use crate::drawing;

fn style(pen: &Pen<'_>, kind: StretchKind) -> Style {
    match kind {
        StretchKind::Checkpoint => Style::Solid(pen.colors.text),
        StretchKind::Lost => Style::Hatched(pen.colors.bad),
        StretchKind::Restart => Style::Solid(pen.colors.faint),
        StretchKind::Pending => Style::Dashed(pen.colors.muted),
        _ => Style::Solid(pen.colors.info),
    }
}

pub(super) fn timelines_ui(pen: &Pen<'_>, rect: Rect, view: &TimelinesView) {
    let count = view.rows.len() as f32;
    let mut rect = at_most(rect, 70.0 + 120.0 * count);
    let mut legend: Vec<_> =
        view.legend().into_iter().map(|(kind, name)| (style(pen, kind), name.to_owned())).collect();
    if let Some(first) = view.rows.first() {
        legend.insert(
            0,
            (Style::Solid(pen.colors.account(first.color)), "Work, in the job's color".to_owned()),
        );
    }
    if view.rows.iter().any(|row| !row.failures.is_empty()) {
        legend.push((Style::Mark(Mark::Cross), "Failure".to_owned()));
    }
    // The legend grows as the run goes on, so its room is fixed.
    let lines = if pen.is_wide || rect.height() < 220.0 { 1.0 } else { 2.0 };
    pen.legend(take_top(&mut rect, lines * pen.line()), &legend);
    // Each label is above its strip if there is room for that, and otherwise to its left.
    let is_stacked = (rect.height() - 22.0) / count >= pen.line() + 24.0;
    let name_width = if is_stacked { 0.0 } else { (0.3 * rect.width()).min(190.0) };
    let names = take_left(&mut rect, name_width);
    let no_axis = Axis::linear(0.0, 1.0, Vec::new());
    let mut canvas = pen.canvas(rect);
    let plot = Plot::fit(
        &canvas,
        rect.with_max_x(rect.right() - 20.0).into(),
        Axis::duration(0.0, view.span),
        no_axis,
    );
    plot.draw_axes(&mut canvas);
    drawing::paint(pen.ui, canvas);
    let (whole, x) = (Rect::from(plot.area), |secs: f64| plot.x(secs) as f32);
    let mut rest = whole;
    for row in &view.rows {
        let mut lane = take_top(&mut rest, whole.height() / count);
        if is_stacked {
            lane = at_most(lane, 104.0);
            pen.text(take_top(&mut lane, pen.line() + 2.0), Align2::LEFT_BOTTOM, &row.label, pen.colors.text);
        } else {
            pen.text(
                Rect::from_x_y_ranges(names.x_range(), lane.y_range()),
                Align2::LEFT_CENTER,
                &row.label,
                pen.colors.text,
            );
        }
        let has_marks = is_stacked || !row.failures.is_empty();
        let mark_size = if has_marks { (0.3 * lane.height()).min(16.0) } else { 0.0 };
        let marks = take_top(&mut lane, mark_size);
        let strip = lane.shrink2(vec2(0.0, (0.12 * lane.height()).min(3.0)));
        pen.painter.rect_filled(strip, 0.0, pen.colors.panel);
        for (kind, secs) in &row.stretches {
            let part = Rect::from_x_y_ranges(x(secs.start)..=x(secs.end), strip.y_range());
            match style(pen, *kind) {
                Style::Solid(_) if *kind == StretchKind::Saved => {
                    pen.painter.rect_filled(part, 0.0, pen.colors.account(row.color));
                }
                Style::Solid(color) => _ = pen.painter.rect_filled(part, 0.0, color),
                other if part.width() >= 1.0 => pen.fill(part, other),
                _ => {}
            }
        }
        for at in row.failures.iter().filter(|at| **at <= view.span) {
            pen.fill(
                Rect::from_center_size(pos2(x(*at), marks.center().y), Vec2::splat(marks.height())),
                Style::Mark(Mark::Cross),
            );
        }
        if view.now < view.span {
            pen.painter.vline(x(view.now), strip.y_range().expand(3.0), Stroke::new(1.5, pen.colors.accent));
        }
    }
}

pub(super) fn progress_ui(pen: &Pen<'_>, mut rect: Rect, view: &TimelinesView) {
    let (mut canvas, mut chart) = (pen.canvas(rect), LineChart::default());
    for (index, row) in view.rows.iter().enumerate() {
        chart.lines.push(Line { dots: Dots::Last, ..series_line(index, &row.label, row.progress()) });
    }
    rect.min.y += legend(&mut canvas, rect.into(), &chart.legend()) as f32;
    pen.note(take_top(&mut rect, pen.line() + 4.0), Align2::LEFT_CENTER, "Work done");
    let inner = Rect::from_min_max(rect.min + vec2(0.0, 6.0), rect.max - vec2(20.0, 0.0));
    let plot = Plot::fit(&canvas, inner.into(), Axis::duration(0.0, view.span), Axis::percent().normalized());
    chart.draw(&mut canvas, &plot);
    if let Some(at) = view.crossing().map(|values| plot.point(values)) {
        canvas.circle("crossing", at, 9.0).stroke(Color::Ink, 2.0, 1.0);
        let label = Label::start(at.x + 12.0, at.y + 14.0).size(canvas.font).shrinking().within(plot.area);
        canvas.label("crossing", label.plain("Catches up here", Color::Ink));
    }
    drawing::paint(pen.ui, canvas);
}
