//! A large number below its label. `web/metrics.css` gives it its size.

use switchyard_view::captions::Tone;
use switchyard_view::cost::Cost;
use switchyard_view::metrics::Metric;

use crate::html::{Element, group, text, unseen};

pub(crate) const fn tone_color(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "var(--ink)",
        Tone::Info => "var(--info)",
        Tone::Good => "var(--good)",
        Tone::Bad => "var(--bad)",
    }
}

pub(crate) fn figure(label: &str, value: &str, tone: Tone) -> Element {
    group("p.figure", [text("span.label", label), unseen(": "), text("b", value)])
        .set("--tone", tone_color(tone))
}

/// A metric with the other run's value and its `chart`. `other` names that run.
pub(crate) fn metric(metric: &Metric, other: &str, chart: Element) -> Element {
    let note = metric.note.as_ref();
    let split =
        metric.split.as_ref().map_or(String::new(), |[working, stuck]| format!(" ({working}, {stuck})"));
    let compared = metric.baseline.as_ref().map(|value| format!("{value} {other}"));
    let spoken = compared.as_ref().map_or(String::new(), |compared| format!(", or {compared}"));
    let spoken_note = note.map_or(String::new(), |note| format!(" ({note})"));
    let figure = figure(&metric.label, &metric.value, Tone::Plain);
    let figure = figure.with([unseen(format!("{spoken_note}{split}{spoken}"))]).set("title", &metric.about);
    let compared = match note {
        Some(note) => text("span.other-run.left-out", note),
        None => text("span.other-run", compared.unwrap_or_default()),
    }
    .set("aria-hidden", true);
    group("div.metric", [figure, compared, chart]).set("data-key", &metric.label)
}

/// A number with its unit and its detail.
pub(crate) fn cost(cost: &Cost, tooltip: &str) -> Element {
    let rest = [unseen(" "), text("span.unit", &cost.unit), unseen(". "), text("span.detail", &cost.detail)];
    let figure = figure(cost.label, &cost.value, cost.tone).with(rest).set("title", tooltip);
    group("div.cost", [figure]).set("data-key", cost.label)
}
