//! The caption band at the top: a title, a supporting line, and up to three buttons.

use std::sync::Arc;

use egui::{Align, FontId, Galley, Rangef, Rect, Ui, pos2, vec2};
use switchyard_view::captions::Caption;

use crate::access::Accessible;
use crate::control::{Control, Look, put_text, take_left, wrapped};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::strong_font;

/// Sizes of the title and the supporting line. The first pair that fits is used.
const SIZES: [(f32, f32); 9] = [
    (26.0, 16.0),
    (26.0, 15.0),
    (26.0, 14.0),
    (22.0, 15.0),
    (22.0, 14.0),
    (20.0, 14.0),
    (18.0, 13.0),
    (17.0, 12.0),
    (15.0, 12.0),
];
const GAP: f32 = 8.0;

/// Where the parts of a caption may go.
#[derive(Clone, Copy, Debug)]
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

struct Text {
    title: Arc<Galley>,
    body: Arc<Galley>,
    body_top: f32,
}

pub(crate) fn caption_ui(ui: &mut Ui, caption: &Caption, room: CaptionRoom, out: &mut Outbox) {
    let buttons: Vec<(Control<'_>, f32)> = caption
        .offers
        .iter()
        .map(|offer| {
            Control::new(&offer.label, if offer.is_main { Look::Gold } else { Look::Raised }).size(14.0)
        })
        .map(|control| (control, control.width(ui)))
        .collect();
    let wanted: f32 = buttons.iter().map(|(_, width)| width + GAP).sum();
    let buttons_width = wanted.min(room.rect.width() * if room.is_stacked { 1.0 } else { 0.55 });
    let (beside, below) = match (buttons.is_empty(), room.is_stacked) {
        (true, _) => (0.0, 0.0),
        (false, true) => (0.0, room.button_height + 4.0),
        (false, false) => (buttons_width + GAP, 0.0),
    };
    let Text { title, body, body_top } =
        fit(ui, caption, room, room.rect.width() - beside, room.rect.bottom() - below);
    // In steps, so that the buttons stand still while a number in the text changes.
    let body_width = (body.size().x / 24.0).ceil() * 24.0;
    let centered = |width: f32, range: Rangef| {
        (room.rect.center().x - width / 2.0).min(range.max - width).max(range.min)
    };
    let (title_left, body_left) = if room.is_stacked {
        (room.title.min, room.rect.left())
    } else {
        (centered(title.size().x, room.title), centered(body_width + beside, room.rect.x_range()))
    };
    let row = if room.is_stacked { body.size().y } else { room.button_height.max(body.size().y) };
    let is_cut = title.elided || body.elided;
    if !caption.title.is_empty() {
        put_text(ui, pos2(title_left, room.rect.top()), title).heading();
    }
    let slack = if room.is_stacked { 0.0 } else { (body_width - body.size().x) / 2.0 };
    let at = pos2(
        body_left + slack,
        body_top + ((row - body.size().y) / 2.0).min(room.rect.bottom() - body_top - body.size().y),
    );
    let said = put_text(ui, at, body);
    if is_cut {
        said.on_hover_text(caption.text());
    }
    let corner = if room.is_stacked {
        pos2(room.rect.left(), room.rect.bottom() - room.button_height)
    } else {
        pos2(
            body_left + body_width + GAP,
            (body_top + (row - room.button_height) / 2.0).min(room.rect.bottom() - room.button_height),
        )
    };
    let mut rest = Rect::from_min_size(corner.round(), vec2(buttons_width, room.button_height));
    for ((control, width), offer) in buttons.into_iter().zip(&caption.offers) {
        let mut cell = take_left(&mut rest, ((width + GAP) * buttons_width / wanted).floor());
        cell.max.x -= GAP;
        control.sends(ui, cell, offer.intent.clone(), "", out);
    }
}

/// Lays the text out as large as fits above `bottom`.
fn fit(ui: &Ui, caption: &Caption, room: CaptionRoom, body_width: f32, bottom: f32) -> Text {
    let colors = UiColours::of(ui);
    let align = if room.is_stacked { Align::Min } else { Align::Center };
    // A body without a title moves up into the title's place.
    let has_title = !caption.title.is_empty();
    let lay_out = |(title_size, body_size): (f32, f32)| {
        let title_lines = if room.is_stacked { 2.7 } else { 1.4 };
        let title_room = vec2(room.title.span(), title_size * title_lines);
        let title = wrapped(ui, &caption.title, strong_font(title_size), colors.text, title_room, align);
        let (body_top, width, color) = if has_title {
            ((room.rect.top() + title.size().y + 2.0).max(room.body_top), body_width, colors.muted)
        } else {
            (room.rect.top(), body_width.min(room.title.span()), colors.text)
        };
        let body_room = vec2(width - 24.0 * f32::from(!room.is_stacked), bottom - body_top);
        Text {
            title,
            body: wrapped(ui, &caption.body, FontId::proportional(body_size), color, body_room, align),
            body_top,
        }
    };
    let fits =
        |text: &Text| !text.title.elided && !text.body.elided && text.body_top + text.body.size().y <= bottom;
    let sizes = SIZES.into_iter().filter(|(title, _)| *title <= room.largest_title);
    sizes.map(lay_out).find(fits).unwrap_or_else(|| lay_out(SIZES[SIZES.len() - 1]))
}
