//! The field that asks for the real size of a guessed cluster.

use egui::Context;
use switchyard_runs::import::SizeQuestion;
use switchyard_view::import::{parse_size, size_prompt};

use crate::html::{self, Element, group, text};

pub(crate) struct RealSize {
    pub element: Element,
    /// What the field holds, or why that is invalid. An empty field stands for the guess.
    pub nodes: Result<Option<u32>, String>,
    /// Whether it changed in this frame.
    pub is_edited: bool,
}

impl RealSize {
    pub(crate) const ID: &str = "real-size";

    pub(crate) fn read(ctx: &Context, question: &SizeQuestion, submit: Option<Element>) -> Self {
        const LABEL: &str = "Real number of nodes";
        let id = html::ControlId::RealSize { guess: question.guess.nodes.into() };
        let typed =
            html::value(ctx, id).or(question.answer.map(|nodes| nodes.to_string())).unwrap_or_default();
        let nodes = parse_size(question, &typed);
        let problem = nodes.as_ref().err();
        let field = html::input(id, LABEL, typed).set("placeholder", question.guess.nodes);
        let field = field.set("id", Self::ID).set("maxlength", 9).set_some("aria-description", problem);
        let row = group("div.inline", [text("span", LABEL), field])
            .with(submit)
            .with(problem.map(|why| text("p.error", why)));
        let prompt =
            text(if question.answer.is_some() { "p.muted" } else { "p.warning" }, size_prompt(question));
        let element = group("div.stack", [prompt, row]).set("data-key", id.key()).set("data-form", "");
        RealSize { element, nodes, is_edited: html::was_set(ctx, id) }
    }
}
