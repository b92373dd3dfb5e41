//! The field in which the price of a GPU-hour is changed.

use egui::{Id, Ui};
use switchyard_controls::intent::Intent;
use switchyard_model::Price;

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::ui_colors::UiColors;
use crate::widgets::{muted, text_field};

/// `Price $ [2.50] per GPU-hour`. A valid price applies as it is typed, and an empty field removes the price.
pub(crate) fn price_ui(ui: &mut Ui, price: Option<Price>, out: &mut Outbox) {
    let id = Id::new("price");
    let draft =
        ui.data(|data| data.get_temp::<String>(id)).filter(|_| ui.memory(|memory| memory.has_focus(id)));
    let mut text = draft.unwrap_or_else(|| price.map(|price| price.to_string()).unwrap_or_default());
    let parse = |text: &str| if text.trim().is_empty() { Ok(None) } else { text.parse::<Price>().map(Some) };
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 4.0;
        ui.label(muted(ui, "Price: $"));
        let field = text_field(&mut text, "").id(id).char_limit(12);
        let field = ui
            .add_sized([68.0, ui.spacing().interact_size.y], field)
            .named(|| "Price in dollars per GPU-hour".into());
        match parse(&text) {
            Ok(typed) => {
                ui.label(muted(ui, "per GPU-hour"));
                if field.changed() && typed != price {
                    out.push(Intent::SetPrice(typed));
                }
            }
            Err(_) => drop(ui.colored_label(UiColors::of(ui).bad, "Enter 0.001 to 10,000.")),
        }
    });
    ui.data_mut(|data| data.insert_temp(id, text));
}
