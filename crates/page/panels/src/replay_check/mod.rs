//! The replay check, which fills the page: a verdict, a chart of recorded and replayed waits, and a table by job size.

mod chart;
mod plot;
mod table;

use egui::Context;
use switchyard_controls::intent::{CheckIntent, Intent};
use switchyard_view::replay_check::{CheckView, Fit, Remedy, Results};

use crate::html::{self, Element, Workspace, group, text};
use crate::outbox::Outbox;
use crate::page::PageView;
use crate::real_size::RealSize;

pub fn replay_check_ui(ctx: &Context, view: &CheckView, behind: Option<&PageView>, out: &mut Outbox) {
    let is_settled = view.progress.is_none() && view.problem.is_none();
    let body = match &view.results {
        Some(results) => vec![
            group("div.intro", [text("h3.finding", &results.headline), text("p.muted", &results.scope)]),
            verdict(results).set("aria-busy", !is_settled),
            chart::chart(ctx, &results.chart),
            html::pane("Job sizes and missing data", table::sizes(results))
                .with(table::gaps(ctx, view, results, out)),
        ],
        None => vec![group("div.waiting", status(view))],
    };
    // A later replay reports in the footer, so that the control that caused it stays where it is.
    let footer =
        if is_settled || view.results.is_none() { footer(view.results.as_deref()) } else { status(view) };
    Workspace { name: "replay check", headline: "How close is the replay?", body, footer }.show(ctx, behind);
}

fn button(tag: &'static str, label: &str, intent: CheckIntent) -> Element {
    text(tag, label).sends(&Intent::Check(intent))
}

/// What is going on, and the button that stops or restarts it.
fn status(view: &CheckView) -> Vec<Element> {
    match &view.problem {
        Some(problem) => vec![
            text("p", problem),
            button("button", "Try again", CheckIntent::Retry).set("data-key", "status"),
        ],
        None => vec![
            text("p", "Replaying your jobs…"),
            html::progress("Replay progress", view.progress.unwrap_or(0.0)),
            button("button", "Cancel", CheckIntent::Cancel).set("data-key", "status"),
        ],
    }
}

fn verdict(Results { fit, verdict, .. }: &Results) -> Element {
    let tag = match fit {
        None => "b",
        Some(Fit::Good) => "b.good",
        Some(Fit::Partial) => "b.warning",
        Some(Fit::Poor) => "b.error",
    };
    let answer = group("p", [text(tag, verdict.answer), text("span", format!(" {}", verdict.reason))])
        .with(verdict.caution.as_ref().map(|caution| text("span.error", format!(" {caution}"))));
    group("div.pane.trust", [text("h3", "Can you trust a what-if?"), answer])
}

fn remedy_button(tag: &'static str, remedy: Remedy) -> Element {
    let button = text(tag, remedy.label).set("title", remedy.about);
    if remedy.asks_size {
        button.set("data-focuses", RealSize::ID)
    } else {
        button.sends(&Intent::OpenFilePicker)
    }
}

fn footer(results: Option<&Results>) -> Vec<Element> {
    let remedy = results.filter(|results| results.fit == Some(Fit::Poor)).and_then(|results| results.remedy);
    let mut parts = vec![
        text("p.muted", "Your files never leave this browser."),
        button("button", "Watch the replay", CheckIntent::Watch)
            .set("title", "Play these jobs in the scene")
            .set("data-short", "Watch"),
        text(if remedy.is_some() { "button" } else { "button.gold" }, "Try a what-if")
            .sends(&Intent::ShowClusterBuilder(true))
            .set("title", "See what more nodes or another policy would do for these jobs"),
    ];
    let compare = button("button", "Side by side", CheckIntent::SideBySide);
    match remedy {
        Some(remedy) => parts.push(remedy_button("button.gold", remedy)),
        None => parts.insert(2, compare.set("title", "Play these jobs under two schedulers")),
    }
    parts
}
