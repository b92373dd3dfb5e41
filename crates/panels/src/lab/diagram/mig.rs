//! A row of numbered slots for each GPU, with its MIG instances and one that the visitor can drag.

use egui::{Align2, CursorIcon, Id, Key, Rect, Sense, Stroke, StrokeKind, WidgetInfo, vec2};
use switchyard_view::diagram::mig::{Instance, MigView};

use super::pen::{Pen, Style, at_most, label, series};
use crate::access;
use crate::control::{take_bottom, take_left, take_top};
use crate::drawing;
use crate::focus::slider_key;
use crate::ui_colours::ink_on;

pub(super) fn mig_ui(pen: &Pen<'_>, rect: Rect, view: &MigView) {
    let count = view.gpus.len().max(1) as f32;
    let mut rect = at_most(rect, 60.0 + count * if pen.is_wide { 190.0 } else { 150.0 });
    let footer_height = (2.0 * pen.line() + 6.0).min(0.25 * rect.height());
    let footer = take_bottom(&mut rect, footer_height);
    let mut names = take_left(&mut rect, if pen.is_wide { 76.0 } else { 42.0 });
    let (whole, height, unit) = (rect, rect.height() / count, rect.width() / view.slots.max(1) as f32);
    let span = |row: Rect, from: u32, to: u32| {
        Rect::from_x_y_ranges(row.left() + from as f32 * unit..=row.left() + to as f32 * unit, row.y_range())
            .shrink2(vec2(2.0, 0.0))
    };
    // The dragged instance moves in a lane below each GPU's slots.
    let mut lanes = Vec::new();
    for (gpu, instances) in &view.gpus {
        let (mut row, name) = (take_top(&mut rect, height), take_top(&mut names, height));
        let numbers = take_top(&mut row, pen.line().min(0.25 * height));
        lanes.push(take_bottom(&mut row, 0.36 * height).shrink2(vec2(0.0, 0.05 * height)));
        label(
            pen.painter,
            Rect::from_x_y_ranges(name.x_range(), row.y_range()),
            Align2::LEFT_CENTER,
            &[&format!("GPU {gpu}")],
            pen.size + 2.0,
            pen.colors.text,
        );
        for slot in 0..view.slots {
            pen.note(span(numbers, slot, slot + 1), Align2::CENTER_CENTER, &format!("Slot {slot}"));
            if !instances.iter().any(|instance| instance.slots.contains(&slot)) {
                pen.fill(span(row, slot, slot + 1), Style::Dashed(pen.colors.faint));
                pen.note(span(row, slot, slot + 1), Align2::CENTER_CENTER, "Free");
            }
        }
        instances.iter().for_each(|instance| {
            instance_ui(pen, span(row, instance.slots.start, instance.slots.end), instance);
        });
    }
    let Some(profile) = view.drag else {
        return pen.paragraph(
            footer,
            Align2::CENTER_CENTER,
            view.pending.as_deref().unwrap_or_default(),
            pen.colors.bad,
        );
    };
    let (row, start) = position(pen, whole, view);
    let (fits, verdict) = view.verdict(row, start);
    let (color, block) = (
        if fits { pen.colors.ok } else { pen.colors.bad },
        span(lanes[row], start, start + view.drag_width()),
    );
    let covered = block.with_min_y(whole.top() + row as f32 * height + pen.line().min(0.25 * height));
    pen.painter.rect_stroke(covered, 5.0, Stroke::new(2.5, color), StrokeKind::Outside);
    pen.frame(block, color, 0.35);
    let texts = [&*format!("New {profile} instance: drag it"), &format!("{profile}: drag it"), "Drag"];
    label(pen.painter, block, Align2::CENTER_CENTER, &texts, pen.size, pen.colors.text);
    pen.paragraph(footer, Align2::CENTER_CENTER, &verdict, color);
}

fn instance_ui(pen: &Pen<'_>, place: Rect, instance: &Instance) {
    let (name, ink) = match instance.job {
        Some(job) => {
            let color = drawing::color(pen.ui, series(usize::from(instance.slots.len() > 1)));
            pen.fill(place, Style::Solid(color));
            (format!("Job {job}"), ink_on(color))
        }
        None => {
            pen.frame(place, pen.colors.faint, 0.15);
            ("Idle".to_owned(), pen.colors.text)
        }
    };
    let inside = at_most(place, 2.0 * pen.line());
    let (upper, lower) = inside.split_top_bottom_at_fraction(if place.height() >= 30.0 { 0.5 } else { 1.0 });
    pen.text(upper, Align2::CENTER_CENTER, &name, ink);
    label(pen.painter, lower, Align2::CENTER_CENTER, &[&instance.profile], 13.0, ink);
}

/// The row and the first slot of the dragged instance. As a slider, it goes through the positions of one GPU after another.
fn position(pen: &Pen<'_>, room: Rect, view: &MigView) -> (usize, u32) {
    let (ui, id) = (pen.ui, Id::new("dragged instance"));
    let per_gpu = (view.slots + 1 - view.drag_width()) as usize;
    let last = (per_gpu * view.gpus.len()).saturating_sub(1);
    let before = ui.data(|data| data.get_temp::<usize>(id)).unwrap_or(0).min(last);
    let response = ui.interact(room, id, Sense::click_and_drag()).on_hover_and_drag_cursor(CursorIcon::Grab);
    response.widget_info(|| WidgetInfo::slider(true, before as f64, "Position of the new instance"));
    let spoken = || view.verdict(before / per_gpu, (before % per_gpu) as u32).1;
    let set = access::slider(&response, before as f64, 0.0..=last as f64, spoken);
    let under = |at: egui::Pos2| {
        let share = (at - room.min) / room.size();
        let slot = (share.x * view.slots as f32 - view.drag_width() as f32 / 2.0).round() as usize;
        ((share.y * view.gpus.len() as f32) as usize).min(view.gpus.len() - 1) * per_gpu
            + slot.min(per_gpu - 1)
    };
    let now = match slider_key(ui, &response) {
        Some(Key::ArrowLeft) => before.saturating_sub(1),
        Some(Key::ArrowRight) => last.min(before + 1),
        Some(Key::Home) => 0,
        Some(_) => last,
        None => response
            .interact_pointer_pos()
            .map(under)
            .or(set.map(|index| index.round() as usize))
            .unwrap_or(before),
    };
    ui.data_mut(|data| data.insert_temp(id, now));
    (now / per_gpu, (now % per_gpu) as u32)
}
