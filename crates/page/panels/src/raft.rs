//! The Raft tab: a row for each log entry, and a column for each replica.

use std::f32::consts::TAU;

use egui::text::{LayoutJob, TextWrapping};
use egui::{
    Align, Align2, Color32, FontId, Id, Pos2, Rect, Response, Sense, Stroke, StrokeKind, TextFormat, Ui,
    Vec2, WidgetInfo, WidgetType, vec2,
};
use switchyard_actions::mark::Mark;
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::StopCondition;
use switchyard_actions::words::{counted, grouped};
use switchyard_controls::intent::{Intent, Tab};
use switchyard_view::raft::{EntryRow, Fate, Holding, LogTable, RaftRow};

use crate::access::Accessible;
use crate::control::{
    Control, Look, paint_note, paint_selection, paint_text, take_bottom, take_left, take_right, text_width,
};
use crate::details::column_in;
use crate::icons::{Icon, paint_mark};
use crate::message::{message_ui, messages_ui};
use crate::outbox::Outbox;
use crate::page::{PageView, scrolling};
use crate::table::{
    INSET, ROOMY, SelectedRow, heading_row, paint_cell, paint_divider, plain_heading, read_cell, row_button,
    rows_ui,
};
use crate::tooltip::HasTooltip;
use crate::ui_colors::{GOLD, UiColors};
use crate::widgets::strong_font;

/// The summary of the invariants, which unfolds into their list, and Next message.
pub(crate) fn tools_ui(ui: &Ui, mut row: Rect, page: &PageView, shows_invariants: bool, out: &mut Outbox) {
    let is_roomy = row.width() >= ROOMY;
    let next = Control::new("Next message", page.main_look()).icon(is_roomy.then_some(Icon::Step)).size(14.0);
    let next_place = take_right(&mut row, next.width(ui));
    let (holding, all) = page.metrics.invariants;
    let (mark, summary) = match &page.metrics.sabotage {
        _ if holding < all => {
            (Mark::Cross, format!("{} violated", counted((all - holding) as u64, "invariant")))
        }
        Some(_) => (Mark::Broken, "A safety rule is off".to_owned()),
        None => (Mark::Check, format!("All {all} invariants hold")),
    };
    let icon = Align2::LEFT_CENTER.align_size_within_rect(Vec2::splat(14.0), take_left(&mut row, 19.0));
    paint_mark(ui.painter(), icon, mark, UiColors::of(ui));
    let mut control = Control::new(&summary, Look::Plain).with_menu();
    if control.size(14.0).width(ui) - 14.0 > row.width() {
        control = control.label("Invariants");
    }
    let place = row.with_max_x(row.right().min(row.left() + control.width(ui) - 6.0));
    let button = control.selected(shows_invariants).show(ui, ui.id().with("invariants"), place);
    if button
        .explained("Safety properties that are checked throughout the run, and the rules that protect them")
        .clicked()
    {
        out.push(Intent::OpenTab(if shows_invariants { Tab::Raft } else { Tab::Invariants }));
    }
    let about = "Run until the next Raft message other than a heartbeat, then pause";
    if next.sends(ui, next_place, Intent::RunTo(StopCondition::Word), about, out).clicked() {
        out.extend(page.location.entry().map(|_| Intent::SelectEntry(None)));
    }
}

pub(crate) fn raft_ui(ui: &mut Ui, view: &LogTable, out: &mut Outbox) {
    if let Some(message) = &view.message {
        return scrolling(ui, &mut |ui| message_ui(ui, message, out));
    }
    let mut rest = ui.available_rect_before_wrap();
    let legend = (rest.height() >= 240.0).then(|| take_bottom(&mut rest, 32.0));
    let messages = (rest.height() >= 130.0).then(|| take_bottom(&mut rest, 32.0));
    table_ui(&mut column_in(ui, "log", rest), view, out);
    if let Some(row) = messages {
        paint_divider(ui, rest);
        messages_ui(ui, row.with_min_y(row.top() + 4.0), view, out);
    }
    if let Some(row) = legend {
        legend_ui(ui, row, UiColors::of(ui).term(view.entries.first().map_or(1, |entry| entry.id.term)));
    }
}

/// The widths of the columns, other than the entry's.
#[derive(Clone, Copy)]
struct Widths {
    index: f32,
    term: f32,
    replica: f32,
}

fn table_ui(ui: &mut Ui, view: &LogTable, out: &mut Outbox) {
    let (is_roomy, mut headings, count) =
        (ui.available_width() >= ROOMY, heading_row(ui), view.replicas.len() as f32);
    let newest = view.entries.first().map_or(0, |entry| entry.id.index).to_string();
    let widths = Widths {
        index: (9.0 * newest.len() as f32 + 10.0).max(if is_roomy { 52.0 } else { 42.0 }),
        term: if is_roomy { 48.0 } else { 0.0 },
        replica: (0.36 * headings.width() / count).clamp(18.0, 36.0).floor(),
    };
    let mut letters = take_right(&mut headings, widths.replica * count);
    let mut columns = vec![("Index", widths.index)];
    columns.extend(is_roomy.then_some(("Term", widths.term)));
    columns.push(("Entry", 48.0));
    for (column, (name, width)) in columns.iter().enumerate() {
        plain_heading(ui, (take_left(&mut headings, *width), Align::Min), name, column, view.entries.len());
    }
    for (replica, column) in view.replicas.iter().zip(columns.len()..) {
        replica_ui(ui, take_left(&mut letters, widths.replica), replica, out)
            .column_heading(column, view.entries.len());
    }
    let selected = view.subject.map(|index| SelectedRow {
        index,
        key: Id::new(view.entries[index].id),
        extra_height: 0.0,
    });
    rows_ui(ui, view.entries.len(), selected, &mut |ui, index, row| {
        Some(entry_ui(ui, view, index, (row, widths), out))
    });
}

fn replica_ui(ui: &Ui, cell: Rect, replica: &RaftRow, out: &mut Outbox) -> Response {
    let (colors, letter, radius) = (UiColors::of(ui), replica.letter, (cell.width() / 2.0 - 1.0).min(11.5));
    let ink = match replica.mark {
        Some(Mark::Crown) => {
            ui.painter().circle_filled(cell.center(), radius, GOLD);
            colors.on_accent
        }
        Some(Mark::Cross) => colors.bad,
        Some(_) => colors.warn,
        None => colors.text,
    };
    if let Some(left) = replica.timer {
        paint_timer(ui, cell.center(), radius, left);
    }
    ui.painter().text(cell.center(), Align2::CENTER_CENTER, letter, strong_font(14.0), ink);
    let (name, on_disk) = (format!("Replica {letter} ({})", replica.role), counted(replica.durable, "entry"));
    let mut about = format!("{name} has {on_disk} on disk.");
    if replica.term > 0 {
        let (term, commit, applied) = (replica.term, grouped(replica.commit), grouped(replica.applied));
        about += &format!(" It is in term {term}, with {commit} committed and {applied} applied.");
    }
    if let Some(matched) = replica.matched {
        about += &format!(
            " Its log matches the leader's up to entry {matched}, and its election timer has {} left.",
            replica.timer_words
        );
    }
    let button = ui.interact(cell, ui.id().with(letter), Sense::click());
    button.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, &name));
    if button.clicked() {
        out.push(Intent::Select(Some(Thing::Replica(replica.id))));
    }
    button.explained(&about)
}

fn paint_timer(ui: &Ui, center: Pos2, radius: f32, left: f32) {
    let point = |step: u8| center + radius * Vec2::angled(TAU * (left * f32::from(step) / 24.0 - 0.25));
    ui.painter().line((0..=24).map(point).collect(), Stroke::new(1.5, UiColors::of(ui).faint));
}

/// Returns the ID of the row's button.
fn entry_ui(ui: &Ui, view: &LogTable, index: usize, (row, widths): (Rect, Widths), out: &mut Outbox) -> Id {
    let (colors, entry, is_selected) = (UiColors::of(ui), &view.entries[index], view.subject == Some(index));
    let (id, mut rest) = (ui.id().with(entry.id), row.shrink2(vec2(INSET, 0.0)));
    if is_selected {
        paint_selection(ui, row);
    } else if view
        .entries
        .get(index + 1)
        .is_some_and(|older| (older.id.index + 1, older.id.term) != (entry.id.index, entry.id.term))
    {
        paint_divider(ui, rest);
    }
    let (first, number) = (take_left(&mut rest, widths.index), entry.id.index.to_string());
    let button = row_button(
        ui,
        (id, index),
        (row, first.with_max_x(first.right() - 8.0)),
        &format!("Entry {number}"),
        is_selected,
    );
    if button.tooltip(format!("Term {}. {}", entry.id.term, entry.sentence)).clicked() {
        out.push(Intent::SelectEntry((!is_selected).then_some(entry.id)));
    }
    let (font, ink) = if is_selected {
        (strong_font(15.0), colors.text)
    } else {
        (FontId::proportional(15.0), colors.muted)
    };
    paint_text(ui, first, Align2::LEFT_CENTER, &number, font, ink);
    let (mut copies, mut column) = (take_right(&mut rest, widths.replica * entry.holdings.len() as f32), 0);
    let mut read = |cell, text: &dyn Fn() -> String| {
        column += 1;
        read_cell(ui, id, cell, (index, column), text);
    };
    if widths.term > 0.0 {
        let (cell, term) = (take_left(&mut rest, widths.term), entry.id.term.to_string());
        paint_cell(ui, cell, Align::Min, &term, colors.muted);
        read(cell, &|| term.clone());
    }
    paint_label(ui, rest.with_max_x(rest.right() - 4.0), entry, view.quorum);
    read(rest, &|| entry.label.to_string());
    for holding in &entry.holdings {
        let cell = take_left(&mut copies, widths.replica);
        paint_holding(ui, cell.center(), *holding, colors.term(entry.id.term));
        read(cell, &|| holding.name().to_owned());
    }
    id
}

/// The entry's name, followed by its progress if there is room.
fn paint_label(ui: &Ui, cell: Rect, entry: &EntryRow, quorum: usize) {
    let (ink, label, font) = (UiColors::of(ui).text, &entry.label, FontId::proportional(15.0));
    let mut job = LayoutJob { wrap: TextWrapping::truncate_at_width(cell.width()), ..LayoutJob::default() };
    job.append(&label.action, 0.0, TextFormat::simple(font.clone(), ink));
    job.append(&label.job, 0.0, TextFormat::simple(strong_font(15.0), ink));
    if text_width(ui, &label.to_string(), strong_font(15.0)) <= cell.width() {
        job.append(&label.place, 0.0, TextFormat::simple(font, ink));
    }
    let text = ui.painter().layout_job(job);
    let size = text.size();
    ui.painter().galley((cell.left_center() - vec2(0.0, size.y / 2.0)).round(), text, ink);
    let note = match entry.fate {
        Fate::Committed => return,
        Fate::Superseded => "Superseded".to_owned(),
        Fate::Undecided if entry.copies >= quorum => "Has a quorum".to_owned(),
        Fate::Undecided => format!("{} of {quorum} copies", entry.copies),
    };
    if size.x + text_width(ui, &note, FontId::proportional(14.0)) + 10.0 <= cell.width() {
        paint_note(ui, cell, Align2::RIGHT_CENTER, &note);
    }
}

fn paint_holding(ui: &Ui, at: Pos2, holding: Holding, color: Color32) {
    let (painter, square) = (ui.painter(), Rect::from_center_size(at, Vec2::splat(14.0)));
    match holding {
        Holding::Committed => painter.rect_filled(square, 3.0, color),
        Holding::Stored => painter.rect_stroke(square, 3.0, Stroke::new(2.0, color), StrokeKind::Inside),
        Holding::InMemory => painter.circle_filled(at, 3.0, color),
        Holding::Missing => {
            painter.hline(at.x - 4.0..=at.x + 4.0, at.y, Stroke::new(1.5, UiColors::of(ui).faint))
        }
    };
}

/// Shows as many keys as fit.
fn legend_ui(ui: &Ui, mut row: Rect, color: Color32) {
    for (holding, about) in [
        (
            Some(Holding::Committed),
            "A majority has stored the entry, so it can't be lost. Each term has its own color.",
        ),
        (Some(Holding::Stored), "The entry is on this replica's disk, but it isn't committed."),
        (Some(Holding::InMemory), "This replica hasn't written the entry to its disk yet."),
        (Some(Holding::Missing), "This replica doesn't have the entry."),
        (None, "A follower starts an election if its timer runs out before it hears from the leader."),
    ] {
        let name = holding.map_or("Election timer", Holding::name);
        let width = text_width(ui, name, FontId::proportional(14.0)) + 23.0;
        if width > row.width() {
            return;
        }
        let mut cell = take_left(&mut row, width + 12.0);
        ui.interact(cell, ui.id().with(name), Sense::hover()).tooltip(about);
        let at = take_left(&mut cell, 22.0).center() - vec2(1.0, 0.0);
        match holding {
            Some(holding) => paint_holding(ui, at, holding, color),
            None => paint_timer(ui, at, 7.0, 0.75),
        }
        paint_note(ui, cell, Align2::LEFT_CENTER, name);
    }
}
