//! A lab's answers and buttons, which replace the four actions in the action bar.

use egui::{Rect, Sense, Ui, vec2};
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{LabView, Phrase};

use crate::access::Accessible;
use crate::html::{self, Element, group, text};
use crate::ui_colors::UiColors;

/// From this height on, there is room for two rows of buttons.
const TWO_ROWS: f32 = 80.0;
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

pub(crate) fn steps_ui(ui: &Ui, view: &LabView, room: Rect) {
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
    let tag = if room.height() >= TWO_ROWS { "div.steps.two-rows" } else { "div.steps" };
    let content = group(tag, back).with([answers]).with(buttons).set("data-focus-group", "step");
    html::show(ui, "steps", room, content.set("data-key", &view.step).in_language_of(view));
    if let Some(progress) = view.progress {
        let line =
            Rect::from_center_size(room.center_bottom() + vec2(0.0, 4.0), vec2(room.width().min(200.0), 3.0));
        let colors = UiColors::of(ui);
        ui.painter().rect_filled(line, 1.5, colors.line);
        ui.painter().rect_filled(line.with_max_x(line.left() + progress * line.width()), 1.5, colors.info);
        ui.interact(line, ui.id().with("progress"), Sense::hover())
            .reads(|| format!("This step is {:.0}% done", 100.0 * progress));
    }
}

/// Undo and Start over, in the place of the playback controls.
pub(crate) fn tools_ui(ui: &Ui, view: &LabView, room: Rect) {
    let buttons = view.tools.iter().enumerate().map(|(index, tool)| {
        text(if index == 0 { "button" } else { "button.quiet" }, view.phrases.label(tool)).sends(&tool.intent)
    });
    let content = group("div.steps.tools", buttons).repeats().in_language_of(view);
    html::show(ui, "tools", room, content);
}

/// A button of a lab's step. The first one takes the keyboard's focus from the buttons of the previous step.
pub(super) fn step_button(tag: &'static str, label: &str, intent: &Intent, view: &LabView) -> Element {
    text(tag, label).sends(intent).set("data-takes-focus", &view.step)
}

/// The way out of a lab, and its title if there is room.
pub(crate) fn exit_ui(ui: &Ui, view: &LabView, row: Rect) {
    let label = if view.investigation.is_some() { "Exit" } else { view.phrases.get(Phrase::Exit) };
    let title = match view.step_number {
        Some((number, all)) if view.phrases.is_empty() => {
            format!("{}, step\u{a0}{number}\u{a0}of\u{a0}{all}", view.title)
        }
        Some((number, all)) => format!("{} {number}/{all}", view.title),
        None => view.title.clone(),
    };
    let title = group("div", (row.width() >= 172.0).then(|| text("p.muted", title)));
    let exit = text("button.quiet", label).sends(&Intent::Lab(LabIntent::Leave));
    html::show(ui, "exit", row, group("div.exit", [title, exit]).in_language_of(view));
}
