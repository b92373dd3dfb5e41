//! Whether an answer was right: the verdict on a guess, and the closing question's cards.

use egui::{Align, Align2, Color32, Id, Rect, Sense, Stroke, StrokeKind, Ui, Vec2, vec2};
use switchyard_actions::mark::Mark;
use switchyard_lessons::lab::{LabView, Quiz};

use crate::access::Accessible;
use crate::control::{Control, Look, take_left, take_top, wrapped};
use crate::focus::scroll_to_if_focused;
use crate::marks::paint_mark;
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted};

pub(super) fn card_id(index: usize) -> Id {
    Id::new(("quiz card", index))
}

/// Paints a green or red card with its mark, and returns the room beside the mark.
fn paint_card(ui: &Ui, rect: Rect, is_correct: bool) -> (Rect, Color32) {
    let colors = UiColours::of(ui);
    let (color, mark) = if is_correct { (colors.ok, Mark::Check) } else { (colors.bad, Mark::Cross) };
    ui.painter().rect(
        rect,
        6.0,
        colors.panel.lerp_to_gamma(color, 0.13),
        Stroke::new(1.5, color),
        StrokeKind::Inside,
    );
    let mut inside = rect.shrink2(vec2(8.0, 2.0));
    paint_mark(
        ui.painter(),
        Rect::from_center_size(take_left(&mut inside, 28.0).center(), Vec2::splat(20.0)),
        mark,
        colors,
    );
    (inside.with_min_x(inside.left() + 6.0), color)
}

/// The visitor's guess and the reply to it. Without a `place`, it takes the height that it needs.
pub(crate) fn verdict_ui(ui: &mut Ui, view: &LabView, place: Option<Rect>) {
    let Some(((answer, reply), is_correct)) = view.reply.as_ref().zip(view.verdict) else { return };
    let (colors, room) =
        (UiColours::of(ui), place.map_or(vec2(ui.available_width(), 400.0), |place| place.size()));
    let lay_out =
        |size| wrapped(ui, reply, medium_font(size), colors.text, room - vec2(52.0, 20.0), Align::Min);
    let text = Some(lay_out(if room.x >= 500.0 { 16.0 } else { 14.0 }))
        .filter(|text| !text.elided)
        .unwrap_or_else(|| lay_out(12.5));
    let size = vec2(room.x, text.size().y + 28.0);
    let rect = place.unwrap_or_else(|| ui.allocate_space(size).1);
    let (inside, color) = paint_card(ui, rect, is_correct);
    let mut lines = Rect::from_center_size(inside.center(), vec2(inside.width(), text.size().y + 17.0));
    let (heading, guess) = (take_top(&mut lines, 17.0), format!("Your answer: {answer}"));
    crate::control::paint_text(ui, heading, Align2::LEFT_CENTER, &guess, medium_font(13.0), color);
    ui.painter().galley(lines.min.round(), text, colors.text);
    ui.interact(heading, ui.id().with("guess"), Sense::hover()).reads(|| guess.clone());
    ui.interact(lines, ui.id().with("reply"), Sense::hover()).reads(|| reply.clone());
}

/// A large button for each answer. Afterward, the same cards show which was chosen and which is correct.
pub(super) fn quiz_ui(ui: &mut Ui, view: &LabView, quiz: &Quiz, out: &mut Outbox) {
    let (colors, height) = (UiColours::of(ui), (ui.clip_rect().height() / 8.0).clamp(36.0, 64.0));
    for (index, choice) in quiz.choices.iter().enumerate() {
        let (id, rect) = ui.allocate_space(vec2(ui.available_width(), height));
        if let Some(answer) = view.answers.get(index) {
            let card = Control::new(&choice.text, Look::Raised).size(18.0).show(ui, card_id(index), rect);
            if scroll_to_if_focused(card).clicked() {
                out.push(answer.intent.clone());
            }
            continue;
        }
        let note = match (choice.is_given, choice.is_correct) {
            (true, _) => "Your answer",
            (false, true) => "Correct answer",
            (false, false) => "",
        };
        let mut ink = colors.muted;
        if note.is_empty() {
            ui.painter().rect_stroke(rect, 6.0, Stroke::new(1.0, colors.line), StrokeKind::Inside);
        } else {
            let (inside, color) = paint_card(ui, rect, choice.is_correct);
            if rect.width() >= 500.0 {
                crate::control::paint_text(ui, inside, Align2::RIGHT_CENTER, note, medium_font(13.0), color);
            }
            ink = colors.text;
        }
        let text =
            wrapped(ui, &choice.text, medium_font(18.0), ink, rect.size() - vec2(84.0, 0.0), Align::Center);
        ui.painter().galley((rect.center() - vec2(0.0, text.size().y / 2.0)).round(), text, ink);
        ui.interact(rect, id, Sense::hover())
            .reads(|| if note.is_empty() { String::new() } else { format!("{note}: {}", choice.text) });
    }
    if let Some(question) = quiz.question.as_ref().filter(|_| ui.clip_rect().height() >= 400.0) {
        ui.label(muted(ui, question));
    }
}
