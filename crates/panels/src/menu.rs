//! The menu at the pointer: what can be done to the thing below it.

use egui::{
    Align, Area, Button, Context, Frame, Id, Key, Layout, Margin, Order, Response, RichText, ScrollArea, Ui,
    pos2, vec2,
};
use switchyard_actions::intent::Intent;
use switchyard_view::inspector::Act;
use switchyard_view::menu::MenuView;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::rows::follow_arrows;
use crate::widgets::{card, has_keys, medium_font, muted, rule, small};

const WIDTH: f32 = 216.0;

/// Draws the menu; a press elsewhere or Escape puts it away.
pub(crate) fn menu_ui(ctx: &Context, view: &MenuView, out: &mut Outbox) {
    let page = ctx.content_rect().shrink(8.0);
    let at = pos2(view.at.0, view.at.1);
    // A menu for another place is another menu: it must not keep the size of the last one.
    let area = Area::new(Id::new("menu").with((at.x.to_bits(), at.y.to_bits())));
    let shown = area
        .order(Order::Foreground)
        .default_size(vec2(WIDTH, page.height()))
        .fixed_pos(at)
        .constrain_to(page)
        .fade_in(false)
        .show(ctx, |ui| {
            Frame { inner_margin: Margin::same(6), ..card(ui) }.show(ui, |ui| {
                ui.set_width(WIDTH);
                ui.spacing_mut().item_spacing.y = 1.0;
                ScrollArea::vertical()
                    .max_height(page.height() - 12.0)
                    .show_with_keys(ui, |ui| groups_ui(ui, view, out));
            });
        });
    let elsewhere = ctx.input(|input| {
        let pressed = input.pointer.any_pressed().then(|| input.pointer.interact_pos()).flatten();
        pressed.is_some_and(|at| !shown.response.rect.contains(at)) || input.key_pressed(Key::Escape)
    });
    if elsewhere {
        out.push(Intent::ShowMenu(None));
    }
}

fn groups_ui(ui: &mut Ui, view: &MenuView, out: &mut Outbox) {
    let mut rows = Vec::new();
    for (place, group) in view.groups.iter().enumerate() {
        if place > 0 {
            ui.add_space(5.0);
            rule(ui);
        }
        Frame::new().inner_margin(Margin { left: 10, top: 6, bottom: 3, right: 6 }).show(ui, |ui| {
            ui.label(small(ui, &group.title)).heading();
        });
        for act in &group.acts {
            let row = row_ui(ui, act);
            if row.clicked() {
                out.push(Intent::ShowMenu(None));
                out.push(act.intent.clone());
            }
            rows.push(row);
        }
    }
    // From the first row on, the arrows are the menu's: egui would go on from it by itself.
    let nobody = ui.memory(|memory| memory.focused().is_none());
    if let Some(first) = rows.first().filter(|_| nobody && has_keys(ui)) {
        first.request_focus();
    }
    follow_arrows(ui, &rows);
}

/// One intervention over the whole width.
fn row_ui(ui: &mut Ui, act: &Act) -> Response {
    ui.with_layout(Layout::top_down_justified(Align::LEFT), |ui| {
        let mut button =
            Button::new(RichText::new(&act.words).font(medium_font(13.0))).frame_when_inactive(false);
        if let Some(key) = act.key.as_ref().filter(|_| has_keys(ui)) {
            button = button.right_text(muted(ui, key));
        }
        ui.add(button).shortcut(act.key.as_deref())
    })
    .inner
}
