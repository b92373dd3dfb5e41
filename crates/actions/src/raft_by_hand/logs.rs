//! The logs that a group starts with, typed as one row of terms for each replica.

use std::ops::RangeInclusive;

use switchyard_raft::Term;

use crate::events::decisions::letter;

pub const REPLICAS: RangeInclusive<usize> = 3..=7;
pub const MOST_ENTRIES: usize = 24;
const TERMS: RangeInclusive<Term> = 1..=99;

/// Logs that keep Raft's invariants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Logs(Vec<Vec<Term>>);

impl Default for Logs {
    fn default() -> Self {
        Logs::empty(5)
    }
}

impl Logs {
    pub fn empty(replicas: usize) -> Self {
        Logs(vec![Vec::new(); replicas.clamp(*REPLICAS.start(), *REPLICAS.end())])
    }

    pub fn rows(&self) -> &[Vec<Term>] {
        &self.0
    }

    /// Reads one log from each line. A line may start with a name, as in `S1:` or `(a)`, and `-` or `0` is an empty log.
    ///
    /// # Errors
    /// A sentence that names the typo, the limit or the invariant.
    pub fn read(text: &str) -> Result<Self, String> {
        let mut lines: Vec<&str> =
            text.split(['\n', '\r', ';']).filter(|line| !line.trim().is_empty()).collect();
        if !REPLICAS.contains(&lines.len()) {
            return Err(format!("Type 3 to 7 logs, one on each line. You typed {}.", lines.len()));
        }
        // Names decide the order if every replica has one.
        let by_name = (0..lines.len()).map(|place| lines.iter().copied().find(|line| is_named(line, place)));
        lines = by_name.collect::<Option<_>>().unwrap_or(lines);
        let mut rows: Vec<Vec<Term>> = Vec::new();
        for (line, name) in lines.into_iter().zip('A'..) {
            let row = read_row(line, name)?;
            for (earlier, peer) in rows.iter().zip(0..) {
                compare((letter(peer), earlier), (name, &row))?;
            }
            rows.push(row);
        }
        Ok(Logs(rows))
    }

    /// Its spelling in links, such as `1.1.2,1.1,0`.
    pub fn to_link(&self) -> String {
        let row = |terms: &Vec<Term>| if terms.is_empty() { "0".to_owned() } else { joined(terms, ".") };
        self.0.iter().map(row).collect::<Vec<_>>().join(",")
    }

    /// # Errors
    /// As for [`Logs::read`].
    pub fn from_link(text: &str) -> Result<Self, String> {
        Self::read(&text.replace(',', ";").replace('.', " "))
    }

    /// Rows of terms as [`Logs::read`] takes them.
    pub fn typed(rows: &[Vec<Term>]) -> String {
        rows.iter()
            .zip('A'..)
            .map(|(terms, name)| format!("{name}: {}", joined(terms, " ")))
            .collect::<Vec<_>>()
            .join("\n")
    }
}

fn joined(terms: &[Term], separator: &str) -> String {
    terms.iter().map(Term::to_string).collect::<Vec<_>>().join(separator)
}

/// Whether the line starts with a name for this replica, such as `B` or `S2` for the second.
fn is_named(line: &str, place: usize) -> bool {
    let name = line.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or_default();
    [letter(place as u64).to_string(), format!("S{}", place + 1)].contains(&name.to_ascii_uppercase())
}

fn read_row(line: &str, name: char) -> Result<Vec<Term>, String> {
    let (is_named, rest) = line.split_once([':', '=']).map_or((false, line), |(_, rest)| (true, rest));
    let is_separator = |c: char| c.is_whitespace() || ",|[]()\u{feff}".contains(c);
    let mut words: Vec<&str> = rest.split(is_separator).filter(|word| !word.is_empty()).collect();
    if !is_named && words.first().is_some_and(|word| word.starts_with(char::is_alphabetic)) {
        words.remove(0);
    }
    if let ["-" | "–" | "0" | "empty"] = words[..] {
        return Ok(Vec::new());
    }
    if words.len() > MOST_ENTRIES {
        return Err(format!("{name}'s log has more than {MOST_ENTRIES} entries, which is the limit."));
    }
    let mut terms = Vec::new();
    for (word, index) in words.into_iter().zip(1..) {
        let Some(term) = word.parse().ok().filter(|term| TERMS.contains(term)) else {
            return Err(format!(
                "Entry {index} of {name} must be a term from 1 to 99. Separate terms with spaces."
            ));
        };
        if let Some(before) = terms.last().filter(|before| **before > term) {
            return Err(format!(
                "Terms never decrease within a log, but {name} has term {term} after term {before}."
            ));
        }
        terms.push(term);
    }
    Ok(terms)
}

fn compare((one, ours): (char, &[Term]), (other, theirs): (char, &[Term])) -> Result<(), String> {
    let shared = ours.iter().zip(theirs).take_while(|(a, b)| a == b).count();
    let first_difference = shared + 1;
    if let Some(index) = (shared..ours.len()).find(|index| theirs.get(*index) == Some(&ours[*index])) {
        return Err(format!(
            "This breaks Log Matching. {one} and {other} both have term {} at index {}, so all earlier entries must be the same, but index {first_difference} differs.",
            ours[index],
            index + 1
        ));
    }
    match ours[shared..].iter().find(|term| theirs[shared..].contains(term)) {
        Some(term) => Err(format!(
            "This breaks Election Safety. Term {term} starts at different indexes on {one} and {other}, which would take two leaders in that term."
        )),
        None => Ok(()),
    }
}
