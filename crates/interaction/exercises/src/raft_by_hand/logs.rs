//! The logs that a group starts with, typed as one row of terms for each replica.

use std::ops::RangeInclusive;

use switchyard_raft::Term;
use switchyard_text::sheet::heading::is_among;

use crate::names::Names;
use switchyard_actions::events::decisions::letter;
use switchyard_actions::words::listed;

pub const REPLICAS: RangeInclusive<usize> = 3..=7;
pub const MOST_ENTRIES: usize = 24;
const TERMS: RangeInclusive<Term> = 1..=99;
const INDEX_HEADINGS: &str =
    "index indexes indices idx logindex position slot entry server replica node name";

/// Logs that keep Raft's invariants.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Logs {
    rows: Vec<Vec<Term>>,
    pub names: Names,
}

impl Default for Logs {
    fn default() -> Self {
        Logs::empty(5)
    }
}

impl Logs {
    pub fn empty(replicas: usize) -> Self {
        Logs {
            rows: vec![Vec::new(); replicas.clamp(*REPLICAS.start(), *REPLICAS.end())],
            names: Names::LETTERS,
        }
    }

    pub fn rows(&self) -> &[Vec<Term>] {
        &self.rows
    }

    /// Reads one log from each line. A line may start with a name, as in `S1:` or `(a)`, and `-` or `0` is an empty log.
    /// A row of indexes above or below the logs is skipped.
    ///
    /// # Errors
    /// A sentence that names the typo, the limit or the invariant.
    pub fn read(text: &str) -> Result<Self, String> {
        let mut lines = lines_of_logs(text);
        if !REPLICAS.contains(&lines.len()) {
            return Err(format!("Type 3 to 7 logs, one on each line. You typed {}.", lines.len()));
        }
        // Names decide the order if every replica has one.
        let by_name = (0..lines.len()).map(|place| lines.iter().copied().find(|line| is_named(line, place)));
        lines = by_name.collect::<Option<_>>().unwrap_or(lines);
        let names = Names::pasted(&lines.iter().map(|line| split_label(line).0).collect::<Vec<_>>());
        let mut rows: Vec<Vec<Term>> = Vec::new();
        for line in lines {
            let name = names.get(rows.len());
            let row = read_row(split_label(line).1, &name)?;
            for (place, earlier) in rows.iter().enumerate() {
                compare((&names.get(place), earlier), (&name, &row))?;
            }
            rows.push(row);
        }
        Ok(Logs { rows, names })
    }

    /// Gives the replicas the names in a link, if it has any. The error is a clause.
    pub fn named(mut self, names: Option<&str>) -> Result<Self, String> {
        if let Some(names) = names {
            self.names = Names::from_link(names, self.rows.len())?;
        }
        Ok(self)
    }

    pub(super) fn highest_term(&self) -> Term {
        self.rows.iter().flatten().copied().max().unwrap_or(0)
    }

    /// Says why no run could have produced these logs by the term that the replicas start in.
    pub fn warning(&self) -> Option<String> {
        let now = self.highest_term();
        let (term, refusers) = self.impossible_election(now)?;
        Some(format!(
            "No run reaches these logs by term {now}. The leader of term {term} couldn't have been elected, because {} had more up-to-date logs.",
            listed(&refusers)
        ))
    }

    /// A term whose leader can't have had a majority, and the replicas that must have refused it.
    ///
    /// A replica's entries only count against that leader if no later one, up to term `now`, could have delivered them
    /// after the vote, as in Figure 8. Logs that really occur therefore always pass, but so do some that don't.
    pub(super) fn impossible_election(&self, now: Term) -> Option<(Term, Vec<String>)> {
        fn before(log: &[Term], term: Term) -> &[Term] {
            &log[..log.partition_point(|other| *other < term)]
        }
        let when_elected =
            |term| self.rows.iter().find(|log| log.contains(&term)).map(|log| before(log, term));
        (1..=now).find_map(|term| {
            let candidate = when_elected(term)?;
            let refuses = |row: &usize| {
                let own = before(&self.rows[*row], term);
                recency(own) > recency(candidate)
                    && (term + 1..=now)
                        .all(|later| when_elected(later).is_some_and(|log| !log.starts_with(own)))
            };
            let refusers: Vec<String> =
                (0..self.rows.len()).filter(refuses).map(|row| self.names.get(row)).collect();
            (2 * refusers.len() >= self.rows.len()).then_some((term, refusers))
        })
    }

    /// Its spelling in links, such as `1.1.2,1.1,0`.
    pub fn to_link(&self) -> String {
        let row = |terms: &Vec<Term>| if terms.is_empty() { "0".to_owned() } else { joined(terms, ".") };
        self.rows.iter().map(row).collect::<Vec<_>>().join(",")
    }

    /// # Errors
    /// As for [`Logs::read`].
    pub fn from_link(text: &str) -> Result<Self, String> {
        Self::read(&text.replace(',', ";").replace('.', " "))
    }

    /// Rows of terms as [`Logs::read`] takes them.
    pub fn typed(rows: &[Vec<Term>], names: &Names) -> String {
        rows.iter()
            .enumerate()
            .map(|(row, terms)| format!("{}: {}", names.get(row), joined(terms, " ")))
            .collect::<Vec<_>>()
            .join("\n")
    }
}

/// Orders logs as a voter does: by their last term, and then by their length.
pub(super) const fn recency(log: &[Term]) -> (Option<&Term>, usize) {
    (log.last(), log.len())
}

fn joined(terms: &[Term], separator: &str) -> String {
    terms.iter().map(Term::to_string).collect::<Vec<_>>().join(separator)
}

fn lines_of_logs(text: &str) -> Vec<&str> {
    let is_rule = |line: &str| line.contains("--") && !line.contains(char::is_alphanumeric);
    let split = |ends: &[char]| -> Vec<&str> {
        text.split(ends).filter(|line| !line.trim().is_empty() && !is_rule(line)).collect()
    };
    let mut lines = split(&['\n', '\r']);
    // Semicolons separate logs, unless a spreadsheet has put them between the cells of every row.
    if lines.len() < *REPLICAS.start() || !lines.iter().all(|line| line.contains(';')) {
        lines = split(&['\n', '\r', ';']);
    }
    let has_label = |line: &str| split_label(line).0.contains(char::is_alphanumeric);
    // Where the logs have names, a row without one is a header or is blank. Otherwise, it is a log.
    let are_named = lines.iter().filter(|line| has_label(line)).count() >= *REPLICAS.start();
    lines.retain(|line| !are_named || !line.trim_matches([',', ';', '"', ' ']).is_empty());
    if are_named && !has_label(lines[0]) && heading_of_indexes(lines[0]).is_some() {
        lines.remove(0);
    }
    // `Server 1 2` is a log if other lines start with the same word.
    let is_heading = |word: &str| is_among(word, INDEX_HEADINGS) && text.matches(word).count() == 1;
    lines.retain(|line| !heading_of_indexes(line).is_some_and(is_heading));
    lines
}

/// The word in front of the numbers, which may be empty, if they count up by one. An excerpt of a log can start at any index.
fn heading_of_indexes(line: &str) -> Option<&str> {
    let (heading, numbers) = line.split_at(line.find(|c: char| c.is_ascii_digit())?);
    let first: u32 = numbers.split(is_separator).next()?.parse().ok()?;
    let mut words = numbers.split(is_separator).filter(|word| !word.is_empty()).zip(u64::from(first)..);
    // The digit in `Server1` is part of a name.
    let counts_up =
        !heading.ends_with(char::is_alphabetic) && words.all(|(word, index)| word.parse() == Ok(index));
    counts_up.then(|| {
        heading.split(|c: char| !c.is_alphabetic()).rfind(|word| !word.is_empty()).unwrap_or_default()
    })
}

/// Whether the line starts with a name for this replica, such as `B` or `S2` for the second.
fn is_named(line: &str, place: usize) -> bool {
    let name = line.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty()).unwrap_or_default();
    [letter(place as u64).to_string(), format!("S{}", place + 1)].contains(&name.to_ascii_uppercase())
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || ",;\"|[]()\u{feff}".contains(c)
}

/// A line's label, which may be empty, and the rest of it.
fn split_label(line: &str) -> (&str, &str) {
    let start = line.trim_start_matches(is_separator);
    match line.split_once([':', '=']) {
        Some(parts) => parts,
        None if start.starts_with(char::is_alphabetic) && start.trim_end_matches(is_separator) != "empty" => {
            let rest = start.trim_start_matches(|c| !is_separator(c)).trim_start_matches(')');
            line.split_at(line.len() - rest.len())
        }
        None => ("", line),
    }
}

fn read_row(text: &str, name: &str) -> Result<Vec<Term>, String> {
    let words: Vec<&str> = text.split(is_separator).filter(|word| !word.is_empty()).collect();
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

fn compare((one, ours): (&str, &[Term]), (other, theirs): (&str, &[Term])) -> Result<(), String> {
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
