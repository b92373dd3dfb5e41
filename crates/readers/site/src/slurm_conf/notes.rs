//! Notes on the parts of a file that are ignored or not applied as written.

use std::collections::BTreeMap;
use std::fmt;

use super::Spot;
use super::keys::{Concern, is_neutral};
use crate::parse::first_of;

/// The maximum number of lines that a note lists for one key.
const SPOTS_SHOWN: usize = 3;

/// A remark about a line, or about several of the same kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The location of the first line that the note is about.
    pub at: Spot,
    /// The note, as one sentence.
    pub said: String,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.at, self.said)
    }
}

/// The maximum number of names that a note lists.
const NAMES_SHOWN: usize = 5;

/// Formats a shortened list, such as `n1, n2, n3, n4, n5 and 3 more`.
pub(super) fn some(names: &[impl AsRef<str>]) -> String {
    first_of(names, NAMES_SHOWN)
}

/// Reads the pairs of one line. Each kind of line has its methods in its own module.
pub(super) struct LineReader<'a> {
    pub(super) at: &'a Spot,
    pub(super) notes: &'a mut Notes,
}

impl LineReader<'_> {
    /// Adds a remark about the line.
    pub(super) fn say(&mut self, said: impl Into<String>) {
        self.notes.add(self.at, said.into());
    }
}

/// Collects remarks.
#[derive(Clone, Debug)]
pub(super) struct Notes {
    /// The manual page that lists the keys.
    page: &'static str,
    /// Each sentence once, with the number of lines that it is true of.
    single: Vec<(Note, u32)>,
    /// Each sentence's index in `single`.
    known: BTreeMap<String, usize>,
    /// Keys that are about other things than the schedule.
    elsewhere: Vec<(Spot, String)>,
}

impl Default for Notes {
    fn default() -> Self {
        Notes::on("slurm.conf(5)")
    }
}

impl Notes {
    /// Remarks about a file whose keys this manual page lists.
    pub(super) fn on(page: &'static str) -> Notes {
        Notes { page, single: Vec::new(), known: BTreeMap::new(), elsewhere: Vec::new() }
    }

    pub(super) fn add(&mut self, at: &Spot, said: String) {
        let place = *self.known.entry(said.clone()).or_insert(self.single.len());
        match self.single.get_mut(place) {
            Some((_, lines)) => *lines += 1,
            None => self.single.push((Note { at: at.clone(), said }, 1)),
        }
    }

    /// Adds the notes from another file.
    pub(super) fn extend(&mut self, other: Notes) {
        for (note, lines) in other.single {
            let place = self.single.len();
            self.known.insert(note.said.clone(), place);
            self.single.push((note, lines));
        }
        self.elsewhere.extend(other.elsewhere);
    }

    /// Reports a pair unless it is used or changes nothing. `owner` follows the key, as in ` on a NodeName line`.
    pub(super) fn unused(&mut self, at: &Spot, concern: Concern, (key, value): (&str, &str), owner: &str) {
        let name = format!("{key}{owner}");
        match concern {
            Concern::NotModelled if !is_neutral(key, value) => self.not_modelled(at, &name),
            Concern::Elsewhere => self.elsewhere(at, &name),
            Concern::Unknown => self.unknown(at, &name),
            Concern::Used | Concern::NotModelled => {}
        }
    }

    /// Notes a Slurm key that isn't modeled but could change the schedule.
    pub(super) fn not_modelled(&mut self, at: &Spot, key: &str) {
        self.add(at, format!("{key} is not modeled, so the real schedule may differ."));
    }

    /// Notes an unrecognized key.
    pub(super) fn unknown(&mut self, at: &Spot, key: &str) {
        self.add(at, format!("{key} is not a recognized {} parameter and is ignored.", self.page));
    }

    /// Notes a key that doesn't affect scheduling.
    pub(super) fn elsewhere(&mut self, at: &Spot, key: &str) {
        self.elsewhere.push((at.clone(), key.to_owned()));
    }

    /// Removes a key from those that were noted as irrelevant to scheduling.
    pub(super) fn matters_after_all(&mut self, key: &str) {
        self.elsewhere.retain(|(_, other)| !other.eq_ignore_ascii_case(key));
    }

    pub(super) fn into_list(self) -> Vec<Note> {
        let say = |(mut note, lines): (Note, u32)| {
            match lines {
                0 | 1 => {}
                2 => note.said.push_str(" This also applies to 1 more line."),
                more => note.said.push_str(&format!(" This also applies to {} more lines.", more - 1)),
            }
            note
        };
        let mut list: Vec<Note> = self.single.into_iter().map(say).collect();
        if let Some((at, _)) = self.elsewhere.first() {
            let said = format!(
                "these settings don't affect scheduling (line numbers in parentheses): {}.",
                keys(&self.elsewhere)
            );
            list.push(Note { at: at.clone(), said });
        }
        list
    }
}

/// Each key once: `SlurmUser (3), Port on a NodeName line (7, 8 and 4 more)`.
fn keys(found: &[(Spot, String)]) -> String {
    let (mut keys, mut places) = (Vec::new(), BTreeMap::new());
    for (spot, key) in found {
        let place = *places.entry(key.to_ascii_lowercase()).or_insert(keys.len());
        if place == keys.len() {
            keys.push((key, Vec::new()));
        }
        keys[place].1.push(if spot.file == found[0].0.file {
            spot.line.to_string()
        } else {
            spot.to_string()
        });
    }
    keys.iter()
        .map(|(key, spots)| format!("{key} ({})", first_of(spots, SPOTS_SHOWN)))
        .collect::<Vec<_>>()
        .join(", ")
}
