//! Checks students' submissions by replaying them, and prints a table.

use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use switchyard_classroom::{
    Assignment, COLUMNS, Checker, Class, DISCLAIMER, Gradebook, HandIn, MOST_BYTES, Row, Rubric,
};
use switchyard_traces::{FileKind, Opened, classify};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::output::{Kind, Output};
use crate::{open, session, show};

/// Course systems put each student's upload in a folder of its own. The limit also ends a cycle of symbolic links.
const MOST_DEPTH: usize = 4;
/// The columns of the CSV that fit in a terminal, in the same order.
const PRINTED: [&str; 7] = ["name", "lab", "status", "progress", "attempts", "correct", "questions"];
/// The columns that are added if a lab has challenges.
const OF_CHALLENGES: [&str; 2] = ["challenges_met", "challenges"];
/// A lab's title can have any length, and `format!` panics at a width above 65,535.
const MOST_WIDTH: usize = 100;
const ASK_FOR_ASSIGNMENT: &str = "Add --assignment 'LINK', with the link that your students opened.";

/// Whether a path is a folder or a submission. It doesn't read from a pipe, which would consume it, or from a CSV file,
/// which may be the table of an earlier check that is about to be replaced.
pub(crate) fn is_one(path: &Path) -> bool {
    path.is_dir()
        || path.is_file()
            && !is_csv(path)
            && session::new().raw(path).is_ok_and(|file| {
                Opened::open("", file).is_ok_and(|file| file.kind == Ok(FileKind::Submission))
            })
}

fn is_csv(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("csv"))
}

fn read(path: &Path, most: usize) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    session::new().raw(path)?.take(most as u64).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Reads an assignment's link, or a file with that link or with the teacher's own submission.
fn rubric(given: &str) -> Result<Rubric, Failure> {
    let of_link = |link: &str| Rubric::of_assignment(&Assignment::of_link(link.trim())?);
    if given.contains("assignment=") {
        return of_link(given).map_err(|problem| Failure::Question(format!("--assignment: {problem}")));
    }
    let path = Path::new(given);
    let text = session::new().text_of(path)?;
    let rubric = if classify("", &text) == Ok(FileKind::Submission) {
        HandIn::read(text.as_bytes()).and_then(|(hand_in, _)| Rubric::of_submission(&hand_in))
    } else {
        of_link(&text)
    };
    rubric.map_err(|problem| Failure::invalid(path, &problem))
}

pub(crate) fn run(paths: &[PathBuf], assignments: &[String], csv: Option<&Path>) -> Result<Exit, Failure> {
    let assigned = assignments.iter().map(|given| rubric(given)).collect::<Result<_, _>>()?;
    let csv = Output::named("--output", csv, Kind::Gradebook)?;
    let mut files = Vec::new();
    for path in paths {
        collect(path, 0, &mut files)?;
    }
    // The table of an earlier check may be among the submissions.
    files.retain(|file| !csv.as_ref().is_some_and(|csv| csv.is_at(file)));
    if files.is_empty() {
        return Err(Failure::invalid(&paths[0], &"the folder contains no submissions"));
    }
    let (mut book, mut checker) = (Gradebook::new(assigned), Checker::default());
    for path in &files {
        let bytes = read(path, MOST_BYTES + 1);
        book.add(checker.check(
            &path.display().to_string(),
            bytes.as_deref().map_err(|error| format!("The file can't be read: {error}.")),
        ));
    }
    let rows = book.rows();
    let mut lines = vec![table(&rows), String::new()];
    for class in book.classes() {
        let has_scores = class.version > 1;
        lines.extend(has_scores.then(|| scores(&class)));
        let notes = class.warnings.iter().chain(has_scores.then_some(&class.headline));
        lines.extend(notes.map(|note| note.replace(char::is_control, " ")));
    }
    let mut problems: Vec<String> =
        book.problems().iter().map(|row| format!("{}: {}", row.file, row.problem)).collect();
    problems.extend(book.missing_assignments().iter().map(|why| format!("{why} {ASK_FOR_ASSIGNMENT}")));
    let exit = if problems.is_empty() { Exit::Ok } else { Exit::Input };
    lines.extend(problems.iter().map(|problem| problem.replace(char::is_control, " ")));
    lines.push(format!("{} {DISCLAIMER}", book.summary()));
    if let Some(file) = &csv {
        file.replace(book.csv())?;
    }
    show::result(&lines.join("\n"))?;
    Ok(exit)
}

/// Adds the submission files under `path` to `files`. Skips hidden files and CSV files.
fn collect(path: &Path, depth: usize, files: &mut Vec<PathBuf>) -> Result<(), Failure> {
    if !path.is_dir() || depth == MOST_DEPTH {
        files.push(path.to_owned());
        return Ok(());
    }
    let mut entries = open::entries_of(path)?;
    entries.retain(|entry| {
        let is_hidden = entry.file_name().is_some_and(|name| name.as_encoded_bytes().starts_with(b"."));
        !is_hidden && !is_csv(entry)
    });
    entries.iter().try_for_each(|entry| collect(entry, depth + 1, files))
}

/// One row for each student, across all of their files.
fn scores(class: &Class) -> String {
    let plain = |text: &String| text.replace(char::is_control, " ");
    let rows = class.students.iter().map(|student| {
        let score = format!("{} of {}", student.score, student.possible);
        [&student.id, &student.name, &class.title, &student.files.to_string(), &score].map(plain).into()
    });
    let heads = ["id", "name", "assignment", "files", "score"];
    switchyard_format::left_aligned(&heads, rows.collect(), MOST_WIDTH) + "\n"
}

fn table(rows: &[Row]) -> String {
    let has_challenges = rows.iter().any(|row| row.challenges.is_some());
    let heads: Vec<&str> =
        PRINTED.into_iter().chain(OF_CHALLENGES.into_iter().filter(|_| has_challenges)).collect();
    let printed = |row: &Row| {
        let cells = row.cells().into_iter().zip(COLUMNS);
        cells.filter(|(_, column)| heads.contains(column)).map(|(cell, _)| cell).collect()
    };
    switchyard_format::left_aligned(&heads, rows.iter().map(printed).collect(), MOST_WIDTH)
}
