//! Sentences about how a file was read, each told once with its count and first place.

use crate::error::shown;
use crate::report::{Entry, First, Place, Report, rows};

/// Each sentence with the last line that it was said of.
#[derive(Debug, Default)]
pub(crate) struct Notes(Vec<(&'static str, Entry, u64)>);

impl Notes {
    /// `sentence` goes on from "3 rows:". A row counts once.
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
