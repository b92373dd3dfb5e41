//! The queue table. Only visible rows are formatted.

mod groups;

use egui::{
    Align, Button, CornerRadius, FontId, Label, Layout, Painter, RichText, ScrollArea, Sense, Shape, Stroke,
    TextStyle, Ui, Vec2, pos2, vec2,
};
use egui_extras::{Column, TableBuilder};
use switchyard_actions::intent::Intent;
use switchyard_actions::policy::{EXPECTED, Expected};
use switchyard_actions::queue::Column as By;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{grouped, shape_short};
use switchyard_view::queue_table::{QueueRow, QueueView, Sort, score_text};

use crate::access::Accessible;
use crate::control::{text_width, wrapped};
use crate::focus::scroll_to_if_focused;
use crate::outbox::Outbox;
use crate::overflow::note_overflow;
use crate::ui_colours::UiColours;
use crate::widgets::{muted, paint_swatch, small, strong, swatch};

pub(crate) use groups::filter_ui;

const ROW: f32 = 28.0;
/// The height of a row in a panel that is at least `HIGH`.
const ROOMY_ROW: f32 = 36.0;
const HIGH: f32 = 300.0;
/// The height of a row in a narrow panel: two lines, and room for a finger.
const TALL_ROW: f32 = 44.0;
/// The minimum widths for showing, in order: a table, the requests, the evidence and the axis of start times, and Slurm's reason
/// code.
const TABLE: f32 = 480.0;
const WITH_REQUESTS: f32 = 720.0;
const WITH_EVIDENCE: f32 = 1_100.0;
const WITH_CODES: f32 = 1_300.0;
/// A column's name, its definition, and what a click on it sorts by.
type Head = (&'static str, &'static str, Option<By>);
const PLACE: Head =
    ("#", "Position in the queue. Jobs start in this order unless they are backfilled", Some(By::Place));
const JOB: Head = ("Job", "The job's ID or name", Some(By::Job));
const TEAM: Head = ("Team", "The account that the job is charged to", Some(By::Account));
const SIZE: Head = ("Size", "Number of nodes or tasks × GPUs (or CPUs) per node or task", Some(By::Size));
const LIMIT: Head = ("Time limit", "How long the job may run before it is stopped", Some(By::Limit));
const PENDING: Head = ("Pending", "Time since the job was submitted or last requeued", Some(By::Wait));
const PRIORITY: Head =
    ("Priority", "Slurm's multifactor priority. Run sprio in the terminal to see the factors", None);
const SCORE: Head = ("Priority", "What your script's priority function returns for the job", None);
const REASON: Head =
    ("Reason", "The main reason why the job is pending, from the last scheduling pass", None);
const EVIDENCE: Head = ("Evidence", "The numbers behind the reason", None);
const CODE: Head = ("Reason code", "What squeue shows in NODELIST(REASON)", None);
/// Width of the axis of predicted starts.
const AXIS: f32 = 96.0;
/// Maximum number of node or task blocks drawn next to a job's request.
const SLICES: u32 = 6;

pub(crate) fn queue_ui(ui: &mut Ui, view: &QueueView, selected: Option<Thing>, out: &mut Outbox) {
    if view.is_empty() {
        ui.label(muted(ui, &view.summary));
        return;
    }
    let width = ui.available_width();
    if width >= TABLE && ui.available_height() >= HIGH / 2.0 {
        ui.label(small(
            ui,
            "Start times assume that every job uses its full time limit. Most jobs start sooner.",
        ));
    }
    if view.filter.groups() {
        groups::groups_ui(ui, view, width, out);
    } else if width < TABLE {
        list(ui, view, selected, out);
    } else {
        table(ui, view, selected, width, out);
    }
}

fn table(ui: &mut Ui, view: &QueueView, selected: Option<Thing>, width: f32, out: &mut Outbox) {
    let wide = width >= WITH_EVIDENCE;
    ui.spacing_mut().item_spacing.y = 0.0;
    let exact = |width: f32| Column::exact(width).clip(true);
    let newly_selected = newly_selected(ui, view, selected);
    let row_height = if ui.available_height() >= HIGH { ROOMY_ROW } else { ROW };
    ui.style_mut().text_styles.insert(TextStyle::Body, FontId::proportional(14.0));
    let mut table = TableBuilder::new(ui)
        // Only the job ID takes focus, so the keyboard moves by row instead of by cell.
        .sense(Sense::CLICK)
        .min_scrolled_height(0.0)
        .cell_layout(Layout::left_to_right(Align::Center));
    let has_requests = width >= WITH_REQUESTS;
    let columns = [
        (PLACE, exact(26.0), has_requests),
        (JOB, exact((view.longest_name() as f32 * 7.5).min(width * 0.25).max(44.0)), true),
        (TEAM, exact(if has_requests { 126.0 } else { 80.0 }), true),
        (SIZE, exact(94.0), has_requests),
        (
            (view.units_heading(), "The total that the job requests", Some(By::Size)),
            exact(40.0),
            !has_requests,
        ),
        (LIMIT, exact(62.0), has_requests),
        (PENDING, exact(64.0), true),
        (SCORE, exact(52.0), view.is_scripted()),
        (PRIORITY, exact(62.0), has_requests && view.has_priorities() && !view.is_scripted()),
        (
            REASON,
            Column::remainder().at_least(if view.is_scripted() { 60.0 } else { 120.0 }).clip(true),
            true,
        ),
        (EVIDENCE, exact(244.0), wide),
        (CODE, exact(92.0), width >= WITH_CODES),
        (
            (view.start_heading(), EXPECTED, Some(By::Start)),
            exact((view.start_heading().len() as f32 * 5.2).max(62.0)),
            true,
        ),
    ];
    let mut heads = Vec::new();
    for (head, column, _) in columns.into_iter().filter(|(_, _, is_shown)| *is_shown) {
        table = table.column(column);
        heads.push(head);
    }
    if let Some(row) = newly_selected {
        table = table.scroll_to_row(row, None);
    }
    if wide {
        table = table.column(exact(AXIS));
    }
    let list = table
        .header(ROW, |mut row| {
            for head in heads {
                row.col(|ui| head_ui(ui, head, view.sort, out));
            }
            if wide {
                row.col(|ui| {
                    ui.label(small(ui, "now"));
                    ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
                        ui.label(small(ui, format!("+{}", view.axis)));
                    });
                });
            }
        })
        .body(|mut body| {
            let painter = body.ui_mut().painter().clone();
            body.rows(row_height, view.len(), |mut row| {
                let Some(job) = view.row(row.index()) else { return };
                let thing = Thing::Job(job.spec.id);
                row.set_selected(selected == Some(thing));
                let named = cells(&mut row, view, &job, width);
                paint_rule_above(&painter, &row);
                if named || row.response().clicked() {
                    out.push(Intent::Select(Some(thing)));
                }
            });
        });
    note_overflow(ui, &list);
}

/// The table's own overline has gaps between the columns.
fn paint_rule_above(painter: &Painter, row: &egui_extras::TableRow<'_, '_>) {
    let (rect, color) = (row.response().rect, UiColours::of_context(painter.ctx()).line);
    painter.hline(rect.x_range(), rect.top().round() + 0.5, Stroke::new(1.0, color));
}

fn words(row: &mut egui_extras::TableRow<'_, '_>, words: impl Into<RichText>) {
    row.col(|ui| drop(ui.add(Label::new(words.into()).truncate())));
}

/// Draws a column header. A click sorts by it, and a second click reverses the order.
fn head_ui(ui: &mut Ui, (name, about, by): Head, sort: Sort, out: &mut Outbox) {
    let Some(by) = by else {
        ui.label(small(ui, name)).on_hover_text(about);
        return;
    };
    let colours = UiColours::of(ui);
    let sorts = sort.by == by;
    ui.spacing_mut().button_padding.x = 0.0;
    let words = if sorts { small(ui, name).color(colours.text) } else { small(ui, name) };
    let response = ui.add(Button::new(words).frame_when_inactive(false).small());
    if sorts && sort != Sort::default() {
        let (rect, _) = ui.allocate_exact_size(vec2(8.0, 6.0), Sense::hover());
        let (flat, tip) = if sort.falls { (rect.top(), rect.bottom()) } else { (rect.bottom(), rect.top()) };
        let corners = [pos2(rect.left(), flat), pos2(rect.right(), flat), pos2(rect.center().x, tip)];
        ui.painter().add(Shape::convex_polygon(corners.to_vec(), colours.text, Stroke::NONE));
    }
    if response.explained(&format!("{about}. Click to sort.")).clicked() {
        out.push(Intent::SortQueue(by));
    }
}

/// The row of the selected job, if the selection changed since the last frame.
fn newly_selected(ui: &Ui, view: &QueueView, selected: Option<Thing>) -> Option<usize> {
    let id = egui::Id::new("selected in the queue");
    let before = ui.data_mut(|data| std::mem::replace(data.get_temp_mut_or_default(id), selected));
    match selected.filter(|_| before != selected) {
        Some(Thing::Job(job)) => view.row_of(job),
        _ => None,
    }
}

/// Draws a row's cells, and returns whether the job ID was clicked.
fn cells(row: &mut egui_extras::TableRow<'_, '_>, view: &QueueView, job: &QueueRow, width: f32) -> bool {
    let (has_requests, wide) = (width >= WITH_REQUESTS, width >= WITH_EVIDENCE);
    if has_requests {
        row.col(|ui| drop(ui.label(muted(ui, job.place.to_string()))));
    }
    let mut named = false;
    row.col(|ui| {
        let name =
            Label::new(strong(job.waiter.name(), 13.5)).truncate().sense(Sense::click()).selectable(false);
        named = scroll_to_if_focused(ui.add(name).named(|| format!("Job {}", job.waiter.name()))).clicked();
    });
    row.col(|ui| {
        swatch(ui, UiColours::of(ui).account(job.account), 9.0);
        ui.add(Label::new(&*job.spec.account).truncate());
        if has_requests && job.spec.user != job.spec.account {
            ui.add(Label::new(muted(ui, &*job.spec.user)).truncate());
        }
    });
    row.col(|ui| {
        if has_requests {
            ui.add(Label::new(shape_short(&job.spec.shape)).truncate());
            slices(ui, job);
        } else {
            let units = grouped(job.units.into());
            ui.add(Label::new(&units).truncate()).named(|| format!("{units} {}", view.units_heading()));
        }
    });
    let limit = has_requests.then(|| ("time limit", job.limit()));
    for (column, value) in limit.into_iter().chain([("pending", job.waits(view.now))]) {
        row.col(|ui| drop(ui.add(Label::new(&value).truncate()).named(|| format!("{column} {value}"))));
    }
    if view.is_scripted() {
        let score = job.priority.map(score_text).unwrap_or_default();
        row.col(|ui| drop(ui.add(Label::new(&score).truncate()).named(|| format!("priority {score}"))));
    } else if has_requests && view.has_priorities() {
        words(row, job.priority.map_or_else(String::new, |priority| grouped(priority.round() as u64)));
    }
    row.col(|ui| reason_ui(ui, job));
    if wide {
        row.col(|ui| drop(ui.add(Label::new(muted(ui, job.waiter.evidence())).truncate())));
    }
    if width >= WITH_CODES {
        row.col(|ui| drop(ui.add(Label::new(muted(ui, job.waiter.code).monospace()).truncate())));
    }
    row.col(|ui| {
        let expected = job.waiter.expected();
        let start = view.start_words(&expected);
        ui.add(Label::new(&start).truncate())
            .named(|| format!("{} {start}", view.start_heading()))
            .on_hover_text(expected.about());
    });
    if wide {
        row.col(|ui| axis(ui, job.start_on(view.now, view.axis), job.place == 1));
    }
    named
}

/// A long reason gets a smaller font, and a second line if the row has room for it.
fn reason_ui(ui: &mut Ui, job: &QueueRow) {
    let (reason, room) = (job.short_reason(), ui.max_rect().size());
    let size = if text_width(ui, &reason, FontId::proportional(14.0)) <= room.x { 14.0 } else { 13.0 };
    let text = wrapped(ui, &reason, FontId::proportional(size), UiColours::of(ui).text, room, Align::Min);
    ui.add(Label::new(text).show_tooltip_when_elided(false)).explained(&job.waiter.reason());
}

/// Draws a job's expected start on an axis that begins now. The first job in the queue is highlighted.
fn axis(ui: &mut Ui, start: Option<f32>, first: bool) {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width() - 8.0, 12.0), Sense::hover());
    let (colours, painter) = (UiColours::of(ui), ui.painter());
    let middle = rect.center().y;
    let x = |share: f32| rect.left() + share * (rect.width() - 5.0);
    painter.hline(x(0.0)..=x(1.0), middle, Stroke::new(1.0, colours.line));
    for quarter in 0..=4_u8 {
        let x = x(f32::from(quarter) / 4.0);
        painter.vline(x, middle - 2.5..=middle + 2.5, Stroke::new(1.0, colours.line_strong));
    }
    let Some(start) = start else { return };
    let (colour, fill) = if first { (colours.text, colours.text) } else { (colours.muted, colours.panel) };
    painter.hline(x(0.0)..=x(start.min(1.0)), middle, Stroke::new(1.6, colour));
    // Omit the ring if the start is past the end of the axis.
    if start <= 1.0 {
        painter.circle(pos2(x(start), middle), 3.4, fill, Stroke::new(1.6, colour));
    }
}

/// Draws a small block for each node or task, in the account's color.
fn slices(ui: &mut Ui, job: &QueueRow) {
    let count = job.spec.shape.parts().0.min(SLICES);
    let (rect, _) = ui.allocate_exact_size(vec2(count as f32 * 6.0, 9.0), Sense::hover());
    let colours = UiColours::of(ui);
    for slice in 0..count {
        let at = rect.left_top() + vec2(slice as f32 * 6.0, 0.0);
        let slice = egui::Rect::from_min_size(at, vec2(5.0, 9.0));
        paint_swatch(ui, slice, 0, colours.account(job.account));
    }
}

/// Draws the queue as a list with two lines per job.
fn list(ui: &mut Ui, view: &QueueView, selected: Option<Thing>, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 0.0;
    let list = ScrollArea::vertical().auto_shrink(false).show_rows(ui, TALL_ROW, view.len(), |ui, range| {
        for job in view.rows(range) {
            let thing = Thing::Job(job.spec.id);
            let (rect, response) =
                ui.allocate_exact_size(vec2(ui.available_width(), TALL_ROW), Sense::click());
            let response = scroll_to_if_focused(response).named(|| format!("Job {}", job.waiter.name()));
            let colours = UiColours::of(ui);
            if selected == Some(thing) {
                ui.painter().rect_filled(rect, CornerRadius::same(4), colours.raised);
            }
            let inside = egui::UiBuilder::new().max_rect(rect.shrink2(Vec2::new(4.0, 3.0)));
            // Using `ui.scope` directly would make the next row overlap this one.
            ui.new_child(inside).scope(|ui| {
                ui.spacing_mut().interact_size.y = 18.0;
                ui.horizontal(|ui| {
                    swatch(ui, UiColours::of(ui).account(job.account), 9.0);
                    ui.label(strong(job.waiter.name(), 13.0));
                    ui.label(muted(ui, format!("{}, {}", shape_short(&job.spec.shape), job.limit())));
                    ui.with_layout(Layout::right_to_left(Align::Center), |ui| {
                        let starts = match job.waiter.expected() {
                            expected @ Expected::At(_) => {
                                let verb =
                                    if job.waiter.is_bound { "starts by" } else { "limit-based start" };
                                format!(", {verb} {}", view.start_words(&expected))
                            }
                            Expected::Unknown(_) => String::new(),
                        };
                        let pending = format!("pending {}", job.waits(view.now));
                        let whole = format!("{pending}{starts}");
                        let font = TextStyle::Body.resolve(ui.style());
                        let fits = text_width(ui, &whole, font) <= ui.available_width();
                        ui.label(muted(ui, if fits { whole } else { pending }));
                    });
                });
                let score = job.priority.filter(|_| view.is_scripted());
                let score =
                    score.map(|score| format!("Priority {}. ", score_text(score))).unwrap_or_default();
                ui.add(Label::new(score + &job.short_reason()).truncate());
            });
            if response.clicked() {
                out.push(Intent::Select(Some(thing)));
            }
        }
    });
    note_overflow(ui, &list);
}
