//! Pending jobs and their forecast start ranges. Only visible rows are formatted.

use egui::text::{LayoutJob, TextWrapping};
use egui::{Align2, Color32, FontId, Id, Rect, Sense, Stroke, Ui, pos2, vec2};
use switchyard_actions::intent::Intent;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::grouped;
use switchyard_view::now::{Answer, LiveCluster, NowView, Range, Row, Start, shift, spoken};

use crate::access::Accessible;
use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{has_keys, small, strong_font};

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

pub(super) struct List<'a> {
    view: &'a NowView,
    live: &'a LiveCluster,
    answer: &'a Answer,
    /// The width of each column, or zero if it is left out.
    widths: [f32; COLUMNS.len()],
}

impl<'a> List<'a> {
    pub(super) fn new(ui: &Ui, view: &'a NowView, live: &'a LiveCluster, answer: &'a Answer) -> Self {
        let (mut room, mut widths) = (ui.available_width() - 12.0, [0.0; COLUMNS.len()]);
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
        List { view, live, answer, widths }
    }

    /// The index and cell rectangle of each visible column.
    fn cells(&self, row: Rect) -> impl Iterator<Item = (usize, Rect)> {
        let mut right = row.left() + 4.0;
        self.widths.into_iter().enumerate().filter(|(_, width)| *width > 0.0).map(move |(place, width)| {
            right += width;
            (place, Rect::from_x_y_ranges(right - width..=right - 6.0, row.y_range()))
        })
    }

    pub(super) fn head_ui(&self, ui: &mut Ui) {
        let (row, colors) = (ui.allocate_space(vec2(ui.available_width(), 20.0)).1, UiColors::of(ui));
        let font = FontId::proportional(14.0);
        for (place, cell) in self.cells(row) {
            let (column, name, about) = match COLUMNS[place] {
                (Column::User, ..) if self.answer.queues.is_some() => {
                    (Column::User, "Queue", "The job's queue, or its namespace if it has no queue")
                }
                (column, _, _, name, about) => (column, name, about),
            };
            paint_text(ui, cell, name.to_owned(), font.clone(), colors.muted);
            ui.interact(cell, Id::new(about), Sense::hover()).on_hover_text(about);
            if column == Column::Bar {
                ui.painter().text(
                    cell.right_center(),
                    Align2::RIGHT_CENTER,
                    format!("+{}", self.view.axis),
                    font.clone(),
                    colors.muted,
                );
            }
        }
        ui.painter().hline(row.x_range(), row.bottom(), Stroke::new(1.0, colors.line));
    }

    pub(super) fn rows_ui(&self, ui: &mut Ui, out: &mut Outbox) {
        let (rows, colors) = (&self.answer.rows, UiColors::of(ui));
        let height = if has_keys(ui) { 28.0 } else { 36.0 };
        let all = ui.allocate_space(vec2(ui.available_width(), height * rows.len() as f32)).1;
        for (place, row) in rows.iter().enumerate() {
            let rect =
                Rect::from_min_size(all.min + vec2(0.0, place as f32 * height), vec2(all.width(), height));
            // Also lay out the first row and the rows just out of view, so that Tab can reach them.
            if place > 0 && !ui.clip_rect().expand(height).intersects(rect) {
                continue;
            }
            let response =
                scroll_to_if_focused(ui.interact(rect, Id::new(("now job", row.job)), Sense::click()));
            if self.answer.job == Some(row.job) {
                crate::control::paint_selection(ui, rect);
            } else if response.hovered() {
                ui.painter().rect_filled(rect, 3, colors.panel_alt);
            }
            self.cells(rect).for_each(|(place, cell)| self.paint_cell(ui, cell, COLUMNS[place].0, row));
            if response
                .named(|| format!("Job {}", self.live.label(row.job)))
                .explained(&spoken(self.live, row))
                .clicked()
            {
                out.push(Intent::Select(Some(Thing::Job(row.job))));
                ui.close();
            }
        }
        if let more @ 1.. = self.answer.found - rows.len() {
            ui.label(small(
                ui,
                format!("{} more not shown. Search by job ID or user.", grouped(more as u64)),
            ));
        }
    }

    fn paint_cell(&self, ui: &Ui, cell: Rect, column: Column, row: &Row) {
        let (colors, beside) = (UiColors::of(ui), row.beside.first());
        let moved =
            if beside.is_some_and(|(range, _)| *range != row.start) { colors.info } else { colors.muted };
        let color = match column {
            Column::Place | Column::Why | Column::ByLimits => colors.muted,
            Column::WhatIf | Column::Shift => moved,
            Column::Bar => {
                let (cell, apart) =
                    (cell.shrink2(vec2(4.0, 0.0)), vec2(0.0, if beside.is_some() { 3.5 } else { 0.0 }));
                ui.painter().hline(cell.x_range(), cell.center().y, Stroke::new(1.0, colors.line));
                self.paint_range(ui, cell.translate(-apart), &row.start, (colors.text, colors.text));
                if let Some((range, _)) = beside {
                    self.paint_range(ui, cell.translate(apart), range, (colors.info, colors.panel));
                }
                return;
            }
            _ => colors.text,
        };
        let is_strong = matches!(column, Column::Job | Column::About | Column::WhatIf);
        paint_text(
            ui,
            cell,
            cell_text(self.live, column, row),
            if is_strong { strong_font(14.0) } else { FontId::proportional(14.0) },
            color,
        );
    }

    fn paint_range(&self, ui: &Ui, cell: Rect, range: &Range, (color, fill): (Color32, Color32)) {
        let share = |start: Start| start.at().map_or(1.0, |at| self.view.on_axis(at));
        let point = |start| pos2(cell.left() + share(start) * cell.width(), cell.center().y);
        ui.painter().line_segment(
            [point(range.earliest), point(range.latest)],
            Stroke::new(3.0, color.gamma_multiply(0.45)),
        );
        if share(range.about) < 1.0 {
            ui.painter().circle(point(range.about), 2.2, fill, Stroke::new(1.4, color));
        }
    }
}

fn paint_text(ui: &Ui, cell: Rect, text: String, font: FontId, color: Color32) {
    let wrap = TextWrapping::truncate_at_width(cell.width());
    let galley =
        ui.painter().layout_job(LayoutJob { wrap, ..LayoutJob::simple_singleline(text, font, color) });
    ui.painter().galley(cell.left_center() - vec2(0.0, galley.size().y / 2.0), galley, color);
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
pub(super) fn table(live: &LiveCluster, answer: &Answer) -> Vec<Vec<String>> {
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
