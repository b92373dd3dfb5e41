//! Exports the page's charts as one SVG document, in print colors.

use switchyard_drawing::svg::{self, Theme};
use switchyard_drawing::{Axis, Canvas, Color, Dash, Label, Plot, Rect, legend, point};

use crate::charts::{Chart, ChartsView, TimeMark};

/// The width of one chart. There are two per row.
const WIDTH: f64 = 600.0;
const HEIGHT: f64 = 290.0;
/// The left margin of the plot area.
const LEFT: f64 = 72.0;
const RIGHT: f64 = 24.0;
const TOP: f64 = 70.0;
const BOTTOM: f64 = 50.0;
/// The height of a line of text.
const ROW: f64 = 22.0;
/// How many of the most recent markers are drawn and explained.
const MARKS: usize = 9;

pub(super) fn sheet(title: &str, view: &ChartsView) -> String {
    let marks: Vec<_> =
        view.marks.iter().filter(|mark| (view.begin..=view.end).contains(&mark.hours)).collect();
    let (left_out, marks) = marks.split_at(marks.len().saturating_sub(MARKS));
    let mut canvas = svg::canvas(2.0 * WIDTH, f64::INFINITY);
    canvas.title(point(LEFT, 1.25 * ROW), 18.0, title);
    let mut y = 2.0 * ROW;
    for row in view.charts.chunks(2) {
        for (chart, x) in row.iter().zip([0.0, WIDTH]) {
            draw(
                &mut canvas,
                Rect::between(x + LEFT, y + TOP, x + WIDTH - RIGHT, y + HEIGHT - BOTTOM),
                chart,
                view,
                marks,
            );
        }
        y += HEIGHT;
    }
    let notes = (1..).zip(marks).map(|(number, mark)| format!("{number}: {}", mark.words));
    let more = (!left_out.is_empty()).then(|| format!("Earlier events not shown: {}", left_out.len()));
    for note in notes.chain(more) {
        y += ROW;
        let note = canvas.shortened(&note, 14.0, false, 2.0 * WIDTH - LEFT - RIGHT);
        canvas.label("note", Label::start(LEFT, y).size(14.0).plain(&note, Color::Ink));
    }
    canvas.bounds.height = y + ROW;
    svg::picture("Charts of the run", canvas, Theme::Light)
}

fn draw(canvas: &mut Canvas, area: Rect, chart: &Chart, view: &ChartsView, marks: &[&TimeMark]) {
    let (begin, y) = (view.begin * 3_600.0, area.top - 2.4 * ROW);
    let plot = Plot::new(area, Axis::duration(begin, (view.end * 3_600.0).max(begin + 60.0)), chart.axis());
    canvas.label("title", Label::start(area.left, y).size(15.0).bold(chart.title, Color::Ink));
    canvas.label("value", Label::end(area.right(), y).size(14.0).plain(&chart.now, Color::Ink));
    canvas.label(
        "time",
        Label::middle(area.center().x, area.bottom() + 33.0).plain("Simulated time", Color::Muted),
    );
    let mut x = 0.0;
    for (number, mark) in (1_u8..).zip(marks) {
        plot.rule(canvas, "mark", mark.hours * 3_600.0).stroke(Color::Muted, 1.0, 1.0).dash(Dash::Dotted);
        x = plot.x(mark.hours * 3_600.0).max(x + 11.0);
        canvas.label("mark", Label::middle(x, area.top - 13.0).plain(&number.to_string(), Color::Muted));
    }
    let mut drawing = chart.drawing();
    for line in &mut drawing.lines {
        line.name = canvas.shortened(&line.name, canvas.font, false, 0.7 * area.width);
    }
    legend(canvas, Rect::new(area.left, y + ROW / 2.0, area.width, ROW), &drawing.legend());
    drawing.draw(canvas, &plot);
}

/// Truncates text and removes characters that XML forbids, since names can come from user files.
pub(super) fn one_line(words: &str, most: usize) -> String {
    let mut letters = words.chars().filter(|c| !c.is_control() && !matches!(c, '\u{fffe}' | '\u{ffff}'));
    let kept: String = letters.by_ref().take(most).collect();
    if letters.next().is_some() { kept + "\u{2026}" } else { kept }
}
