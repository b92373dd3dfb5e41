//! The keyboard's focus: one ring for all controls, the keys that they share, and lists that scroll to it.

use egui::{Align, Context, EventFilter, Key, Response, ScrollArea, Stroke, StrokeKind, Ui, vec2};
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap::key_for;

use crate::overflow::note_overflow;
use crate::style::CONTROL_RADIUS;
use crate::ui_colors::UiColors;

/// The focused control, unless it is a text field. Those show a cursor instead, and reading their response
/// during a click would remove their focus.
fn focused_control(ctx: &Context) -> Option<Response> {
    ctx.read_response(ctx.memory(egui::Memory::focused).filter(|_| !ctx.text_edit_focused())?)
}

/// Call after all panels are drawn.
pub(crate) fn paint_focus_ring(ctx: &Context) {
    let Some(control) = focused_control(ctx) else { return };
    if control.interact_rect.is_positive() {
        let stroke = Stroke::new(2.0, UiColors::of_context(ctx).info);
        let ring = control.interact_rect.expand(1.0);
        ctx.layer_painter(control.layer_id).rect_stroke(ring, CONTROL_RADIUS, stroke, StrokeKind::Middle);
    }
}

/// Centers a newly focused row of a virtualized list, so that its neighbors are laid out and Tab can reach them.
pub(crate) fn scroll_to_if_focused(row: Response) -> Response {
    if row.gained_focus() {
        row.scroll_to_me(Some(Align::Center));
    }
    row
}

pub(crate) fn is_pressed(ui: &Ui, key: Key) -> bool {
    ui.input(|input| input.key_pressed(key))
}

pub(crate) fn is_key_pressed_for(ui: &Ui, intent: &Intent) -> bool {
    let typed = key_for(intent).map(|key| egui::Event::Text(key.to_lowercase()));
    typed.is_some_and(|key| ui.input(|input| input.events.contains(&key)))
}

/// Whether Enter was pressed in a text field.
pub(crate) fn is_entered(ui: &Ui, field: &Response) -> bool {
    field.lost_focus() && is_pressed(ui, Key::Enter)
}

/// Keeps the horizontal arrows for a slider that has the focus, and returns which of them, Home or End was pressed.
pub(crate) fn slider_key(ui: &Ui, slider: &Response) -> Option<Key> {
    if !slider.has_focus() {
        return None;
    }
    let filter = EventFilter { horizontal_arrows: true, ..EventFilter::default() };
    ui.memory_mut(|memory| memory.set_focus_lock_filter(slider.id, filter));
    [Key::ArrowLeft, Key::ArrowRight, Key::Home, Key::End].into_iter().find(|key| is_pressed(ui, *key))
}

pub(crate) trait KeyboardScroll {
    /// Like `ScrollArea::show`, but also scrolls with the focus, Page Up and Page Down.
    fn show_with_keys(self, ui: &mut Ui, add: impl FnOnce(&mut Ui));
}

impl KeyboardScroll for ScrollArea {
    fn show_with_keys(self, ui: &mut Ui, add: impl FnOnce(&mut Ui)) {
        let list = self.show(ui, |ui| {
            add(ui);
            if let Some(control) = focused_control(ui.ctx())
                && control.interact_rect != control.rect
                && control.layer_id == ui.layer_id()
                && ui.min_rect().contains(control.rect.center())
            {
                scroll_to_if_focused(control);
            }
            for (key, pages) in [(Key::PageUp, 0.8), (Key::PageDown, -0.8)] {
                if is_pressed(ui, key) && ui.memory(|memory| memory.allows_interaction(ui.layer_id())) {
                    ui.scroll_with_delta(vec2(0.0, pages * ui.clip_rect().height()));
                }
            }
        });
        note_overflow(ui, &list);
    }
}
