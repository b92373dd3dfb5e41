//! What the colors of jobs stand for, and the menu items that change it.

use egui::{Button, Label, Response, Ui};
use switchyard_actions::intent::{Colouring, Intent};
use switchyard_view::legend::LegendView;

use crate::html::{Element, group, text};
use crate::marks::{mark_icon, mark_ui};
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

/// The choice of job colors and its legend as HTML, for the header's menu.
pub(crate) fn color_choice(view: &LegendView, colors: &UiColours) -> Element {
    let buttons = Colouring::ALL.map(|by| {
        let button = text("button", format!("Color by {}", by.name()));
        button.sends(&Intent::ColourBy(by)).set("aria-pressed", by == view.by)
    });

    let marks =
        group("ul.legend", view.marks.iter().map(|(mark, name)| entry(mark_icon(*mark, colors), name)));
    group("div", buttons).with([text("hr", ""), swatches(view, colors), marks])
}

/// Each color with its name.
pub(crate) fn swatches(view: &LegendView, colors: &UiColours) -> Element {
    let swatches = view.colours.iter().map(|(color, name)| {
        entry(text("span.swatch", "").set("--color", colors.job(view.by.palette(), *color).to_hex()), name)
    });
    group("ul.legend.pairs", swatches)
        .with((view.more > 0).then(|| text("li.muted", format!("and {} more", view.more))))
}

pub(crate) fn entry(symbol: Element, meaning: &str) -> Element {
    group("li", [symbol, text("span.muted", meaning)])
}
