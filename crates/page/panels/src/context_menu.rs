//! The context menu for the object under the pointer.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_view::menu::MenuView;

use crate::html::{Menu, MenuId, text};

pub(crate) fn menu_ui(ctx: &Context, view: &MenuView) {
    let mut items = Vec::new();
    for group in &view.groups {
        items.extend((!items.is_empty()).then(|| text("hr", "")));
        items.push(text("h2.small", &group.title));
        items.extend(group.acts.iter().map(|act| {
            text("button", &act.words)
                .sends_all(&[Intent::ShowMenu(None), act.intent.clone()])
                .set_some("aria-keyshortcuts", act.key.as_ref())
        }));
    }
    let title = view.groups.first().map_or("Menu", |group| &group.title);
    let subject =
        view.subject.map(|corners| egui::Rect::from_points(&corners.map(|at| egui::pos2(at.x, at.y))));
    Menu::new(MenuId::Context, title).show_at(ctx, view.at.into(), subject, &Intent::ShowMenu(None), items);
}
