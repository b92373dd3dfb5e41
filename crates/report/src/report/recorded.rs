//! The section of a report that compares the replay with the recorded waits.

use switchyard_engine::recorded::{Check, Row};
use switchyard_format::capital;
use switchyard_format::html::{Table, cells, escaped};

use super::WIDTH;
use super::glance::key;
use crate::chart::axis::{Clock, tick, ticks};
use crate::chart::svg::{document, label, line};
use crate::chart::theme::{LINE, curve, variables};
use crate::html::{Tag, term};

const HEIGHT: f64 = 240.0;
const LEFT: f64 = 60.0;
const RIGHT: f64 = WIDTH as f64 - 50.0;
const TOP: f64 = 12.0;
const BOTTOM: f64 = HEIGHT - 28.0;
/// How many dates fit below the chart.
const DATES: usize = 7;

/// The heading, the verdict, a chart over time and the tables.
pub fn section(check: &Check) -> String {
    let (period, timeline) = check.timeline();
    let mut html = format!(
        "<h2>Recorded and replayed waits</h2>\n<p><b>{}</b> This compares the trace with its replay under {}, which is a {} fit.</p>\n{}\n",
        escaped(&check.headline()),
        escaped(&check.policy),
        check.fit.name(),
        Tag("p").with(&check.conclusion()),
    );
    html.extend(check.calibration_note().map(|note| Tag("p").with(&note)));
    if timeline.len() > 1 {
        html += &format!(
            "<figure class=\"panel\"><figcaption>Mean wait by {period}. {}.</figcaption><div class=\"legend\">\
             <span>{}Recorded</span><span>{}Replayed</span></div>{}</figure>\n",
            check.periods_matched(),
            key(0),
            key(1),
            variables(&chart(timeline))
        );
    }
    let sizes = table("Job size", &[&check.sizes[..], std::slice::from_ref(&check.overall)].concat());
    let gaps: String = check.gaps().iter().map(|gap| term(gap.title, &gap.text)).collect();
    html + &format!(
        "<div class=\"panel\">{sizes}</div>\n<details class=\"panel\"><summary>Mean wait in each {period}</summary>{}</details>\n\
         <p><b>What the trace doesn't record</b></p>\n<dl>{gaps}</dl>",
        table(&capital(period), timeline)
    )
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
    let x = |row: &Row| LEFT + row.from.as_secs_f64() / last * (RIGHT - LEFT);
    let y = |secs: f64| BOTTOM - secs / top * (BOTTOM - TOP);
    let (clock, mut svg) = (Clock::of(top), String::new());
    for value in ticks(top / clock.secs, 6, 0.1) {
        let y = y(value * clock.secs);
        svg += &line(&[(LEFT - 5.0, y), (RIGHT, y)], LINE.0, 1);
        svg += &label((LEFT - 10.0, y + 4.0), "end", &format!("{} {}", tick(value), clock.symbol));
    }
    let mut free_from = 0.0;
    for row in timeline {
        if x(row) >= free_from {
            svg += &label((x(row), BOTTOM + 20.0), "middle", &row.label);
            free_from = x(row) + (RIGHT - LEFT) / DATES as f64;
        }
    }
    let recorded: Vec<_> = timeline.iter().map(|row| (x(row), y(row.recorded_s))).collect();
    let replayed: Vec<_> = timeline.iter().filter_map(|row| Some((x(row), y(row.replayed_s?)))).collect();
    svg += &(line(&recorded, curve(0).0, 2) + &line(&replayed, curve(1).0, 2));
    document("Recorded and replayed mean waits over time", WIDTH, HEIGHT, &svg)
}
