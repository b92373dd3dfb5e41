//! Whether an answer was right: the verdict on a guess, and the closing question's cards.

use egui::Ui;
use switchyard_lessons::lab::{LabView, Phrase, Quiz};

use super::steps::step_button;
use crate::html::{self, Element, group, text};

/// The visitor's guess and the reply to it.
pub(super) fn reply(view: &LabView) -> Option<Element> {
    let (answer, reply) = view.reply.as_ref()?;
    let tag = match view.verdict {
        Some(true) => "div.verdict.right",
        Some(false) => "div.verdict.wrong",
        None => "div.well",
    };
    Some(group(
        tag,
        [
            text("p.small", format!("{}: {answer}", view.phrases.get(Phrase::YourAnswer))),
            text("p.reply", reply),
        ],
    ))
}

/// The verdict in its own strip, above the action bar.
pub(crate) fn verdict_ui(ui: &Ui, view: &LabView) {
    let verdict = reply(view).filter(|_| view.verdict.is_some());
    html::show(
        ui,
        "verdict",
        verdict.map_or_else(|| text("div", ""), |verdict| verdict.in_language_of(view)),
    );
}

/// A large button for each answer. Afterward, the same cards show which was chosen and which is correct.
pub(super) fn quiz_cards(view: &LabView, quiz: &Quiz) -> Vec<Element> {
    let cards = quiz.choices.iter().enumerate().map(|(index, choice)| {
        if let Some(answer) = view.answers.get(index) {
            return step_button("button.choice", &choice.text, &answer.intent, view);
        }
        let (tag, note) = match (choice.is_given, choice.is_correct) {
            (true, true) => ("div.choice.verdict.right", Phrase::YourAnswer),
            (true, false) => ("div.choice.verdict.wrong", Phrase::YourAnswer),
            (false, true) => ("div.choice.verdict.right", Phrase::CorrectAnswer),
            (false, false) => return text("p.choice.muted", &choice.text),
        };
        group(tag, [text("p.small", view.phrases.get(note)), text("p", &choice.text)])
    });
    cards.chain(quiz.question.iter().map(|question| text("p.muted", question))).collect()
}
