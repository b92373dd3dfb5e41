//! The page's side of the surveys: what has been found about the open run, and which question a worker should answer next.

use std::sync::Arc;

use switchyard_controls::findings::{Findings, Question};
use switchyard_controls::scenes::side_by_side::Pair;
use switchyard_engine::compare::Subject;
use switchyard_engine::run_source::RunSource;

/// How many earlier answers are kept, so that going back to one takes no time.
const MOST_KEPT: usize = 16;

/// The findings so far, or why there are none.
pub type Answer = Result<Arc<Findings>, String>;

#[derive(Debug, Default)]
pub struct Surveys {
    /// The run that the answers are about, and whether it is calibrated.
    subject: Option<(Subject, bool)>,
    answers: Vec<(Question, Answer)>,
    /// Whether the headline has only just asked its question, so that it can't give the answer yet.
    pub is_question_unread: bool,
}

impl Surveys {
    /// Forgets the answers if they are about other jobs or nodes. Returns whether it did.
    pub fn follow(&mut self, source: &RunSource) -> bool {
        let (subject, is_calibrated) = (Subject::of(source), source.calibration.is_some());
        let is_same = self.subject.as_ref().is_some_and(|(known, was_calibrated)| {
            known.is(&subject)
                && known.source().scenario.policy == source.scenario.policy
                && *was_calibrated == is_calibrated
        });
        if !is_same {
            self.subject = Some((subject, is_calibrated));
            self.answers.clear();
        }
        !is_same
    }

    pub fn answer(&self, question: &Question) -> Option<&Answer> {
        self.answers.iter().find(|(asked, _)| asked == question).map(|(_, answer)| answer)
    }

    /// The question that the strip is about.
    pub fn shown(pair: &Pair, source: &RunSource) -> Question {
        if pair.shows_levers { Question::levers(&pair.sides, source) } else { Question::pair(&pair.sides) }
    }

    /// Whether the strip's question has its final answer.
    pub fn is_answered(&self, pair: &Pair, source: &RunSource) -> bool {
        matches!(self.answer(&Self::shown(pair, source)), Some(Ok(findings)) if findings.is_done)
    }

    /// The strip comes first. The leading number needs a survey of its own unless the pair is one of the levers.
    pub fn next_question(&self, pair: &Pair, source: &RunSource) -> Option<Question> {
        for question in [Self::shown(pair, source), Question::pair(&pair.sides)] {
            match self.answer(&question) {
                Some(Ok(findings)) if findings.is_done && findings.row_of(&pair.sides).is_some() => break,
                Some(Ok(findings)) if findings.is_done => {}
                Some(Err(_)) => {}
                _ => return Some(question),
            }
        }
        None
    }

    pub fn receive(&mut self, question: &Question, reply: Result<Findings, String>) {
        self.answers.retain(|(asked, _)| asked != question);
        self.answers.truncate(MOST_KEPT);
        self.answers.insert(0, (question.clone(), reply.map(Arc::new)));
    }

    pub fn forget_failures(&mut self) {
        self.answers.retain(|(_, answer)| answer.is_ok());
    }
}
