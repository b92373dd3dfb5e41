//! Collects checked submissions in a table, with a row for each lab of each file.

use serde::{Deserialize, Serialize};
use switchyard_actions::words::counted;
use switchyard_format::csv::quoted_line;
use switchyard_workload::text_cell;

use crate::check::Checked;
use crate::class::{Class, folded};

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
    let header = head.trim_start_matches('\u{feff}').lines().next().unwrap_or_default();
    let columns: Vec<&str> = header.split(',').collect();
    columns.contains(&"labs_id") && COLUMNS.starts_with(&columns)
}

/// A student's cells from `id` on. Like the class page, they count all of that student's files.
pub(crate) type Grade = [String; 6];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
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
}

impl Gradebook {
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
    }

    /// Finds a submission that was uploaded twice, or copied.
    fn verified_file_like(&self, row: &Row) -> Option<&str> {
        let mut verified =
            self.files.iter().map(|file| &file.rows[0]).filter(|other| other.status == Status::Verified);
        Some(&verified.find(|other| (&other.name, &other.assignment) == (&row.name, &row.assignment))?.file)
    }

    /// The rows of each file, in the order in which they were added.
    fn compared(&self) -> Vec<Vec<Row>> {
        let mut versions: Vec<(&Row, usize)> = Vec::new();
        for row in self.files.iter().map(|file| &file.rows[0]).filter(|row| row.status == Status::Verified) {
            match versions
                .iter_mut()
                .find(|(other, _)| (&other.assignment, &other.labs_id) == (&row.assignment, &row.labs_id))
            {
                Some((_, count)) => *count += 1,
                None => versions.push((row, 1)),
            }
        }
        let mut files: Vec<Vec<Row>> = self.files.iter().map(|file| file.rows.clone()).collect();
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

    /// All rows. Rows with a problem come first, so that they aren't overlooked.
    pub fn rows(&self) -> Vec<Row> {
        let mut files = self.compared();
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
        let verified = self.compared().iter().filter(|rows| rows[0].status == Status::Verified).count();
        format!("Verified {verified} of {}.", counted(self.files.len() as u64, "submission"))
    }

    /// A summary for each assignment, starting with the one that has the most students.
    pub fn classes(&self) -> Vec<Class> {
        Class::all(&self.files)
    }

    /// The first row of each file that isn't verified.
    pub fn problems(&self) -> Vec<Row> {
        let first = self.compared().into_iter().filter_map(|rows| rows.into_iter().next());
        first.filter(|row| row.status != Status::Verified).collect()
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
