//! The question that closes a lab. It is played as two ordinary steps, so links and the player know nothing of it.

use rand::Rng as _;
use serde::Deserialize;
use switchyard_controls::intent::{Intent, LabIntent};
use switchyard_model::{SharedSort, stream};

use super::expression::Text;
use super::file::{Button, Lab, Step};
use super::player::Player;
use super::variable::Facts;
use super::view::{Choice, LabView, Quiz};

#[derive(Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub(super) struct Question {
    text: Text,
    answers: Vec<Button>,
}

impl Question {
    /// The steps that ask and answer the question. It is about a new situation, so they show nothing of the run.
    pub(super) fn into_steps(self) -> Result<[Step; 2], &'static str> {
        let is_plain = |answer: &Button| answer.reply.is_some() && answer.is_passive();
        if self.answers.len() < 2 || !self.answers.iter().all(is_plain) {
            return Err("question: it needs two or more answers, each with only \"text\" and \"reply\"");
        }
        if self.answers.iter().filter(|answer| answer.is_correct()).count() != 1 {
            return Err(
                "question: exactly one reply must start with \"Yes\", or one answer must have \"correct\": true",
            );
        }
        let question = Step::text_only("question", self.text.clone(), self.answers);
        Ok([question, Step::text_only("answer", self.text, Vec::new())])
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
        self.correct.unwrap_or_else(|| self.reply.as_ref().is_some_and(Text::says_yes))
    }
}

impl Player {
    /// Adds the closing question's choices. On the last step, the reply to the visitor's answer replaces the question.
    pub(super) fn add_question(&self, facts: Facts<'_>, view: &mut LabView) {
        let Some(question) = self.lab.question_index().filter(|question| self.index >= *question) else {
            return;
        };
        let answers = &self.lab.steps[question].answers;
        let given =
            self.guess.filter(|(step, _)| *step == question && self.is_last()).map(|(_, number)| number);
        let choice = |(number, answer): (usize, &Button)| Choice {
            text: answer.text.fill(facts),
            is_correct: self.is_last() && answer.is_correct(),
            is_given: given == Some(number),
        };
        view.quiz = Some(Quiz {
            question: given.map(|_| view.text.clone()),
            choices: answers.iter().enumerate().map(choice).collect(),
        });
        let Some(correct) = answers.iter().find(|answer| self.is_last() && answer.is_correct()) else {
            return;
        };
        let given = given.map(|number| &answers[number]);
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

impl LabView {
    /// Puts a question's answers in an order that has nothing to do with which is correct. Their numbers in links don't change.
    pub fn shuffle_answers(&mut self) {
        let rank = |text: &str| stream(0, &format!("{} {text}", self.title)).next_u32();
        self.answers.shared_sort_by_key(|answer| match answer.intent {
            Intent::Lab(LabIntent::Answer(number)) => self.answer_texts.get(number).map(|text| rank(text)),
            _ => None,
        });
        if let Some(quiz) = &mut self.quiz {
            quiz.choices.shared_sort_by_key(|choice| rank(&choice.text));
        }
    }
}
