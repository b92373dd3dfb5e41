//! Checks a submission by replaying it. Files don't depend on each other, so the page spreads them over several workers.

use serde::{Deserialize, Serialize};

use crate::gradebook::{Row, Status};
use crate::replays::{Grades, Replayed, Replays, verdict};
use crate::rubric::Rubric;
use crate::score::{Kind, LabScore};
use crate::submission::{Author, HandIn};

/// The result for one file.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Checked {
    /// The file's gradebook rows. There is always at least one.
    pub(crate) rows: Vec<Row>,
    pub(crate) version: u64,
    pub(crate) authors: Vec<Author>,
    pub(crate) date: String,
    /// The assignment that the file answers, unless it isn't scored.
    pub(crate) rubric: Option<Rubric>,
    /// The score for each lab. Empty if the file isn't scored.
    pub(crate) labs: Vec<LabScore>,
    /// One for each lab in which some moves couldn't be replayed.
    pub(crate) warnings: Vec<String>,
    /// Its index in the gradebook.
    #[serde(skip)]
    pub(crate) index: usize,
}

impl Checked {
    pub(crate) fn rejected(&self, status: Status, problem: String) -> Checked {
        Checked {
            rows: vec![self.rows[0].rejected(status, problem)],
            index: self.index,
            ..Checked::default()
        }
    }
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
            row.labs_id = hand_in.labs_id();
            (row.name, row.assignment) = (hand_in.credit(|author| author.name), hand_in.title.clone());
            if !is_intact {
                row.status = Status::Altered;
                return Err("The file was changed after it was saved.".to_owned());
            }
            self.replay(&hand_in, &row)
        });
        checked.unwrap_or_else(|problem| Checked { rows: vec![Row { problem, ..row }], ..Checked::default() })
    }

    fn replay(&mut self, hand_in: &HandIn, file: &Row) -> Result<Checked, String> {
        let (version, mut fingerprints) = (hand_in.version, Vec::new());
        let mut checked =
            Checked { version, authors: hand_in.authors(), date: hand_in.date.clone(), ..Checked::default() };
        for work in &hand_in.labs {
            let mut valid = work.clone();
            let lab = self
                .replays
                .salvage(&mut valid)
                .map_err(|problem| format!("The replay failed because {problem}."))?;
            let score = if version == 1 {
                LabScore::of_version_1(&lab, &mut self.grades)
            } else {
                LabScore::of(&lab, version)
            };
            let mut row = self.row(file, &lab, &score, version);
            if valid.attempts != work.attempts {
                row.problem =
                    format!("An attempt at “{}” only counts up to a move that can't be replayed.", lab.title);
                checked.warnings.push(format!("{}: {}", row.file, row.problem));
            }
            checked.rows.push(row);
            checked.labs.push(score);
            fingerprints.push(lab.fingerprint);
        }
        Ok(Checked { rubric: Some(Rubric::new(hand_in, fingerprints)), ..checked })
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
