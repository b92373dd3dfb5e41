//! What a lab's step has besides its caption and its buttons: the reply to a guess, settings, tables and goals.

use egui::{Id, Ui};
use switchyard_lessons::lab::{Control, LabView, Measured, Phrase, Phrases};

use super::answers::{quiz_cards, reply};
use super::steps::{answers_fit_in_bar, step_button};
use crate::html::{self, Element, group, text};

/// `has_strip` says that the verdict on a guess has a place of its own, above the buttons.
pub(crate) fn has_worksheet(view: &LabView, has_strip: bool) -> bool {
    view.note.is_some()
        || view.reply.is_some() && !(has_strip && view.verdict.is_some())
        || view.experiment.is_some()
        || view.measured.is_some()
        || !answers_fit_in_bar(view)
        || !(view.hint.is_empty()
            && view.settings.is_empty()
            && view.rows.is_empty()
            && view.reading.is_empty()
            && view.goals.is_empty())
}

pub(crate) fn worksheet_ui(ui: &Ui, view: &LabView, has_strip: bool) {
    let mut parts = Vec::new();
    if let Some((note, back)) = &view.note {
        parts.push(group(
            "div.well",
            [text("p", note), text("button", view.phrases.label(back)).sends(&back.intent)],
        ));
    }
    if let Some(quiz) = &view.quiz {
        parts.extend(quiz_cards(view, quiz));
    } else if !answers_fit_in_bar(view) {
        parts.extend(
            view.answers
                .iter()
                .map(|answer| step_button("button.answer", &answer.text, &answer.intent, view)),
        );
    }
    if view.quiz.is_none() {
        // The settings are above the reply, so that they don't move when choosing one changes it.
        let settings = view.settings.iter().map(|(label, options)| setting(label, options));
        match &view.experiment {
            Some(experiment) => {
                parts.push(super::experiment::panel(view, experiment, group("div.settings", settings)));
            }
            None => parts.extend(settings),
        }
        parts.extend(reply(view).filter(|_| !has_strip || view.verdict.is_none()));
        parts.extend(table(&view.columns, &view.rows));
        parts.extend(view.goals.iter().map(|(words, is_met)| goal(words, *is_met)));
        parts.extend(view.measured.as_ref().map(|figures| measured(ui, figures, &view.phrases)));
    }
    parts.extend(reading(&view.reading, &view.phrases));
    parts.extend((!view.hint.is_empty()).then(|| text("p.small", view.hint)));
    let content = group(if view.quiz.is_some() { "div.worksheet.quiz" } else { "div.worksheet" }, parts);
    let key = Id::new((&view.title, &view.step, view.note.is_some()));
    let content = content.keeps_height(key).set("data-focus-group", "step").in_language_of(view);
    html::show_keyed(ui, "worksheet", key, content);
}

fn reading(sources: &[(String, String)], phrases: &Phrases) -> Option<Element> {
    // Anyone can share a lab, so the reader sees where each link leads.
    let links = sources.iter().flat_map(|(title, url)| {
        [text("a", title).external_link(url), text("p.small", url.split('/').nth(2).unwrap_or(url))]
    });
    (!sources.is_empty())
        .then(|| group("div.well", [text("h3", phrases.get(Phrase::FurtherReading))]).with(links))
}

fn setting(label: &str, options: &[Control]) -> Element {
    let buttons = options.iter().map(|option| {
        text("button", &option.text)
            .sends(&option.intent)
            .set("aria-label", format!("{label}: {}", option.text))
            .set("aria-pressed", option.is_main)
    });
    group("div.setting", [text("p.muted", label), group("div", buttons)])
}

/// Each row starts with its label.
fn table(columns: &[String], rows: &[Vec<String>]) -> Option<Element> {
    let headings = columns.iter().map(|heading| text("th.small", heading).set("scope", "col"));
    let head = (!columns.is_empty()).then(|| group("tr", [text("td", "")]).with(headings));
    let cell =
        |(index, cell)| if index == 0 { text("th", cell).set("scope", "row") } else { text("td", cell) };
    let body = rows.iter().map(|row| group("tr", row.iter().enumerate().map(cell)));
    (!rows.is_empty()).then(|| group("table", head).with(body))
}

fn goal(words: &str, is_met: bool) -> Element {
    let (tag, state) = if is_met { ("span.mark.done", "Met:") } else { ("span.mark", "Not met:") };
    group("div.goal", [text(tag, "").set("role", "img").set("aria-label", state), text("p", words)])
}

fn measured(ui: &Ui, measured: &Measured, phrases: &Phrases) -> Element {
    let rows: Vec<_> =
        measured.rows.iter().map(|(label, value, _)| vec![label.clone(), value.clone()]).collect();
    let (button, is_open) = text("button.link", phrases.get(Phrase::ShowCommand))
        .disclosure(ui.ctx(), html::ControlId::LabCommand);
    group("div.well", [text("h3", phrases.get(Phrase::Measured)), text("p", &measured.text)])
        .with(table(&[], &rows))
        .with([button])
        .with(is_open.then(|| text("code", measured.commands.join("\n"))))
}
