//! The page's buttons and text, drawn at fixed places so that nothing moves when words change.

use std::sync::Arc;

use egui::text::LayoutJob;
use egui::{
    Align, Align2, Color32, FontId, Galley, Id, Layout, Popup, PopupCloseBehavior, Rect, Response, Sense,
    Stroke, StrokeKind, Ui, UiBuilder, Vec2, WidgetInfo, WidgetType, pos2, vec2,
};
use switchyard_actions::intent::Intent;
use switchyard_actions::keymap::key_for;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::{Icon, paint_icon};
use crate::outbox::Outbox;
use crate::rows::follow_arrows;
use crate::ui_colours::{GOLD, UiColours};
use crate::widgets::{has_keys, medium_font, muted, scroll_area, strong_font, tooltip};

const RADIUS: f32 = 6.0;
const ICON: f32 = 14.0;
const ICON_GAP: f32 = 8.0;
const PADDING: f32 = 12.0;
/// No text on the page is smaller.
pub(crate) const SMALLEST_TEXT: f32 = 12.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// The suggested next step. There is one at a time.
    Gold,
    Raised,
    /// No frame until it is hovered.
    Plain,
    /// Like `Plain`, in a muted color.
    Quiet,
    /// Like `Plain`, in the color of links.
    Link,
    /// It has no effect right now, but keeps its place and the focus.
    Disabled,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Control<'a> {
    /// The name for screen readers, which is also shown on the button unless `label` says otherwise.
    name: &'a str,
    label: &'a str,
    look: Look,
    icon: Option<Icon>,
    has_menu: bool,
    size: f32,
}

impl<'a> Control<'a> {
    pub(crate) const fn new(name: &'a str, look: Look) -> Self {
        Control { name, label: name, look, icon: None, has_menu: false, size: 15.0 }
    }

    /// A button that shows only an icon.
    pub(crate) const fn icon_only(name: &'a str, icon: Icon, look: Look) -> Self {
        Control { label: "", icon: Some(icon), ..Self::new(name, look) }
    }

    pub(crate) const fn label(self, label: &'a str) -> Self {
        Control { label, ..self }
    }

    pub(crate) const fn icon(self, icon: Option<Icon>) -> Self {
        Control { icon, ..self }
    }

    pub(crate) const fn with_menu(self) -> Self {
        Control { has_menu: true, ..self }
    }

    pub(crate) const fn size(self, size: f32) -> Self {
        Control { size, ..self }
    }

    fn font(&self, size: f32) -> FontId {
        if self.look == Look::Gold { strong_font(size) } else { medium_font(size) }
    }

    /// The room that the icon and the menu's arrow take.
    fn decoration(&self) -> f32 {
        let gap = if self.label.is_empty() { 0.0 } else { ICON_GAP };
        self.icon.map_or(0.0, |_| ICON + gap) + if self.has_menu { 16.0 } else { 0.0 }
    }

    /// The width at which its label fits on one line.
    pub(crate) fn width(&self, ui: &Ui) -> f32 {
        (text_width(ui, self.label, self.font(self.size)) + self.decoration() + 2.0 * PADDING).ceil()
    }

    /// A label that is too long for `rect` gets smaller, and then wraps.
    pub(crate) fn show(self, ui: &Ui, id: Id, rect: Rect) -> Response {
        let response = ui.interact(rect, id, Sense::click());
        response
            .widget_info(|| WidgetInfo::labeled(WidgetType::Button, self.look != Look::Disabled, self.name));
        let colors = UiColours::of(ui);
        let ink = match self.look {
            Look::Gold => colors.on_accent,
            Look::Quiet if !response.hovered() => colors.muted,
            Look::Link => colors.info,
            Look::Disabled => colors.line_strong,
            _ => colors.text,
        };
        paint_frame(ui, &response, self.look);
        let room = rect.size() - vec2(self.decoration() + 8.0, 2.0);
        let sizes =
            [self.size, self.size - 1.0, self.size - 2.0, SMALLEST_TEXT].map(|size| size.max(SMALLEST_TEXT));
        let on_one_line =
            sizes.into_iter().take(3).find(|size| text_width(ui, self.label, self.font(*size)) <= room.x);
        let size = on_one_line.unwrap_or(if room.y >= 36.0 { sizes[2] } else { SMALLEST_TEXT });
        let text = wrapped(ui, self.label, self.font(size), ink, room, Align::Center);
        let mut left = rect.center().x - (text.size().x + self.decoration()) / 2.0;
        if let Some(icon) = self.icon {
            let square = Rect::from_center_size(pos2(left + ICON / 2.0, rect.center().y), Vec2::splat(ICON));
            paint_icon(ui.painter(), square, icon, ink);
            left += ICON + ICON_GAP;
        }
        if self.has_menu {
            let arrow = Rect::from_center_size(
                pos2(left + text.size().x + 11.0, rect.center().y + 1.0),
                Vec2::splat(10.0),
            );
            paint_icon(ui.painter(), arrow, Icon::Down, ink);
        }
        let at = pos2(left + text.size().x / 2.0, rect.center().y - text.size().y / 2.0);
        ui.painter().galley(at.round(), text, ink);
        response
    }

    /// Shows the control, and sends `intent` when it is pressed. `about` is its tooltip, and may be empty.
    pub(crate) fn sends(
        self,
        ui: &Ui,
        rect: Rect,
        intent: Intent,
        about: &str,
        out: &mut Outbox,
    ) -> Response {
        // The id follows the intent and not the words, so that Play keeps the focus when it becomes Pause.
        let response = self.show(ui, ui.id().with(format!("{intent:?}")), rect).shortcut(&intent);
        let response = if about.is_empty() { response } else { response.explained(&tooltip(about, &intent)) };
        if response.clicked() {
            out.push(intent);
        }
        response
    }
}

pub(crate) fn paint_frame(ui: &Ui, response: &Response, look: Look) {
    let colors = UiColours::of(ui);
    let lift = match (response.is_pointer_button_down_on(), response.hovered()) {
        (true, _) => 0.16,
        (false, true) => 0.08,
        (false, false) => 0.0,
    };
    let (fill, edge) = match look {
        Look::Gold => (GOLD.lerp_to_gamma(Color32::WHITE, 2.0 * lift), Stroke::NONE),
        Look::Raised if ui.visuals().dark_mode => {
            (colors.raised.lerp_to_gamma(colors.text, lift), Stroke::new(1.0, colors.line))
        }
        // The light theme's raised color is that of the backdrop.
        Look::Raised => {
            (colors.panel_alt.lerp_to_gamma(colors.text, lift), Stroke::new(1.0, colors.line_strong))
        }
        Look::Disabled => return,
        Look::Plain | Look::Quiet | Look::Link => (colors.text.gamma_multiply(lift), Stroke::NONE),
    };
    ui.painter().rect(response.rect, RADIUS, fill, edge, StrokeKind::Inside);
}

pub(crate) fn text_width(ui: &Ui, text: &str, font: FontId) -> f32 {
    ui.painter().layout_no_wrap(text.to_owned(), font, Color32::PLACEHOLDER).size().x
}

/// Text that wraps at the width of `room`, and ends in an ellipsis if it would be higher.
pub(crate) fn wrapped(
    ui: &Ui,
    text: &str,
    font: FontId,
    color: Color32,
    room: Vec2,
    align: Align,
) -> Arc<Galley> {
    let line = ui.fonts_mut(|fonts| fonts.row_height(&font));
    let mut job = LayoutJob::simple(text.to_owned(), font, color, room.x.max(1.0));
    (job.halign, job.wrap.max_rows) = (align, ((room.y / line) as usize).max(1));
    ui.painter().layout_job(job)
}

/// Paints one line of text in `rect`, cut off with an ellipsis if it is too long. Returns where it is.
pub(crate) fn paint_text(
    ui: &Ui,
    rect: Rect,
    align: Align2,
    text: &str,
    font: FontId,
    color: Color32,
) -> Rect {
    let galley = wrapped(ui, text, font, color, vec2(rect.width(), 0.0), Align::Min);
    let place = align.align_size_within_rect(galley.size(), rect);
    ui.painter().galley(place.min.round(), galley, color);
    place
}

/// Like `paint_text`, for secondary text.
pub(crate) fn paint_note(ui: &Ui, rect: Rect, align: Align2, text: &str) -> Rect {
    paint_text(ui, rect, align, text, FontId::proportional(13.0), UiColours::of(ui).muted)
}

/// A child of `ui` that lays its widgets out in a row within `rect`.
pub(crate) fn row_in(ui: &mut Ui, name: &str, rect: Rect, from: Align) -> Ui {
    let layout = if from == Align::Max {
        Layout::right_to_left(Align::Center)
    } else {
        Layout::left_to_right(Align::Center)
    };
    ui.new_child(UiBuilder::new().id_salt(name).max_rect(rect).layout(layout))
}

/// Cuts `width` off the left of `row`.
pub(crate) fn take_left(row: &mut Rect, width: f32) -> Rect {
    let (cell, rest) = row.split_left_right_at_x(row.left() + width);
    *row = rest;
    cell
}

pub(crate) fn take_right(row: &mut Rect, width: f32) -> Rect {
    let (rest, cell) = row.split_left_right_at_x(row.right() - width);
    *row = rest;
    cell
}

pub(crate) fn take_top(rest: &mut Rect, height: f32) -> Rect {
    let (row, below) = rest.split_top_bottom_at_y(rest.top() + height);
    *rest = below;
    row
}

pub(crate) fn take_bottom(rest: &mut Rect, height: f32) -> Rect {
    let (above, row) = rest.split_top_bottom_at_y(rest.bottom() - height);
    *rest = above;
    row
}

/// A menu that opens from `button`; `add` returns its items.
pub(crate) fn menu(button: &Response, add: impl FnOnce(&mut Ui) -> Vec<Response>) {
    Popup::menu(button).gap(4.0).close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(244.0);
        ui.spacing_mut().item_spacing.y = 1.0;
        ui.spacing_mut().button_padding.x = 8.0;
        let page = ui.ctx().content_rect();
        let height = (page.bottom() - button.rect.bottom()).max(button.rect.top()) - 28.0;
        scroll_area(height).show_with_keys(ui, |ui| {
            let items = add(ui);
            let is_outside = ui.memory(|memory| memory.focused() == Some(button.id));
            if let Some(first) = items.first().filter(|_| is_outside && ui.is_enabled()) {
                first.request_focus();
            }
            follow_arrows(ui, &items);
        });
    });
}

pub(crate) fn menu_item(ui: &mut Ui, label: &str, intent: Intent, out: &mut Outbox) -> Response {
    let key = key_for(&intent).filter(|_| has_keys(ui));
    let button = egui::Button::new(label).right_text(muted(ui, key.as_deref().unwrap_or_default()));
    let response = ui.add(button).named(|| label.to_owned()).shortcut(&intent);
    if response.clicked() {
        out.push(intent);
        ui.close();
    }
    response
}
