//! The caption band at the top: a title, a supporting line, and up to three buttons.

use egui::{Rangef, Rect, Ui};
use switchyard_actions::intent::Intent;
use switchyard_view::captions::{Caption, LabLink};

use crate::html::{self, group, text};

/// Where the parts of a caption may go.
#[derive(Clone, Copy)]
pub(crate) struct CaptionRoom {
    pub(crate) rect: Rect,
    /// The title stays within this, because the header may share its row.
    pub(crate) title: Rangef,
    /// The supporting line begins no higher than this, for the same reason.
    pub(crate) body_top: f32,
    pub(crate) largest_title: f32,
    pub(crate) button_height: f32,
    /// Whether the text is aligned left with the buttons below it, rather than centered with the buttons beside it.
    pub(crate) is_stacked: bool,
}

pub(crate) fn caption_ui(ui: &Ui, caption: &Caption, lab: Option<LabLink>, room: CaptionRoom) {
    let buttons = caption.offers.iter().map(|offer| {
        let button = text(if offer.is_main { "button.gold" } else { "button" }, &offer.label);
        // The key keeps a button that is pressed or focused from turning into another one.
        let button = button.sends(&offer.intent).set("data-key", &offer.label);
        if offer.intent == Intent::Undo { button.repeats() } else { button }
    });
    let offers = group("div.offers", buttons).with(lab.map(|lab| {
        text("a", "Try the lab").set("title", format!("{}: {}", lab.title, lab.question)).lab_link(lab.name)
    }));
    let heading = text("h2", &caption.title).set_some("data-goal-met", caption.goal_met);
    let title = group("div.title", (!caption.title.is_empty()).then_some(heading));
    let body = group("div.body", [text("p", &caption.body), offers]);
    let mut content =
        group(if room.is_stacked { "div.caption.stacked" } else { "div.caption" }, [title, body]);
    for (name, length) in [
        ("--left", room.title.min - room.rect.left()),
        ("--right", room.rect.right() - room.title.max),
        ("--title-height", room.body_top - room.rect.top()),
        ("--title-size", room.largest_title),
        ("--button-height", room.button_height),
    ] {
        content = content.set(name, format!("{}px", length.max(0.0)));
    }
    html::show(ui, "caption", room.rect, content);
}
