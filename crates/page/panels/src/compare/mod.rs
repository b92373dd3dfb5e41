//! The full comparison: choices on top, then one sentence, a table, the curves and the command line.

pub(crate) mod controls;
mod plot;
mod table;
#[cfg(test)]
pub(crate) mod tests;

use controls::{controls_ui, dropdown};
use egui::{Color32, Id, Label, ProgressBar, RichText, ScrollArea, Ui};
use plot::{plot_ui, variant_button};
use switchyard_controls::intent::{CompareIntent, Intent};
use switchyard_drawing::Color;
use switchyard_view::compare::{CompareView, Finished, Stage};

use crate::access::Accessible;
use crate::drawing;
use crate::focus::KeyboardScroll;
use crate::outbox::Outbox;
use crate::painted_menu::menu_choice;
use crate::tooltip::HasTooltip;
use crate::ui_colors::UiColors;
use crate::widgets::{copy_button, muted, rule, small, strong};

/// Minimum width for showing the curves next to the table.
const WIDE: f32 = 900.0;

/// The selected part of the results.
#[derive(Clone, Copy, Default)]
struct ResultsSelection {
    table: usize,
    plot: usize,
    /// The variant that a click on the curves opens.
    variant: usize,
    /// The selected time, as a fraction of the time range.
    share: f64,
}

/// Draws the full comparison.
pub fn compare_ui(ui: &mut Ui, view: &CompareView, out: &mut Outbox) {
    let height = ui.available_height();
    ScrollArea::vertical().auto_shrink(false).show_with_keys(ui, |ui| {
        let bottom = ui.cursor().top() + height;
        ui.set_max_width(ui.available_width() - 8.0);
        ui.spacing_mut().item_spacing.y = 4.0;
        controls_ui(ui, view, out);
        ui.add_space(2.0);
        if let Some(omission) = view.omission {
            ui.label(small(ui, omission).color(UiColors::of(ui).warn));
        }
        match &view.stage {
            None => {}
            Some(Stage::Idle { headline, about }) => {
                ui.vertical(|ui| {
                    ui.set_max_width(ui.available_width().min(640.0));
                    ui.label(strong(headline, 16.0)).heading();
                    ui.label(muted(ui, about));
                });
            }
            Some(Stage::Running { share, words }) => {
                ui.label(strong(words, 16.0));
                let bar = ProgressBar::new(*share).fill(UiColors::of(ui).info).desired_height(6.0);
                ui.add(bar.desired_width(ui.available_width().min(640.0)))
                    .named(|| "Runs completed".to_owned());
            }
            Some(Stage::Done(finished)) => finished_ui(ui, finished, bottom, out),
        }
    });
}

/// `bottom` is where the tab ends before it is scrolled.
fn finished_ui(ui: &mut Ui, finished: &Finished, bottom: f32, out: &mut Outbox) {
    let results = &finished.results;
    // Key the selection by result, since tables and variants differ between results.
    let id = Id::new((&finished.command, results.tables.len(), results.plots.len()));
    let kept = ui.data(|data| data.get_temp(id));
    let mut shown = kept.unwrap_or(ResultsSelection { share: 0.5, ..ResultsSelection::default() });
    ui.label(strong(&results.headline, 16.0)).heading();
    ui.label(small(ui, &results.scope));
    for caution in &results.cautions {
        ui.label(small(ui, caution).color(UiColors::of(ui).warn));
    }
    if ui.available_width() < WIDE {
        figures_ui(ui, finished, &mut shown, out);
        rule(ui);
        plot_ui(ui, finished, 140.0, &mut shown, out);
    } else {
        // Leave room for three rows of buttons: above the curves, below them and for the command.
        let height =
            (bottom - ui.cursor().top() - 3.0 * (ui.spacing().interact_size.y + 8.0)).clamp(110.0, 420.0);
        let gap = std::mem::replace(&mut ui.spacing_mut().item_spacing.x, 28.0);
        ui.columns_const(|[left, right]| {
            left.spacing_mut().item_spacing.x = gap;
            right.spacing_mut().item_spacing.x = gap;
            left.vertical(|ui| figures_ui(ui, finished, &mut shown, out));
            right.vertical(|ui| plot_ui(ui, finished, height, &mut shown, out));
        });
        ui.spacing_mut().item_spacing.x = gap;
    }
    command_ui(ui, finished);
    ui.data_mut(|data| data.insert_temp(id, shown));
}

fn figures_ui(ui: &mut Ui, finished: &Finished, shown: &mut ResultsSelection, out: &mut Outbox) {
    let tables = &finished.results.tables;
    let Some(table) = tables.get(shown.table) else { return };
    ui.horizontal_wrapped(|ui| {
        dropdown(ui, &format!("Table: {}", table.title), |ui| {
            let items = tables
                .iter()
                .enumerate()
                .map(|(index, table)| menu_choice(ui, &table.title, index == shown.table));
            let items = Vec::from_iter(items);
            shown.table = items.iter().position(egui::Response::clicked).unwrap_or(shown.table);
            items
        });
        dropdown(ui, "How to read this", |ui| {
            ui.vertical(|ui| ui.add(Label::new(&table.about).wrap()));
            Vec::new()
        });
    });
    table::table_ui(ui, table);
    decisions_ui(ui, finished, shown, out);
}

fn decisions_ui(
    ui: &mut Ui,
    Finished { results, names, .. }: &Finished,
    shown: &mut ResultsSelection,
    out: &mut Outbox,
) {
    if !results.decisions.is_empty() {
        ui.add_space(4.0);
        ui.label(strong(format!("First decision that differs ({})", results.workload), 15.0)).heading();
    }
    for (other, decision) in (1..).zip(&results.decisions) {
        ui.label(&decision.words);
        let (Some((micros, job)), Some(name)) = (decision.place, names.get(other)) else { continue };
        ui.horizontal_wrapped(|ui| {
            let first = names.first().unwrap_or(name);
            for (variant, words, name) in
                [(other, "Show this job", name), (0, "Show it in the baseline", first)]
            {
                let about = format!("Show job {job} with {name}");
                if ui.add(variant_button(ui, variant, words)).tooltip(&about).named(|| about).clicked() {
                    (shown.variant, shown.share) = (
                        variant,
                        micros.saturating_sub(results.from_micros) as f64
                            / results.length_micros().max(1) as f64,
                    );
                    out.push(Intent::Compare(CompareIntent::Open { variant, micros, job: Some(job) }));
                }
            }
        });
    }
}

fn command_ui(ui: &mut Ui, finished: &Finished) {
    rule(ui);
    copy_button(ui, Id::new("command copied"), "Copy command", &finished.command)
        .explained("Copy a command that gives the same results in a shell");
    // Beside the button, egui wraps a long command so that part of it lands outside the panel.
    let command = RichText::new(&finished.command).monospace().color(UiColors::of(ui).muted);
    ui.add(Label::new(command).selectable(true).wrap());
    for remark in &finished.remarks {
        ui.label(small(ui, remark));
    }
}

/// A variant's color, which matches the saved report.
fn variant_color(ui: &Ui, variant: usize) -> Color32 {
    drawing::color(ui, Color::Series(variant))
}
