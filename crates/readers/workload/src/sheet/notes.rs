//! Notes on how a file was read, each reported once with its count and first line.

use crate::error::shown;
use crate::report::{Entry, First, Place, Report, rows};

pub(super) const MISSING_VALUE: &str = "placeholder for a missing value; read as an empty cell";
pub(super) const NO_DATE: &str = "a time of day without a date; all times are assumed to be on the same day";
pub(super) const NO_SECONDS: &str =
    "dates without seconds or without a time; the missing parts are read as 0";

/// Each note with its count and the last line that it applied to.
#[derive(Debug, Default)]
pub(crate) struct Notes(Vec<(&'static str, Entry, u64)>);

impl Notes {
    /// Adds a note, counting each row once. `sentence` follows a prefix such as "3 rows:".
    pub(crate) fn add(&mut self, sentence: &'static str, line: u64, found: &str) {
        if let Some((_, entry, last)) = self.0.iter_mut().find(|(known, ..)| *known == sentence) {
            entry.count += u64::from(std::mem::replace(last, line) != line);
        } else {
            let entry = Entry {
                count: 1,
                first: Place::Line(line),
                example: (!found.is_empty()).then(|| shown(found)),
            };
            self.0.push((sentence, entry, line));
        }
    }

    /// Drops the notes that matter for submit times and job sizes, but not for samples and events.
    pub(super) fn drop_job_notes(&mut self) {
        self.0.retain(|(note, ..)| ![MISSING_VALUE, NO_DATE, NO_SECONDS].contains(note));
    }

    pub(crate) fn tell(&self, report: &mut Report) {
        for (sentence, entry, _) in &self.0 {
            report.notes.push(format!("{}: {sentence} ({}", rows(entry.count), First(entry)));
        }
    }
}
