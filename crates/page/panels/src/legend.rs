//! The Legend dialog: what the scene's colors, shapes and marks stand for.

use egui::Context;
use switchyard_controls::intent::Intent;
use switchyard_view::legend::{self, LegendView};
use switchyard_view::scene_state::Kind;

use crate::html::{Dialog, Element, group, icon, path, text};
use crate::icons::mark_icon;
use crate::ui_colors::UiColors;

const TILE: &str = "M2 2h10v10H2z";
/// The shapes of GPUs and pending jobs: the SVG element, its path, and what it means.
const SHAPES: [(&str, &str, &str); 5] = [
    ("path.solid.job", TILE, "Lit tile: a working GPU, in its job's color"),
    ("path.idle", TILE, "Gray outline: an idle GPU"),
    ("path.job", "M0 3h14v8H0zM3 7h3M8 7h3", "Colored outline: reserved for the first job in the queue"),
    (
        "path.solid.job",
        "M1 8h2v5H1zM4.5 8h2v5h-2zM10 1h2v12h-2z",
        "Pending job: one column per GPU; height shows its time limit",
    ),
    (
        "path",
        "M1 6q1-2 4-2.5M9 3.5q3 .5 4 2.5M13 8q-1 2-4 2.5M5 10.5Q2 10 1 8",
        "Dashed ring: this job has already started in the baseline",
    ),
];

pub(crate) fn legend_ui(ctx: &Context, view: &LegendView) {
    let colors = UiColors::of_context(ctx);
    let shapes = SHAPES.map(|(tag, data, words)| entry(icon([text(tag, "").set("d", data)]), words));
    let marks = legend::MARKS.map(|(mark, words)| entry(mark_icon(mark, colors), words));
    let messages = legend::MESSAGES.map(|(kind, words)| entry(message_icon(kind), words));
    let section = |title: &str, list| group("div", [text("h3", title), list]);
    let sections = [
        section(&format!("Jobs are colored by {}", view.by.name()), swatches(view, colors)),
        section("GPUs and jobs", group("ul.legend", shapes)),
        section("Messages (visible when paused or at low speed)", group("ul.legend.messages", messages)),
        section("Marks", group("ul.legend", marks)),
    ];
    Dialog::new("legend", "Legend", Intent::ShowLegend(false))
        .show(ctx, vec![group("div.scroller", [group("div.sections", sections)]).set("tabindex", 0)]);
}

/// Each color with its name.
fn swatches(view: &LegendView, colors: &UiColors) -> Element {
    let swatches = view.colors.iter().map(|(color, name)| {
        entry(text("span.swatch", "").set("--color", colors.job(view.by.palette(), *color).to_hex()), name)
    });
    group("ul.legend.pairs", swatches)
        .with((view.more > 0).then(|| text("li.muted", format!("and {} more", view.more))))
}

fn entry(symbol: Element, meaning: &str) -> Element {
    group("li", [symbol, text("span.muted", meaning)])
}

/// A flat version of the message's shape in the scene.
fn message_icon(kind: Kind) -> Element {
    icon([path(match kind {
        Kind::Append(_) => "M1 1.5h12v3H1zM1 5.5h12v3H1zM1 9.5h12v3H1z",
        Kind::Heartbeat => "M4 7a3 3 0 0 0 6 0a3 3 0 0 0-6 0",
        Kind::Answer => "M4 3.5L13 7l-9 3.5z",
        Kind::Vote => "M2 2h10v10H2zM4 4v6h6V4z",
        Kind::Snapshot => "M5.5 1h3q3 0 3 3v6q0 3-3 3h-3q-3 0-3-3V4q0-3 3-3",
        Kind::Lease => "M1 7a6 6 0 0 0 12 0A6 6 0 0 0 1 7M3 7a4 4 0 0 1 8 0a4 4 0 0 1-8 0",
        Kind::Start => "M0 1.5L13 7L0 12.5z",
    })])
}
