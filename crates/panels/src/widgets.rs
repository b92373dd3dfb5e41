//! Small widgets shared by several panels.

use egui::style::ScrollStyle;
use egui::{
    Align, Align2, Button, Color32, CornerRadius, FontFamily, FontId, Frame, Id, Layout, Margin, Painter,
    Pos2, Rect, Response, RichText, ScrollArea, Sense, Shape, Stroke, StrokeKind, Ui, Vec2, pos2, vec2,
};
use switchyard_actions::intent::Intent;
use switchyard_actions::keymap;

use crate::access::Accessible;
use crate::fonts::{MEDIUM, STRONG};
use crate::marks::{Icon, mark_ui, paint_icon};
use crate::outbox::Outbox;
use crate::style::{CARD_RADIUS, CONTROL_RADIUS, shadow};
use crate::ui_colours::{GOLD, UiColours};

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
    RichText::new(words).color(UiColours::of(ui).muted)
}

/// Small secondary text.
pub(crate) fn small(ui: &Ui, words: impl Into<String>) -> RichText {
    muted(ui, words).text_style(egui::TextStyle::Small)
}

/// The frame of a card that floats on the scene.
pub(crate) fn card(ui: &Ui) -> Frame {
    let colours = UiColours::of(ui);
    Frame::new()
        .fill(colours.panel)
        .stroke(Stroke::new(1.0, colours.line))
        .corner_radius(CornerRadius::same(CARD_RADIUS))
        .inner_margin(Margin::same(14))
        .shadow(shadow(colours))
}

/// Keeps scroll bars in sight, where nothing else says that there is more.
pub(crate) fn show_scroll_bars(ui: &mut Ui) {
    ui.spacing_mut().scroll = ScrollStyle { foreground_color: true, bar_width: 4.0, ..ScrollStyle::solid() };
}

/// A list that scrolls once it is higher than `height`, whatever room its popup or dialog had before.
pub(crate) fn scroll_area(height: f32) -> ScrollArea {
    ScrollArea::vertical().max_height(height).min_scrolled_height(height)
}

/// A full-width divider.
pub(crate) fn rule(ui: &mut Ui) {
    let (rect, _) = ui.allocate_exact_size(vec2(ui.available_width(), 1.0), Sense::hover());
    ui.painter().hline(rect.x_range(), rect.center().y, Stroke::new(1.0, UiColours::of(ui).line));
}

/// Tooltip text, with the intent's keyboard shortcut if it has one.
pub(crate) fn tooltip(words: &str, intent: &Intent) -> String {
    match keymap::key_for(intent) {
        Some(key) => format!("{words} ({key})"),
        None => words.to_owned(),
    }
}

/// A button that sends an intent and shows its keyboard shortcut, if any.
pub(crate) fn intent_button(ui: &mut Ui, words: &str, intent: Intent, out: &mut Outbox) -> Response {
    button_with_key(ui, Button::new(words), (medium_font(12.0), UiColours::of(ui).muted), intent, out)
        .named(|| words.to_owned())
}

/// The page's primary button.
pub(crate) fn gold_button(ui: &mut Ui, words: &str, intent: Intent, out: &mut Outbox) -> Response {
    let colours = UiColours::of(ui);
    let size = egui::TextStyle::Button.resolve(ui.style()).size;
    let text = strong(words, size + 0.5).color(colours.on_accent);
    let button = Button::new(text).fill(GOLD).stroke(Stroke::NONE);
    button_with_key(ui, button, (strong_font(12.0), colours.on_accent), intent, out)
        .named(|| words.to_owned())
}

fn button_with_key(
    ui: &mut Ui,
    mut button: Button<'_>,
    (key_font, key_color): (FontId, Color32),
    intent: Intent,
    out: &mut Outbox,
) -> Response {
    let key = keymap::key_for(&intent);
    if let Some(key) = key.as_deref().filter(|_| has_keys(ui)) {
        button = button.right_text(RichText::new(key).font(key_font).color(key_color));
    }
    let response = ui.add(button.wrap_mode(egui::TextWrapMode::Extend)).shortcut(&intent);
    if response.clicked() {
        out.push(intent);
    }
    response
}

/// A button that copies `text`, and says so for a moment.
pub(crate) fn copy_button(ui: &mut Ui, id: Id, label: &str, text: &str) -> Response {
    let now = ui.input(|input| input.time);
    let copied = ui.data(|data| data.get_temp(id)).is_some_and(|at: f64| now - at < 1.5);
    let button = ui.button(if copied { "Copied" } else { label });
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

/// A square button with a cross, which does the same as Escape.
pub(crate) fn close_button(ui: &mut Ui, words: &str) -> Response {
    let side = ui.spacing().interact_size.y.max(28.0);
    let (rect, response) = ui.allocate_exact_size(Vec2::splat(side), Sense::click());
    let response = response.on_hover_text(tooltip(words, &Intent::Dismiss)).shortcut(&Intent::Dismiss);
    response.widget_info(|| egui::WidgetInfo::labeled(egui::WidgetType::Button, true, words));
    let visuals = ui.style().interact(&response);
    if response.hovered() || response.has_focus() {
        let stroke = if response.has_focus() { visuals.bg_stroke } else { Stroke::NONE };
        ui.painter().rect(rect, CONTROL_RADIUS, visuals.bg_fill, stroke, StrokeKind::Inside);
    }
    let colours = UiColours::of(ui);
    let colour = if response.hovered() { colours.text } else { colours.muted };
    paint_icon(ui.painter(), Rect::from_center_size(rect.center(), Vec2::splat(14.0)), Icon::Close, colour);
    response
}

/// Puts a close button at the right end of a title's row. Returns whether it was pressed.
pub(crate) fn close_at_right(ui: &mut Ui) -> bool {
    ui.with_layout(Layout::right_to_left(Align::Center), |ui| close_button(ui, "Close").clicked()).inner
}

/// A square in the color of an account or a job.
pub(crate) fn swatch(ui: &mut Ui, color: Color32, side: f32) {
    let (rect, _) = ui.allocate_exact_size(Vec2::splat(side), Sense::hover());
    paint_swatch(ui, rect, 2, color);
}

pub(crate) fn paint_swatch(ui: &Ui, rect: Rect, radius: u8, color: Color32) {
    let edge = Stroke::new(1.0, UiColours::of(ui).swatch_edge);
    ui.painter().rect(rect, radius, color, edge, StrokeKind::Inside);
}

/// Paints a small, muted label, such as those of an axis.
pub(crate) fn paint_label(ui: &Ui, at: Pos2, align: Align2, text: &str) {
    ui.painter().text(at, align, text, medium_font(12.0), UiColours::of(ui).muted);
}

pub(crate) fn paint_card(ui: &Ui, rect: Rect) {
    let colors = UiColours::of(ui);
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
pub(crate) fn chip(ui: &mut Ui, words: &str, colour: Color32, mark: Option<switchyard_actions::mark::Mark>) {
    Frame::new()
        .stroke(Stroke::new(1.0, colour))
        .corner_radius(CornerRadius::same(10))
        .inner_margin(Margin::symmetric(8, 2))
        .show(ui, |ui| {
            ui.spacing_mut().item_spacing.x = 5.0;
            ui.spacing_mut().interact_size.y = 14.0;
            ui.horizontal(|ui| {
                if let Some(mark) = mark {
                    mark_ui(ui, mark);
                }
                ui.label(RichText::new(words).font(medium_font(12.0)).color(UiColours::of(ui).text));
            });
        });
}

/// A toggle switch that uses the given color when on.
pub(crate) fn toggle(ui: &mut Ui, on: bool, words: &str, colour: Color32) -> Response {
    let (rect, response) = ui.allocate_exact_size(vec2(36.0, 20.0), Sense::click());
    response.widget_info(|| egui::WidgetInfo::selected(egui::WidgetType::Checkbox, true, on, words));
    let colours = UiColours::of(ui);
    let how_on = ui.ctx().animate_bool(response.id, on);
    let (fill, edge) = if on { (colour, colour) } else { (colours.panel_alt, colours.line_strong) };
    let stroke = Stroke::new(if response.hovered() || response.has_focus() { 2.0 } else { 1.0 }, edge);
    ui.painter().rect(rect, CornerRadius::same(10), fill, stroke, StrokeKind::Inside);
    let x = egui::lerp(rect.left() + 10.0..=rect.right() - 10.0, how_on);
    let knob = if on { colours.panel } else { colours.muted };
    ui.painter().circle_filled(pos2(x, rect.center().y), 6.5, knob);
    response
}
