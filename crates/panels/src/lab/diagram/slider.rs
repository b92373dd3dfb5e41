//! A lab's sweep as curves, with a slider under the x axis and a picture of the chosen run above.

use egui::{Align2, CursorIcon, Id, Key, Pos2, Rect, Sense, Stroke, WidgetInfo, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_drawing::{Canvas, Color, Dash, Dots, Label, Line, LineChart, Plot, legend, point};
use switchyard_lessons::lab::{Adjustment, SweepPoint};
use switchyard_view::diagram::sweep::SweepChart;

use super::pen::{Pen, series, series_line};
use crate::control::{take_bottom, take_left, take_top};
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::{access, drawing};

/// The room that the picture needs above the curves, or beside them on a low page.
const HEIGHT_FOR_PICTURE: f32 = 300.0;
const WIDTH_FOR_PICTURE: f32 = 740.0;

pub(super) fn series_color(view: &SweepChart, index: usize) -> Color {
    view.colors[index].map_or(series(index), Color::Account)
}

pub(super) fn slider_ui(pen: &Pen<'_>, mut rect: Rect, view: &SweepChart, out: &mut Outbox) {
    let (sweep, chosen) = (&view.sweep, &view.sweep.points[view.sweep.chosen]);

    let (width, height) = (rect.width(), rect.height());
    let room = match sweep.diagram {
        Some(_) if width >= WIDTH_FOR_PICTURE && height < 400.0 => {
            Some(take_left(&mut rect, 0.45 * width).shrink2(vec2(8.0, 0.0)))
        }
        Some(_) if height >= HEIGHT_FOR_PICTURE => {
            let room = take_top(&mut rect, 0.38 * height);
            pen.painter.hline(
                rect.x_range(),
                take_top(&mut rect, 12.0).center().y,
                Stroke::new(1.0, pen.colors.line),
            );
            Some(room)
        }
        _ => None,
    };
    if let Some((picture, room)) = view.picture.as_ref().zip(room) {
        super::draw(&Pen::new(pen.ui, room), room, picture, out);
    }
    let (pen, is_low) = (&Pen::new(pen.ui, rect), rect.height() < 250.0);
    let (mut canvas, chart) = (pen.canvas(rect), line_chart(view));
    let title = take_bottom(&mut rect, pen.line());
    let track = take_bottom(&mut rect, if is_low { 22.0 } else { 30.0 });
    if !is_low {
        let sentence = take_top(&mut rect, if pen.is_wide { pen.line() + 2.0 } else { 2.0 * pen.line() });
        pen.paragraph(sentence, Align2::LEFT_TOP, &view.sentence(sweep.chosen), pen.colors.text);
    }
    let lines = if pen.is_wide || sweep.series.len() == 1 || rect.height() < 110.0 { 1.0 } else { 2.0 };
    legend(&mut canvas, take_top(&mut rect, lines * pen.line()).into(), &chart.legend());
    rect.min.y += if pen.is_wide && !is_low { 6.0 } else { 0.0 };
    let ((x, y), heading) = (view.axes(), f64::from(rect.top()) + 9.0);
    let plot = Plot::fit(
        &canvas,
        Rect::from_min_max(rect.min + vec2(0.0, 26.0), rect.max - vec2(24.0, 0.0)).into(),
        x,
        y,
    );
    let (done, all) = (
        sweep.points.iter().filter(|point| point.result.is_some()).count(),
        sweep.points.iter().filter(|point| !point.is_hidden).count(),
    );
    let axis =
        if done < all { format!("Simulating: {done} of {all} runs done") } else { sweep.axis.to_string() };
    let size = canvas.font;
    let taken = canvas.label(
        "axis",
        Label::start(canvas.bounds.left, heading).size(size).shrinking().plain(&axis, Color::Muted),
    );
    chart.draw(&mut canvas, &plot);
    chart.draw_cursor(&mut canvas, &plot, chosen.x, Color::Now);
    mark_missing(&mut canvas, &plot, view);
    if let Some(best) = sweep.best.map(|index| &sweep.points[index]) {
        let at = plot.point((best.x, view.height(best, 0).unwrap_or(0.0)));
        canvas.circle("best", at, 10.0).stroke(Color::Good, 2.0, 1.0);
        canvas
            .line("best.line", &[point(at.x, heading + 9.0), point(at.x, at.y - 10.0)])
            .stroke(Color::Good, 1.0, 1.0)
            .dash(Dash::Dashed);
        let places = [
            Label::middle(at.x, heading).nudged(),
            Label::start(taken.map_or(at.x, |axis| axis.right() + 8.0), heading),
        ];
        canvas.first_label(
            "best",
            places.map(|label| label.size(size).plain(&format!("Best: {}", best.label), Color::Good)).into(),
        );
    }
    let area = Rect::from(plot.area);
    let track = Rect::from_x_y_ranges(area.x_range(), track.y_range());
    let knob = &sweep.points[control(pen, track, area.union(track).union(title), &plot, view, out)];
    let value = Label::middle(plot.x(knob.x), title.center().y.into()).size(size + 1.0).shrinking().nudged();
    canvas.label("value", value.plain(&format!("{}: {}", sweep.label, knob.label), Color::Leader));
    drawing::paint(pen.ui, canvas);
}

/// A line for each series. Its name includes its value at the slider.
fn line_chart(view: &SweepChart) -> LineChart {
    let (sweep, chosen) = (&view.sweep, &view.sweep.points[view.sweep.chosen]);
    let line = |(index, (name, _)): (usize, &(String, String))| {
        let value = chosen.result.as_ref().map(|result| format!(": {}", sweep.words(result.values[index])));
        let points = sweep.points.iter().map(|run| (run.x, view.height(run, index).unwrap_or(f64::NAN)));
        let line = series_line(index, &(name.clone() + &value.unwrap_or_default()), points.collect());
        Line { color: series_color(view, index), dots: Dots::All, ..line }
    };
    LineChart { lines: sweep.series.iter().enumerate().map(line).collect(), areas: Vec::new() }
}

/// Crosses out the runs that finished without a value.
fn mark_missing(canvas: &mut Canvas, plot: &Plot, view: &SweepChart) {
    let is_missing =
        |run: &&SweepPoint| run.result.as_ref().is_some_and(|result| result.values.contains(&None));
    for (index, run) in view.sweep.points.iter().filter(is_missing).enumerate() {
        let at = point(plot.x(run.x), plot.area.bottom() - 10.0);
        canvas.cross("missing", at, 5.0);
        if index == 0 {
            let label = Label::start(at.x, at.y - 20.0).size(canvas.font).shrinking().within(plot.area);
            canvas.label("missing", label.plain(&view.sweep.words(None), Color::Failed));
        }
    }
}

/// The slider. A drag anywhere in `reach`, which includes the chart, moves it too. Returns the index of the value under its knob.
fn control(
    pen: &Pen<'_>,
    track: Rect,
    reach: Rect,
    plot: &Plot,
    view: &SweepChart,
    out: &mut Outbox,
) -> usize {
    let (sweep, last) = (&view.sweep, view.sweep.points.len() - 1);
    let response = pen.ui.interact(reach, Id::new("lab slider"), Sense::click_and_drag());
    let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    response.widget_info(|| WidgetInfo::slider(true, sweep.chosen as f64, &sweep.label));
    let set = access::slider(&response, sweep.chosen as f64, 0.0..=last as f64, || view.spoken(sweep.chosen));
    let x = |index: usize| plot.x(sweep.points[index].x) as f32;
    let nearest = |at: Pos2| (0..last).take_while(|index| x(*index).midpoint(x(index + 1)) < at.x).count();
    let pointed = response.interact_pointer_pos().map(nearest);
    // An untried value counts only when the student lets go, or else one drag would draw the whole curve.
    let is_tried =
        |index: &usize| !sweep.points[*index].is_hidden || response.clicked() || response.drag_stopped();
    let wanted = match slider_key(pen.ui, &response) {
        Some(Key::ArrowLeft) => Some(sweep.chosen.saturating_sub(1)),
        Some(Key::ArrowRight) => Some(last.min(sweep.chosen + 1)),
        Some(Key::Home) => Some(0),
        Some(_) => Some(last),
        None => pointed.filter(is_tried).or(set.map(|index| index.round() as usize)),
    };
    if let Some(index) = wanted.filter(|index| *index != sweep.chosen) {
        out.push(Intent::Lab(Adjustment::Slide(index).intent()));
    }
    let shown = pointed.unwrap_or(sweep.chosen);
    let (knob, y) = (x(shown), track.center().y);
    pen.painter.hline(track.x_range(), y, Stroke::new(6.0, pen.colors.line_strong));
    pen.painter.hline(track.left()..=knob, y, Stroke::new(6.0, pen.colors.accent));
    pen.painter.circle(
        pos2(knob, y),
        track.height() * 0.4,
        pen.colors.text,
        Stroke::new(3.0, pen.colors.accent),
    );
    shown
}
