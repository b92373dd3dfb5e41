//! What if: the questions to choose from, and the progress or the answer.

use egui::{
    Align, Id, Label, Layout, ProgressBar, Rect, Response, RichText, Stroke, StrokeKind, Ui, WidgetInfo,
    WidgetType, vec2,
};
use switchyard_actions::intent::{Intent, PlannerIntent};
use switchyard_view::planner::{PlannerView, Preliminary, QuestionsView, Stage};

use super::answer::{answer_ui, extra_height};
use super::fields::{choices_ui, control_height, text_ui};
use super::line;
use crate::access::Accessible;
use crate::control::{Control, Look, text_width};
use crate::outbox::Outbox;
use crate::ui_colours::UiColours;
use crate::widgets::{medium_font, muted, strong_font};

const GAP: f32 = 6.0;

/// The height that the answer needs, with the questions above it and its first notes below.
pub(super) fn height(view: &PlannerView) -> f32 {
    match (&view.stage, &view.preliminary) {
        (Stage::Done(answer), _) => 316.0 + extra_height(answer),
        (_, Some(preliminary)) => 360.0 + extra_height(&preliminary.answer),
        _ => 316.0,
    }
}

pub(super) fn what_if_ui(ui: &mut Ui, view: &PlannerView, out: &mut Outbox) {
    questions_ui(ui, view, out);
    ui.add_space(14.0);
    let status = |ui: &mut Ui, text: &str| {
        ui.label(RichText::new(text).font(medium_font(17.0)).color(UiColours::of(ui).muted));
        ui.add_space(12.0);
    };
    if let (Stage::Working(share), Some(preliminary)) = (&view.stage, &view.preliminary) {
        return preliminary_ui(ui, preliminary, *share, out);
    }
    match &view.stage {
        Stage::Working(share) => {
            status(ui, "Replaying the same jobs with and without the change…");
            progress_ui(ui, *share);
            ui.add_space(12.0);
            button_ui(ui, "Cancel", PlannerIntent::Cancel, out);
        }
        Stage::Canceled => {
            status(ui, "Canceled.");
            button_ui(ui, "Run again", PlannerIntent::Ask(view.questions.current.clone()), out);
        }
        Stage::Refused(why) => drop(ui.label(muted(ui, why).size(17.0))),
        Stage::Done(answer) => answer_ui(ui, answer, view.adopt.as_deref(), out),
    }
}

fn progress_ui(ui: &mut Ui, share: f32) {
    ui.add(ProgressBar::new(share).fill(UiColours::of(ui).info).desired_height(6.0))
        .named(|| "What-if progress".to_owned());
}

/// The warning and Cancel stay above the answer, so that they are in view however long it is.
fn preliminary_ui(ui: &mut Ui, preliminary: &Preliminary, share: f32, out: &mut Outbox) {
    ui.horizontal(|ui| {
        let room = vec2(ui.available_width() - 90.0, chip_height(ui));
        ui.allocate_ui_with_layout(room, Layout::left_to_right(Align::Center), |ui| {
            ui.set_min_size(room);
            let warning = RichText::new(preliminary.warning()).font(medium_font(14.0));
            ui.add(Label::new(warning.color(UiColours::of(ui).warn)).wrap());
        });
        button_ui(ui, "Cancel", PlannerIntent::Cancel, out);
    });
    ui.add_space(4.0);
    progress_ui(ui, share);
    ui.add_space(10.0);
    answer_ui(ui, &preliminary.answer, None, out);
}

fn button_ui(ui: &mut Ui, label: &str, intent: PlannerIntent, out: &mut Outbox) {
    let button = Control::new(label, Look::Raised).size(14.0);
    let (_, rect) = ui.allocate_space(vec2(button.width(ui), chip_height(ui)));
    button.sends(ui, rect, Intent::Planner(intent), "", out);
}

pub(super) fn chip_height(ui: &Ui) -> f32 {
    if control_height(ui) > 40.0 { 44.0 } else { 30.0 }
}

/// Hands out places in rows that wrap.
struct Flow {
    row: Rect,
}

impl Flow {
    fn next(&mut self, ui: &mut Ui, width: f32) -> Rect {
        if self.row.width() < width {
            ui.add_space(if self.row.height() > 0.0 { GAP } else { 0.0 });
            self.row = ui.allocate_space(vec2(ui.available_width(), chip_height(ui))).1;
        }
        let place = self.row.with_max_x(self.row.left() + width);
        self.row.min.x += width + GAP;
        place
    }
}

fn chip_ui(ui: &mut Ui, flow: &mut Flow, id: Id, chip: Control<'_>, is_chosen: bool) -> Response {
    let colors = UiColours::of(ui);
    let rect = flow.next(ui, chip.width(ui) - 4.0);
    let (fill, edge) = if is_chosen {
        (colors.raised, Stroke::new(1.5, colors.info))
    } else {
        (colors.panel, Stroke::new(1.0, colors.line_strong))
    };
    ui.painter().rect(rect, 6.0, fill, edge, StrokeKind::Inside);
    chip.show(ui, id, rect)
}

fn questions_ui(ui: &mut Ui, view: &PlannerView, out: &mut Outbox) {
    let QuestionsView { current, usual, others, argument, is_argument_long } = &view.questions;
    let (mut flow, id, mut asked) = (Flow { row: Rect::ZERO }, Id::new("what if"), None);
    let title = flow.next(ui, text_width(ui, "What if", strong_font(15.0)) + 6.0);
    line(ui, title, "What if", strong_font(15.0), UiColours::of(ui).text, Align::Min).heading();
    let look = |is_chosen| if is_chosen { Look::Plain } else { Look::Quiet };
    for (index, choice) in usual.iter().enumerate() {
        let is_chosen = choice.value == *current;
        let chip = chip_ui(
            ui,
            &mut flow,
            id.with(index),
            Control::new(&choice.title, look(is_chosen)).size(14.0),
            is_chosen,
        );
        chip.widget_info(|| WidgetInfo::selected(WidgetType::Button, true, is_chosen, &choice.title));
        if chip.explained(&choice.note).clicked() {
            asked = Some(choice.value.clone());
        }
    }
    let other = others.iter().find(|choice| choice.value == *current);
    let name =
        other.map_or("Other question".to_owned(), |choice| format!("Other question: {}", choice.title));
    let chip =
        Control::new(&name, look(other.is_some())).label(other.map_or("Other", |choice| &choice.title));
    let chip = chip_ui(ui, &mut flow, id.with("other"), chip.size(14.0).with_menu(), other.is_some());
    asked = choices_ui(&chip, 300.0, others, current).or(asked);
    if let Some((label, (key, value))) = argument.zip(current.split_once('=')) {
        let rect = flow.next(ui, if *is_argument_long { 200.0 } else { 56.0 });
        let typed = text_ui(ui, id.with("argument"), rect, (label, label), value, false);
        asked = typed.map(|typed| format!("{key}={typed}")).or(asked);
    }
    out.extend(asked.map(|question| Intent::Planner(PlannerIntent::Ask(question))));
}
