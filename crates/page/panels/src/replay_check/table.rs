//! The waits by job size, and what the history doesn't record.

use egui::Context;
use switchyard_controls::intent::{CheckIntent, FleetChoice, ImportIntent, Intent};
use switchyard_view::replay_check::{CheckView, Remedy, Results, Row};

use super::{button, remedy_button};
use crate::html::{self, Element, group, text};
use crate::outbox::Outbox;
use crate::real_size::RealSize;

const ERROR: &str =
    "The error is how much longer or shorter the replayed mean wait is than the recorded one.";
const CALIBRATION: &str = "Calibration adds the outages that the jobs suggest, and delays like those of jobs that \
     were pending while nodes were idle. It is used only if it improves the fit.";

pub(super) fn sizes(results: &Results) -> Vec<Element> {
    let export = button("button.link", "Export as CSV", CheckIntent::Export)
        .set("title", "Save the waits by week and by job size");
    let headings: Vec<_> = ["Size"].into_iter().chain(Row::HEADINGS).map(str::to_owned).collect();
    let rows = results.sizes.iter().map(|row| {
        let cells = html::table_row(&row.cells());
        if row.matches() { cells } else { cells.set("data-off", "").set("title", "Off by more than 20%") }
    });
    vec![
        group("div.line", [text("h3", "Mean wait by job size"), export]),
        html::table(&headings, rows.collect()).set("title", ERROR),
    ]
}

pub(super) fn gaps(ctx: &Context, view: &CheckView, results: &Results, out: &mut Outbox) -> Vec<Element> {
    // A sample lacks nothing, unless it came without its slurm.conf.
    if results.fit.is_none() && view.size.is_none() && results.calibration.is_none() && view.calibrates {
        return Vec::new();
    }
    let calibrate = button("button", "Calibrate", CheckIntent::Calibrate(!view.calibrates))
        .set("role", "switch")
        .set("aria-checked", view.calibrates)
        .set("title", CALIBRATION);
    let mut parts = vec![group("div.line", [text("h3", "What the history doesn't record"), calibrate])];
    if let Some(question) = &view.size {
        let field = RealSize::read(
            ctx,
            question,
            Some(text("button", "Replay").sets(html::ControlId::Replay, "").set("type", "submit")),
        );
        if let Ok(nodes) = field.nodes
            && nodes != question.answer
            && html::was_set(ctx, html::ControlId::Replay)
        {
            out.extend(
                [ImportIntent::SetNodes(nodes), ImportIntent::Run(FleetChoice::Derived)].map(Intent::Import),
            );
        }
        parts.push(field.element);
    }
    parts.push(group(
        "dl",
        results.gaps.iter().flat_map(|gap| [text("dt", gap.title), text("dd.muted", &gap.text)]),
    ));
    let other = results.remedy.filter(|remedy| !remedy.asks_size && *remedy != Remedy::OUTAGES);
    parts.push(group(
        "div.inline",
        [Remedy::OUTAGES].into_iter().chain(other).map(|remedy| remedy_button("button.link", remedy)),
    ));
    parts.extend(results.calibration.as_ref().map(|note| text("p.small", note)));
    parts
}
