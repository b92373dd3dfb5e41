//! The chart's title and legend, its selection, and the strip below it. For the keyboard, the plot is a slider that chooses a week.

use egui::Context;
use switchyard_controls::intent::CheckIntent;
use switchyard_view::replay_check::Chart;

use super::{button, plot};
use crate::html::ControlId;
use crate::html::{self, Element, group, text};

/// What the visitor has selected. One value holds it: the index of a period, or else the number of periods plus that of an outage.
pub(super) struct Selection {
    id: ControlId<'static>,
    periods: usize,
    pub(super) period: Option<usize>,
    pub(super) outage: Option<usize>,
}

impl Selection {
    fn read(ctx: &Context, chart: &Chart) -> Self {
        let (periods, outages) = (chart.periods.len(), chart.outages.len());
        let id = ControlId::ChartSelection { periods, outages };
        let index = html::number(ctx, id).filter(|index| *index < periods + outages);
        let outage = index.and_then(|index| index.checked_sub(periods));
        Selection { id, periods, period: index.filter(|_| outage.is_none()), outage }
    }

    pub(super) fn selects_period(&self, control: Element, index: usize) -> Element {
        control.sets(self.id, index)
    }

    pub(super) fn selects_outage(&self, control: Element, index: Option<usize>) -> Element {
        control.sets(self.id, index.map(|index| (self.periods + index).to_string()).unwrap_or_default())
    }
}

pub(super) fn chart(ctx: &Context, chart: &Chart) -> Element {
    let selection = Selection::read(ctx, chart);
    let outages = chart.longest_outage().map(|longest| {
        let button = text("button.quiet", "Inferred outages")
            .set("title", "See the evidence for each outage, or exclude it");
        selection
            .selects_outage(button, selection.outage.is_none().then_some(longest))
            .set("aria-expanded", selection.outage.is_some())
    });
    let legend =
        group("div.series", [text("span.before", "Recorded"), text("span", "Replayed")]).with(outages);
    let waits = html::chart(ctx, "waits", &|canvas| plot::waits(ctx, canvas, chart, &selection));
    let strip = match selection.outage {
        Some(index) => outage(chart, index, &selection),
        None => errors(ctx, chart, selection.period),
    };
    let waits = group("div.waits", [waits]).with(slider(chart, &selection)).set("data-form", "");
    html::pane(&chart.title, vec![group("div.inline", [text("h3", &chart.title), legend]), waits, strip])
}

fn slider(chart: &Chart, selection: &Selection) -> [Element; 2] {
    let current = selection.period.or(chart.miss.as_ref().map(|miss| miss.worst)).unwrap_or(0);
    let reading =
        chart.periods.get(current).map(|one| format!("{}: {}", one.name, one.reading)).unwrap_or_default();
    let slider = html::slider(selection.id, &chart.title, current, chart.periods.len(), &reading)
        .set("aria-description", format!("Press Enter to open this {} in the scene.", chart.period));
    [slider, button("button", "", CheckIntent::Open(current)).set("type", "submit").set("hidden", "")]
}

/// The error bars, under a line that sums them up or has the values of the selected period.
fn errors(ctx: &Context, chart: &Chart, selected: Option<usize>) -> Element {
    let summary = match selected.map(|index| (index, &chart.periods[index])) {
        Some((index, period)) => vec![
            text("b", &period.name),
            text("p.muted", &period.reading),
            button("button.link", "Open in the scene", CheckIntent::Open(index)),
        ],
        None => vec![text("b", format!("Error by {}", chart.period)), text("p.muted", &chart.matched)],
    };
    let bars =
        html::chart(ctx, "errors", &|canvas| vec![html::svg(ctx, plot::errors(canvas, chart, selected))]);
    group("div.strip", [group("div.inline", summary), bars])
}

/// The evidence for the selected outage, in the place of the error bars.
fn outage(chart: &Chart, index: usize, selection: &Selection) -> Element {
    let (outage, count) = (&chart.outages[index], chart.outages.len());
    let excluded = if outage.is_excluded == Some(true) { " (excluded)" } else { "" };
    let title = format!("Inferred outage {} of {count}: {}{excluded}", index + 1, outage.dates);
    let mut buttons = Vec::new();
    if let Some(is_excluded) = outage.is_excluded {
        let label = if is_excluded { "Include" } else { "Exclude" };
        buttons.push(
            button("button", label, CheckIntent::ToggleOutage(index as u32))
                .set("aria-label", format!("{label} this outage")),
        );
    }
    if count > 1 {
        for (label, step) in [("Previous", count - 1), ("Next", 1)] {
            let button = text("button.quiet", label).set("aria-label", format!("{label} outage")).repeats();
            buttons.push(selection.selects_outage(button, Some((index + step) % count)));
        }
    }
    buttons.push(
        selection.selects_outage(text("button.quiet", "Close").set("aria-label", "Close the outage"), None),
    );
    let description = format!("{title}. {}", outage.evidence);
    let buttons =
        group("div.inline", buttons.into_iter().map(|button| button.set("aria-description", &description)));
    group("div.strip.outage", [text("b", title), text("p.muted", &outage.evidence), buttons])
}
