//! A row of numbered slots for each GPU, with its MIG instances and one that the visitor can drag.

use std::ops::Range;

use egui::{CursorIcon, Id, Key, Sense, Ui, WidgetInfo};
use switchyard_drawing::{Align, Bar, BarStyle, Canvas, Color, Rect};
use switchyard_view::diagram::mig::{Instance, MigView};

use super::series::series;
use crate::access;
use crate::focus::slider_key;

pub(super) fn mig_ui(ui: &Ui, canvas: &mut Canvas, view: &MigView) {
    let (count, size, line) = (view.gpus.len().max(1) as f64, canvas.text_size(), canvas.line_height());
    let (tallest, name_width) = if canvas.is_narrow() { (150.0, 42.0) } else { (190.0, 76.0) };
    let mut rect = canvas.bounds.limit_height(60.0 + count * tallest);
    let footer = rect.take_bottom((2.0 * line + 6.0).min(0.25 * rect.height));
    let names = rect.take_left(name_width);
    let (whole, height, unit) = (rect, rect.height / count, rect.width / f64::from(view.slots.max(1)));
    let span = |row: Rect, slots: Range<u32>| {
        let left = row.left + f64::from(slots.start) * unit;
        Rect { left, width: slots.len() as f64 * unit, ..row }.inset(2.0, 0.0)
    };
    // The dragged instance moves in a lane below each GPU's slots.
    let mut lanes = Vec::new();
    for (gpu, instances) in &view.gpus {
        let mut row = rect.take_top(height);
        let numbers = row.take_top(line.min(0.25 * height));
        lanes.push((row.top, row.take_bottom(0.36 * height).inset(0.0, 0.05 * height)));
        let name = Rect { top: row.top, height: row.height, ..names };
        canvas.fit_text(name, Align::Left, &[&format!("GPU {gpu}")], size + 2.0, Color::Ink);
        for slot in 0..view.slots {
            canvas.note(span(numbers, slot..slot + 1), Align::Center, &format!("Slot {slot}"));
            if !instances.iter().any(|instance| instance.slots.contains(&slot)) {
                let free = span(row, slot..slot + 1);
                Bar::new(free, Color::Faint, BarStyle::Planned).draw(canvas, "free");
                canvas.note(free, Align::Center, "Free");
            }
        }
        for instance in instances {
            draw_instance(canvas, span(row, instance.slots.clone()), instance);
        }
    }
    let Some(profile) = view.drag else {
        let pending = view.pending.as_deref().unwrap_or_default();
        return canvas.paragraph(footer, Align::Center, pending, size, Color::Failed);
    };
    let (row, start) = position(ui, whole.into(), view);
    let ((fits, verdict), (top, lane)) = (view.verdict(row, start), lanes[row]);
    let color = if fits { Color::Good } else { Color::Failed };
    let block = span(lane, start..start + view.drag_width());
    let covered = Rect::between(block.left, top, block.right(), block.bottom());
    canvas.rect("covered", covered.inset(-1.25, -1.25), 6.0).stroke(color, 2.5, 1.0);
    canvas.card("dragged", block, color, 0.35);
    let texts = [&*format!("New {profile} instance: drag it"), &format!("{profile}: drag it"), "Drag"];
    canvas.fit_text(block, Align::Center, &texts, size, Color::Ink);
    canvas.paragraph(footer, Align::Center, &verdict, size, color);
}

fn draw_instance(canvas: &mut Canvas, place: Rect, instance: &Instance) {
    let (name, ink) = match instance.job {
        Some(job) => {
            let bar = Bar::new(place, series(usize::from(instance.slots.len() > 1)), BarStyle::Solid);
            bar.draw(canvas, "instance");
            (format!("Job {job}"), bar.ink())
        }
        None => {
            canvas.card("instance", place, Color::Faint, 0.15);
            ("Idle".to_owned(), Color::Ink)
        }
    };
    // With room for only one line, an idle instance's type says more than "Idle".
    if place.height < 30.0 && instance.job.is_none() {
        let slices = instance.profile.split('.').next().unwrap_or_default();
        canvas.fit_text(place, Align::Center, &[&instance.profile, slices], 14.0, ink);
        return;
    }
    let mut upper = place.limit_height(2.0 * canvas.line_height());
    let lower = upper.take_bottom(if place.height >= 30.0 { upper.height / 2.0 } else { 0.0 });
    canvas.text(upper, Align::Center, &name, ink);
    canvas.fit_text(lower, Align::Center, &[&instance.profile], 13.0, ink);
}

/// The row and the first slot of the dragged instance. As a slider, it goes through the positions of one GPU after another.
fn position(ui: &Ui, room: egui::Rect, view: &MigView) -> (usize, u32) {
    let id = Id::new("dragged instance");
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
