//! What each step of an incident has above its cards: checks, causes, the chain of events, red herrings or repairs.

use switchyard_actions::words::counted;
use switchyard_controls::intent::{Intent, InvestigateIntent, Tab};
use switchyard_lessons::incident::tools::Tool;
use switchyard_lessons::incident::{Card, Finding, HopView, InvestigationView, Notebook, Panel};
use switchyard_lessons::lab::Control;

use super::cards::Cards;
use super::clues::clue_button;
use super::investigate;
use crate::html::{Element, group, text};

pub(super) fn starting_checks(view: &InvestigationView) -> Element {
    if view.checks.is_empty() {
        return text("div.checks", "");
    }
    let checks = check_buttons(&view.checks, &view.notebook);
    let more = text("button.quiet", "More checks")
        .sends(&investigate(InvestigateIntent::MoreChecks))
        .set("aria-expanded", matches!(view.panel, Panel::MoreChecks(_)));
    group("div.checks", [text("p.muted", "Run a check"), checks, more])
}

fn check_buttons(checks: &[Tool], notebook: &Notebook) -> Element {
    let buttons = checks.iter().map(|check| {
        let has_run = notebook.has_run(&check.command);
        text("button.check", &check.name)
            .sends(&check.intent())
            .set("title", &check.command)
            .set_some("aria-label", has_run.then(|| format!("{} (done)", check.name)))
            .set_some("data-done", has_run.then_some(""))
    });
    group("div.options", buttons)
}

fn options(label: &str, controls: &[Control]) -> Element {
    let buttons = controls.iter().map(|control| {
        text("button", &control.text).sends(&control.intent).set("aria-pressed", control.is_main)
    });
    group("div.options", buttons).set("role", "group").set("aria-label", label)
}

fn row(label: &str, buttons: Element) -> Element {
    group("div.row", [text("p.muted", label), buttons])
}

pub(super) fn panel(cards: &mut Cards<'_>) -> Element {
    let (view, mut parts) = (cards.view, Vec::new());
    let notebook = &view.notebook;
    match &view.panel {
        Panel::None => return text("div.step", ""),
        Panel::MoreChecks(groups) => {
            let rows = groups.iter().map(|(label, checks)| row(label, check_buttons(checks, notebook)));
            let tip = text("p.muted", "To get checks for another node, select it in the picture.");
            parts.push(group("div.sheet", rows).with([tip]));
        }
        Panel::Causes(rows, meaning) => {
            let mut rows: Vec<_> =
                rows.iter().map(|(label, controls)| row(label, options(label, controls))).collect();
            // "Not enough evidence" and the confidence stay in view while the components scroll.
            let footer = group("div.footer", rows.split_off(rows.len().saturating_sub(2)));
            parts.push(
                group("div.sheet.causes", rows)
                    .with([footer.with([text("p.meaning", *meaning).set("role", "status")])]),
            );
        }
        Panel::Verdict(reply, hops, score) => {
            parts.extend(reply.as_ref().map(|(answer, why)| {
                group(
                    "div.verdict.wrong",
                    [text("p.small", format!("Your answer: {answer}")), text("p", why)],
                )
            }));
            parts.push(chain(hops, notebook, *score));
        }
        Panel::Choices(label, controls, result) => {
            parts.push(group("div.sheet", [text("h3", *label), options(label, controls)]));
            parts.extend(result.as_ref().map(|card| cards.card(card)));
        }
    }
    if view.checks.is_empty() && !notebook.cards.is_empty() {
        parts.push(text("h3.muted", "Evidence from the investigation"));
    }
    group("div.step", parts)
}

fn chain(hops: &[HopView], notebook: &Notebook, score: f64) -> Element {
    let found = hops.iter().filter(|hop| matches!(hop.finding, Finding::Found(_))).count();
    let clues = hops.iter().filter(|hop| !matches!(hop.finding, Finding::NotVisible | Finding::Reported));
    let title = match clues.count() {
        0 => format!("You scored {score:.2}"),
        all => format!("You scored {score:.2} and found {found} of {}", counted(all as u64, "key clue")),
    };
    let details = text("button.quiet", "Score details").sends(&Intent::OpenTab(Tab::Events));
    let items = hops.iter().map(|hop| {
        let story = group("div", [text("b", &hop.title), text("p", &hop.text)]);
        group("li", [text("samp.muted", &hop.time), story, finding(hop.finding, notebook)])
            .set_some("aria-current", hop.is_current.then_some("step"))
    });
    group("div.sheet", [group("div.summary", [text("h3", title), details]), group("ol.chain", items)])
}

fn finding(finding: Finding, notebook: &Notebook) -> Element {
    let (index, words) = match finding {
        Finding::Found(index) => (index, "Found in"),
        Finding::Overlooked(index) => (index, "Missed: you didn't pin it in"),
        Finding::NotChecked(index) => (index, "Missed: it shows up in"),
        Finding::Reported => return text("p.muted", "This is the symptom that your colleague reported."),
        Finding::NotVisible => return text("p.muted", "No check showed this at the time of your answer."),
    };
    let clue = &notebook.clues[index];
    clue_button(index, clue, format!("{words} “{}”", notebook.card(clue.card).map_or("", Card::title)))
}
