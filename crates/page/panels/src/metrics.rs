//! The metrics beside or below the scene: large numbers with small charts, and the other run's value next to each.

use egui::Ui;
use switchyard_actions::words::grouped;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{LabLink, Tone};
use switchyard_view::cost::Cost;
use switchyard_view::metrics::MetricsView;

use crate::changes;
use crate::html::{Element, group, room, text, unseen};
use crate::metric_charts::{labeled_sparkline, sparkline, time_axis};
use crate::numbers::{cost, figure, metric};
use crate::page::{MetricsPlace, PageView};
use crate::widgets::paint_card;

pub(crate) fn metrics(ui: &Ui, page: &PageView, place: MetricsPlace, has_changes: bool) -> Element {
    let MetricsPlace::Column { is_large } = place else {
        return row(ui, page, place == MetricsPlace::Card, has_changes);
    };
    let (ctx, view) = (ui.ctx(), &page.metrics);
    let first = leading_cost(view).map(|number| cost(ui, number, number.about));
    let column =
        group("div.metrics.column", first.or_else(|| view.down.map(nodes_down))).with(charts(ui, view));
    let is_compared = view.changes.can_undo || view.legend.is_some();
    if !is_large {
        return column.with((is_compared && has_changes).then(|| changes::menu_button(ctx, page)).flatten());
    }
    // The key keeps its room while the other run is computed, so that the charts don't jump.
    column
        .set("data-large", "")
        .with(is_compared.then(|| group("div.key-room", changes::key(ctx, page)).set("data-key", "key")))
        .with(view.lab.map(lab_link))
        .with(changes::list(ctx, &view.changes))
}

/// The number that comes before the two charts, if there is one.
fn leading_cost(view: &MetricsView) -> Option<&Cost> {
    view.cost.as_ref().filter(|_| view.is_about_fault).or(view.model_replicas.as_ref())
}

fn row(ui: &Ui, page: &PageView, is_card: bool, has_changes: bool) -> Element {
    let view = &page.metrics;
    if let Some(card) = room(ui.ctx(), "metrics row").filter(|_| is_card) {
        paint_card(ui, card);
    }
    let first = page.scene.lead.as_ref().map(|lead| &lead.number).or(leading_cost(view)).filter(|_| is_card);
    let both = [("pending chart", &view.pending), ("utilization chart", &view.utilization)];
    let changes = has_changes.then(|| group("div.row-end", changes::menu_button(ui.ctx(), page)));
    group("div.metrics.row", first.map(|number| cost(ui, number, number.about)))
        .with(both.map(|(name, one)| metric(one, &view.other, sparkline(ui, name, &one.sparkline))))
        .with(changes.map(|end| end.set("data-key", "changes")))
        .set("data-card", is_card)
        .reported_as("metrics row")
}

/// Both charts, one above the other, and the time axis that they share.
pub(crate) fn charts(ui: &Ui, view: &MetricsView) -> Vec<Element> {
    let both = [("pending chart", &view.pending), ("utilization chart", &view.utilization)];
    let charts =
        both.map(|(name, one)| metric(one, &view.other, labeled_sparkline(ui, name, &one.sparkline)));
    let axis = view
        .utilization
        .sparkline
        .labels
        .as_ref()
        .map(|[.., begin]| time_axis(begin).set("data-key", "axis"));
    charts.into_iter().chain(axis).collect()
}

pub(crate) fn lab_link(lab: LabLink) -> Element {
    let link = text("a", format!("Lab: {}", lab.title)).lab_link(lab.name);
    group("div.lab-link", [text("p.muted", lab.question), link]).set("data-key", "lab link")
}

/// How many of a hall's nodes are down, with a link to them.
fn nodes_down((down, all): (u64, u64)) -> Element {
    let figure = figure("Nodes down", &grouped(down), if down > 0 { Tone::Bad } else { Tone::Plain });
    let figure = figure.with([unseen(" "), text("span.unit.muted", format!("of {}", grouped(all)))]);
    let about = "Select the next node that is down, and zoom in on it";
    let link =
        text("button.link", "Show the next one").sends_explained(&Intent::ShowNextDown, about).repeats();
    group("div.cost", [figure]).with((down > 0).then_some(link)).set("data-key", "nodes down")
}
