//! The run on screen next to its baseline, as a table.

use egui::{Color32, Response, Ui};
use switchyard_actions::baseline::{BaselineView, Row};
use switchyard_actions::words::capitalised;
use switchyard_view::daemons::DaemonReport;

use crate::access::Accessible;
use crate::table::text_row;
use crate::ui_colors::UiColors;
use crate::widgets::{muted, strong};

pub(crate) fn table_ui(ui: &mut Ui, view: &BaselineView) {
    ui.scope(|ui| {
        heading_ui(ui, &view.label).reads(|| format!("Compared with the same jobs {}", view.label));
        for row in view.page_rows() {
            metric_ui(ui, &row, &view.label);
        }
    });
    ui.label(muted(ui, &view.winners));
}

/// What the daemons have cost and found.
pub(crate) fn daemons_ui(ui: &mut Ui, report: &DaemonReport) {
    let other = report.other.as_deref().unwrap_or_default();
    ui.label(strong("Daemons and silent faults", 15.0)).heading();
    for finding in &report.findings {
        ui.label(finding);
    }
    heading_ui(ui, other);
    report.figures.iter().for_each(|row| metric_ui(ui, row, other));
}

fn heading_ui(ui: &mut Ui, other: &str) -> Response {
    row_ui(ui, ["", "This run", &capitalised(other)], UiColors::of(ui).muted)
}

fn metric_ui(ui: &mut Ui, row: &Row, other: &str) {
    let spoken = || format!("{}: {} in this run, {} {other}", row.name, row.shown, row.other);
    row_ui(ui, [&row.name, &row.shown, &row.other], UiColors::of(ui).text).reads(spoken).explained(row.about);
}

fn row_ui(ui: &mut Ui, [name, shown, other]: [&str; 3], ink: Color32) -> Response {
    let (colors, width) = (UiColors::of(ui), ui.available_width());
    text_row(ui, 0.0, name, &[(shown, 0.22 * width, ink), (other, 0.3 * width, colors.info)])
}
