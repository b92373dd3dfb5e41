//! The dialog that lists the keyboard shortcuts and the legend.

use egui::{Grid, Label, Modal, RichText, Ui};
use switchyard_actions::intent::Intent;
use switchyard_actions::keymap;
use switchyard_view::legend;

use crate::access::Accessible;
use crate::focus::KeyboardScroll;
use crate::marks::mark_ui;
use crate::message_shape::message_shape_ui;
use crate::outbox::Outbox;
use crate::widgets::{card, close_at_right, medium_font, muted, scroll_area, strong};

/// The page of keys and marks.
pub(crate) fn help_ui(ui: &Ui, out: &mut Outbox) {
    let modal = Modal::new(egui::Id::new("help")).frame(card(ui)).show(ui.ctx(), |ui| {
        let room = ui.ctx().content_rect().size();
        ui.set_width((room.x - 60.0).min(740.0));
        ui.horizontal(|ui| {
            ui.label(strong("Shortcuts and legend", 16.0)).heading();
            if close_at_right(ui) {
                out.push(Intent::ToggleHelp);
            }
        });
        scroll_area(room.y - 130.0).show_with_keys(ui, |ui| {
            let columns = if ui.available_width() < 520.0 { 1 } else { 2 };
            ui.columns(columns, |columns| {
                if let Some(ui) = columns.first_mut() {
                    keys(ui, "keys", keymap::ROWS.iter().map(|row| (row.key.label(), row.words)));
                }
                if let Some(ui) = columns.last_mut() {
                    rest(ui);
                }
            });
        });
    });
    if modal.should_close() {
        out.push(Intent::ToggleHelp);
    }
}

fn keys<'a>(ui: &mut Ui, id: &str, rows: impl Iterator<Item = (impl Into<String>, &'a str)>) {
    ui.spacing_mut().interact_size.y = 18.0;
    Grid::new(id).num_columns(2).spacing([14.0, 3.0]).min_row_height(18.0).show(ui, |ui| {
        for (key, words) in rows {
            ui.label(RichText::new(key).font(medium_font(13.0)));
            ui.add(Label::new(muted(ui, words)).wrap());
            ui.end_row();
        }
    });
}

fn rest(ui: &mut Ui) {
    keys(ui, "camera", keymap::CAMERA.into_iter().chain(keymap::PANELS));
    ui.add_space(10.0);
    for (mark, words) in legend::MARKS {
        ui.horizontal(|ui| {
            ui.set_min_height(18.0);
            mark_ui(ui, mark);
            ui.add(Label::new(muted(ui, words)).wrap());
        });
    }
    ui.add_space(10.0);
    ui.label(RichText::new("Messages (visible when paused or at low speed)").font(medium_font(13.0)))
        .heading();
    for (kind, words) in legend::MESSAGES {
        ui.horizontal(|ui| {
            ui.set_min_height(18.0);
            message_shape_ui(ui, kind);
            ui.add(Label::new(muted(ui, words)).wrap());
        });
    }
    ui.add_space(10.0);
    ui.label(muted(
        ui,
        "Drop a file anywhere on the page to run it: a scenario, a lab, or a trace (SWF, sacct, CSV or JSON). Gzipped files work too.",
    ));
}
