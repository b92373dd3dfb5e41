//! The IDs and states in `sacct` tables, so that a job that has left the queue can still be asked about.

use super::ids::Selector;

/// One line for each job, with its ID, raw ID and state. A history may have millions.
#[derive(Debug, Default)]
pub(crate) struct Accounting(String);

impl Accounting {
    /// Adds the jobs of every `sacct` table in a text.
    pub(crate) fn add(&mut self, text: &str) {
        let (mut headings, mut dashes) = (Vec::new(), "");
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            if line.contains("JobID") && line.contains("State") {
                (headings, dashes) = (cells(line, ""), "");
            } else if line.trim_start().starts_with("--") {
                dashes = line;
            } else if !headings.is_empty() {
                let cells = cells(line, dashes);
                let cell = |name| cells.get(headings.iter().position(|one| *one == name)?).copied();
                let id = cell("JobID").or(cell("JobIDRaw")).filter(|id| id.starts_with(char::is_numeric));
                match id.zip(cell("State")) {
                    Some((step, _)) if step.contains('.') => {}
                    Some((id, state)) => {
                        self.0.extend([id, "|", cell("JobIDRaw").unwrap_or(id), "|", state, "\n"]);
                    }
                    None if line.contains('|') => {}
                    None => headings.clear(),
                }
            }
        }
    }

    /// The ID and state of each matching job. The state may be truncated.
    pub(super) fn find<'a>(&'a self, selector: &Selector<'_>) -> Vec<(&'a str, &'a str)> {
        let matching = |line: &'a str| {
            let mut cells = line.split('|');
            let (id, raw, state) = (cells.next()?, cells.next()?, cells.next()?.split([' ', '+']).next()?);
            (selector.matches(id) || selector.matches(raw)).then_some((id, state))
        };
        self.0.lines().filter_map(matching).collect()
    }
}

/// Splits a row at its bars, or else into the columns that the line of `dashes` marks.
fn cells<'a>(line: &'a str, dashes: &str) -> Vec<&'a str> {
    if line.contains('|') {
        return line.split('|').map(str::trim).collect();
    }
    let words: Vec<&str> = line.split_whitespace().collect();
    if dashes.is_empty() || words.len() == dashes.split_whitespace().count() {
        return words;
    }
    let cell = |column: &str| {
        let from = column.as_ptr().addr() - dashes.as_ptr().addr();
        line.get(from..line.len().min(from + column.len())).unwrap_or_default().trim()
    };
    dashes.split_whitespace().map(cell).collect()
}
