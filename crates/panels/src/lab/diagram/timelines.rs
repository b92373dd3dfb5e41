//! Jobs against time: a strip of what each one did, or a line of how far each has come.

use egui::{Align2, Pos2, Rect, Stroke, Vec2, pos2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_figure::plot::{Axis, Plot};
use switchyard_sim::StretchKind;
use switchyard_view::diagram::timelines::{TimelinesView, time_axis};

use super::pen::{Pen, Style, area_of, at_most, bounds, place};
use crate::control::{take_left, take_top};

fn style(pen: &Pen<'_>, kind: StretchKind) -> Style {
    match kind {
        StretchKind::Checkpoint => Style::Solid(pen.colors.warn),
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
    let plot =
        Plot::new(bounds(rect.with_max_x(rect.right() - 20.0)), time_axis(view.span, true), no_axis, 1.0);
    pen.axes(&plot);
    let (whole, x) = (area_of(&plot), |secs: f64| plot.x(secs) as f32);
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
    let line = |index| Style::Line(pen.series(index), index);
    let legend: Vec<_> =
        view.rows.iter().enumerate().map(|(index, row)| (line(index), row.label.clone())).collect();
    let lines = if pen.is_wide { 1.0 } else { legend.len() as f32 };
    pen.legend(take_top(&mut rect, lines * pen.line()), &legend);
    pen.note(take_top(&mut rect, pen.line() + 4.0), Align2::LEFT_CENTER, "Work done");
    let done =
        Axis::linear(0.0, 1.0, [0.0, 0.5, 1.0].map(|share| (share, format!("{:.0}%", 100.0 * share))).into());
    let inner = Rect::from_min_max(rect.min + vec2(0.0, 6.0), rect.max - vec2(20.0, 0.0));
    let plot = Plot::new(bounds(inner), time_axis(view.span, true), done, 1.0);
    pen.axes(&plot);
    for (index, row) in view.rows.iter().enumerate() {
        let points: Vec<Pos2> = row.progress().into_iter().map(|values| place(&plot, values)).collect();
        pen.curve(&points, pen.series(index), index);
        if let Some(last) = points.last() {
            pen.painter.circle_filled(*last, 5.0, pen.series(index));
        }
    }
    if let Some(at) = view.crossing().map(|values| place(&plot, values)) {
        pen.painter.circle_stroke(at, 8.0, Stroke::new(2.0, pen.colors.text));
        let room = Rect::from_min_max(at + vec2(12.0, 4.0), area_of(&plot).max);
        pen.text(room, Align2::LEFT_TOP, "Catches up here", pen.colors.text);
    }
}
