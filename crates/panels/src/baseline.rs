//! The run on screen next to its baseline, as a table.

use egui::Ui;
use switchyard_actions::baseline::BaselineView;
use switchyard_actions::words::capitalised;

use crate::access::Accessible;
use crate::table::text_row;
use crate::ui_colours::UiColours;
use crate::widgets::muted;

pub(crate) fn table_ui(ui: &mut Ui, view: &BaselineView) {
    let (colors, width) = (UiColours::of(ui), ui.available_width());
    let row = |ui: &mut Ui, [name, shown, other]: [&str; 3], ink| {
        text_row(ui, 0.0, name, &[(shown, 0.22 * width, ink), (other, 0.3 * width, colors.info)])
    };
    ui.scope(|ui| {
        row(ui, ["", "This run", &capitalised(&view.label)], colors.muted)
            .reads(|| format!("Compared with the same jobs {}", view.label));
        for one in view.page_rows() {
            let spoken = || format!("{}: {} in this run, {} {}", one.name, one.shown, one.other, view.label);
            row(ui, [&one.name, &one.shown, &one.other], colors.text).reads(spoken).explained(one.about);
        }
    });
    ui.label(muted(ui, &view.winners));
}
