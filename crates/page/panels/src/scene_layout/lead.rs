//! A scene's leading number and its prediction, in the column beside the scene or in the strip.

use egui::{Color32, Sense, Ui};
use switchyard_drawing::{Canvas, Swatch};
use switchyard_view::legend::LegendView;
use switchyard_view::metrics::{Metric, Sparkline};
use switchyard_view::scenes::{Lead, LeadOfPair};

use crate::access::Accessible;
use crate::control::{Control, Look};
use crate::html::{self, Element, group, painting, text, unseen};
use crate::metric_charts::sparkline;
use crate::metrics::{charts, lab_link};
use crate::numbers::cost;
use crate::page::PageView;
use crate::ui_colors::UiColors;
use crate::{changes, drawing};

/// More dots than this would be too small to count.
const MOST_DOTS: u64 = 36;

/// The number on the left, the chart or the prediction on the right, and the footnote below them.
pub(super) fn lead_row(ui: &Ui, lead: &Lead, is_interactive: bool) -> Element {
    group("div.lead-row", [numbers(lead)])
        .with(chart(ui, lead))
        .with([advice(lead, is_interactive)])
        .with(footnote(lead))
        .set("data-pair", lead.pair.is_some())
}

/// The lead at the top, and the usual metrics and Your changes at the bottom.
pub(crate) fn lead_column(ui: &Ui, view: &PageView, lead: &Lead, is_large: bool) -> Element {
    let (mut parts, colors) = (vec![numbers(lead)], UiColors::of(ui));
    let lab = is_large.then(|| lab_link(lead.lab));
    if let Some(pair) = &lead.pair {
        parts.extend(pair_parts(ui, lead, pair));
        parts.extend(is_large.then(|| scene_key(colors, &view.legend, false)));
        parts.extend(lab);
    } else {
        match &view.scene.table {
            Some(table) => parts.push(crate::job_table::policies(table)),
            None => {
                parts.extend((!lead.parts.is_empty()).then(|| breakdown(ui, lead)));
                parts.extend(footnote(lead).into_iter().chain(chart(ui, lead)).chain([advice(lead, true)]));
            }
        }
        parts.extend(lab);
        if view.scene.name.is_none() && is_large {
            parts.extend(charts(ui, &view.metrics));
            parts.push(scene_key(colors, &view.legend, true));
        } else {
            let both =
                [("pending chart", &view.metrics.pending), ("utilization chart", &view.metrics.utilization)];
            let lines = both.map(|(room, metric)| metric_line(ui, room, metric));
            parts.push(group("div.metric-lines", lines).set("data-key", "metrics"));
        }
    }
    parts.extend(view.metrics.changes.can_undo.then(|| changes::menu_button(ui.ctx(), view)).flatten());
    group("div.metrics.column.with-lead", parts).set_some("data-large", is_large.then_some(""))
}

fn numbers(lead: &Lead) -> Element {
    let tooltip = match &lead.pair {
        Some(pair) => format!("{}. {}", lead.number.about, pair.interval),
        None => lead.number.about.to_owned(),
    };
    group("div.numbers", [cost(&lead.number, tooltip.trim_end())])
        .with(lead.second.as_ref().map(|second| cost(second, second.about)))
}

fn footnote(lead: &Lead) -> Option<Element> {
    (!lead.footnote.is_empty()).then(|| text("p.muted.footnote", lead.footnote).set("data-key", "footnote"))
}

/// The prediction, and then the explanation of the number. Clicking a prediction takes its advice.
fn advice(lead: &Lead, is_interactive: bool) -> Element {
    let prediction = lead.prediction.iter().flat_map(|prediction| {
        let advice = if is_interactive {
            text("button.predicts", &prediction.text).sends_explained(&prediction.intent, "Make this change")
        } else {
            text("p.predicts", &prediction.text)
        };
        [advice, text("p.muted.drawback", &prediction.drawback)]
    });
    group("div.paragraphs", prediction).with([text("p", &lead.explanation)]).set("data-key", "paragraphs")
}

fn pair_parts(ui: &Ui, lead: &Lead, pair: &LeadOfPair) -> impl Iterator<Item = Element> + use<> {
    let action = pair.action.as_ref().map(|action| {
        Control::new(&action.label, Look::Outlined).html().sends(&action.intent).set("data-key", "action")
    });
    let paragraphs = group("div.paragraphs", lead.explanation.lines().map(|line| text("p.muted", line)));
    [footnote(lead), chart(ui, lead), action, Some(paragraphs.set("data-key", "paragraphs"))]
        .into_iter()
        .flatten()
}

/// What the number consists of.
fn breakdown(ui: &Ui, lead: &Lead) -> Element {
    let swatch = |swatch: Swatch| {
        let mut canvas = Canvas::new(switchyard_drawing::Rect::new(0.0, 0.0, 22.0, 18.0), 1.0);
        let bounds = canvas.bounds;
        switchyard_drawing::legend(&mut canvas, bounds, &[(swatch, "")]);
        html::svg(ui.ctx(), canvas)
    };
    let parts =
        lead.parts.iter().map(|(mark, name, value)| group("div", [swatch(*mark), named_value(name, value)]));
    let dots = lead.dots.filter(|(_, all)| *all <= MOST_DOTS).map(|(filled, all)| {
        group("div.dots", (0..all).map(|index| text("i", "").set("data-filled", index < filled)))
    });
    group("div.breakdown", parts).with(dots).set("data-key", "breakdown")
}

fn chart(ui: &Ui, lead: &Lead) -> Option<Element> {
    let chart = lead.chart.as_ref()?;
    let plot = painting(ui, "lead chart", |painting, rect| {
        let mut canvas = drawing::canvas(ui, rect);
        chart.draw(&mut canvas);
        drawing::add(painting, canvas);
        ui.interact(rect, ui.id().with("lead chart"), Sense::hover()).picture(|| chart.description());
    });
    Some(plot.set("data-pair", lead.pair.is_some()))
}

/// A name on the left, and its value on the right.
fn named_value(name: &str, value: &str) -> Element {
    group("p.named-value", [text("span", name), unseen(": "), text("b", value)])
}

fn metric_line(ui: &Ui, room: &str, metric: &Metric) -> Element {
    // There is no room to name the other run here.
    let chart = sparkline(ui, room, &Sparkline { baseline: Vec::new(), ..metric.sparkline.clone() });
    let mut line = named_value(&metric.label, &metric.value).set("title", &metric.about);
    line.children.insert(2, chart);
    line
}

fn swatch(fill: Color32, edge: Color32) -> Element {
    text("i", "").set("--fill", fill.to_hex()).set("--edge", edge.to_hex())
}

/// Explains the colors, the outline and the heights in the scene. Pointing at a color names it.
fn scene_key(colors: &UiColors, legend: &LegendView, has_your_job: bool) -> Element {
    let teams = legend.colors.iter().map(|(color, name)| {
        let color = colors.job(legend.by.palette(), *color);
        swatch(color, color).set("title", name)
    });
    let marks =
        [("Added job", Color32::WHITE, colors.text), ("Reserved", Color32::TRANSPARENT, colors.muted)];
    let idle = [("Idle", Color32::TRANSPARENT, colors.faint)];
    let marks = if has_your_job { &marks[..] } else { &idle };
    group(
        "div.color-key",
        [
            group("p", teams).with([text("span", format!("By {}", legend.by.name()))]),
            group("p", marks.iter().flat_map(|&(name, fill, edge)| [swatch(fill, edge), text("span", name)])),
            text("p", "Taller jobs have longer limits."),
        ],
    )
    .set("data-key", "key")
}
