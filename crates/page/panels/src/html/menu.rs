//! A menu that opens from a button on the page. One is open at a time.

use egui::{Context, Rect};
use switchyard_controls::intent::Intent;

use super::values::value_if;
use super::{Element, group, set_value, show_overlay, text};

/// The name of the value that says which menu is open.
const OPEN_MENU: &str = "open menu";
const GAP: f32 = 4.0;

pub(crate) struct Menu<'a> {
    /// Names the menu for screen readers, and must be unique.
    pub name: &'a str,
    pub width: f32,
    /// Only called while the menu is open.
    pub items: &'a mut dyn FnMut() -> Vec<Element>,
}

impl Menu<'_> {
    /// The width of a list of short labels.
    pub(crate) const NARROW: f32 = 258.0;
    pub(crate) const WIDE: f32 = 304.0;

    /// Makes `button` open the menu, which appears on the side of `anchor` that has more room.
    pub(crate) fn opened_by(self, ctx: &Context, button: Element, anchor: Rect) -> Element {
        self.attach(ctx, button, anchor, "div.popup.scroller")
    }

    /// Like `opened_by`, for a card with fields or a table instead of a list of buttons.
    pub(crate) fn card_opened_by(self, ctx: &Context, button: Element, anchor: Rect) -> Element {
        self.attach(ctx, button, anchor, "div.dialog.anchored")
    }

    fn attach(self, ctx: &Context, button: Element, anchor: Rect, tag: &'static str) -> Element {
        let is_open = is_menu_open(ctx, self.name);
        if is_open {
            let is_above = anchor.center().y > ctx.content_rect().center().y;
            let backdrop = text("div.backdrop", "").closes_menu().set("data-closes", "");
            let menu = group("div.overlay", [backdrop, group(tag, (self.items)())])
                .length("--x", anchor.left())
                .length("--y", if is_above { anchor.top() - GAP } else { anchor.bottom() + GAP })
                .length("--menu-width", self.width)
                .set("data-above", is_above);
            show_overlay(ctx, "button menu", self.name, false, menu);
        }
        let button = button.opens_menu(if is_open { "" } else { self.name });
        button.set("aria-expanded", is_open).set("data-key", self.name)
    }
}

pub(crate) fn is_menu_open(ctx: &Context, name: &str) -> bool {
    value_if(ctx, OPEN_MENU, &|open| open == name).is_some()
}

pub(crate) fn close_menu(ctx: &Context) {
    set_value(ctx, OPEN_MENU.to_owned(), String::new());
}

impl Element {
    pub(crate) fn opens_menu(self, name: &str) -> Self {
        self.sets(OPEN_MENU, name)
    }

    pub(crate) fn closes_menu(self) -> Self {
        self.opens_menu("")
    }
}

pub(crate) fn menu_item(label: &str, intent: &Intent) -> Element {
    text("button", label).sends(intent).closes_menu()
}

/// One of a menu's options.
pub(crate) fn menu_choice(label: &str, is_chosen: bool, intents: &[Intent]) -> Element {
    text("button", label).sends_all(intents).closes_menu().set("aria-pressed", is_chosen)
}
