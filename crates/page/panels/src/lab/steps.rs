//! A lab's answers and buttons, which replace the four actions in the action bar.

use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{LabView, Phrase};

use crate::html::{self, Element, group, text};

/// Longer answers, or more of them, go into the worksheet.
const LONGEST_ANSWER: usize = 44;
const MOST_ANSWERS: usize = 4;

pub(super) fn answers_fit_in_bar(view: &LabView) -> bool {
    view.quiz.is_none()
        && view.answers.len() <= MOST_ANSWERS
        && view.answers.iter().all(|answer| answer.text.chars().count() <= LONGEST_ANSWER)
}

pub(crate) fn has_many_buttons(view: &LabView) -> bool {
    !view.answers.is_empty() && answers_fit_in_bar(view) || view.buttons.len() > 3
}

pub(crate) fn steps(view: &LabView) -> Element {
    let back = view
        .can_go_back
        .then(|| text("button.quiet", view.phrases.get(Phrase::Back)).sends(&Intent::Lab(LabIntent::Back)));
    let answers = view.answers.iter().filter(|_| answers_fit_in_bar(view));
    let answers =
        group("div.answers", answers.map(|answer| step_button("button", &answer.text, &answer.intent, view)));
    let buttons = view.buttons.iter().map(|button| {
        let tag = match button.is_main {
            true => "button.gold",
            false if view.answers.is_empty() => "button",
            false => "button.quiet",
        };
        step_button(tag, view.phrases.label(button), &button.intent, view)
            .set_some("aria-keyshortcuts", button.key.as_ref())
    });
    let progress = view.progress.map(|share| html::progress("Progress of this step", share));
    let content = group("div.steps", back).with([answers]).with(buttons).with(progress);
    content.set("data-focus-group", "step").set("data-key", &view.step).in_language_of(view)
}

/// Undo and Start over, in the place of the playback controls.
pub(crate) fn tools(view: &LabView) -> Element {
    let buttons = view.tools.iter().enumerate().map(|(index, tool)| {
        text(if index == 0 { "button" } else { "button.quiet" }, view.phrases.label(tool)).sends(&tool.intent)
    });
    group("div.steps.tools", buttons).repeats().in_language_of(view)
}

/// A button of a lab's step. The first one takes the keyboard's focus from the buttons of the previous step.
pub(super) fn step_button(tag: &'static str, label: &str, intent: &Intent, view: &LabView) -> Element {
    text(tag, label).sends(intent).set("data-takes-focus", &view.step)
}

/// The way out of a lab.
pub(crate) fn exit(view: &LabView, has_title: bool) -> Element {
    let label = if view.investigation.is_some() { "Exit" } else { view.phrases.get(Phrase::Exit) };
    let title = match view.step_number {
        Some((number, all)) if view.phrases.is_empty() => {
            format!("{}, step\u{a0}{number}\u{a0}of\u{a0}{all}", view.title)
        }
        Some((number, all)) => format!("{} {number}/{all}", view.title),
        None => view.title.clone(),
    };
    let title = has_title.then(|| text("p.muted", title));
    let exit = text("button.quiet", label).sends(&Intent::Lab(LabIntent::Leave));
    group("div.exit", title).with([exit]).in_language_of(view)
}
