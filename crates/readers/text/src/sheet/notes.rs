//! Notes on how a file was read, each reported once with its count and first line.

use switchyard_format::{counted, shown};

pub(super) const MISSING_VALUE: &str = "placeholder for a missing value; read as an empty cell";
pub(super) const NO_DATE: &str = "a time of day without a date; all times are assumed to be on the same day";
pub(super) const NO_SECONDS: &str =
    "dates without seconds or without a time; the missing parts are read as 0";

#[derive(Debug)]
struct Note {
    sentence: &'static str,
    rows: u64,
    first_line: u64,
    last_line: u64,
    example: String,
}

#[derive(Debug, Default)]
pub struct Notes(Vec<Note>);

impl Notes {
    /// Adds a note, counting each row once. `sentence` follows a prefix such as "3 rows:".
    pub fn add(&mut self, sentence: &'static str, line: u64, found: &str) {
        match self.0.iter_mut().find(|note| note.sentence == sentence) {
            Some(note) => note.rows += u64::from(std::mem::replace(&mut note.last_line, line) != line),
            None => self.0.push(Note {
                sentence,
                rows: 1,
                first_line: line,
                last_line: line,
                example: shown(found),
            }),
        }
    }

    /// Drops the notes that matter for submit times and job sizes, but not for samples and events.
    pub(super) fn drop_job_notes(&mut self) {
        self.0.retain(|note| ![MISSING_VALUE, NO_DATE, NO_SECONDS].contains(&note.sentence));
    }

    pub fn sentences(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|Note { sentence, rows, first_line, example, .. }| {
            let first = if *rows == 1 { "" } else { "first: " };
            let example = if example.is_empty() { String::new() } else { format!(", \"{example}\"") };
            format!("{}: {sentence} ({first}line {first_line}{example}).", counted(*rows, "row"))
        })
    }
}
