//! The lab to start with, and a card for each chapter.

use egui::{FontId, Rect, Sense, Stroke, Ui, Vec2, WidgetInfo, WidgetType, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_actions::mark::Mark;
use switchyard_lessons::lab::{CHAPTERS, LabList, ListEntry};

use super::pictures::paint_picture;
use super::{allocate, line};
use crate::access::Accessible;
use crate::control::{Control, Look, paint_frame, take_bottom, take_left, take_right, take_top, wrapped};
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{has_keys, medium_font, paint_card, strong_font};

const GAP: f32 = 14.0;
const PADDING: f32 = 14.0;
/// The height of a card's title, subtitle and progress bar.
const HEADING: f32 = 76.0;

pub(super) fn course_ui(ui: &mut Ui, list: &LabList, out: &mut Outbox) {
    let course = list.course();
    if course.is_empty() {
        return;
    }
    let next = course.iter().copied().find(|entry| !entry.is_done);
    next_ui(ui, next, course.iter().any(|entry| entry.is_done), out);
    let columns = ((ui.available_width() + GAP) / 205.0).clamp(1.0, CHAPTERS.len() as f32) as usize;
    let width = (ui.available_width() + GAP) / columns as f32 - GAP;
    let (picture, row_height) =
        (if columns == 1 { 56.0 } else { 92.0 }, if has_keys(ui) { 30.0 } else { 44.0 });
    for first in (0..CHAPTERS.len()).step_by(columns) {
        let chapters = first..CHAPTERS.len().min(first + columns);
        let longest = chapters.clone().map(|index| list.chapter(CHAPTERS[index].0).len()).max().unwrap_or(0);
        allocate(ui, GAP);
        let mut row = allocate(ui, picture + HEADING + longest as f32 * row_height + 10.0);
        for index in chapters {
            let mut card = take_left(&mut row, width);
            take_left(&mut row, GAP);
            paint_card(ui, card);
            paint_picture(ui, take_top(&mut card, picture).shrink(1.0), index);
            let labs = list.chapter(CHAPTERS[index].0);
            // A group keeps a screen reader from reading across the cards, line by line.
            let ui = &mut ui.new_child(egui::UiBuilder::new().id_salt(index).max_rect(card));
            crate::access::group(ui, || CHAPTERS[index].0.to_owned());
            heading_ui(ui, take_top(&mut card, HEADING).shrink2(vec2(PADDING, 8.0)), index, &labs);
            for entry in labs {
                lab_ui(
                    ui,
                    take_top(&mut card, row_height).shrink2(vec2(5.0, 0.0)),
                    entry,
                    next == Some(entry),
                    out,
                );
            }
        }
    }
    allocate(ui, 8.0);
}

/// Suggests the first lab that isn't done, and after the last one an incident.
fn next_ui(ui: &mut Ui, next: Option<&ListEntry>, has_started: bool, out: &mut Outbox) {
    let (colors, is_wide) = (UiColours::of(ui), ui.available_width() >= 640.0);
    let card = allocate(ui, if is_wide { 110.0 } else { 168.0 });
    paint_card(ui, card);
    let mut room = card.shrink(PADDING);
    let (eyebrow, title, about, button, intent) = match next {
        Some(lab) => {
            let eyebrow = if has_started { "Up next" } else { "Start here" };
            (eyebrow, &*lab.title, &*lab.about, "Start the lab", LabIntent::Open(lab.name.clone()))
        }
        None => (
            "You've finished every lab",
            "What broke?",
            "Track down a hidden fault using real admin commands.",
            "Start an incident",
            LabIntent::Incident,
        ),
    };
    let place = if is_wide {
        let chapter = CHAPTERS
            .iter()
            .position(|(title, _)| next.is_some_and(|lab| lab.chapter.as_deref() == Some(title)));
        paint_picture(ui, take_left(&mut room, 220.0), chapter.unwrap_or(CHAPTERS.len() - 1));
        take_left(&mut room, 28.0);
        Rect::from_center_size(take_right(&mut room, 160.0).center(), vec2(140.0, 42.0))
    } else {
        take_bottom(&mut room, 44.0)
    };
    line(ui, take_top(&mut room, 20.0), eyebrow, medium_font(14.0), colors.muted);
    line(ui, take_top(&mut room, 32.0), title, strong_font(24.0), colors.text);
    line(ui, room.expand2(vec2(0.0, 2.0)), about, FontId::proportional(15.0), colors.muted);
    Control::new(button, Look::Gold).sends(ui, place, Intent::Lab(intent), "", out);
}

fn heading_ui(ui: &mut Ui, mut room: Rect, index: usize, labs: &[&ListEntry]) {
    let (colors, (title, about)) = (UiColours::of(ui), CHAPTERS[index]);
    let mut first = take_top(&mut room, 28.0);
    let done = labs.iter().filter(|entry| entry.is_done).count();
    let count = take_right(&mut first, 40.0);
    line(ui, first, &format!("{}  {title}", index + 1), strong_font(18.0), colors.text).heading();
    line(ui, count, &format!("{done} of {}", labs.len()), FontId::proportional(13.0), colors.muted);
    line(ui, take_top(&mut room, 18.0), about, FontId::proportional(13.0), colors.muted);
    let mut bar = take_bottom(&mut room, 3.0);
    let width = (bar.width() + 3.0) / labs.len().max(1) as f32;
    for entry in labs {
        let segment = take_left(&mut bar, width);
        ui.painter().rect_filled(
            segment.with_max_x(segment.right() - 3.0),
            1.5,
            if entry.is_done { colors.ok } else { colors.line },
        );
    }
}

fn lab_ui(ui: &Ui, mut row: Rect, entry: &ListEntry, is_next: bool, out: &mut Outbox) {
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    let response = ui.interact(row, ui.id().with(&entry.name), Sense::click());
    let name = format!("{}{}", entry.title, if entry.is_done { " (done)" } else { "" });
    response.widget_info(|| WidgetInfo::labeled(WidgetType::Button, true, &name));
    paint_frame(ui, &response, Look::Plain);
    let center = take_left(&mut row, 32.0).center();
    if entry.is_done {
        paint_mark(painter, Rect::from_center_size(center, Vec2::splat(14.0)), Mark::Check, colors);
    } else if is_next {
        painter.circle_stroke(center, 6.0, Stroke::new(1.5, colors.accent));
        painter.circle_filled(center, 3.0, colors.accent);
    } else {
        painter.circle_stroke(center, 6.0, Stroke::new(1.3, colors.faint));
    }
    let ink = if entry.is_done { colors.muted } else { colors.text };
    let text = wrapped(ui, &entry.title, FontId::proportional(15.0), ink, row.size(), egui::Align::Min);
    painter.galley((row.left_center() - vec2(0.0, text.size().y / 2.0)).round(), text, ink);
    if response.explained(&entry.about).clicked() {
        out.push(Intent::Lab(LabIntent::Open(entry.name.clone())));
    }
}
