//! A lab's sweep as curves, with a slider under the x axis and a picture of the chosen run above.

use egui::{CursorIcon, Id, Key, Pos2, Sense, Ui, WidgetInfo, vec2};
use switchyard_controls::intent::Intent;
use switchyard_drawing::{
    Align, Canvas, Color, Dash, Dots, Label, Line, LineChart, Plot, Rect, legend, point,
};
use switchyard_lessons::lab::{Adjustment, SweepPoint};
use switchyard_view::diagram::sweep::SweepChart;

use super::series::{series_color, series_line};
use crate::control::{take_left, take_top};
use crate::focus::slider_key;
use crate::html::Painting;
use crate::outbox::Outbox;
use crate::{access, drawing};

/// The room that the picture needs above the curves, or beside them on a low page.
const HEIGHT_FOR_PICTURE: f32 = 300.0;
const WIDTH_FOR_PICTURE: f32 = 740.0;

/// Removes the room for the picture from `rect`, if the sweep has a picture and it fits.
fn take_picture(rect: &mut egui::Rect, view: &SweepChart) -> Option<egui::Rect> {
    view.sweep.diagram.as_ref()?;
    let (width, height) = (rect.width(), rect.height());
    if width >= WIDTH_FOR_PICTURE && height < 400.0 {
        return Some(take_left(rect, 0.45 * width).shrink2(vec2(8.0, 0.0)));
    }
    (height >= HEIGHT_FOR_PICTURE).then(|| {
        let room = take_top(rect, 0.38 * height);
        rect.min.y += 12.0;
        room
    })
}

pub(super) fn slider_ui(
    painting: &mut Painting<'_>,
    mut rect: egui::Rect,
    view: &SweepChart,
    out: &mut Outbox,
) {
    let (ui, sweep, chosen) = (painting.ui, &view.sweep, &view.sweep.points[view.sweep.chosen]);

    let picture = take_picture(&mut rect, view);
    let (mut canvas, chart) = (super::canvas(ui, rect), line_chart(view));
    let (mut rest, line, is_wide) = (canvas.bounds, canvas.line_height(), !canvas.is_narrow());
    if picture.is_some_and(|room| room.bottom() < rect.top()) {
        let divider = Rect { top: rest.top - 6.0, height: 1.0, ..rest };
        canvas.rect("divider", divider, 0.0).fill(Color::Divider, 1.0);
    }
    if let Some((picture, room)) = view.picture.as_ref().zip(picture) {
        super::add(painting, room, picture, out);
    }
    let is_low = rest.height < 250.0;
    let title = rest.take_bottom(line);
    let track = rest.take_bottom(if is_low { 22.0 } else { 30.0 });
    if !is_low {
        let room = rest.take_top(if is_wide { line + 2.0 } else { 2.0 * line });
        canvas.paragraph(room, Align::TopLeft, &view.sentence(sweep.chosen), canvas.text_size(), Color::Ink);
    }
    let lines = if is_wide || sweep.series.len() == 1 || rest.height < 110.0 { 1.0 } else { 2.0 };
    legend(&mut canvas, rest.take_top(lines * line), &chart.legend());
    rest.take_top(if is_wide && !is_low { 6.0 } else { 0.0 });
    let ((x, y), heading) = (view.axes(), rest.take_top(26.0).top + 9.0);
    rest.take_right(24.0);
    let plot = Plot::fit(&canvas, rest, x, y);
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
    let reach = Rect::between(title.left, plot.area.top, title.right(), title.bottom());
    let knob = &sweep.points[control(ui, reach, &plot, view, out)];
    draw_track(&mut canvas, Rect { top: track.top, height: track.height, ..plot.area }, plot.x(knob.x));
    let value = Label::middle(plot.x(knob.x), title.center().y).size(size + 1.0).shrinking().nudged();
    canvas.label("value", value.plain(&format!("{}: {}", sweep.label, knob.label), Color::Leader));
    drawing::add(painting, canvas);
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
fn control(ui: &Ui, reach: Rect, plot: &Plot, view: &SweepChart, out: &mut Outbox) -> usize {
    let (sweep, last) = (&view.sweep, view.sweep.points.len() - 1);
    let response = ui.interact(reach.into(), Id::new("lab slider"), Sense::click_and_drag());
    let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    response.widget_info(|| WidgetInfo::slider(true, sweep.chosen as f64, &sweep.label));
    let set = access::slider(&response, sweep.chosen as f64, 0.0..=last as f64, || view.spoken(sweep.chosen));
    let x = |index: usize| plot.x(sweep.points[index].x) as f32;
    let nearest = |at: Pos2| (0..last).take_while(|index| x(*index).midpoint(x(index + 1)) < at.x).count();
    let pointed = response.interact_pointer_pos().map(nearest);
    // An untried value counts only when the student lets go, or else one drag would draw the whole curve.
    let is_tried =
        |index: &usize| !sweep.points[*index].is_hidden || response.clicked() || response.drag_stopped();
    let wanted = match slider_key(ui, &response) {
        Some(Key::ArrowLeft) => Some(sweep.chosen.saturating_sub(1)),
        Some(Key::ArrowRight) => Some(last.min(sweep.chosen + 1)),
        Some(Key::Home) => Some(0),
        Some(_) => Some(last),
        None => pointed.filter(is_tried).or(set.map(|index| index.round() as usize)),
    };
    if let Some(index) = wanted.filter(|index| *index != sweep.chosen) {
        out.push(Intent::Lab(Adjustment::Slide(index).intent()));
    }
    pointed.unwrap_or(sweep.chosen)
}

fn draw_track(canvas: &mut Canvas, track: Rect, knob: f64) {
    let at = |x| point(x, track.center().y);
    canvas.line("track", &[at(track.left), at(track.right())]).stroke(Color::Border, 6.0, 1.0);
    canvas.line("filled", &[at(track.left), at(knob)]).stroke(Color::Now, 6.0, 1.0);
    canvas.circle("knob", at(knob), 0.4 * track.height + 1.5).fill(Color::Ink, 1.0).stroke(
        Color::Now,
        3.0,
        1.0,
    );
}
