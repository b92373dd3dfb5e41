//! What the colors of jobs stand for, and the menu items that change it.

use egui::{Button, Label, Response, Ui};
use switchyard_actions::intent::{Colouring, Intent};
use switchyard_view::legend::LegendView;

use crate::marks::mark_ui;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{muted, swatch};

/// An item for each way to color jobs, and below them the legend of the current one.
pub(crate) fn color_items(ui: &mut Ui, view: &LegendView, out: &mut Outbox) -> Vec<Response> {
    let item = |by: Colouring| {
        let item = ui.add(Button::selectable(by == view.by, format!("Color by {}", by.name())));
        if item.clicked() {
            out.push(Intent::ColourBy(by));
        }
        item
    };
    let items = Colouring::ALL.map(item).into();
    ui.separator();
    ui.spacing_mut().interact_size.y = 20.0;
    ui.columns(2, |columns| {
        for (place, (color, name)) in view.colours.iter().enumerate() {
            columns[place % 2].horizontal(|ui| {
                swatch(ui, UiColours::of(ui).job(view.by.palette(), *color), 10.0);
                ui.add(Label::new(muted(ui, &**name)).truncate());
            });
        }
    });
    if view.more > 0 {
        ui.label(muted(ui, format!("and {} more", view.more)));
    }
    for (mark, name) in &view.marks {
        ui.horizontal(|ui| {
            mark_ui(ui, *mark);
            ui.label(muted(ui, *name));
        });
    }
    items
}
