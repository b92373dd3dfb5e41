//! A row of large log entries for each replica, colored by term.

use egui::{Align2, Rect, Stroke, StrokeKind, Ui, Vec2, vec2};
use switchyard_view::diagram::log::{ENTRIES, LogEntry, LogView};
use switchyard_view::raft::Safety;

use super::label;
use crate::control::{take_left, take_top};
use crate::marks::paint_mark;
use crate::ui_colours::UiColours;
use crate::widgets::paint_dashed_rect;

pub(super) fn log_ui(ui: &Ui, rect: Rect, view: &LogView) {
    let (painter, colors, is_wide) = (ui.painter(), UiColours::of(ui), rect.width() >= 600.0);
    let mut rect = Rect::from_center_size(rect.center(), rect.size().min(vec2(900.0, 500.0)));
    let names = if is_wide { 150.0 } else { 72.0 };
    let width = (rect.width() - names) / ENTRIES as f32;
    let mut header = take_top(&mut rect, if is_wide { 26.0 } else { 16.0 });
    take_left(&mut header, names);
    for index in (view.first..).take(ENTRIES) {
        label(
            painter,
            take_left(&mut header, width),
            Align2::CENTER_CENTER,
            &[&format!("Index {index}")],
            13.0,
            colors.muted,
        );
    }
    let height = rect.height() / view.rows.len().max(1) as f32;
    for replica in &view.rows {
        let mut row = take_top(&mut rect, height).shrink2(vec2(0.0, (height * 0.07).min(6.0)));
        let mut name = take_left(&mut row, names);
        let letter = take_left(&mut name, if is_wide { 34.0 } else { 16.0 });
        label(
            painter,
            letter,
            Align2::LEFT_CENTER,
            &[&replica.letter.to_string()],
            if is_wide { 30.0 } else { 16.0 },
            colors.text,
        );
        if let Some(mark) = replica.mark.filter(|_| is_wide) {
            paint_mark(
                painter,
                Rect::from_center_size(take_left(&mut name, 24.0).center(), Vec2::splat(16.0)),
                mark,
                colors,
            );
        }
        let tone = replica.mark.map_or(colors.muted, |mark| crate::marks::mark_colour(mark, colors));
        let tone = if tone == colors.accent { colors.leader_text } else { tone };
        label(painter, name, Align2::LEFT_CENTER, &[replica.role], if is_wide { 16.0 } else { 12.0 }, tone);
        for entry in &replica.entries {
            let cell = take_left(&mut row, width).shrink2(vec2(if is_wide { 5.0 } else { 2.0 }, 0.0));
            match entry {
                Some(entry) => entry_ui(ui, cell, entry, is_wide),
                None => _ = painter.rect_stroke(cell, 5.0, Stroke::new(1.0, colors.line), StrokeKind::Inside),
            }
        }
    }
}

pub(super) fn entry_ui(ui: &Ui, cell: Rect, entry: &LogEntry, is_wide: bool) {
    let (painter, colors) = (ui.painter(), UiColours::of(ui));
    let (color, is_written) = (colors.term(entry.term), entry.safety != Safety::Volatile);
    // The job stands out from the entries around it, which are only tinted.
    let (fill, ink) = match entry.is_job && is_written {
        true => (color, colors.on_term),
        false => (colors.backdrop.lerp_to_gamma(color, if is_written { 0.3 } else { 0.1 }), colors.text),
    };
    painter.rect_filled(cell, 5.0, fill);
    if is_written {
        painter.rect_stroke(cell, 5.0, Stroke::new(1.5, color), StrokeKind::Inside);
    } else {
        paint_dashed_rect(painter, cell.shrink(1.0), Stroke::new(1.5, color), 4.0, 3.0);
    }
    let (term, room) = (format!("term {}", entry.term), cell.shrink2(vec2(2.0, 0.0)));
    if room.height() < 29.0 {
        let texts = [&*format!("{}, {term}", entry.label), if entry.is_job { entry.label } else { &term }];
        label(painter, room, Align2::CENTER_CENTER, &texts, 12.0, ink);
        return;
    }
    let short = entry.label.split(' ').next().unwrap_or_default();
    let is_large = is_wide && room.height() >= 50.0;
    let has_third_line = !is_wide && room.height() >= 46.0;
    let (upper, mut lower) =
        room.split_top_bottom_at_y(room.center().y + if has_third_line { -7.0 } else { 0.0 });
    label(
        painter,
        upper,
        Align2::CENTER_BOTTOM,
        &[entry.label, short],
        if is_large { 20.0 } else { 13.0 },
        ink,
    );
    if has_third_line {
        label(painter, take_top(&mut lower, 14.0), Align2::CENTER_TOP, &[&term], 12.0, ink);
        label(painter, lower, Align2::CENTER_TOP, &[entry.safety_name()], 12.0, ink);
    } else {
        let texts = [&*format!("{term}, {}", entry.safety_name()), &term];
        label(painter, lower, Align2::CENTER_TOP, &texts, if is_large { 15.0 } else { 12.0 }, ink);
    }
}
