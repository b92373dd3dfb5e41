//! The menu that is painted within Details. It stays inside that panel, because HTML would show through it anywhere else.

use egui::{Popup, PopupCloseBehavior, RectAlign, Response, Ui};
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap::key_for;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::rows::follow_arrows;
use crate::ui_colors::UiColors;
use crate::widgets::{has_keys, medium_font, muted, scroll_area};

const WIDTH: f32 = 260.0;
/// What the menu's frame and its distance from the button take.
const MARGIN: f32 = 24.0;

/// A menu that opens from `button`, which is in `panel`. `add` returns the items that the arrow keys move through.
pub(crate) fn menu(panel: &Ui, button: &Response, add: impl FnOnce(&mut Ui) -> Vec<Response>) {
    let room = panel.clip_rect();
    let (above, below) = (button.rect.top() - room.top(), room.bottom() - button.rect.bottom());
    let sides = if above > below {
        [RectAlign::TOP_START, RectAlign::TOP_END, RectAlign::TOP]
    } else {
        [RectAlign::BOTTOM_START, RectAlign::BOTTOM_END, RectAlign::BOTTOM]
    };
    let popup = Popup::menu(button).gap(4.0).align(sides[0]).align_alternatives(&sides);
    popup.close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_width(WIDTH.min(room.width() - MARGIN));
        ui.spacing_mut().interact_size.y = ui.spacing().interact_size.y.max(32.0);
        ui.style_mut().text_styles.insert(egui::TextStyle::Button, medium_font(15.0));
        ui.spacing_mut().item_spacing.y = 1.0;
        ui.spacing_mut().button_padding.x = 10.0;
        scroll_area(above.max(below) - MARGIN).show_with_keys(ui, |ui| {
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

/// One of a menu's options. Choosing it closes the menu.
pub(crate) fn menu_choice(ui: &mut Ui, label: &str, is_chosen: bool) -> Response {
    let button = egui::Button::selectable(is_chosen, label);
    let response = ui.add(if is_chosen { button.stroke((1.5, UiColors::of(ui).text)) } else { button });
    if response.clicked() {
        ui.close();
    }
    response
}
