//! Checks submissions by replaying them, and collects the results in a table.

use switchyard_actions::words::counted;
use switchyard_format::csv::{line, quoted_line};
use switchyard_workload::text_cell;

use crate::hand_in::{HandIn, outcomes};
use crate::replays::{Grades, Replayed, Replays, verdict};

/// The columns of the CSV, in the order of [`Row::cells`].
pub const COLUMNS: [&str; 16] = [
    "name",
    "assignment",
    "lab",
    "status",
    "progress",
    "attempts",
    "correct",
    "questions",
    "answers",
    "problem",
    "labs_id",
    "file",
    "results",
    "challenges_met",
    "challenges",
    "scripts",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    Verified,
    /// The runs replay, but most submissions for this assignment have different lab files.
    OtherLabs,
    Altered,
    #[default]
    Unreadable,
}

impl Status {
    pub const fn name(self) -> &'static str {
        match self {
            Status::Verified => "verified",
            Status::OtherLabs => "different labs",
            Status::Altered => "altered",
            Status::Unreadable => "unreadable",
        }
    }
}

/// One lab of one submission, or a whole submission that can't be counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    pub file: String,
    pub name: String,
    pub assignment: String,
    pub labs_id: String,
    pub status: Status,
    pub problem: String,
    pub lab: String,
    pub progress: &'static str,
    /// The attempts, the correct first answers, and the graded questions.
    pub counts: Option<[usize; 3]>,
    pub answers: String,
    /// The goals and measurements of the latest attempt.
    pub results: String,
    /// In a lab with challenges: how many the student's scripts meet on hidden seeds, and how many there are.
    pub challenges: Option<[usize; 2]>,
    /// The result of each script on those seeds.
    pub scripts: String,
}

impl Row {
    pub fn cells(&self) -> [String; 16] {
        let [attempts, correct, questions] =
            self.counts.map(|counts| counts.map(|count| count.to_string())).unwrap_or_default();
        let [met, challenges] =
            self.challenges.map(|counts| counts.map(|count| count.to_string())).unwrap_or_default();
        let Row { name, assignment, lab, answers, problem, labs_id, file, .. } = self;
        [
            name,
            assignment,
            lab,
            self.status.name(),
            self.progress,
            &attempts,
            &correct,
            &questions,
            answers,
            problem,
            labs_id,
            file,
            &self.results,
            &met,
            &challenges,
            &self.scripts,
        ]
        .map(|cell| cell.replace(char::is_control, " "))
    }

    fn with_lab(&self, lab: &Replayed, grades: &mut Grades) -> Row {
        let (mut met, mut scripts) = (0, Vec::new());
        for (step, task) in lab.scripts() {
            let grade = task.map(|task| grades.of(&lab.lab, task));
            met += usize::from(grade.as_ref().is_some_and(|grade| grade.is_met));
            scripts.push(match grade {
                Some(grade) => format!("{step}: {}, {}", grade.verdict(), grade.text),
                None => format!("{step}: no script"),
            });
        }
        let (correct, questions) = lab.score();
        let answers = lab.first_answers().into_iter().map(|question| match question.answer() {
            Some(answer) => format!("{} ({})", answer.text, verdict(question)),
            None => "(skipped)".to_owned(),
        });
        Row {
            status: Status::Verified,
            lab: lab.title.clone(),
            progress: lab.progress(),
            counts: Some([lab.attempts.len(), correct, questions]),
            answers: answers.collect::<Vec<_>>().join("; "),
            results: lab.attempts.last().map(|attempt| attempt.results.join("; ")).unwrap_or_default(),
            challenges: (!scripts.is_empty()).then_some([met, scripts.len()]),
            scripts: scripts.join("; "),
            ..self.clone()
        }
    }
}

#[derive(Debug, Default)]
pub struct Gradebook {
    replays: Replays,
    grades: Grades,
    /// The rows of each file; never empty.
    files: Vec<Vec<Row>>,
}

impl Gradebook {
    /// Checks one file. A problem with it becomes a row, and doesn't affect the others.
    pub fn add(&mut self, file: &str, bytes: Result<&[u8], String>) {
        let mut row = Row { file: file.to_owned(), ..Row::default() };
        let rows = bytes.and_then(HandIn::read).and_then(|(hand_in, is_intact)| {
            (row.labs_id, row.status) = (hand_in.labs_id(), Status::Altered);
            (row.name, row.assignment) = (hand_in.name, hand_in.title);
            if !is_intact {
                return Err("The file was changed after it was saved.".to_owned());
            }
            let mut rows = Vec::new();
            for work in &hand_in.labs {
                let lab = self.replays.replay(work).map_err(|problem| format!("The replay failed because {problem}."))?;
                if outcomes(&lab) != work.outcomes {
                    return Err(format!(
                        "Replaying \"{}\" doesn't give the results in the file. It was edited, or saved by a version with different simulation behavior.",
                        lab.title
                    ));
                }
                rows.push(row.with_lab(&lab, &mut self.grades));
            }
            Ok(rows)
        });
        let mut rows = rows.unwrap_or_else(|problem| vec![Row { problem, ..row }]);
        if let Some(earlier) = self.verified_file_like(&rows[0]) {
            let problem = format!("{earlier} has the same name and assignment.");
            rows.iter_mut()
                .filter(|row| row.problem.is_empty())
                .for_each(|row| row.problem.clone_from(&problem));
        }
        self.files.push(rows);
    }

    /// Finds a submission that was uploaded twice, or copied.
    fn verified_file_like(&self, row: &Row) -> Option<&str> {
        let mut verified =
            self.files.iter().map(|rows| &rows[0]).filter(|other| other.status == Status::Verified);
        Some(&verified.find(|other| (&other.name, &other.assignment) == (&row.name, &row.assignment))?.file)
    }

    /// The rows of each file, in the order in which they were added.
    fn compared(&self) -> Vec<Vec<Row>> {
        let mut versions: Vec<(&Row, usize)> = Vec::new();
        for row in self.files.iter().map(|rows| &rows[0]).filter(|row| row.status == Status::Verified) {
            match versions
                .iter_mut()
                .find(|(other, _)| (&other.assignment, &other.labs_id) == (&row.assignment, &row.labs_id))
            {
                Some((_, count)) => *count += 1,
                None => versions.push((row, 1)),
            }
        }
        let mut files = self.files.clone();
        for row in files.iter_mut().flatten().filter(|row| row.status == Status::Verified) {
            let most = |is_own: bool| {
                let versions = versions.iter().filter(|(other, _)| {
                    other.assignment == row.assignment && (other.labs_id == row.labs_id) == is_own
                });
                versions.map(|(_, count)| *count).max()
            };
            if most(false) >= most(true) {
                row.status = Status::OtherLabs;
                "Its lab files differ from those in other submissions with this title."
                    .clone_into(&mut row.problem);
            }
        }
        files
    }

    /// Those with a problem come first, so that they aren't overlooked.
    pub fn rows(&self) -> Vec<Row> {
        let (verified, others): (Vec<Row>, Vec<Row>) =
            self.compared().into_iter().flatten().partition(|row| row.problem.is_empty());
        [others, verified].concat()
    }

    pub fn summary(&self) -> String {
        let verified = self.compared().iter().filter(|rows| rows[0].status == Status::Verified).count();
        format!("Verified {verified} of {}.", counted(self.files.len() as u64, "submission"))
    }

    /// How many attempts were simulated. The others repeated one of those runs.
    pub fn replays(&self) -> usize {
        self.replays.count()
    }

    /// With a byte order mark, without which Excel garbles names that aren't ASCII.
    pub fn csv(&self) -> String {
        let mut csv = format!("\u{feff}{}\n", line(COLUMNS));
        for row in self.rows() {
            // Some spreadsheets drop leading spaces before they look for a formula.
            csv += &quoted_line(row.cells().iter().map(|cell| text_cell(cell.trim())));
            csv.push('\n');
        }
        csv
    }
}
