//! An experiment's part of the worksheet: its settings, and a gauge for each goal.

use switchyard_lessons::lab::{ExperimentView, Gauge, LabView, Stage};

use super::steps::step_button;
use crate::html::{Element, group, text};

pub(super) fn panel(lab: &LabView, view: &ExperimentView, settings: Element) -> Element {
    // The scene's controls have taken these buttons' place in the action bar.
    let buttons = lab.buttons.iter().filter(|_| view.is_hands_on);
    let tag = if view.stage == Stage::Setup { "div.experiment" } else { "div.experiment.under-way" };
    let other_side = lab.sides.as_ref().map_or("", |(name, _)| name);
    group(tag, [settings])
        .with(view.gauges.iter().map(|one| gauge(one, other_side)))
        .with(buttons.map(|button| step_button("button", lab.phrases.label(button), &button.intent, lab)))
}

fn gauge(gauge: &Gauge, other_side: &str) -> Element {
    let (tag, mark) = match gauge.is_met {
        Some(true) => ("div.gauge.met", text("span.mark.done", "").described("Met:")),
        Some(false) => ("div.gauge.missed", text("span.mark", "").described("Not met:")),
        None if gauge.is_goal => ("div.gauge", text("span.mark", "").described("Goal:")),
        None => ("div.gauge.readout", text("span", "")),
    };
    let baseline = (!gauge.baseline.is_empty()).then(|| format!("{other_side}: {}", gauge.baseline));
    group(tag, [mark, text("p", &gauge.label), text("b", &gauge.value)])
        .with(gauge.percent.map(|percent| text("div.level", "").set("--percent", percent)))
        .with((!other_side.is_empty()).then(|| text("p.other-side", baseline.unwrap_or_default())))
}
