//! What if: the questions to choose from, and the progress or the answer.

use egui::Context;
use switchyard_controls::intent::{ClusterBuilderIntent, Intent};
use switchyard_view::cluster_builder::{ClusterBuilderView, QuestionsView, Stage};

use super::answer::answer;
use super::button;
use super::fields::{options, text_field};
use crate::html::{self, Element, group, text};
use crate::html::{ControlId, MenuId};
use crate::outbox::Outbox;

pub(super) fn what_if(ctx: &Context, view: &ClusterBuilderView, out: &mut Outbox) -> Vec<Element> {
    let mut parts = vec![questions(ctx, &view.questions, out)];
    match &view.stage {
        // The warning and Cancel stay above the answer, so that they are in view however long it is.
        Stage::Working(share) => {
            let status = match &view.preliminary {
                Some(preliminary) => text("p.warning", preliminary.warning()),
                None => text("p.status", "Replaying the same jobs with and without the change…"),
            };
            parts.push(group("div.line", [status, button("Cancel", ClusterBuilderIntent::Cancel)]));
            parts.push(html::progress("What-if progress", *share));
            parts.extend(
                view.preliminary.as_ref().map(|preliminary| answer(ctx, &preliminary.answer, None, false)),
            );
        }
        Stage::Canceled => {
            let again = text("button", "Run again").sends(&ask(&view.questions.current));
            parts.push(group("div.line", [text("p.status", "Canceled."), again]));
        }
        Stage::Refused(why) => parts.push(text("p.status", why)),
        Stage::Done(done) => parts.push(answer(ctx, done, view.adopt.as_deref(), true)),
    }
    parts
}

fn ask(question: &str) -> Intent {
    Intent::ClusterBuilder(ClusterBuilderIntent::Ask(question.to_owned()))
}

fn questions(ctx: &Context, view: &QuestionsView, out: &mut Outbox) -> Element {
    let QuestionsView { current, usual, others, argument, is_argument_long } = view;
    let mut parts = vec![text("h3", "What if")];
    parts.extend(usual.iter().map(|choice| {
        let chip = text("button", &choice.title).set("title", &choice.note);
        chip.set("aria-pressed", choice.value == *current).sends(&ask(&choice.value))
    }));
    let other = match others.iter().find(|choice| choice.value == *current) {
        Some(choice) => text("button", &choice.title)
            .set("aria-label", format!("Other question: {}", choice.title))
            .set("aria-current", true),
        None => text("button", "Other").set("aria-label", "Other question"),
    };
    parts.push(html::dropdown(ctx, MenuId::Question, "Other questions", other, || {
        options(others, current, &ask)
    }));
    if let Some((label, (key, value))) = argument.zip(current.split_once('=')) {
        let id = ControlId::QuestionArgument;
        out.extend(html::edited(ctx, id).map(|typed| ask(&format!("{key}={typed}"))));
        let field = text_field(id, label, value, label).set("data-key", id.key());
        parts.push(field.set_some("data-wide", is_argument_long.then_some("")));
    }
    group("div.chips", parts)
}
