//! Notes on how a file was read, each reported once with its count and first line.

use crate::error::shown;
use crate::report::{Entry, First, Place, Report, rows};

/// Each note with its count and the last line that it applied to.
#[derive(Debug, Default)]
pub(crate) struct Notes(Vec<(&'static str, Entry, u64)>);

impl Notes {
    /// Adds a note, counting each row once. `sentence` follows a prefix such as "3 rows:".
    pub(crate) fn add(&mut self, sentence: &'static str, line: u64, found: &str) {
        if let Some((_, entry, last)) = self.0.iter_mut().find(|(known, ..)| *known == sentence) {
            entry.count += u64::from(std::mem::replace(last, line) != line);
        } else {
            let entry = Entry { count: 1, first: Place::Line(line), example: Some(shown(found)) };
            self.0.push((sentence, entry, line));
        }
    }

    pub(crate) fn tell(&self, report: &mut Report) {
        for (sentence, entry, _) in &self.0 {
            report.notes.push(format!("{}: {sentence} ({}", rows(entry.count), First(entry)));
        }
    }
}
