//! Writes a class's grades, with one row for each student, as plain CSV or for the importers of Canvas and Moodle.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use switchyard_format::csv::quoted_line;
use switchyard_traces::text_cell;

use crate::class::{Class, Student, folded};
use crate::roster::{Column, POINTS_POSSIBLE, Roster};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Canvas,
    Moodle,
    Csv,
}

#[derive(Debug, Default, Serialize)]
pub struct Export {
    pub csv: String,
    pub grades: usize,
    /// A sentence for each student who is left out, with the score to enter by hand.
    pub unmatched: Vec<String>,
    /// The names in the roster that get no grade. They have no row, because an empty cell would erase a grade.
    pub absent: Vec<String>,
    /// The maximum score of the course site's assignment, if the scores were scaled to it.
    pub scaled_to: Option<f64>,
    /// The assignments in a Canvas roster.
    pub columns: Vec<Column>,
    /// The index of the roster column with this assignment's title.
    pub same_title: Option<usize>,
    /// The column by which Moodle can identify every exported student, if there is one.
    pub identifier: Option<String>,
}

/// Each exported student, after the cells that identify them.
type Identified<'a> = Vec<(Vec<String>, &'a Student)>;

fn owned<const N: usize>(cells: [&str; N]) -> Vec<String> {
    cells.map(str::to_owned).into()
}

fn is_valid_maximum(points: f64) -> bool {
    points > 0.0 && points <= 1e6
}

fn csv(rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let as_text = |cell: String| text_cell(cell.replace(char::is_control, " ").trim()).into_owned();
    rows.into_iter().map(|row| quoted_line(row.into_iter().map(as_text)) + "\n").collect()
}

impl Class {
    /// `roster` is the gradebook that the teacher exported from the course site.
    ///
    /// # Errors
    /// When the roster isn't one of that site's.
    pub fn export(&self, format: Format, roster: Option<&[u8]>) -> Result<Export, String> {
        Ok(match format {
            Format::Canvas => self.export_to_canvas(roster, None)?,
            Format::Moodle => self.export_to_moodle(roster, None)?,
            Format::Csv => Export { csv: self.csv(), grades: self.students.len(), ..Export::default() },
        })
    }

    /// Scales the scores to the points of `column`. The default is the roster's column with the same title, or else a new one.
    ///
    /// # Errors
    /// When the roster isn't Canvas's, or the column is invalid.
    pub fn export_to_canvas(&self, roster: Option<&[u8]>, column: Option<Column>) -> Result<Export, String> {
        if let Some(Column { header, points }) = &column {
            if header.trim().is_empty() {
                return Err("Enter the assignment's name in Canvas.".to_owned());
            }
            if !points.is_some_and(is_valid_maximum) {
                return Err(
                    "Enter the assignment's points in Canvas, above 0 and up to 1,000,000.".to_owned()
                );
            }
        }
        Ok(self.for_canvas(roster.map(Roster::of_canvas).transpose()?, column))
    }

    /// The grades as CSV, with a byte order mark for Excel.
    fn csv(&self) -> String {
        let mut header = owned(["id", "name", "assignment", "date", "files", "score", "possible"]);
        header.extend(self.labs.iter().map(|lab| lab.title.clone()));
        header.extend(self.labs.iter().map(|lab| format!("{} (tries)", lab.title)));
        let rows = self.students.iter().map(|student| {
            let mut row = owned([&student.id, &student.name, &self.title, &student.date]);
            row.extend([student.files, student.score, student.possible].map(|number| number.to_string()));
            row.extend((0..self.labs.len()).map(|lab| student.points_cell(lab)));
            row.extend((0..self.labs.len()).map(|lab| student.tries_cell(lab)));
            row
        });
        format!("\u{feff}{}", csv([header].into_iter().chain(rows)))
    }

    /// Canvas looks a student up by its own ID, then by either SIS column, and then by name.
    fn for_canvas(&self, roster: Option<Roster>, column: Option<Column>) -> Export {
        let (students, export) = self.identify(roster.as_ref(), |Student { id, name, .. }| {
            owned([&name.replace(POINTS_POSSIBLE, &POINTS_POSSIBLE.to_lowercase()), "", id, id, ""])
        });
        let (mut header, columns) = roster.map_or_else(
            || (owned(["Student", "ID", "SIS User ID", "SIS Login ID", "Section"]), Vec::new()),
            |roster| (roster.header, roster.columns),
        );
        let same_title =
            columns.iter().position(|column| column.title().map(folded) == Some(folded(&self.title)));
        let column = column.or_else(|| columns.get(same_title?).cloned());
        let (title, most) =
            column.map_or_else(|| (self.title.clone(), None), |column| (column.header, column.points));
        let scaled_to = most.filter(|most| (most - self.possible as f64).abs() > f64::EPSILON);
        let most = scaled_to.unwrap_or(self.possible as f64);
        let mut points = owned([POINTS_POSSIBLE]);
        points.resize(header.len(), String::new());
        points.push(most.to_string());
        header.push(title);
        let rows =
            students.into_iter().map(|(cells, student)| [cells, vec![Self::scaled(student, most)]].concat());
        Export {
            csv: csv([header, points].into_iter().chain(rows)),
            scaled_to,
            columns,
            same_title,
            ..export
        }
    }

    /// Moodle stores the bare number, so this scales the scores to the grade item's `maximum`.
    ///
    /// # Errors
    /// When the roster isn't Moodle's, or the maximum is invalid.
    pub fn export_to_moodle(&self, roster: Option<&[u8]>, maximum: Option<f64>) -> Result<Export, String> {
        if !maximum.is_none_or(is_valid_maximum) {
            return Err("Enter the maximum grade in Moodle, above 0 and up to 1,000,000.".to_owned());
        }
        let roster = roster.map(Roster::of_moodle).transpose()?;
        let (students, export) =
            self.identify(roster.as_ref(), |student| owned([&student.id, &student.name]));
        let (mut header, ids) = roster.map_or_else(
            || (owned(["ID number", "Full name"]), vec![0]),
            |roster| (roster.header, roster.ids),
        );
        // Moodle rejects the whole file if one row has nothing in the column that identifies users.
        let is_filled = |column: &usize| students.iter().all(|(cells, _)| !cells[*column].trim().is_empty());
        let identifier = ids.into_iter().find(is_filled).map(|column| header[column].clone());
        header.extend([self.title.clone(), format!("{} (%)", self.title)]);
        let rows = students.into_iter().map(|(cells, student)| {
            let grade = Self::scaled(student, maximum.unwrap_or(student.possible as f64));
            [cells, vec![grade, Self::scaled(student, 100.0)]].concat()
        });
        Ok(Export { csv: csv([header].into_iter().chain(rows)), scaled_to: maximum, identifier, ..export })
    }

    fn scaled(student: &Student, most: f64) -> String {
        ((student.score as f64 * most * 100.0 / student.possible.max(1) as f64).round() / 100.0).to_string()
    }

    /// Pairs each student with the cells that identify them. Without a roster, `typed` gives the cells from what the student
    /// entered.
    fn identify(
        &self,
        roster: Option<&Roster>,
        typed: impl Fn(&Student) -> Vec<String>,
    ) -> (Identified<'_>, Export) {
        let Some(roster) = roster else {
            let students = self.students.iter().map(|student| (typed(student), student)).collect();
            return (students, Export { grades: self.students.len(), ..Export::default() });
        };
        let found: Vec<_> = self.students.iter().map(|student| roster.find(student)).collect();
        let (mut matched, mut unmatched) = (BTreeMap::new(), Vec::new());
        for (student, result) in self.students.iter().zip(&found) {
            let why = match *result {
                Ok(person) if found.iter().filter(|other| *other == result).count() == 1 => {
                    matched.insert(person, student);
                    continue;
                }
                Ok(_) => "matches the same person as another ID",
                Err(why) => why,
            };
            let id = if student.id.is_empty() { "no ID" } else { &student.id };
            unmatched.push(format!(
                "{} ({id}) {why}. Score: {} of {}.",
                student.name, student.score, student.possible
            ));
        }
        let absent = roster.people.iter().enumerate().filter(|(index, _)| !matched.contains_key(index));
        let absent = absent.map(|(_, person)| person.name.clone()).collect();
        let export = Export { grades: matched.len(), unmatched, absent, ..Export::default() };
        (
            matched
                .into_iter()
                .map(|(person, student)| (roster.people[person].cells.clone(), student))
                .collect(),
            export,
        )
    }
}
