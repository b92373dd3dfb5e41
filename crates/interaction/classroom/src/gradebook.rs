//! Collects checked submissions in a table, with a row for each lab of each file.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use switchyard_actions::words::counted;
use switchyard_format::csv::quoted_line;
use switchyard_model::CollectTree;
use switchyard_traces::text_cell;

use crate::check::Checked;
use crate::class::{Class, folded};
use crate::rubric::{Rubric, enforce};

/// The columns of the CSV, in the order of [`Row::cells`].
pub const COLUMNS: [&str; 22] = [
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
    "id",
    "points",
    "points_possible",
    "tries",
    "score",
    "possible",
];

/// Whether a file that starts with `head` came from [`Gradebook::csv`]. Earlier versions wrote only the first columns.
pub fn is_gradebook(head: &str) -> bool {
    // This sees the bytes that were written, which begin with a byte order mark for Excel.
    let header = head.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    let columns: Vec<&str> = header.split(',').collect();
    columns.contains(&"labs_id") && COLUMNS.starts_with(&columns)
}

/// A student's cells from `id` on. Like the class page, they count all of that student's files.
pub(crate) type Grade = [String; 6];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Verified,
    /// The lab, or the whole file, isn't what was assigned.
    OtherLabs,
    /// It can't be scored without the assignment.
    NeedsAssignment,
    Altered,
    #[default]
    Unreadable,
}

impl Status {
    pub const fn name(self) -> &'static str {
        match self {
            Status::Verified => "verified",
            Status::OtherLabs => "different labs",
            Status::NeedsAssignment => "needs assignment",
            Status::Altered => "altered",
            Status::Unreadable => "unreadable",
        }
    }
}

/// One lab of one submission, or a whole submission that can't be counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    pub file: String,
    pub name: String,
    pub assignment: String,
    pub labs_id: String,
    pub status: Status,
    pub problem: String,
    pub lab: String,
    pub progress: String,
    /// The attempts, the correct first answers, and the graded questions.
    pub counts: Option<[usize; 3]>,
    pub answers: String,
    /// The goals and measurements of the latest attempt.
    pub results: String,
    /// In a lab with challenges: how many the student's scripts meet, and how many there are.
    pub challenges: Option<[usize; 2]>,
    /// The result of each script.
    pub scripts: String,
    /// One for each author, in the order of their names.
    #[serde(skip)]
    pub(crate) grades: Vec<Grade>,
}

impl Row {
    /// The row without its lab and results.
    pub(crate) fn rejected(&self, status: Status, problem: String) -> Row {
        let Row { file, name, assignment, labs_id, .. } = self.clone();
        Row { file, name, assignment, labs_id, status, problem, ..Row::default() }
    }

    pub fn cells(&self) -> [String; COLUMNS.len()] {
        let [attempts, correct, questions] =
            self.counts.map(|counts| counts.map(|count| count.to_string())).unwrap_or_default();
        let [met, challenges] =
            self.challenges.map(|counts| counts.map(|count| count.to_string())).unwrap_or_default();
        // Partners only differ if one of them has handed in another file.
        let [id, points, points_possible, tries, score, possible] = std::array::from_fn(|column| {
            let mut cells: Vec<&str> = self.grades.iter().map(|grade| &*grade[column]).collect();
            cells.dedup();
            cells.join(" and ")
        });
        let Row { name, assignment, lab, answers, problem, labs_id, file, .. } = self;
        [
            name,
            assignment,
            lab,
            self.status.name(),
            &self.progress,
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
            &id,
            &points,
            &points_possible,
            &tries,
            &score,
            &possible,
        ]
        .map(|cell| cell.replace(char::is_control, " "))
    }
}

#[derive(Debug, Default)]
pub struct Gradebook {
    files: Vec<Checked>,
    assigned: Vec<Rubric>,
    enforced: OnceCell<Vec<Checked>>,
}

impl Gradebook {
    /// A gradebook that only gives points for these assignments. Without any, files must agree with each other.
    pub fn new(assigned: Vec<Rubric>) -> Gradebook {
        Gradebook { assigned, ..Gradebook::default() }
    }

    pub fn add(&mut self, mut file: Checked) {
        // Since version 2, a student's files are combined, so a second one is no problem.
        if let Some(earlier) = self.verified_file_like(&file.rows[0]).filter(|_| file.version == 1) {
            let problem = format!("{earlier} has the same name and assignment.");
            file.rows
                .iter_mut()
                .filter(|row| row.problem.is_empty())
                .for_each(|row| row.problem.clone_from(&problem));
        }
        self.files.push(Checked { index: self.files.len(), ..file });
        self.enforced.take();
    }

    /// Finds a submission that was uploaded twice, or copied.
    fn verified_file_like(&self, row: &Row) -> Option<&str> {
        let mut verified =
            self.files.iter().map(|file| &file.rows[0]).filter(|other| other.status == Status::Verified);
        Some(&verified.find(|other| (&other.name, &other.assignment) == (&row.name, &row.assignment))?.file)
    }

    /// The files as they count, in the order in which they were added.
    fn enforced(&self) -> &[Checked] {
        self.enforced.get_or_init(|| enforce(&self.files, &self.assigned))
    }

    /// All rows. Rows with a problem come first, so that they aren't overlooked.
    pub fn rows(&self) -> Vec<Row> {
        let mut files: Vec<Vec<Row>> = self.enforced().iter().map(|file| file.rows.clone()).collect();
        for student in self.classes().iter().flat_map(|class| &class.students) {
            for &index in &student.sources {
                let is_first = folded(&self.files[index].authors[0].id) == folded(&student.id);
                for (lab, row) in files[index].iter_mut().enumerate() {
                    row.grades.insert(if is_first { 0 } else { row.grades.len() }, student.grade(lab));
                }
            }
        }
        let (verified, others): (Vec<Row>, Vec<Row>) =
            files.into_iter().flatten().partition(|row| row.problem.is_empty());
        [others, verified].concat()
    }

    pub fn summary(&self) -> String {
        let verified = self
            .enforced()
            .iter()
            .filter(|file| file.rows.iter().all(|row| row.status == Status::Verified))
            .count();
        format!("Verified {verified} of {}.", counted(self.files.len() as u64, "submission"))
    }

    /// A summary for each assignment, starting with the one that has the most students.
    pub fn classes(&self) -> Vec<Class> {
        Class::all(self.enforced())
    }

    /// The rows that aren't verified, other than those that wait for their assignment.
    pub fn problems(&self) -> Vec<&Row> {
        let rows = self.enforced().iter().flat_map(|file| &file.rows);
        rows.filter(|row| !matches!(row.status, Status::Verified | Status::NeedsAssignment)).collect()
    }

    /// For each assignment that the teacher has to give, a sentence that says why.
    pub fn missing_assignments(&self) -> BTreeSet<&str> {
        let rows = self.enforced().iter().map(|file| &file.rows[0]);
        rows.filter(|row| row.status == Status::NeedsAssignment).map(|row| &*row.problem).collect_tree()
    }

    /// The gradebook as CSV. It has a byte order mark, without which Excel garbles names that aren't ASCII.
    pub fn csv(&self) -> String {
        let mut csv = format!("\u{feff}{}\n", COLUMNS.join(","));
        for row in self.rows() {
            // Some spreadsheets drop leading spaces before they look for a formula.
            csv += &quoted_line(row.cells().iter().map(|cell| text_cell(cell.trim())));
            csv.push('\n');
        }
        csv
    }
}
