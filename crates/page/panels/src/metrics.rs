//! The metrics beside or below the scene: large numbers with small charts, and the other run's value next to each.

use egui::Ui;
use switchyard_actions::words::grouped;
use switchyard_controls::intent::Intent;
use switchyard_view::captions::{LabLink, Tone};
use switchyard_view::cost::Cost;
use switchyard_view::metrics::MetricsView;

use crate::changes;
use crate::html::{Element, group, room, text, unseen};
use crate::metric_charts::{framed_sparkline, time_axis};
use crate::numbers::{cost, figure, metric};
use crate::page::{Layout, LayoutKind, MetricsPlace, PageView};
use crate::widgets::paint_card;

pub(crate) fn metrics(
    ui: &Ui,
    page: &PageView,
    layout: &Layout,
    place: MetricsPlace,
    has_changes: bool,
) -> Element {
    let MetricsPlace::Column { is_large } = place else {
        let has_latest = page.lab.is_none()
            && page.scene.lead.is_none()
            && page.tab.is_none()
            && !layout.has_latest_in_bar;
        // A phone's list of changes is in a menu, so the repair is here too.
        let has_remedy = layout.kind == LayoutKind::Phone;
        let latest = has_latest.then(|| changes::latest(ui.ctx(), &page.metrics.changes, has_remedy));
        return row(ui, page, place == MetricsPlace::Card, has_changes).with(latest);
    };
    let (ctx, view) = (ui.ctx(), &page.metrics);
    let third =
        third_number(view).map(|number| cost(number, number.about)).or_else(|| view.down.map(nodes_down));
    let progress =
        page.baseline_progress.map(|percent| text("p.comparing", format!("Comparing: {percent}%")));
    let column = group("div.metrics.column", charts(ui, view)).with(third).with(progress);
    let column = column.set_some("data-large", is_large.then_some(""));
    if is_large && has_changes && page.lab.is_none() {
        return column.with([changes::list(ctx, page)]);
    }
    column
        .with(page.lab.is_none().then(|| changes::latest(ctx, &view.changes, false)))
        .with(has_changes.then(|| changes::menu_button(ctx, page)).flatten())
}

/// The number that follows the two charts. The cost of the visitor's own fault is listed with that change instead.
fn third_number(view: &MetricsView) -> Option<&Cost> {
    let cost = view.cost.as_ref().filter(|_| view.is_about_fault && !view.changes.lists_damage());
    cost.or(view.model_replicas.as_ref())
}

fn row(ui: &Ui, page: &PageView, is_card: bool, has_changes: bool) -> Element {
    let (ctx, view) = (ui.ctx(), &page.metrics);
    if let Some(card) = room(ctx, "metrics row").filter(|_| is_card) {
        paint_card(ui, card);
    }
    let third = page.scene.lead.as_ref().map(|lead| &lead.number).or(third_number(view)).filter(|_| is_card);
    let both = [("pending chart", &view.pending), ("utilization chart", &view.utilization)];
    let changes = has_changes.then(|| group("div.row-end", changes::menu_button(ctx, page)));
    group(
        "div.metrics.row",
        both.map(|(name, one)| metric(one, &view.other, framed_sparkline(ui, name, &one.sparkline))),
    )
    .with(third.map(|number| cost(number, number.about)))
    .with(changes.map(|end| end.set("data-key", "changes")))
    .set("data-card", is_card)
    .reported_as("metrics row")
}

/// Both charts, one above the other, and the time axis that they share.
pub(crate) fn charts(ui: &Ui, view: &MetricsView) -> Vec<Element> {
    let both = [("pending chart", &view.pending), ("utilization chart", &view.utilization)];
    let charts = both.map(|(name, one)| metric(one, &view.other, framed_sparkline(ui, name, &one.sparkline)));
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
