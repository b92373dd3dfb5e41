//! A lab's answers and buttons, which replace the four actions in the action bar.

use egui::{Align, FontId, Id, Rect, Response, Sense, Ui, pos2, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{LabView, Phrase};

use crate::access::Accessible;
use crate::control::{Control, Look, put_text, take_right, wrapped};
use crate::html::{Html, group, text};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;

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

pub(crate) fn steps_ui(ui: &Ui, view: &LabView, room: Rect, out: &mut Outbox) {
    let mut html = Html::new(ui, step_id(view), out);
    let back = view.can_go_back.then(|| {
        html.sends(text("button.quiet", view.phrases.get(Phrase::Back)), &Intent::Lab(LabIntent::Back))
    });
    let answers = view.answers.iter().filter(|_| answers_fit_in_bar(view));
    let answers =
        group("div.answers", answers.map(|answer| html.sends(text("button", &answer.text), &answer.intent)));
    let buttons = view.buttons.iter().map(|button| {
        let tag = match button.is_main {
            true => "button.gold",
            false if view.answers.is_empty() => "button",
            false => "button.quiet",
        };
        html.sends(text(tag, view.phrases.label(button)), &button.intent)
            .set_some("aria-keyshortcuts", button.key.as_ref())
    });
    let tag = if room.height() >= TWO_ROWS { "div.steps.two-rows" } else { "div.steps" };
    let content = group(tag, back).with([answers]).with(buttons);
    pass_focus(ui, view, &html.proxies, usize::from(view.can_go_back));
    html.show("steps", room, content);
    if let Some(progress) = view.progress {
        let line =
            Rect::from_center_size(room.center_bottom() + vec2(0.0, 4.0), vec2(room.width().min(200.0), 3.0));
        let colors = UiColours::of(ui);
        ui.painter().rect_filled(line, 1.5, colors.line);
        ui.painter().rect_filled(line.with_max_x(line.left() + progress * line.width()), 1.5, colors.info);
        ui.interact(line, ui.id().with("progress"), Sense::hover())
            .reads(|| format!("This step is {:.0}% done", 100.0 * progress));
    }
}

/// Undo and Start over, in the place of the playback controls.
pub(crate) fn tools_ui(ui: &Ui, view: &LabView, room: Rect, out: &mut Outbox) {
    let mut html = Html::new(ui, Id::new("lab tools"), out);
    let buttons = view.tools.iter().enumerate().map(|(index, tool)| {
        html.sends(
            text(if index == 0 { "button" } else { "button.quiet" }, view.phrases.label(tool)),
            &tool.intent,
        )
    });
    let content = group("div.steps.tools", buttons);
    html.show("tools", room, content);
}

/// The buttons of the last step are gone, so if one of them had the keyboard's focus, the control at `first` takes it.
pub(super) fn pass_focus(ui: &Ui, view: &LabView, controls: &[Response], first: usize) {
    let (memory, step, pass) = (Id::new("lab focus"), step_id(view), ui.ctx().cumulative_pass_nr());
    let focused = ui.data(|data| data.get_temp::<(Id, u64)>(memory));
    if focused.is_some_and(|(last_step, last_pass)| last_step != step && last_pass + 1 == pass)
        && let Some(control) = controls.get(first)
    {
        control.request_focus();
    }
    if controls.iter().any(Response::has_focus) {
        ui.data_mut(|data| data.insert_temp(memory, (step, pass)));
    }
}

fn step_id(view: &LabView) -> Id {
    Id::new((&view.title, &view.step))
}

/// The way out of a lab, and its title if there is room.
pub(crate) fn exit_ui(ui: &mut Ui, view: &LabView, mut row: Rect, out: &mut Outbox) {
    let label = if view.investigation.is_some() { "Exit" } else { view.phrases.get(Phrase::Exit) };
    Control::new(label, Look::Quiet).sends(
        ui,
        take_right(&mut row, 72.0),
        Intent::Lab(LabIntent::Leave),
        "",
        out,
    );
    if row.width() >= 100.0 {
        let title = match view.step_number {
            Some((number, all)) if view.phrases.is_empty() => {
                format!("{}, step\u{a0}{number}\u{a0}of\u{a0}{all}", view.title)
            }
            Some((number, all)) => format!("{} {number}/{all}", view.title),
            None => view.title.clone(),
        };
        let title = wrapped(
            ui,
            &title,
            FontId::proportional(13.0),
            UiColours::of(ui).muted,
            row.size() - vec2(4.0, 0.0),
            Align::Min,
        );
        put_text(ui, pos2(row.right() - title.size().x - 4.0, row.center().y - title.size().y / 2.0), title);
    }
}
