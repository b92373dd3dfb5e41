//! The field that asks for the real size of a guessed cluster.

use egui::{Align, Id, Label, RichText, TextEdit, Ui};
use switchyard_engine::import::SizeQuestion;
use switchyard_view::import::{parse_size, size_prompt};

use crate::access::Accessible;
use crate::focus::is_entered;
use crate::ui_colours::UiColours;

const WANTS_FOCUS: &str = "real size wants the focus";

/// Scrolls to the field and gives it the focus, the next time that it is drawn.
pub(crate) fn focus_real_size(ui: &Ui) {
    ui.data_mut(|data| data.insert_temp(Id::new(WANTS_FOCUS), true));
}

/// Returns a new, valid answer when `button` is pressed.
pub(crate) fn real_size_ui(ui: &mut Ui, question: &SizeQuestion, button: &str) -> Option<Option<u32>> {
    let (colors, id) = (UiColours::of(ui), Id::new(("real size", question.guess.nodes)));
    let answered = || question.answer.map(|nodes| nodes.to_string()).unwrap_or_default();
    let is_focused = ui.memory(|memory| memory.has_focus(id));
    // The text is kept until the question is answered somewhere else.
    let kept: Option<(Option<u32>, String)> = ui.data(|data| data.get_temp(id));
    let mut text = kept
        .filter(|(answer, _)| is_focused || *answer == question.answer)
        .map_or_else(answered, |kept| kept.1);
    let color = if question.answer.is_some() { colors.muted } else { colors.warn };
    ui.add(Label::new(RichText::new(size_prompt(question)).color(color)).wrap());
    let mut is_sent = false;
    ui.horizontal_wrapped(|ui| {
        let label = ui.label("Real number of nodes").id;
        let edit = TextEdit::singleline(&mut text).id(id).char_limit(9).vertical_align(Align::Center);
        let edit = edit.hint_text(question.guess.nodes.to_string());
        let field = ui.add_sized([64.0, ui.spacing().interact_size.y], edit).labelled_by(label);
        if ui.data_mut(|data| data.remove_temp::<bool>(Id::new(WANTS_FOCUS))).is_some() {
            field.request_focus();
            field.scroll_to_me(Some(Align::Center));
        }
        is_sent = ui.button(button).clicked() || is_entered(ui, &field);
        if let Err(problem) = parse_size(question, &text) {
            field.with_node(|node| node.set_description(&*problem));
            ui.label(RichText::new(problem).color(colors.bad));
        }
    });
    let parsed = parse_size(question, &text).ok();
    ui.data_mut(|data| data.insert_temp(id, (question.answer, text)));
    parsed.filter(|answer| is_sent && *answer != question.answer)
}
