//! The context menu for the object under the pointer.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_view::menu::MenuView;

use crate::html::{popup, show_overlay, text};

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
    let backdrop = text("div.backdrop", "").sends(&Intent::ShowMenu(None));
    let title = view.groups.first().map_or("Menu", |group| &group.title);
    show_overlay(ctx, "context menu", title, false, popup(view.at.into(), backdrop, items));
}
