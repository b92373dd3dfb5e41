//! A lab's answers and buttons, which replace the four actions in the action bar.

use egui::{Align, FontId, Id, Rect, Sense, Ui, pos2, vec2};
use switchyard_actions::intent::{Intent, LabIntent};
use switchyard_lessons::lab::{self, LabView};

use super::answers::card_id;
use crate::access::Accessible;
use crate::action_bar::grid;
use crate::control::{Control, Look, put_text, take_left, take_right, wrapped};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;

const GAP: f32 = 8.0;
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
    let back = Intent::Lab(LabIntent::Back);
    let answers = view.answers.iter().filter(|_| answers_fit_in_bar(view));
    let look = |control: &lab::Control| match control.is_main {
        true => Look::Gold,
        false if view.answers.is_empty() => Look::Raised,
        false => Look::Quiet,
    };
    let mut controls: Vec<(Control<'_>, &Intent, Option<&str>)> = Vec::new();
    controls.extend(view.can_go_back.then_some((Control::new("Back", Look::Quiet), &back, None)));
    controls.extend(answers.map(|answer| (Control::new(&answer.text, Look::Raised), &answer.intent, None)));
    controls.extend(
        view.buttons
            .iter()
            .map(|button| (Control::new(&button.text, look(button)), &button.intent, button.key.as_deref())),
    );
    let widths: Vec<f32> = controls.iter().map(|(control, ..)| control.width(ui) + 8.0).collect();

    let answers = usize::from(view.can_go_back)..widths.len() - view.buttons.len();
    let places = if room.height() >= TWO_ROWS && !answers.is_empty() {
        // The answers have the first row to themselves.
        let rows = grid(room, 2, 1);
        let mut places = cells(rows[1], &[&widths[..answers.start], &widths[answers.end..]].concat());
        places.splice(answers.start..answers.start, cells(rows[0], &widths[answers]));
        places
    } else {
        cells(room, &widths)
    };

    // The buttons of the last step are gone, so the keyboard's focus would be lost with them.
    let (memory, step) = (Id::new("lab step"), Id::new((&view.title, &view.step)));
    let takes_focus = ui
        .data(|data| data.get_temp::<(Id, bool)>(memory))
        .is_some_and(|(last, had_focus)| had_focus && last != step);
    let cards = view.quiz.as_ref().map_or(0, |_| view.answers.len());
    if takes_focus && cards > 0 {
        ui.memory_mut(|memory| memory.request_focus(card_id(0)));
    }
    let mut has_focus = (0..cards).any(|card| ui.memory(|memory| memory.has_focus(card_id(card))));
    for (place, ((control, intent, key), cell)) in controls.into_iter().zip(places).enumerate() {
        let response = control.show(ui, step.with(place), cell).shortcut(key);
        if takes_focus && cards == 0 && place == usize::from(view.can_go_back) {
            response.request_focus();
        }
        has_focus |= response.has_focus();
        if response.clicked() {
            out.push(intent.clone());
        }
    }
    ui.data_mut(|data| data.insert_temp(memory, (step, has_focus)));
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

/// One centered row if the buttons fit; otherwise two rows if there is room, or else narrower buttons whose labels wrap.
fn cells(room: Rect, widths: &[f32]) -> Vec<Rect> {
    let wanted = widths.iter().map(|width| width + GAP).sum::<f32>() - GAP;
    if wanted > room.width() && room.height() >= TWO_ROWS && widths.len() > 1 {
        return grid(room, widths.len(), widths.len().div_ceil(2));
    }
    // Short labels keep their width, and the long ones share what is left.
    let mut cap = widths.iter().copied().fold(0.0, f32::max);
    let total = |cap: f32| widths.iter().map(|width| width.min(cap) + GAP).sum::<f32>() - GAP;
    while cap > 30.0 && total(cap) > room.width() {
        cap -= 2.0;
    }
    let mut row = Rect::from_center_size(room.center(), vec2(total(cap), room.height().min(44.0)));
    let cell = |width: &f32| {
        let cell = take_left(&mut row, width.min(cap));
        take_left(&mut row, GAP);
        cell
    };
    widths.iter().map(cell).collect()
}

/// The way out of a lab, and its title if there is room.
pub(crate) fn exit_ui(ui: &mut Ui, view: &LabView, mut row: Rect, out: &mut Outbox) {
    Control::new("Exit lab", Look::Quiet).sends(
        ui,
        take_right(&mut row, 72.0),
        Intent::Lab(LabIntent::Leave),
        "",
        out,
    );
    if row.width() >= 100.0 {
        let title = match view.position {
            Some((number, all)) => format!("Lab {number} of {all}: {}", view.title),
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
