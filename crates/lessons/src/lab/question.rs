//! The question that closes a lab. It is played as two ordinary steps, so links and the player know nothing of it.

use serde::Deserialize;

use super::expression::Text;
use super::figure::Facts;
use super::file::{Button, Lab, Step};
use super::player::Player;
use super::view::LabView;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Question {
    text: Text,
    answers: Vec<Button>,
}

impl Question {
    /// The steps that ask and answer it. They keep the picture of the lab's `summary`.
    pub(super) fn into_steps(self, summary: &Step) -> Result<[Step; 2], &'static str> {
        let is_plain = |answer: &Button| answer.reply.is_some() && answer.is_passive();
        if self.answers.len() < 2 || !self.answers.iter().all(is_plain) {
            return Err("question: it needs two or more answers, each with only \"text\" and \"reply\"");
        }
        if self.answers.iter().filter(|answer| answer.is_correct()).count() != 1 {
            return Err("question: exactly one reply must start with \"Yes\"");
        }
        let step = |id: &str| Step {
            id: id.to_owned(),
            text: self.text.clone(),
            diagram: summary.diagram.clone(),
            frame: summary.frame,
            ..Step::default()
        };
        let (question, answer) = (step("question"), step("answer"));
        Ok([Step { answers: self.answers, ..question }, answer])
    }
}

impl Lab {
    /// The IDs of the steps that ask a question with a correct answer.
    pub fn graded_steps(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter(|step| step.answers.iter().any(Button::is_correct)).map(|step| &*step.id)
    }
}

impl Button {
    /// Whether pressing it neither acts on the run nor branches.
    pub(super) const fn is_passive(&self) -> bool {
        self.intents.is_empty() && self.then.is_none() && !self.stay
    }

    pub(super) fn is_correct(&self) -> bool {
        self.reply.as_ref().is_some_and(Text::says_yes)
    }
}

impl Player {
    /// On the last step, replaces the question by the reply to the visitor's answer.
    pub(super) fn add_question(&self, facts: Facts<'_>, view: &mut LabView) {
        if self.lab.question_index() == Some(self.index) {
            view.hint = "This question is about a new situation, not the one shown.";
        }
        let Some(question) = self.lab.question_index().filter(|_| self.is_last()) else { return };
        let answers = &self.lab.steps[question].answers;
        let Some(correct) = answers.iter().find(|answer| answer.is_correct()) else { return };
        let given = self.guess.filter(|(step, _)| *step == question).map(|(_, number)| &answers[number]);
        // Someone who skipped the question still sees it, above its answer.
        if let Some((answer, reply)) = given.and_then(|answer| Some((answer, answer.reply.as_ref()?))) {
            view.text = reply.fill(facts);
            view.rows.push(vec!["Your answer".to_owned(), answer.text.fill(facts)]);
        }
        if !given.is_some_and(Button::is_correct) {
            view.rows.push(vec!["Correct answer".to_owned(), correct.text.fill(facts)]);
        }
    }
}
