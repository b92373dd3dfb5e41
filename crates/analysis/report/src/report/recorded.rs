//! The section of a report that compares the replay with the recorded waits.

use switchyard_drawing::svg::{self, Theme};
use switchyard_drawing::{Axis, Color, Line, LineChart, Plot};
use switchyard_format::capital;
use switchyard_format::html::{Table, cells, escaped};
use switchyard_runs::recorded::{Check, Row};

use super::WIDTH;
use super::glance::key;
use crate::html::{Tag, term};

const HEIGHT: f64 = 240.0;

/// The heading, the verdict, a chart over time and the tables.
pub fn section(check: &Check) -> String {
    let (period, timeline) = check.timeline();
    let mut html = format!(
        "<h2>Recorded and replayed waits</h2>\n<p><b>{}</b> This compares the trace with its replay under {}{}.</p>\n{}\n",
        escaped(&check.headline()),
        escaped(&check.policy),
        check.rating().map(|fit| format!(", which is a {} fit", fit.name())).unwrap_or_default(),
        Tag("p").with(&check.conclusion()),
    );
    html.extend(check.slices_note().map(|note| Tag("p").with(&note)));
    html.extend(check.calibration_note().map(|note| Tag("p").with(&note)));
    if timeline.len() > 1 {
        html += &format!(
            "<figure class=\"panel\"><figcaption>Mean wait by {period}. {}.</figcaption><div class=\"legend\">\
             <span>{}Recorded</span><span>{}Replayed</span></div>{}</figure>\n",
            check.periods_matched(),
            key(0),
            key(1),
            chart(timeline)
        );
    }
    let sizes = table("Job size", &[&check.sizes[..], std::slice::from_ref(&check.overall)].concat());
    let gaps: String = check.gaps().iter().map(|gap| term(gap.title, &gap.text)).collect();
    html += &format!(
        "<div class=\"panel\">{sizes}</div>\n<details class=\"panel\"><summary>Mean wait in each {period}</summary>{}</details>",
        table(&capital(period), timeline)
    );
    html.extend(
        (!gaps.is_empty()).then(|| format!("\n<p><b>What the trace doesn't record</b></p>\n<dl>{gaps}</dl>")),
    );
    html
}

fn table(group: &str, rows: &[Row]) -> Table {
    let headings = cells("th", [group].into_iter().chain(Row::HEADINGS));
    let row = |row: &Row| {
        format!("<tr{}>{}</tr>", if row.matches() { "" } else { " class=\"bad\"" }, cells("td", row.cells()))
    };
    Table { headings, rows: rows.iter().map(row).collect(), ..Table::default() }
}

fn chart(timeline: &[Row]) -> String {
    let top =
        timeline.iter().map(|row| row.recorded_s.max(row.replayed_s.unwrap_or(0.0))).fold(60.0, f64::max)
            * 1.05;
    let last = timeline.last().map_or(1.0, |row| row.from.as_secs_f64().max(1.0));
    let dates = timeline.iter().map(|row| (row.from.as_secs_f64(), row.label.clone())).collect();
    let mut canvas = svg::canvas(WIDTH.into(), HEIGHT);
    let plot = Plot::fit(
        &canvas,
        canvas.bounds.inset(8.0, 8.0),
        Axis::linear(0.0, last, dates),
        Axis::duration(0.0, top),
    );
    let recorded = timeline.iter().map(|row| (row.from.as_secs_f64(), row.recorded_s)).collect();
    let replayed =
        timeline.iter().filter_map(|row| Some((row.from.as_secs_f64(), row.replayed_s?))).collect();
    let lines = vec![
        Line::new("Recorded", Color::Series(0), recorded),
        Line::new("Replayed", Color::Series(1), replayed),
    ];
    LineChart { lines, areas: Vec::new() }.draw(&mut canvas, &plot);
    svg::picture("Recorded and replayed mean waits over time", canvas, Theme::Auto)
}
