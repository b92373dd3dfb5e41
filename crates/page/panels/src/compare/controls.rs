//! The row of choices and buttons above the results.

use egui::{Id, Popup, PopupCloseBehavior, Ui, WidgetInfo, WidgetType};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_view::compare::{CompareView, Menu, Stage};

use crate::access::Accessible;
use crate::control::{Control, Look, menu_choice};
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::widgets::{intent_button, scroll_area, small};

pub(super) fn controls_ui(ui: &mut Ui, view: &CompareView, out: &mut Outbox) {
    ui.horizontal_wrapped(|ui| {
        ui.spacing_mut().item_spacing.x = 6.0;
        for menu in &view.menus {
            menu_ui(ui, menu, out);
        }
        if let Some(Stage::Running { .. }) = view.stage {
            intent_button(ui, "Cancel", Intent::Compare(CompareIntent::Cancel), out);
            return;
        }
        if view.can_run {
            intent_button(ui, "Run comparison", Intent::Compare(CompareIntent::Run), out);
        }
        if let Some(Stage::Done(finished)) = &view.stage {
            menu_ui(ui, &finished.save, out);
        }
        if let Some(watch) = &view.watch
            && Control::new("Watch side by side", Look::Raised).size(14.0).add(ui).clicked()
        {
            out.push(Intent::CloseDetails);
            out.push(watch.clone());
        }
    });
}

fn menu_ui(ui: &mut Ui, menu: &Menu, out: &mut Outbox) {
    dropdown(ui, menu.name, &menu.label, &mut |ui| {
        ui.label(small(ui, menu.about));
        for item in &menu.items {
            let clicked = if menu.multiple {
                ui.checkbox(&mut { item.chosen }, &item.words).explained(&item.about).clicked()
            } else {
                choice(ui, item.chosen, &item.words)
            };
            if clicked {
                out.push(Intent::Compare(item.intent.clone()));
            }
        }
    });
}

/// A menu item that closes its menu. Returns whether it was clicked.
pub(crate) fn choice(ui: &mut Ui, chosen: bool, words: &str) -> bool {
    menu_choice(ui, words, chosen).clicked()
}

/// A button with an arrow, and the menu that it opens.
pub(crate) fn dropdown(ui: &mut Ui, id: &str, label: &str, items: &mut dyn FnMut(&mut Ui)) {
    let button = Control::new(label, Look::Raised).size(14.0).with_menu().add(ui);
    button.widget_info(|| WidgetInfo::labeled(WidgetType::ComboBox, true, label));
    let height = ui.ctx().content_rect().height() * 0.45;
    let popup = Popup::menu(&button).id(Id::new(("compare", id))).gap(4.0);
    popup.close_behavior(PopupCloseBehavior::CloseOnClickOutside).show(|ui| {
        ui.set_max_width(300.0);
        scroll_area(height).show_with_keys(ui, items);
    });
}
