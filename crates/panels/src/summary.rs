//! The card at the end of a run: what came out, and what to try next.

use egui::{RichText, Ui};
use switchyard_view::summary::RunSummary;

use crate::access::Accessible;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{figure, gold_button, intent_button, muted, rule, strong_font};

/// `previous` is of the run that this one repeats.
pub(crate) fn summary_ui(ui: &mut Ui, view: &RunSummary, previous: Option<&RunSummary>, out: &mut Outbox) {
    ui.spacing_mut().item_spacing.y = 8.0;
    ui.label(RichText::new(&view.headline).size(14.5)).heading();
    ui.horizontal(|ui| {
        ui.spacing_mut().item_spacing.x = 20.0;
        let colour = UiColours::of(ui).text;
        let about = "Start minus submission: the mean over all starts. One run, with one seed.";
        figure(ui, (&view.mean_wait, strong_font(18.0)), colour, "mean wait", about);
        let about = "What jobs held, of all there was until the last job ended. One run, with one seed.";
        figure(
            ui,
            (&view.utilisation, strong_font(18.0)),
            colour,
            &format!("{} utilisation", view.unit),
            about,
        );
    });
    ui.label(muted(ui, &view.interventions));
    ui.horizontal_wrapped(|ui| {
        let [first, second] = view.next.clone();
        gold_button(ui, first.0, first.1, out);
        intent_button(ui, second.0, second.1, out);
    });
    // With what was done to it, or an outage would pass for the effect of backfill.
    if let Some(RunSummary { mean_wait, utilisation, interventions, .. }) = previous {
        rule(ui);
        ui.label(format!("The run before: {mean_wait} and {utilisation}."));
        ui.label(muted(ui, interventions));
    }
}
