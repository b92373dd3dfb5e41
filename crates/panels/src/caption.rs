//! The caption band at the top: a title, a supporting line, and up to three buttons.

use egui::{Rangef, Rect, Ui, vec2};
use switchyard_actions::intent::Intent;
use switchyard_view::captions::{Caption, LabLink};

use crate::header::navigation_rect;
use crate::html::{self, group, text};
use crate::panel_layout::{LayoutKind, PanelLayout};

/// Where the parts of a caption may go.
#[derive(Clone, Copy)]
pub(crate) struct CaptionRoom {
    pub(crate) rect: Rect,
    /// The horizontal range for the title, which may share its row with the header.
    pub(crate) title: Rangef,
    /// The supporting line begins no higher than this, so that it stays clear of the header.
    pub(crate) body_top: f32,
    pub(crate) largest_title: f32,
    pub(crate) button_height: f32,
    /// Whether the text is aligned left with the buttons below it, rather than centered with the buttons beside it.
    pub(crate) is_stacked: bool,
}

pub(crate) fn caption_room(band: Rect, layout: &PanelLayout, has_scene_name: bool) -> CaptionRoom {
    let is_stacked = layout.stacked_actions.is_some() || band.width() < 600.0;
    let (top, largest_title, button_height) = match layout.kind {
        LayoutKind::Desktop => (13.0, 26.0, 30.0),
        LayoutKind::Tablet => (0.0, 26.0, 32.0),
        LayoutKind::Phone => (0.0, 22.0, if band.height() > 130.0 { 44.0 } else { 36.0 }),
        LayoutKind::Compact => (8.0, 20.0, 30.0),
    };
    let rect = Rect::from_min_max(band.min + vec2(16.0, top), band.max - vec2(16.0, 3.0));
    let shared = layout.header.filter(|header| header.bottom() > band.top());
    let navigation = shared.map(|header| navigation_rect(header, layout.kind));
    let left = match layout.kind {
        LayoutKind::Desktop if has_scene_name => 280.0,
        LayoutKind::Desktop => 150.0,
        _ => rect.left(),
    };
    CaptionRoom {
        rect,
        title: Rangef::new(left, navigation.map_or(rect.right(), |navigation| navigation.left() - 8.0)),
        body_top: navigation.map_or(0.0, |navigation| {
            navigation.bottom() + if layout.kind == LayoutKind::Desktop { 7.0 } else { 1.0 }
        }),
        largest_title,
        button_height,
        is_stacked,
    }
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
