//! The charts of the page as one SVG document, in colours for paper.

use switchyard_report::chart::axis::{Clock, tick, ticks};
use switchyard_report::chart::svg::{document, line, text};
use switchyard_report::chart::theme::{FAINT, INK, LINE, curve};

use crate::charts::{Chart, ChartsView, Shows, TimeMark};

/// Of one chart; there are two in a row.
const WIDTH: f64 = 600.0;
const HEIGHT: f64 = 290.0;
/// The margins around its curves.
const LEFT: f64 = 72.0;
const RIGHT: f64 = 24.0;
const TOP: f64 = 70.0;
const BOTTOM: f64 = 50.0;
/// The height of a line of text.
const ROW: f64 = 22.0;
/// So many of the last marks are drawn and explained.
const MARKS: usize = 9;
/// Letters that fit across the sheet.
const LETTERS: usize = 130;

pub(super) fn sheet(title: &str, view: &ChartsView) -> String {
    let marks: Vec<_> =
        view.marks.iter().filter(|mark| (view.begin..=view.end).contains(&mark.hours)).collect();
    let (left_out, marks) = marks.split_at(marks.len().saturating_sub(MARKS));
    let mut svg = "<rect width=\"100%\" height=\"100%\" fill=\"#FFFFFF\"/>\n".to_owned();
    svg += &text((LEFT, 1.5 * ROW), "start", 18, INK.0, &one_line(title, LETTERS));
    let mut y = 2.0 * ROW;
    for row in view.charts.chunks(2) {
        for (chart, x) in row.iter().zip([0.0, WIDTH]) {
            svg += &format!("<g transform=\"translate({x} {y})\">\n{}</g>\n", drawn(chart, view, marks));
        }
        y += HEIGHT;
    }
    let notes = (1..).zip(marks).map(|(number, mark)| format!("{number}: {}", mark.words));
    let more = (!left_out.is_empty()).then(|| format!("Earlier events not shown: {}", left_out.len()));
    for note in notes.chain(more) {
        y += ROW;
        svg += &text((LEFT, y), "start", 14, INK.0, &one_line(&note, LETTERS));
    }
    document("Charts of the run", 2 * WIDTH as u32, y + ROW, &svg)
}

fn drawn(chart: &Chart, view: &ChartsView, marks: &[&TimeMark]) -> String {
    let hours = (view.end - view.begin).max(1.0 / 60.0);
    let values = chart.curves.iter().flat_map(|curve| &curve.points).map(|[_, value]| *value);
    let top = chart.top.unwrap_or_else(|| values.fold(1.0, f64::max) * 1.05);
    let (right, bottom) = (WIDTH - RIGHT, HEIGHT - BOTTOM);
    let x = |at: f64| LEFT + (at - view.begin) / hours * (right - LEFT);
    let y = |value: f64| bottom - value / top * (bottom - TOP);
    let label = |at, anchor, words: &str| text(at, anchor, 13, FAINT.0, words);
    let mut svg = text((LEFT, ROW), "start", 16, INK.0, chart.title)
        + &text((right, ROW), "end", 14, INK.0, &chart.now);
    for value in ticks(top, 6, if chart.unit.is_empty() { 1.0 } else { 0.1 }) {
        svg += &line(&[(LEFT - 5.0, y(value)), (right, y(value))], LINE.0, 1);
        svg += &label((LEFT - 10.0, y(value) + 4.0), "end", &(tick(value) + chart.unit));
    }
    let (unit, times) = time_ticks(view.begin, hours);
    svg += &label(((LEFT + right) / 2.0, bottom + 38.0), "middle", &format!("simulated {unit}"));
    for (at, words) in times {
        svg += &line(&[(x(at), bottom), (x(at), bottom + 5.0)], FAINT.0, 1);
        svg += &label((x(at), bottom + 19.0), "middle", &words);
    }
    let mut last_number = 0.0_f64;
    for (number, mark) in (1_u8..).zip(marks) {
        svg += &line(&[(x(mark.hours), TOP - 2.0), (x(mark.hours), bottom)], FAINT.0, 1);
        last_number = x(mark.hours).max(last_number + 11.0);
        svg += &label((last_number, TOP - 6.0), "middle", &number.to_string());
    }
    // The first curve lies on top.
    for (index, one) in chart.curves.iter().enumerate().rev() {
        let (colour, dashes) =
            if one.shows == Shows::Other { (FAINT.0, "6 3") } else { (curve(index).0, "none") };
        let mut corners: Vec<(f64, f64)> = Vec::new();
        for &[at, value] in &one.points {
            corners.extend(corners.last().map(|&(_, before)| (x(at), before)));
            corners.push((x(at), y(value)));
        }
        let key = LEFT + 120.0 * index as f64;
        let lines = line(&corners, colour, 2)
            + &line(&[(key, 2.0 * ROW - 4.0), (key + 24.0, 2.0 * ROW - 4.0)], colour, 2);
        svg += &format!("<g stroke-dasharray=\"{dashes}\">\n{lines}</g>\n");
        svg += &label((key + 30.0, 2.0 * ROW), "start", &one_line(&one.name, 50));
    }
    svg
}

/// The unit of an axis of so many hours from `begin` on, and its round moments with their numbers.
fn time_ticks(begin: f64, hours: f64) -> (&'static str, Vec<(f64, String)>) {
    let unit = Clock::of(hours * 3_600.0).secs / 3_600.0;
    let step = ticks(hours / unit, 8, 0.1).nth(1).unwrap_or(1.0);
    let first = libm::ceil(begin / unit / step - 1e-9);
    let values = (0..8).map(|index| (first + f64::from(index)) * step);
    let name = match unit {
        ..1.0 => "minutes",
        ..24.0 => "hours",
        _ => "days",
    };
    (
        name,
        values
            .map(|value| (value * unit, tick(value)))
            .filter(|(at, _)| *at <= begin + hours + 1e-9)
            .collect(),
    )
}

/// Names come from files: they may be long, and hold characters that XML forbids.
pub(super) fn one_line(words: &str, most: usize) -> String {
    let mut letters = words.chars().filter(|c| !c.is_control() && !matches!(c, '\u{fffe}' | '\u{ffff}'));
    let kept: String = letters.by_ref().take(most).collect();
    if letters.next().is_some() { kept + "\u{2026}" } else { kept }
}
