//! Small widgets shared by several panels.

use egui::style::ScrollStyle;
use egui::{
    Align, Align2, Color32, CornerRadius, FontFamily, FontId, Frame, Id, Margin, Painter, Pos2, Rect,
    Response, RichText, ScrollArea, Sense, Shape, Stroke, StrokeKind, TextEdit, Ui, Vec2, pos2, vec2,
};
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap;

use crate::access::Accessible;
use crate::control::{Control, Look, SMALLEST_TEXT};
use crate::fonts::{MEDIUM, STRONG};
use crate::icons::{Icon, mark_ui};
use crate::outbox::Outbox;
use crate::style::{CARD_RADIUS, CONTROL_RADIUS};
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;

/// The semibold font.
pub(crate) fn strong_font(size: f32) -> FontId {
    FontId::new(size, FontFamily::Name(STRONG.into()))
}

/// The font of labels.
pub(crate) fn medium_font(size: f32) -> FontId {
    FontId::new(size, FontFamily::Name(MEDIUM.into()))
}

/// Semibold text.
pub(crate) fn strong(words: impl Into<String>, size: f32) -> RichText {
    RichText::new(words).font(strong_font(size))
}

/// Secondary text.
pub(crate) fn muted(ui: &Ui, words: impl Into<String>) -> RichText {
    RichText::new(words).color(UiColors::of(ui).muted)
}

/// Small secondary text.
pub(crate) fn small(ui: &Ui, words: impl Into<String>) -> RichText {
    muted(ui, words).text_style(egui::TextStyle::Small)
}

/// Keeps scroll bars in sight, where nothing else says that there is more.
pub(crate) fn show_scroll_bars(ui: &mut Ui) {
    ui.spacing_mut().scroll = ScrollStyle { bar_width: 4.0, ..ScrollStyle::solid() };
    // egui paints the handle with `bg_fill`, and buttons with `weak_bg_fill`.
    let (colors, widgets) = (UiColors::of(ui), &mut ui.visuals_mut().widgets);
    (widgets.inactive.bg_fill, widgets.hovered.bg_fill, widgets.active.bg_fill) =
        (colors.faint, colors.muted, colors.text);
}

/// A list that scrolls once it is higher than `height`, whatever room its popup or dialog had before.
pub(crate) fn scroll_area(height: f32) -> ScrollArea {
    ScrollArea::vertical().max_height(height).min_scrolled_height(height)
}

/// A full-width divider.
pub(crate) fn rule(ui: &mut Ui) {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 1.0), Sense::hover());
    ui.painter().hline(rect.x_range(), rect.center().y, Stroke::new(1.0, UiColors::of(ui).line));
}

/// Tooltip text, with the intent's keyboard shortcut if it has one.
pub(crate) fn tooltip(words: &str, intent: &Intent) -> String {
    match keymap::key_for(intent) {
        Some(key) => format!("{words} ({key})"),
        None => words.to_owned(),
    }
}

/// A button that sends an intent. Its tooltip has the keyboard shortcut, if there is one.
pub(crate) fn intent_button(ui: &mut Ui, words: &str, intent: Intent, out: &mut Outbox) -> Response {
    let mut response = Control::new(words, Look::Raised).size(SMALLEST_TEXT).add(ui).shortcut(&intent);
    if keymap::key_of(&intent).is_some() {
        response = response.tooltip(tooltip(words, &intent));
    }
    if response.clicked() {
        out.push(intent);
    }
    response
}

/// A button that copies `text`, and says so for a moment.
pub(crate) fn copy_button(ui: &mut Ui, id: Id, label: &str, text: &str) -> Response {
    let now = ui.input(|input| input.time);
    let copied = ui.data(|data| data.get_temp(id)).is_some_and(|at: f64| now - at < 1.5);
    let button = Control::new(if copied { "Copied" } else { label }, Look::Raised)
        .size(SMALLEST_TEXT)
        .add(ui)
        .will_copy();
    if button.clicked() {
        ui.copy_text(text.to_owned());
        ui.data_mut(|data| data.insert_temp(id, now));
    }
    button
}

/// Whether to show keyboard shortcuts. They are hidden in the touch layout.
pub(crate) fn has_keys(ui: &Ui) -> bool {
    ui.spacing().interact_size.y < 36.0
}

/// A square button with a cross.
pub(crate) fn close_button_at(ui: &Ui, rect: Rect, name: &str) -> Response {
    let button = Control::icon_only(name, Icon::Close, Look::Quiet).show(ui, ui.unique_id().with(name), rect);
    button.tooltip(tooltip(name, &Intent::Escape)).shortcut(&Intent::Escape)
}

pub(crate) fn paint_swatch(ui: &Ui, rect: Rect, radius: u8, color: Color32) {
    let edge = Stroke::new(1.0, UiColors::of(ui).swatch_edge);
    ui.painter().rect(rect, radius, color, edge, StrokeKind::Inside);
}

/// Paints a small, muted label, such as those of an axis.
pub(crate) fn paint_label(ui: &Ui, at: Pos2, align: Align2, text: &str) {
    ui.painter().text(at, align, text, medium_font(SMALLEST_TEXT), UiColors::of(ui).muted);
}

pub(crate) fn paint_card(ui: &Ui, rect: Rect) {
    let colors = UiColors::of(ui);
    ui.painter().rect(rect, CARD_RADIUS, colors.panel, Stroke::new(1.0, colors.line), StrokeKind::Inside);
}

pub(crate) fn paint_dashed_rect(painter: &Painter, rect: Rect, stroke: Stroke, dash: f32, gap: f32) {
    let corners =
        [rect.left_top(), rect.right_top(), rect.right_bottom(), rect.left_bottom(), rect.left_top()];
    painter.extend(Shape::dashed_line(&corners, stroke, dash, gap));
}

/// Fills `rect` with diagonal lines.
pub(crate) fn paint_hatch(painter: &Painter, rect: Rect, stroke: Stroke) {
    const APART: f32 = 7.0;
    let painter = painter.with_clip_rect(rect);
    for step in 0..=((rect.width() + rect.height()) / APART) as u32 {
        let x = rect.left() + step as f32 * APART;
        painter.line_segment([pos2(x, rect.top()), pos2(x - rect.height(), rect.bottom())], stroke);
    }
}

/// A rounded badge with an optional icon.
pub(crate) fn chip(ui: &mut Ui, words: &str, color: Color32, mark: Option<switchyard_actions::mark::Mark>) {
    Frame::new()
        .stroke(Stroke::new(1.0, color))
        .corner_radius(CornerRadius::same(10))
        .inner_margin(Margin::symmetric(8, 2))
        .show(ui, |ui| {
            ui.spacing_mut().item_spacing.x = 5.0;
            ui.spacing_mut().interact_size.y = 14.0;
            ui.horizontal(|ui| {
                if let Some(mark) = mark {
                    mark_ui(ui, mark);
                }
                ui.label(RichText::new(words).font(medium_font(SMALLEST_TEXT)).color(UiColors::of(ui).text));
            });
        });
}

pub(crate) const SWITCH_SIZE: Vec2 = vec2(34.0, 20.0);

/// A switch without a visible label.
pub(crate) fn toggle(ui: &mut Ui, on: bool, name: &str) -> Response {
    let (rect, response) = ui.allocate_exact_size(SWITCH_SIZE, Sense::click());
    response.widget_info(|| egui::WidgetInfo::selected(egui::WidgetType::Checkbox, true, on, name));
    paint_switch(ui, response.id, rect, on);
    response
}

fn paint_switch(ui: &Ui, id: Id, track: Rect, on: bool) {
    let (colors, radius) = (UiColors::of(ui), track.height() / 2.0);
    let (fill, knob) = if on { (colors.info, colors.panel) } else { (colors.line_strong, colors.muted) };
    ui.painter().rect_filled(track, radius, fill);
    let x = egui::lerp(track.left() + radius..=track.right() - radius, ui.ctx().animate_bool(id, on));
    ui.painter().circle_filled(pos2(x, track.center().y), radius - 2.5, knob);
}

/// The frame around the options of a segmented choice.
fn segments_frame(ui: &Ui) -> Frame {
    let colors = UiColors::of(ui);
    Frame::new().fill(colors.backdrop).stroke((1.0, colors.line_strong)).corner_radius(CONTROL_RADIUS)
}

/// A choice of one option, which wraps if it has to. Returns the option that was pressed.
pub(crate) fn segmented(ui: &mut Ui, labels: &[&str], chosen: Option<usize>) -> Option<usize> {
    let frame = segments_frame(ui).show(ui, |ui| {
        ui.spacing_mut().item_spacing = Vec2::ZERO;
        let mut pressed = None;
        ui.horizontal_wrapped(|ui| {
            for (index, label) in labels.iter().enumerate() {
                let option =
                    Control::new(label, Look::Quiet).size(SMALLEST_TEXT).selected(chosen == Some(index));
                if option.add(ui).clicked() {
                    pressed = Some(index);
                }
            }
        });
        pressed
    });
    frame.inner
}

pub(crate) fn text_field<'a>(text: &'a mut String, hint: &str) -> TextEdit<'a> {
    let field = TextEdit::singleline(text).hint_text(hint.to_owned()).font(FontId::proportional(15.0));
    field.margin(Margin::symmetric(10, 5)).vertical_align(Align::Center).char_limit(2_000)
}

/// A field with a magnifying glass. Its hint is also its name.
pub(crate) fn search_field(ui: &mut Ui, rect: Rect, text: &mut String, hint: &str) -> Response {
    let field = text_field(text, hint).id_salt(hint).margin(Margin { left: 36, ..Margin::symmetric(10, 5) });
    let response = ui.place(rect, field.desired_width(rect.width()).min_size(rect.size()));
    let (lens, stroke) = (rect.left_center() + vec2(19.0, -1.0), Stroke::new(1.5, UiColors::of(ui).muted));
    ui.painter().circle_stroke(lens, 4.5, stroke);
    ui.painter().line_segment([lens + Vec2::splat(3.5), lens + Vec2::splat(7.5)], stroke);
    response.named(|| hint.to_owned())
}
