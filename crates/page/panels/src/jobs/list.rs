//! The table of jobs, with as many columns as its width allows.

use egui::{
    Align, Align2, FontId, Id, Rect, Sense, Shape, Stroke, Ui, UiBuilder, Vec2, WidgetInfo, WidgetType, pos2,
    vec2,
};
use switchyard_actions::accounts::ADDED;
use switchyard_actions::policy::EXPECTED;
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{grouped, span};
use switchyard_controls::intent::Intent;
use switchyard_view::jobs::{JobRow, JobsView, State};
use switchyard_view::queue_table::{QueueRow, QueueView, score_text};

use super::keep_list_open;
use super::life::open_job_ui;
use crate::access::Accessible;
use crate::control::{paint_note, paint_selection, paint_text, take_left, text_width};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::table::{
    INSET, SelectedRow, heading_row, paint_cell, paint_divider, plain_heading, read_cell, row_button,
    row_height, rows_ui,
};
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{paint_swatch, strong_font};

/// Optional columns are left out if they would make the reasons narrower than this.
const REASON_WIDTH: f32 = 165.0;
const GAP: f32 = 12.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Field {
    Job,
    Team,
    Size,
    Wait,
    Priority,
    Limit,
    Start,
    Reason,
}

impl Field {
    const fn sorts_by(self) -> Option<Column> {
        Some(match self {
            Field::Job => Column::Job,
            Field::Team => Column::Account,
            Field::Size => Column::Size,
            Field::Limit => Column::Limit,
            Field::Wait => Column::Wait,
            Field::Start => Column::Start,
            Field::Priority | Field::Reason => return None,
        })
    }

    /// Its heading and definition.
    const fn heading(self, queue: &QueueView) -> (&'static str, &'static str) {
        match self {
            Field::Job => ("Job", "The job's ID or name"),
            Field::Team => ("Team", "The account that the job is charged to"),
            Field::Size => (queue.units_heading(), "The total that the job requests"),
            Field::Priority => ("Priority", "The scheduler considers jobs with a higher priority first"),
            Field::Limit => ("Time limit", "How long the job may run before it is stopped"),
            Field::Wait => (
                "Waited",
                "Time since a pending job was submitted or last requeued. Other jobs show their state",
            ),
            Field::Start => ("Est. start", EXPECTED),
            Field::Reason => ("Reason", "Why the job is stuck or pending"),
        }
    }

    fn value(self, queue: &QueueView, job: &JobRow) -> String {
        let pending = job.pending.as_ref();
        match self {
            Field::Job => job.name.clone(),
            Field::Team if job.color == ADDED => "Added job".to_owned(),
            Field::Team if job.spec.account.is_empty() => job.spec.user.to_string(),
            Field::Team => job.spec.account.to_string(),
            Field::Size => grouped(job.units.into()),
            Field::Priority => pending.and_then(|row| row.priority).map(score_text).unwrap_or_default(),
            Field::Limit => pending.map_or_else(|| span(job.spec.limit), QueueRow::limit),
            Field::Wait => pending.map_or_else(|| job.state.name().to_owned(), |row| row.waits(queue.now)),
            Field::Start => pending.map(|row| queue.start_words(&row.waiter.expected())).unwrap_or_default(),
            Field::Reason => job.reason.clone(),
        }
    }
}

/// The columns from left to right, with their widths. The one that the list is sorted by always has a place.
fn columns(queue: &QueueView, width: f32) -> Vec<(Field, f32)> {
    let is_mixed = queue.filter == QueueFilter::All;
    let optional = [
        (Field::Priority, 66.0, queue.is_scripted()),
        (Field::Wait, 82.0, is_mixed),
        (Field::Start, 80.0, !is_mixed),
        (Field::Size, 62.0, true),
        (Field::Team, 96.0, true),
        (Field::Wait, 82.0, !is_mixed),
        (Field::Start, 80.0, is_mixed),
        (Field::Limit, 86.0, true),
        (Field::Priority, 66.0, queue.has_priorities() && !queue.is_scripted()),
    ];
    let name = (queue.longest_name() as f32 * 8.5 + GAP).max(44.0).min(0.35 * width);
    let mut columns = vec![(Field::Job, name)];
    let (mut left, mut is_full) = (width - name, false);
    let is_sorted = |field: Field| field.sorts_by() == Some(queue.sort.by);
    for takes_sorted in [true, false] {
        for (field, width, _) in optional.into_iter().filter(|one| one.2 && is_sorted(one.0) == takes_sorted)
        {
            is_full |= columns.len() > 1 && left - width < REASON_WIDTH;
            if !is_full {
                columns.insert(columns.partition_point(|(other, _)| *other < field), (field, width));
                left -= width;
            }
        }
    }
    columns.push((Field::Reason, left + GAP));
    columns
}

/// Takes a cell off the left of a row. Sizes are right-aligned, so they need a wider gap after them.
fn take_cell(row: &mut Rect, (field, width): (Field, f32)) -> (Rect, Align) {
    let cell = take_left(row, width);
    match field {
        Field::Size => (cell.translate(vec2(-8.0, 0.0)).with_max_x(cell.right() - 22.0), Align::Max),
        Field::Wait => (cell, Align::Min),
        _ => (cell.with_max_x(cell.right() - GAP), Align::Min),
    }
}

pub(super) fn list_ui(ui: &mut Ui, page: &PageView, view: &JobsView, out: &mut Outbox) {
    let mut headings = heading_row(ui);
    let columns = columns(&view.queue, headings.width());
    for (index, column) in columns.iter().enumerate() {
        heading_ui(ui, view, (index, column.0), take_cell(&mut headings, *column), out);
    }
    // The open row is measured as it is drawn, and gets that height in the next frame.
    let measured = ui.id().with("open height");
    let extra_height: f32 = ui.data(|data| data.get_temp(measured)).unwrap_or(150.0);
    let selected = view.open.as_ref().map(|open| SelectedRow {
        index: open.row,
        key: Id::new(open.inspector.thing),
        extra_height,
    });
    rows_ui(ui, view.len(), selected, &mut |ui, index, rect| {
        let job = view.row(index)?;
        let id = ui.id().with(job.spec.id.0);
        let (row, below) = rect.split_top_bottom_at_y(rect.top() + row_height(ui));
        let Some(open) = view.open.as_ref().filter(|open| open.row == index) else {
            if row_ui(ui, &view.queue, &job, (id, index), (row, &columns), false) {
                out.push(Intent::Select(Some(Thing::Job(job.spec.id))));
            }
            return Some(id);
        };
        paint_selection(ui, rect);
        if row_ui(ui, &view.queue, &job, (id, index), (row, &columns), true) {
            keep_list_open(page, out);
            // A row that is open without being selected belongs to the job that the caption follows.
            out.push(if page.selected.is_some() { Intent::Select(None) } else { Intent::Home });
        }
        let inside = UiBuilder::new().id(Id::new("open job")).max_rect(below.shrink2(vec2(INSET, 8.0)));
        let ui = &mut ui.new_child(inside);
        ui.shrink_clip_rect(below);
        open_job_ui(ui, page, open, UiColors::of(ui).account(job.color), out);
        let height = ui.min_rect().height().round() + 20.0;
        if (height - extra_height).abs() > 0.5 {
            ui.data_mut(|data| data.insert_temp(measured, height));
            ui.request_repaint();
        }
        Some(id)
    });
}

/// A click sorts by the column, and a second click reverses the order.
fn heading_ui(
    ui: &Ui,
    view: &JobsView,
    (index, field): (usize, Field),
    (cell, align): (Rect, Align),
    out: &mut Outbox,
) {
    let (queue, id) = (&view.queue, ui.id().with(field));
    let (name, about) = field.heading(queue);
    let Some(column) = field.sorts_by() else {
        plain_heading(ui, (cell, align), name, index, view.len()).explained(about);
        return;
    };
    let text = paint_note(ui, cell, Align2([align, Align::Center]), name);
    let (button, is_sorted) =
        (ui.interact(cell, id, Sense::click()).column_heading(index, view.len()), queue.sort.by == column);
    button.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_sorted, name));
    if is_sorted {
        let (at, tip) =
            (pos2(text.right() + 7.0, cell.center().y), if queue.sort.falls { 3.0 } else { -3.0 });
        let corners = vec![at + vec2(-4.0, -tip), at + vec2(4.0, -tip), at + vec2(0.0, tip)];
        ui.painter().add(Shape::convex_polygon(corners, UiColors::of(ui).text, Stroke::NONE));
    }
    if button.explained(&format!("{}. Click to sort.", about.trim_end_matches('.'))).clicked() {
        out.push(Intent::SortQueue(column));
    }
}

/// Returns whether the row was clicked.
fn row_ui(
    ui: &Ui,
    queue: &QueueView,
    job: &JobRow,
    (id, index): (Id, usize),
    (row, columns): (Rect, &[(Field, f32)]),
    is_open: bool,
) -> bool {
    let (colors, mut rest) = (UiColors::of(ui), row.shrink2(vec2(INSET, 0.0)));
    paint_divider(ui, rest);
    let (name, _) = take_cell(&mut rest, columns[0]);
    let response = row_button(ui, (id, index), (row, name), &format!("Job {}", job.name), is_open);
    paint_text(ui, name, Align2::LEFT_CENTER, &job.name, strong_font(15.0), colors.text);
    let reason = || job.pending.as_ref().map_or_else(|| job.reason.clone(), |row| row.waiter.reason());
    let mut is_cut = false;
    for (place, &column) in columns.iter().enumerate().skip(1) {
        let ((mut cell, align), value) = (take_cell(&mut rest, column), column.0.value(queue, job));
        read_cell(ui, id, cell, (index, place), || {
            if column.0 == Field::Reason { reason() } else { value.clone() }
        });
        if column.0 == Field::Team {
            let swatch =
                Align2::LEFT_CENTER.align_size_within_rect(Vec2::splat(10.0), take_left(&mut cell, 17.0));
            paint_swatch(ui, swatch, 2, colors.account(job.color));
        }
        let color = match (column.0, job.state) {
            (Field::Wait, State::Stuck) => colors.bad,
            (Field::Wait, State::Running) => colors.ok,
            (Field::Wait, State::Ended(_)) | (Field::Reason, State::Running) => colors.muted,
            _ => colors.text,
        };
        is_cut |= response.hovered() && text_width(ui, &value, FontId::proportional(15.0)) > cell.width();
        paint_cell(ui, cell, align, &value, color);
    }
    let is_clicked = response.clicked();
    if is_cut && !is_open {
        response.tooltip(format!("Job {}, {}\n{}", job.name, job.spec.account, reason()));
    }
    is_clicked
}
