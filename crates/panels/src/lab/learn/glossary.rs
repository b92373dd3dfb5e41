//! The glossary: each term with its meaning, and a link to the lab that shows it.

use egui::{Align, FontId, Stroke, Ui, vec2};
use switchyard_actions::intent::{Intent, LabIntent};

use super::{LearnView, allocate, line};
use crate::control::{Control, Look, take_left, take_right, take_top, wrapped};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

pub(super) fn glossary_ui(ui: &mut Ui, view: LearnView<'_>, out: &mut Outbox) {
    let (colors, font) = (UiColours::of(ui), FontId::proportional(15.0));
    let width = ui.available_width().min(1_080.0);
    let is_table = width >= 760.0;
    for (term, meaning, name) in &view.glossary.0 {
        let room = vec2(if is_table { width - 360.0 } else { width }, 400.0);
        let height = wrapped(ui, meaning, font.clone(), colors.muted, room, Align::Min).size().y;
        let row = allocate(ui, height + if is_table { 20.0 } else { 54.0 });
        let mut row = row.shrink2(vec2((row.width() - width) / 2.0, 0.0));
        ui.painter().hline(row.x_range(), row.top(), Stroke::new(1.0, colors.line));
        let mut first = if is_table { row } else { take_top(&mut row, 44.0) };
        line(ui, take_left(&mut first, 170.0), term, strong_font(15.0), colors.text);
        let text = if is_table {
            first.with_max_x(first.left() + room.x)
        } else {
            row.with_max_y(row.top() + height + 2.0)
        };
        line(ui, text, meaning, font.clone(), colors.muted);
        let Some(lab) = view.list.find(name) else { continue };
        let link = Control::new(&lab.title, Look::Link).size(14.0);
        let link_width = link.width(ui).min(first.width());
        if link
            .show(ui, ui.id().with(term), take_right(&mut first, link_width).shrink2(vec2(0.0, 2.0)))
            .clicked()
        {
            out.push(Intent::Lab(LabIntent::Open(name.clone())));
        }
    }
}
