//! Pending jobs and their forecast start ranges, as a table.

use std::sync::Arc;

use egui::{Context, Id};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::grouped;
use switchyard_controls::intent::Intent;
use switchyard_view::forecast::{Answer, ForecastView, LiveCluster, Range, Row, Start, shift, spoken};
use switchyard_view::scenes::forecast::ForecastScene;

use crate::copy::tab_separated;
use crate::html::{Element, group, text};

/// What the card's padding and its scroll bar take from its width.
const MARGINS: f32 = 46.0;

#[derive(Clone, Copy, PartialEq)]
enum Column {
    Place,
    Job,
    User,
    Asks,
    Why,
    About,
    Calibrated,
    Latest,
    ByLimits,
    WhatIf,
    Shift,
    Bar,
}

/// Each column's rank, minimum width, name and description. The highest ranks are hidden first.
#[rustfmt::skip]
const COLUMNS: [(Column, u8, f32, &str, &str); 12] = [
    (Column::Place, 7, 42.0, "#", "Position in the queue"),
    (Column::Job, 0, 68.0, "Job", "Job ID"),
    (Column::User, 2, 73.0, "User", "The user who submitted the job"),
    (Column::Asks, 4, 123.0, "Request", "Nodes × resources per node, and the time limit"),
    (Column::Why, 5, 194.0, "Reason", "The main reason the job was pending when the snapshot was taken"),
    (Column::About, 0, 79.0, "Expected", "The median start time across runs with sampled runtimes, \
         if no other job is submitted"),
    (Column::Calibrated, 1, 172.0, "80% range", "The job has an 80% chance of starting in this range, and a 90% \
         chance of starting by its end. The range is calibrated on this cluster's history, so it allows for later submissions."),
    (Column::Latest, 1, 132.0, "Latest (no new jobs)", "The latest start in any run, if no other job is \
         submitted. This includes a run in which all jobs reach their time limits."),
    (Column::ByLimits, 6, 114.0, "At time limits", "The start time if every job runs to its time limit. Details shows this one."),
    (Column::WhatIf, 0, 79.0, "What if", "The median start time with your changes"),
    (Column::Shift, 2, 123.0, "Mean change", "How much your changes shift the start time on average, using the same sampled runtimes"),
    (Column::Bar, 3, 84.0, "Now", "The range of start times if no other job is submitted. A dot marks the median, \
         and a ring marks the median with your changes."),
];

/// The table takes milliseconds to format, so it is kept until the forecast or the width changes.
#[derive(Clone)]
pub(super) struct Table {
    source: (Arc<ForecastView>, u32),
    pub rows: Vec<Element>,
    /// The table for a spreadsheet.
    pub as_text: String,
}

impl Table {
    pub(super) fn of(ctx: &Context, scene: &ForecastScene, answer: &Answer, width: f32) -> Self {
        let kept = ctx.data(|data| data.get_temp::<Table>(Id::NULL));
        let is_current =
            |kept: &Table| Arc::ptr_eq(&kept.source.0, &scene.forecast) && kept.source.1 == width as u32;
        kept.filter(is_current).unwrap_or_else(|| {
            let table = Table {
                source: (Arc::clone(&scene.forecast), width as u32),
                rows: rows(&scene.forecast, &scene.live, answer, width),
                as_text: tab_separated(&texts(&scene.live, answer)),
            };
            ctx.data_mut(|data| data.insert_temp(Id::NULL, table.clone()));
            table
        })
    }
}

/// The columns that fit in `room`, by their index, and the width of each.
fn widths(live: &LiveCluster, answer: &Answer, mut room: f32) -> Vec<(usize, f32)> {
    let mut widths = [0.0; COLUMNS.len()];
    let longest_id =
        answer.rows.iter().filter_map(|row| Some(live.reported(row.job)?.id.len())).max().unwrap_or(0);
    let is_calibrated = answer.is_calibrated();
    for rank in 0..8 {
        for (width, &(column, _, least, ..)) in
            widths.iter_mut().zip(&COLUMNS).filter(|(_, one)| one.1 == rank)
        {
            let least = match column {
                Column::WhatIf | Column::Shift if answer.what_ifs.is_empty() => continue,
                Column::Calibrated if !is_calibrated => continue,
                Column::Latest if is_calibrated => continue,
                Column::Job => (longest_id as f32 * 8.0 + 10.0).min(room * 0.3).max(least),
                Column::About | Column::WhatIf if answer.reached.is_some() => least + 26.0,
                _ => least,
            };
            if rank == 0 || least <= room {
                (*width, room) = (least, room - least);
            }
        }
    }
    for (column, share) in [(Column::Why, 0.55), (Column::Asks, 0.1), (Column::Bar, 1.0)] {
        let width = &mut widths[column as usize];
        if *width > 0.0 {
            (*width, room) = (*width + share * room, room - share * room);
        }
    }
    widths.into_iter().enumerate().filter(|(_, width)| *width > 0.0).collect()
}

/// The table for a card this wide, and a note if it leaves jobs out.
fn rows(view: &ForecastView, live: &LiveCluster, answer: &Answer, width: f32) -> Vec<Element> {
    let columns = widths(live, answer, width - MARGINS);
    let headings = columns.iter().map(|&(index, width)| {
        let (heading, about) = match COLUMNS[index] {
            (Column::User, ..) if answer.queues.is_some() => {
                (text("th", "Queue"), "The job's queue, or its namespace if it has no queue")
            }
            (Column::Bar, _, _, name, about) => {
                (group("th.axis", [text("span", name), text("span", format!("+{}", view.axis))]), about)
            }
            (_, _, _, name, about) => (text("th", name), about),
        };
        heading.set("scope", "col").set("title", about).length("--column", width)
    });
    let rows = answer.rows.iter().map(|row| {
        let select =
            |element: Element| element.sends(&Intent::Select(Some(Thing::Job(row.job)))).closes_menu();
        let cells = columns.iter().map(|&(index, _)| match COLUMNS[index].0 {
            Column::Job => {
                let label = live.label(row.job);
                let button =
                    text("button", &label).set("aria-label", format!("Job {label}")).set("translate", "no");
                group("th", [select(button)]).set("scope", "row")
            }
            column => cell(view, live, column, row),
        });
        let row_element = select(group("tr", cells)).set("title", spoken(live, row));
        row_element.set_some("aria-current", (answer.job == Some(row.job)).then_some(true))
    });
    let mut parts =
        vec![group("table.job-list", [group("thead", [group("tr", headings)]), group("tbody", rows)])];
    if let more @ 1.. = answer.found - answer.rows.len() {
        parts.push(text(
            "p.small",
            format!("{} more not shown. Search by job ID or user.", grouped(more as u64)),
        ));
    }
    parts
}

fn cell(view: &ForecastView, live: &LiveCluster, column: Column, row: &Row) -> Element {
    let beside = row.beside.first().map(|(range, _)| range);
    let tag = match column {
        Column::Bar => {
            let ranges =
                [range_bar(view, &row.start)].into_iter().chain(beside.map(|range| range_bar(view, range)));
            return group("td.ranges", ranges);
        }
        Column::WhatIf | Column::Shift if beside.is_some_and(|range| *range != row.start) => "td.moved",
        Column::Place | Column::Why | Column::ByLimits | Column::WhatIf | Column::Shift => "td.muted",
        Column::About => "td.expected",
        _ => "td",
    };
    text(tag, cell_text(live, column, row)).set_some("translate", (column == Column::User).then_some("no"))
}

/// A line from the earliest start to the latest, with a dot at the median.
fn range_bar(view: &ForecastView, range: &Range) -> Element {
    let share = |start: Start| start.at().map_or(1.0, |at| view.on_axis(at));
    let median = (share(range.about) < 1.0).then(|| text("i", "").set("--at", share(range.about)));
    group("div", median).set("--from", share(range.earliest)).set("--to", share(range.latest))
}

fn cell_text(live: &LiveCluster, column: Column, row: &Row) -> String {
    let beside = row.beside.first();
    match column {
        Column::Place => row.place.to_string(),
        Column::Job => live.label(row.job),
        Column::User => row.user.clone(),
        Column::Asks => row.asks.clone(),
        Column::Why => row.why.clone(),
        Column::About => row.start.about.words(live),
        Column::Calibrated => row.calibrated.map(|range| range.words(live)).unwrap_or_default(),
        Column::Latest => row.start.latest_words(live),
        Column::ByLimits => row.start.by_limits.words(live),
        Column::WhatIf => beside.map(|(range, _)| range.about.words(live)).unwrap_or_default(),
        Column::Shift => beside.and_then(|(_, secs)| *secs).map(shift).unwrap_or_default(),
        Column::Bar => String::new(),
    }
}

/// The headings and rows of every column that has text.
fn texts(live: &LiveCluster, answer: &Answer) -> Vec<Vec<String>> {
    let has_text = |column| answer.rows.iter().any(|row| !cell_text(live, column, row).is_empty());
    let columns: Vec<_> = COLUMNS.into_iter().filter(|(column, ..)| has_text(*column)).collect();
    let mut rows = vec![columns.iter().map(|(.., name, _)| (*name).to_owned()).collect()];
    rows.extend(
        answer
            .rows
            .iter()
            .map(|row| columns.iter().map(|(column, ..)| cell_text(live, *column, row)).collect()),
    );
    rows
}
