//! What if: the questions to choose from, and the progress or the answer.

use egui::Context;
use switchyard_controls::intent::{ClusterBuilderIntent, Intent};
use switchyard_view::cluster_builder::{ClusterBuilderView, QuestionsView, Stage, TriedView};

use super::answer::answer;
use super::button;
use super::fields::{options, text_field};
use crate::html::{self, Element, group, text};
use crate::html::{ControlId, MenuId};
use crate::outbox::Outbox;

pub(super) fn what_if(ctx: &Context, view: &ClusterBuilderView, out: &mut Outbox) -> Vec<Element> {
    let mut parts = vec![questions(ctx, &view.questions, out)];
    parts.extend(view.tried.as_ref().map(|tried| list(ctx, tried)));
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

/// The answers so far. Each row leads back to its whole answer.
fn list(ctx: &Context, TriedView { list, questions }: &TriedView) -> Element {
    let width = html::room(ctx, "changes").map_or(0.0, |room| room.width());
    let chart = html::chart(ctx, "changes", &|mut canvas| {
        let bounds = canvas.bounds;
        let rows = list.draw(&mut canvas, bounds).into_iter().zip(&list.rows).enumerate().skip(1);
        let buttons = rows.zip(questions).map(|((index, (rect, row)), question)| {
            let button = text("button.chart-button.hotspot", "").placed(rect).sends(&ask(question));
            button
                .set("aria-label", row.sentence())
                .set("title", row.sentence())
                .set("aria-pressed", list.selected == Some(index))
        });
        let buttons: Vec<Element> = buttons.collect();
        [html::svg(ctx, canvas)].into_iter().chain(buttons).collect()
    });
    chart.length("--list-height", list.height(width.into(), 26.0) as f32)
}

fn ask(question: &str) -> Intent {
    Intent::ClusterBuilder(ClusterBuilderIntent::Ask(question.to_owned()))
}

fn questions(ctx: &Context, view: &QuestionsView, out: &mut Outbox) -> Element {
    let QuestionsView { current, usual, groups, argument, is_argument_long } = view;
    let mut parts = vec![text("h3", "What if")];
    parts.extend(usual.iter().map(|choice| {
        let chip = text("button", &choice.title).set("title", &choice.note);
        chip.set("aria-pressed", choice.value == *current).sends(&ask(&choice.value))
    }));
    parts.push(html::dropdown(ctx, MenuId::Question, "Add a change", text("button", "Add a change"), || {
        groups
            .iter()
            .flat_map(|(title, choices)| {
                [text("h2", *title)].into_iter().chain(options(choices, current, &ask))
            })
            .collect()
    }));
    if let Some((label, (key, value))) = argument.zip(current.split_once('=')) {
        let id = ControlId::QuestionArgument;
        out.extend(html::edited(ctx, id).map(|typed| ask(&format!("{key}={typed}"))));
        let field = text_field(id, label, value, label).set("data-key", id.key());
        parts.push(field.set_some("data-wide", is_argument_long.then_some("")));
    }
    group("div.chips", parts)
}
