//! The figures that take the scene's place in the presenter view. `web/slides.css` lays them out.

use egui::Ui;
use switchyard_view::present::{Figure, Placed, ReplicaRow, Schedule};

use crate::html::{self, Element, group, text};
use crate::ui_colors::{UiColors, ink_on};

pub(crate) fn figure_ui(ui: &Ui, figure: &Figure) {
    let content = match figure {
        Figure::Schedule(view) => schedule(ui, view),
        Figure::Replicas(rows) => group("div.slide-quorums", rows.iter().map(replica_row)),
    };
    html::show(ui, "figure", content);
}

fn schedule(ui: &Ui, view: &Schedule) -> Element {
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
        let color = UiColors::of(ui).account(index);
        group("li", lines).set("--job", color.to_hex()).set("--on-job", ink_on(color).to_hex())
    });
    let chart = html::chart(ui.ctx(), "slide-schedule", &|mut canvas| {
        view.draw(&mut canvas);
        vec![html::svg(ui.ctx(), canvas)]
    });
    let parts = [
        group("ul", cards).set("aria-label", "Jobs"),
        chart.set("role", "img").set("aria-label", view.description()),
    ];
    group("div.slide-schedule", parts)
}

fn replica_row(row: &ReplicaRow) -> Element {
    // A screen reader gets only the marked replicas, which are the ones that the label is about.
    let replicas = row.replicas.iter().map(|&(letter, is_marked)| {
        text(if is_marked { "b" } else { "span" }, letter).set("aria-hidden", !is_marked)
    });
    group("div", [text("h3", &row.label), group("div", replicas), text("p", &row.note)])
}
