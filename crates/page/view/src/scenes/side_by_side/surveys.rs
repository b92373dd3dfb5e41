//! The page's side of the surveys: what has been found about the open run, and which question a worker should answer next.

use std::sync::Arc;

use switchyard_controls::findings::{Findings, Question, Row};
use switchyard_controls::scenes::side_by_side::{Pair, Side};
use switchyard_engine::compare::Subject;
use switchyard_runs::run_source::RunSource;

/// How many earlier answers are kept, so that going back to one takes no time.
const MOST_KEPT: usize = 32;

/// The findings so far, or why there are none.
type Answer = Result<Arc<Findings>, String>;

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

    /// The answer that has the row of these two sides. A failure only counts if they were asked about alone.
    fn find(&self, left: &Side, right: &Side) -> Option<(&Question, &Answer, usize)> {
        let [left, right] = [left, right].map(Side::to_string);
        self.answers.iter().find_map(|(question, answer)| {
            let Question::Changes(sides) = question else { return None };
            let (baseline, others) = sides.split_first()?;
            let index = others.iter().position(|other| *other == right)?;
            (*baseline == left && (answer.is_ok() || others.len() == 1)).then_some((question, answer, index))
        })
    }

    /// What is known about two sides so far, or why they can't be compared.
    pub fn row(&self, left: &Side, right: &Side) -> Option<Result<(&Findings, &Row), &str>> {
        Some(match self.find(left, right)? {
            (_, Ok(findings), index) => Ok((findings, findings.rows.get(index)?)),
            (_, Err(problem), _) => Err(problem),
        })
    }

    /// The row that is playing.
    pub fn playing(&self, pair: &Pair) -> Option<Result<(&Findings, &Row), &str>> {
        self.row(&pair.sides[0], &pair.sides[1])
    }

    /// The row that is playing comes first. The others go together, so that they share the baseline's replays.
    pub fn next_question(&self, pair: &Pair, source: &RunSource) -> Option<Question> {
        let ([left, right], rows) = (&pair.sides, pair.rows(source));
        if self.find(left, right).is_none() {
            return Some(Question::changes(left, [right]));
        }
        let mut known = [right].into_iter().chain(&rows).filter_map(|side| self.find(left, side));
        if let Some((question, ..)) =
            known.find(|(_, answer, _)| answer.as_ref().is_ok_and(|findings| !findings.is_done))
        {
            return Some(question.clone());
        }
        let open: Vec<&Side> = rows.iter().filter(|side| self.find(left, side).is_none()).collect();
        let (first, all) = (*open.first()?, Question::changes(left, open));
        // One row that fails must not take the others with it.
        let has_failed = self.answers.iter().any(|(asked, _)| *asked == all);
        // The fit to a trace is judged by the closest policy, so a row's verdict would depend on the others.
        let has_trace = Subject::of(source).seed().is_none();
        Some(if has_failed || has_trace { Question::changes(left, [first]) } else { all })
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
