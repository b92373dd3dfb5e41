//! The figures that take the scene's place in the presenter view. `web/slides.css` lays them out.

use std::ops::Range;

use egui::Ui;
use switchyard_view::present::{Figure, Placed, ReplicaRow, Schedule};

use crate::html::{self, Element, group, text};
use crate::ui_colours::{UiColours, ink_on};

/// The time axis has a label this often, in minutes.
const TICK: usize = 20;

pub(crate) fn figure_ui(ui: &Ui, figure: &Figure) {
    let content = match figure {
        Figure::Schedule(view) => schedule(view, UiColours::of(ui)),
        Figure::Replicas(rows) => group("div.slide-quorums", rows.iter().map(replica_row)),
    };
    html::show(ui, "figure", ui.max_rect(), content);
}

fn schedule(view: &Schedule, colors: &UiColours) -> Element {
    let colored = |element: Element, index: u8| {
        let color = colors.account(index);
        element.set("--job", color.to_hex()).set("--on-job", ink_on(color).to_hex())
    };
    let placed = |element: Element, nodes: &Range<u32>, minutes: &Range<u32>| {
        element
            .set("--node", nodes.start)
            .set("--nodes", nodes.len())
            .set("--minute", minutes.start)
            .set("--minutes", minutes.len())
    };
    let cards = view.jobs.iter().zip(0..).map(|(job, index)| {
        let status = match job.state {
            Placed::Pending => "p.muted",
            Placed::Rejected | Placed::TimedOut => "p.failed",
            Placed::Reserved | Placed::Started => "p",
        };
        let lines = [
            text("b", job.name),
            text("span", job.size()),
            text("span", format!("{} min limit", job.limit)),
            text(status, job.status()),
        ];
        colored(group("li", lines), index)
    });
    let blocks = view.jobs.iter().zip(0..).filter_map(|(job, index)| {
        let block = match job.state {
            Placed::Pending => return None,
            Placed::Reserved => text("div.reserved", format!("Reserved for {}", job.name)),
            Placed::Rejected => text("div.rejected", format!("{} would overlap", job.name)),
            Placed::TimedOut => text("div.rejected", format!("{} killed", job.name)),
            Placed::Started => text("div", job.name),
        };
        Some(colored(placed(block, &job.nodes, &job.minutes), index))
    });
    let gap = view.gap.iter().map(|(nodes, minutes)| {
        placed(
            text("div.idle", format!("{} nodes idle for {} min", nodes.len(), minutes.len())),
            nodes,
            minutes,
        )
    });
    let axis = |tag, labels: &mut dyn Iterator<Item = String>| {
        group(tag, labels.map(|label| text("span", label))).set("aria-hidden", true)
    };
    let parts = [
        group("ul", cards).set("aria-label", "Jobs"),
        axis("div.node-axis", &mut (0..Schedule::NODES).map(|node| format!("n{node}"))),
        group("div.blocks", gap.chain(blocks)),
        axis("div.time-axis", &mut (0..=Schedule::MINUTES).step_by(TICK).map(|minute| minute.to_string())),
        text("p.muted", "Minutes"),
    ];
    group("div.slide-schedule", parts).set("--rows", Schedule::NODES).set("--span", Schedule::MINUTES)
}

fn replica_row(row: &ReplicaRow) -> Element {
    // A screen reader gets only the marked replicas, which are the ones that the label is about.
    let replicas = row.replicas.iter().map(|&(letter, is_marked)| {
        text(if is_marked { "b" } else { "span" }, letter).set("aria-hidden", !is_marked)
    });
    group("div", [text("h3", &row.label), group("div", replicas), text("p", &row.note)])
}
