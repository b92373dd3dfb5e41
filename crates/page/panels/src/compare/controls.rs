//! The row of choices and buttons above the report.

use egui::{Id, Response, Ui, WidgetInfo, WidgetType};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_view::compare::{CompareView, Menu, Stage};

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::outbox::Outbox;
use crate::painted_menu::{self, menu_choice};
use crate::widgets::{copy_button, intent_button, small};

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
            copy_button(ui, Id::new("command copied"), "Copy command", &finished.command)
                .explained("Copy a command that gives the same results in a shell");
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
    dropdown(ui, &menu.label, |ui| {
        ui.label(small(ui, menu.about));
        let items = menu.items.iter().map(|item| {
            let response = if menu.multiple {
                ui.checkbox(&mut { item.chosen }, &item.words).explained(&item.about)
            } else {
                menu_choice(ui, &item.words, item.chosen)
            };
            let intent = Intent::Compare(item.intent.clone());
            let response = if crate::html::copies(&intent) { response.will_copy() } else { response };
            out.extend(response.clicked().then_some(intent));
            response
        });
        items.collect()
    });
}

/// A button with an arrow, and the menu that it opens.
fn dropdown(ui: &mut Ui, label: &str, items: impl FnOnce(&mut Ui) -> Vec<Response>) {
    let button = Control::new(label, Look::Raised).size(14.0).with_menu().add(ui);
    button.widget_info(|| WidgetInfo::labeled(WidgetType::ComboBox, true, label));
    painted_menu::menu(ui, &button, items);
}
