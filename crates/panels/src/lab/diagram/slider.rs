//! A lab's sweep as curves, with a slider under the x axis and a picture of the chosen run above.

use egui::{Align2, CursorIcon, Id, Key, Pos2, Rect, Sense, Stroke, Vec2, WidgetInfo, pos2, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_actions::mark::Mark;
use switchyard_figure::plot::Plot;
use switchyard_lessons::lab::SLIDER;
use switchyard_view::diagram::sweep::SweepChart;

use super::pen::{Pen, Style, area_of, bounds, place};
use crate::access;
use crate::control::{take_bottom, take_top, text_width};
use crate::focus::slider_key;
use crate::outbox::Outbox;
use crate::widgets::medium_font;

/// With less height than this, the curves need all of it.
const HEIGHT_FOR_PICTURE: f32 = 430.0;

pub(super) fn series_color(pen: &Pen<'_>, view: &SweepChart, series: usize) -> egui::Color32 {
    view.colors[series].map_or(pen.series(series), |team| pen.colors.account(team))
}

pub(super) fn slider_ui(pen: &Pen<'_>, mut rect: Rect, view: &SweepChart, out: &mut Outbox) {
    let (sweep, chosen) = (&view.sweep, &view.sweep.points[view.sweep.chosen]);
    let is_low = rect.height() < 240.0;
    if sweep.diagram.is_some() && rect.height() >= HEIGHT_FOR_PICTURE {
        let height = 0.33 * rect.height();
        let room = take_top(&mut rect, height);
        pen.painter.hline(
            rect.x_range(),
            take_top(&mut rect, 12.0).center().y,
            Stroke::new(1.0, pen.colors.line),
        );
        if let Some(picture) = &view.picture {
            super::draw(&Pen::new(pen.ui, room), room, picture, out);
        }
    }
    let title = take_bottom(&mut rect, pen.line());
    let track = take_bottom(&mut rect, if is_low { 22.0 } else { 30.0 });
    if !is_low {
        let sentence = take_top(&mut rect, if pen.is_wide { pen.line() + 2.0 } else { 2.0 * pen.line() });
        pen.paragraph(sentence, Align2::LEFT_TOP, &view.sentence(sweep.chosen), pen.colors.text);
    }
    let entry = |(series, (name, _)): (usize, &(String, String))| {
        let value = chosen.result.as_ref().map(|result| format!(": {}", sweep.words(result.values[series])));
        (Style::Line(series_color(pen, view, series), series), name.clone() + &value.unwrap_or_default())
    };
    let lines = if pen.is_wide || sweep.series.len() == 1 || rect.height() < 110.0 { 1.0 } else { 2.0 };
    pen.legend(
        take_top(&mut rect, lines * pen.line()),
        &sweep.series.iter().enumerate().map(entry).collect::<Vec<_>>(),
    );
    rect.min.y += if pen.is_wide && !is_low { 6.0 } else { 0.0 };
    let layout = view.curve().layout(bounds(rect));
    let (plot, heading) = (&layout.plot, take_top(&mut rect, 18.0));
    let (done, all) =
        (sweep.points.iter().filter(|point| point.result.is_some()).count(), sweep.points.len());
    let axis =
        if done < all { format!("Simulating: {done} of {all} runs done") } else { sweep.axis.to_string() };
    let taken = pen.note(heading, Align2::LEFT_CENTER, &axis);
    pen.axes(plot);
    let (area, cursor) = (area_of(plot), layout.cursor as f32);
    pen.painter.vline(cursor, area.y_range(), Stroke::new(1.5, pen.colors.accent));
    curves(pen, plot, view);
    if let Some(best) = sweep.best.map(|index| &sweep.points[index]) {
        let at = place(plot, (best.x, view.height(best, 0).unwrap_or(0.0)));
        pen.painter.circle_stroke(at, 9.0, Stroke::new(2.0, pen.colors.ok));
        pen.painter.extend(egui::Shape::dashed_line(
            &[pos2(at.x, heading.bottom()), at - vec2(0.0, 9.0)],
            Stroke::new(1.0, pen.colors.ok),
            3.0,
            3.0,
        ));
        let room = heading.with_min_x(taken.map_or(heading.left(), |title| title.right() + 8.0));
        centered_at(pen, room, at.x, &format!("Best: {}", best.label), pen.colors.ok);
    }
    let track = Rect::from_x_y_ranges(area.x_range(), track.y_range());
    control(pen, track, area.union(track).union(title), plot, view, out);
    centered_at(pen, title, cursor, &format!("{}: {}", sweep.label, chosen.label), pen.colors.leader_text);
}

/// Text that is as close to `x` as its room allows.
fn centered_at(pen: &Pen<'_>, room: Rect, x: f32, text: &str, color: egui::Color32) {
    let width = text_width(pen.ui, text, medium_font(pen.size)) + 1.0;
    pen.text(
        room.with_min_x((x - width / 2.0).min(room.right() - width).max(room.left())),
        Align2::LEFT_CENTER,
        text,
        color,
    );
}

fn curves(pen: &Pen<'_>, plot: &Plot, view: &SweepChart) {
    let sweep = &view.sweep;
    for series in (0..sweep.series.len()).rev() {
        let color = series_color(pen, view, series);
        let points: Vec<Option<Pos2>> = sweep
            .points
            .iter()
            .map(|point| Some(place(plot, (point.x, view.height(point, series)?))))
            .collect();
        for run in points.split(Option::is_none).filter(|run| run.len() > 1) {
            pen.curve(&run.iter().flatten().copied().collect::<Vec<_>>(), color, series);
        }
        for (index, (at, point)) in points.iter().zip(&sweep.points).enumerate() {
            match at {
                Some(at) if index == sweep.chosen => {
                    _ = pen.painter.circle(*at, 6.0, color, Stroke::new(2.0, pen.colors.backdrop));
                }
                Some(at) => _ = pen.painter.circle_filled(*at, 2.8, color),
                None if point.result.is_some() => {
                    let at = place(plot, (point.x, 0.0)) - vec2(0.0, 10.0);
                    pen.fill(Rect::from_center_size(at, Vec2::splat(14.0)), Style::Mark(Mark::Cross));
                    if series == 0 && points[..index].iter().all(Option::is_some) {
                        let room = Rect::from_min_size(
                            at - vec2(0.0, 30.0),
                            vec2(area_of(plot).right() - at.x, 20.0),
                        );
                        pen.text(
                            room.intersect(area_of(plot)),
                            Align2::LEFT_CENTER,
                            &sweep.words(None),
                            pen.colors.bad,
                        );
                    }
                }
                None => {}
            }
        }
    }
}

/// The slider. A drag anywhere in `reach`, which includes the chart, moves it too.
fn control(pen: &Pen<'_>, track: Rect, reach: Rect, plot: &Plot, view: &SweepChart, out: &mut Outbox) {
    let (sweep, last) = (&view.sweep, view.sweep.points.len() - 1);
    let response = pen.ui.interact(reach, Id::new("lab slider"), Sense::click_and_drag());
    let response = response.on_hover_and_drag_cursor(CursorIcon::ResizeHorizontal);
    response.widget_info(|| WidgetInfo::slider(true, sweep.chosen as f64, &sweep.label));
    let set = access::slider(&response, sweep.chosen as f64, 0.0..=last as f64, || view.spoken(sweep.chosen));
    let x = |index: usize| plot.x(sweep.points[index].x) as f32;
    let nearest = |at: Pos2| (0..last).take_while(|index| x(*index).midpoint(x(index + 1)) < at.x).count();
    let wanted = match slider_key(pen.ui, &response) {
        Some(Key::ArrowLeft) => Some(sweep.chosen.saturating_sub(1)),
        Some(Key::ArrowRight) => Some(last.min(sweep.chosen + 1)),
        Some(Key::Home) => Some(0),
        Some(_) => Some(last),
        None => response.interact_pointer_pos().map(nearest).or(set.map(|index| index.round() as usize)),
    };
    if let Some(index) = wanted.filter(|index| *index != sweep.chosen) {
        out.push(Intent::Lab(LabIntent::Set(SLIDER, index)));
    }
    let (knob, y) = (x(sweep.chosen), track.center().y);
    pen.painter.hline(track.x_range(), y, Stroke::new(6.0, pen.colors.line_strong));
    pen.painter.hline(track.left()..=knob, y, Stroke::new(6.0, pen.colors.accent));
    pen.painter.circle(
        pos2(knob, y),
        track.height() * 0.4,
        pen.colors.text,
        Stroke::new(3.0, pen.colors.accent),
    );
}
