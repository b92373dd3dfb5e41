//! What of a file is not used, or not as it stands.

use std::collections::BTreeMap;
use std::fmt;

use super::Spot;

/// Lines of one key in a remark, before it says "and so on".
const SPOTS_SHOWN: usize = 3;

/// A remark about a line, or about several of the same kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// Where; of several lines the first.
    pub at: Spot,
    /// A sentence.
    pub said: String,
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.at, self.said)
    }
}

/// Names in a remark, before it says "and so on".
const NAMES_SHOWN: usize = 5;

/// `n1, n2, n3, n4, n5 and 3 more`.
pub(super) fn some(names: &[impl AsRef<str>]) -> String {
    let shown: Vec<&str> = names.iter().take(NAMES_SHOWN).map(AsRef::as_ref).collect();
    match names.len().saturating_sub(NAMES_SHOWN) {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

/// Collects remarks.
#[derive(Clone, Debug)]
pub(super) struct Notes {
    /// The manual page that lists the keys.
    page: &'static str,
    /// Each sentence once, with the number of lines that it is true of.
    single: Vec<(Note, u32)>,
    /// Where each sentence stands in `single`.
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

    /// Adds what is said of another file.
    pub(super) fn extend(&mut self, other: Notes) {
        for (note, lines) in other.single {
            let place = self.single.len();
            self.known.insert(note.said.clone(), place);
            self.single.push((note, lines));
        }
        self.elsewhere.extend(other.elsewhere);
    }

    /// A key of Slurm's that would change the schedule.
    pub(super) fn not_modelled(&mut self, at: &Spot, key: &str) {
        self.add(at, format!("{key} is not modeled, so the real schedule may differ."));
    }

    /// A key that nobody knows.
    pub(super) fn unknown(&mut self, at: &Spot, key: &str) {
        self.add(at, format!("{key} is not a recognized {} parameter and is ignored.", self.page));
    }

    /// A key that is about something else.
    pub(super) fn elsewhere(&mut self, at: &Spot, key: &str) {
        self.elsewhere.push((at.clone(), key.to_owned()));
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
            let said = format!("of no concern to a schedule, with their lines: {}.", keys(&self.elsewhere));
            list.push(Note { at: at.clone(), said });
        }
        list
    }
}

/// Each key once: `SlurmUser (3), Port of NodeName (7, 8 and 4 more)`.
fn keys(found: &[(Spot, String)]) -> String {
    let mut keys: Vec<(&str, Vec<&Spot>)> = Vec::new();
    let mut places = BTreeMap::new();
    for (spot, key) in found {
        let place = *places.entry(key.to_ascii_lowercase()).or_insert(keys.len());
        match keys.get_mut(place) {
            Some((_, spots)) => spots.push(spot),
            None => keys.push((key, vec![spot])),
        }
    }
    let home = found.first().map(|(spot, _)| &spot.file);
    let place = |spot: &&Spot| match home == Some(&spot.file) {
        true => spot.line.to_string(),
        false => spot.to_string(),
    };
    let said = |(key, spots): &(&str, Vec<&Spot>)| {
        let shown = spots.iter().take(SPOTS_SHOWN).map(place).collect::<Vec<_>>().join(", ");
        match spots.len().saturating_sub(SPOTS_SHOWN) {
            0 => format!("{key} ({shown})"),
            more => format!("{key} ({shown} and {more} more)"),
        }
    };
    keys.iter().map(said).collect::<Vec<_>>().join(", ")
}
