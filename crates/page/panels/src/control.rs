//! The page's buttons, as HTML or painted within Details, and helpers that lay out text at fixed places.

use std::sync::Arc;

use egui::text::LayoutJob;
use egui::{
    Align, Align2, Color32, Context, FontId, Galley, Id, Layout, Rect, Response, Sense, Stroke, StrokeKind,
    Ui, UiBuilder, Vec2, WidgetInfo, WidgetType, pos2, vec2,
};
use switchyard_controls::intent::Intent;

use crate::access::Accessible;
use crate::html::{Element, group, text};
use crate::icons::{Icon, paint_icon};
use crate::outbox::Outbox;
use crate::style::CONTROL_RADIUS;
use crate::ui_colors::{GOLD, UiColors};
use crate::widgets::{medium_font, strong_font, tooltip};

const ICON: f32 = 14.0;
const ICON_GAP: f32 = 8.0;
const PADDING: f32 = 12.0;
/// No painted text is smaller.
pub(crate) const SMALLEST_TEXT: f32 = 14.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    /// The suggested next step. There is one at a time.
    Gold,
    Raised,
    /// A secondary button: an edge without a fill.
    Outlined,
    /// No frame until it is hovered.
    Plain,
    /// Like `Plain`, in a muted color.
    Quiet,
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
    /// Whether it is the chosen option, if it is one of several.
    is_selected: Option<bool>,
    /// The size of a painted label. The style sheet decides that of an HTML one.
    size: f32,
}

impl<'a> Control<'a> {
    pub(crate) const fn new(name: &'a str, look: Look) -> Self {
        Control { name, label: name, look, icon: None, has_menu: false, is_selected: None, size: 15.0 }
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

    pub(crate) const fn selected(self, is_selected: bool) -> Self {
        Control { is_selected: Some(is_selected), ..self }
    }

    fn font(&self, size: f32) -> FontId {
        if self.look == Look::Gold { strong_font(size) } else { medium_font(size) }
    }

    /// The room that the icon and the menu's arrow take.
    fn decoration(&self) -> f32 {
        let gap = if self.label.is_empty() { 0.0 } else { ICON_GAP };
        self.icon.map_or(0.0, |_| ICON + gap) + if self.has_menu { 18.0 } else { 0.0 }
    }

    /// The width at which its label fits on one line.
    pub(crate) fn width(&self, ui: &Ui) -> f32 {
        (text_width(ui, self.label, self.font(self.size)) + self.decoration() + 2.0 * PADDING).ceil()
    }

    /// The room that `width` leaves to the label.
    fn label_room(&self, width: f32) -> f32 {
        width - self.decoration() - 6.0
    }

    /// Makes the label smaller if it doesn't fit on one line of a button this wide.
    fn shrunk(self, ui: &Ui, width: f32) -> Self {
        let size = [self.size, self.size - 1.0, self.size - 2.0]
            .into_iter()
            .find(|size| text_width(ui, self.label, self.font(*size)) <= self.label_room(width))
            .map_or(SMALLEST_TEXT, |size| size.max(SMALLEST_TEXT));
        self.size(size)
    }

    pub(crate) fn html(self) -> Element {
        // The look is an attribute and not part of the tag, so that a button keeps the focus when it turns gold.
        let class = match self.look {
            Look::Gold => "control gold",
            Look::Raised => "control",
            Look::Outlined => "control outlined",
            Look::Plain | Look::Disabled => "control frameless",
            Look::Quiet => "control quiet",
        };
        group("button", self.icon.map(Icon::html))
            .with((!self.label.is_empty()).then(|| text("span", self.label)))
            .with(self.has_menu.then(|| Icon::Down.html().set("data-arrow", "")))
            .set("class", class)
            .set_some("aria-label", (self.name != self.label).then_some(self.name))
            .set_some("aria-pressed", self.is_selected)
            .set_some("aria-disabled", (self.look == Look::Disabled).then_some(true))
    }

    /// An HTML button that sends `intent`. `about` is its tooltip, and may be empty.
    pub(crate) fn button(self, intent: &Intent, about: &str) -> Element {
        self.html().sends_explained(intent, about)
    }

    /// Adds the control to a flowing layout.
    pub(crate) fn add(self, ui: &mut Ui) -> Response {
        let size = vec2(self.width(ui).min(ui.max_rect().width()), ui.spacing().interact_size.y.max(30.0));
        let (id, rect) = ui.allocate_space(size);
        self.show(ui, id, rect)
    }

    /// A label that is too long for `rect` gets smaller, and then wraps.
    pub(crate) fn show(self, ui: &Ui, id: Id, rect: Rect) -> Response {
        let response = ui.interact(rect, id, Sense::click());
        let is_enabled = self.look != Look::Disabled && ui.is_enabled();
        response.widget_info(|| WidgetInfo {
            selected: self.is_selected,
            ..WidgetInfo::labeled(WidgetType::Button, is_enabled, self.name)
        });
        let is_selected = self.is_selected == Some(true);
        let colors = UiColors::of(ui);
        let ink = match self.look {
            Look::Gold => colors.on_accent,
            Look::Quiet if !response.hovered() && !is_selected => colors.muted,
            Look::Disabled => colors.line_strong,
            _ => colors.text,
        };
        paint_frame(ui, &response, self.look);
        if is_selected && self.look != Look::Gold {
            paint_selection(ui, rect);
        }
        let (room, size) =
            (vec2(self.label_room(rect.width()), rect.height() + 2.0), self.shrunk(ui, rect.width()).size);
        let text = wrapped(ui, self.label, self.font(size), ink, room, Align::Center);
        let mut left = rect.center().x - (text.size().x + self.decoration()) / 2.0;
        if let Some(icon) = self.icon {
            let square = Rect::from_center_size(pos2(left + ICON / 2.0, rect.center().y), Vec2::splat(ICON));
            paint_icon(ui.painter(), square, icon, ink);
            left += ICON + ICON_GAP;
        }
        if self.has_menu {
            let arrow =
                Rect::from_center_size(pos2(left + text.size().x + 12.0, rect.center().y), Vec2::splat(12.0));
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
    let colors = UiColors::of(ui);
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
        Look::Outlined => (colors.text.gamma_multiply(lift), Stroke::new(1.0, colors.line_strong)),
        Look::Disabled => return,
        Look::Plain | Look::Quiet => (colors.text.gamma_multiply(lift), Stroke::NONE),
    };
    ui.painter().rect(response.rect, CONTROL_RADIUS, fill, edge, StrokeKind::Inside);
}

/// The fill and outline of a selected option, row or card. Paint it before the text.
pub(crate) fn paint_selection(ui: &Ui, rect: Rect) {
    let colors = UiColors::of(ui);
    let fill = colors.panel.lerp_to_gamma(colors.raised, 0.7);
    ui.painter().rect(rect, CONTROL_RADIUS, fill, Stroke::new(1.5, colors.text), StrokeKind::Inside);
}

pub(crate) fn text_width(ui: &Ui, text: &str, font: FontId) -> f32 {
    ui.painter().layout_no_wrap(text.to_owned(), font, Color32::PLACEHOLDER).size().x
}

/// The size of text that wraps at `width`.
pub(crate) fn text_size(ctx: &Context, text: &str, font: FontId, width: f32) -> Vec2 {
    ctx.fonts_mut(|fonts| fonts.layout(text.to_owned(), font, Color32::PLACEHOLDER, width.max(1.0))).size()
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
    paint_text(ui, rect, align, text, FontId::proportional(SMALLEST_TEXT), UiColors::of(ui).muted)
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
