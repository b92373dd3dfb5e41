//! Bars that compare a job's time per step with what it could be.

use egui::Color32;
use switchyard_view::cards::{StepCard, StepRow};

use crate::html::{Element, group, text, unseen};

const ABOUT: &str = "In each step, the job's GPUs compute and then exchange data. The colored part of a bar is compute time, and the rest is time spent waiting for communication. The times come from a model that is fitted to published measurements.";

pub(super) fn card(card: &StepCard, color: Color32) -> Element {
    let key =
        [text("i.compute", ""), text("span", "Compute"), text("i", ""), text("span", "Waiting for data")];
    group("div.step-card", [text("h2", &card.title), text("p.profile", &card.profile)])
        .with(card.rows.iter().map(bar))
        .with([group("p.step-key", key).set("aria-hidden", true)])
        .with(card.bottleneck.as_ref().map(|words| text("p.bottleneck", words)))
        .set("--color", color.to_hex())
        .set("title", ABOUT)
}

fn bar(row: &StepRow) -> Element {
    let part = |tag, share: f32| (share > 0.0).then(|| text(tag, "").set("--share", share));
    let bar = group("span.step-bar", part("i.compute", row.compute)).with(part("i", row.waiting));
    let placement = text("span.placement", &row.placement);
    group(
        "p.step-row",
        [text("span.name", row.label), unseen(", "), placement, unseen(": "), bar, text("b", &row.time)],
    )
}
