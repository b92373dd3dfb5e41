//! The HTML menu. One is open at a time, and `web/shell/text/rooms.mjs` puts it next to its button.

use egui::{Context, Pos2};
use switchyard_controls::intent::Intent;

use super::values::value_if;
use super::{ControlId, Element, MenuId, Modality, group, set_value, show_overlay, text};

pub(super) const BLOCK: &str = "menu";

pub(crate) struct Menu<'a> {
    id: MenuId<'a>,
    /// Its name for screen readers.
    name: &'a str,
    tag: &'static str,
}

impl<'a> Menu<'a> {
    pub(crate) const fn new(id: MenuId<'a>, name: &'a str) -> Self {
        Menu { id, name, tag: "div.popup.scroller" }
    }

    /// A menu with fields, a table or a text instead of a list of buttons.
    pub(crate) const fn card(id: MenuId<'a>, name: &'a str) -> Self {
        Menu { id, name, tag: "div.dialog.anchored" }
    }

    /// Makes `button` open the menu. `items` is only called while that is open.
    pub(crate) fn opened_by(
        self,
        ctx: &Context,
        button: Element,
        items: impl FnOnce() -> Vec<Element>,
    ) -> Element {
        let id = self.id;
        if is_menu_open(ctx, id) {
            self.show(ctx, items());
        }
        button.toggles_menu(ctx, id)
    }

    pub(crate) fn show(self, ctx: &Context, items: Vec<Element>) {
        let menu = self.html(text("div.backdrop", "").closes_menu(), items);
        show_overlay(ctx, BLOCK, self.name, Modality::None, menu);
    }

    /// Shows a menu without a button, whose upper left corner is at `at` if it fits there. It moves aside for its `subject`.
    pub(crate) fn show_at(
        self,
        ctx: &Context,
        at: Pos2,
        subject: Option<egui::Rect>,
        close: &Intent,
        items: Vec<Element>,
    ) {
        let menu = self.html(text("div.backdrop", "").sends(close), items);
        let edges = subject.map(|rect| {
            format!(
                "{:.0} {:.0} {:.0} {:.0} {:.0} {:.0}",
                at.x,
                at.y,
                rect.left(),
                rect.top(),
                rect.right(),
                rect.bottom()
            )
        });
        let menu = menu.set_some("data-subject", edges);
        show_overlay(ctx, BLOCK, self.name, Modality::None, menu.length("--x", at.x).length("--y", at.y));
    }

    fn html(&self, backdrop: Element, items: Vec<Element>) -> Element {
        let menu = group("div.overlay", [backdrop.set("data-closes", ""), group(self.tag, items)]);
        menu.set("data-key", self.id.key()).set("data-menu", self.id.key())
    }
}

/// A menu for a field of a form. Each of its items closes it.
pub(crate) fn dropdown(
    ctx: &Context,
    id: MenuId<'_>,
    name: &str,
    button: Element,
    items: impl FnOnce() -> Vec<Element>,
) -> Element {
    let menu = Menu { id, name, tag: "div.popup.scroller.options-list" };
    menu.opened_by(ctx, Element { tag: "button.menu", ..button }, || {
        items().into_iter().map(Element::closes_menu).collect()
    })
}

pub(crate) fn is_menu_open(ctx: &Context, id: MenuId<'_>) -> bool {
    value_if(ctx, ControlId::OpenMenu, &|open| open == id.key()).is_some()
}

pub(crate) fn close_menu(ctx: &Context) {
    set_value(ctx, ControlId::OpenMenu, "");
}

impl Element {
    pub(crate) fn toggles_menu(self, ctx: &Context, id: MenuId<'_>) -> Self {
        let is_open = is_menu_open(ctx, id);
        if is_open { self.closes_menu() } else { self.opens_menu(id) }
            .set("aria-expanded", is_open)
            .set("data-opens", id.key())
            .set("data-key", id.key())
    }

    pub(crate) fn opens_menu(self, id: MenuId<'_>) -> Self {
        self.sets(ControlId::OpenMenu, id.key())
    }

    pub(crate) fn closes_menu(self) -> Self {
        self.sets(ControlId::OpenMenu, "")
    }
}

pub(crate) fn menu_item(label: &str, intent: &Intent) -> Element {
    text("button", label).sends(intent).closes_menu()
}

/// One of a menu's options.
pub(crate) fn menu_choice(label: &str, is_chosen: bool, intents: &[Intent]) -> Element {
    text("button", label).sends_all(intents).closes_menu().set("aria-pressed", is_chosen)
}
