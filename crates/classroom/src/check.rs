//! Checks a submission by replaying it. Files don't depend on each other, so the page spreads them over several workers.

use serde::{Deserialize, Serialize};

use crate::gradebook::{Row, Status};
use crate::replays::{Grades, Replayed, Replays, verdict};
use crate::score::{Kind, LabScore};
use crate::submission::{Author, HandIn, outcomes};

/// The result for one file.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Checked {
    /// The file's gradebook rows. There is always at least one.
    pub(crate) rows: Vec<Row>,
    pub(crate) version: u64,
    pub(crate) authors: Vec<Author>,
    pub(crate) date: String,
    /// The score for each lab. Empty unless the file is verified.
    pub(crate) labs: Vec<LabScore>,
    /// Its index in the gradebook.
    #[serde(skip)]
    pub(crate) index: usize,
}

#[derive(Default)]
pub struct Checker {
    pub replays: Replays,
    grades: Grades,
}

impl Checker {
    /// Checks one submission. A problem with the file becomes its only row.
    pub fn check(&mut self, file: &str, bytes: Result<&[u8], String>) -> Checked {
        let mut row = Row { file: file.to_owned(), ..Row::default() };
        let checked = bytes.and_then(HandIn::read).and_then(|(hand_in, is_intact)| {
            (row.labs_id, row.status) = (hand_in.labs_id(), Status::Altered);
            (row.name, row.assignment) = (hand_in.credit(|author| author.name), hand_in.title.clone());
            if !is_intact {
                return Err("The file was changed after it was saved.".to_owned());
            }
            self.replay(hand_in, &row)
        });
        checked.unwrap_or_else(|problem| Checked { rows: vec![Row { problem, ..row }], ..Checked::default() })
    }

    fn replay(&mut self, hand_in: HandIn, file: &Row) -> Result<Checked, String> {
        let (authors, HandIn { version, date, labs, .. }) = (hand_in.authors(), hand_in);
        let mut checked = Checked { version, authors, date, ..Checked::default() };
        for work in &labs {
            let lab = self
                .replays
                .replay(work)
                .map_err(|problem| format!("The replay failed because {problem}."))?;
            if outcomes(&lab) != work.outcomes {
                return Err(format!(
                    "Replaying \"{}\" doesn't give the results in the file. It was edited, or saved by a version with different simulation behavior.",
                    lab.title
                ));
            }
            let score = if version == 1 {
                LabScore::of_version_1(&lab, &mut self.grades)
            } else {
                LabScore::of(&lab, version)
            };
            checked.rows.push(self.row(file, &lab, &score, version));
            checked.labs.push(score);
        }
        Ok(checked)
    }

    fn row(&mut self, file: &Row, lab: &Replayed, score: &LabScore, version: u64) -> Row {
        let (mut met, mut scripts) = (0, Vec::new());
        for (step, latest) in lab.scripts() {
            let grade = match version {
                1 => latest.map(|task| self.grades.of(&lab.lab, task)),
                _ => lab
                    .best
                    .iter()
                    .find(|(solution, _)| solution.step == step)
                    .map(|(_, grade)| grade.clone()),
            };
            met += usize::from(grade.as_ref().is_some_and(|grade| grade.is_met));
            scripts.push(match grade {
                Some(grade) => format!("{step}: {}, {}", grade.verdict(), grade.text),
                None => format!("{step}: no script"),
            });
        }
        let correct = score
            .responses
            .iter()
            .filter(|one| matches!(one.kind, Kind::Question | Kind::Closing) && one.is_correct())
            .count();
        let questions = if version == 1 { lab.score().1 } else { lab.lab.has_closing_question().into() };
        let answers = lab.first_answers().into_iter().map(|question| match question.answer() {
            Some(answer) => format!("{} ({})", answer.text, verdict(question, version)),
            None => "(skipped)".to_owned(),
        });
        Row {
            status: Status::Verified,
            lab: lab.title.clone(),
            progress: score.progress(lab.attempts.len()).to_owned(),
            counts: Some([lab.attempts.len(), correct, questions]),
            answers: answers.collect::<Vec<_>>().join("; "),
            results: [&score.goals[..], lab.attempts.last().map_or(&[], |attempt| &attempt.results)]
                .concat()
                .join("; "),
            challenges: (!scripts.is_empty()).then_some([met, scripts.len()]),
            scripts: scripts.join("; "),
            ..file.clone()
        }
    }
}
