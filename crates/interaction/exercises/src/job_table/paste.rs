//! Reads rows that were copied from a spreadsheet, a CSV file, a Markdown table or a PDF.

use switchyard_text::sheet::cells::{Cells, Split, is_total};

use super::Column::{Arrival, Limit, Nodes, Priority, Runtime};
use super::{Column, JobTable, Row, Rule};
use crate::names::Names;

/// The words that identify a heading. The first match wins.
const HEADINGS: [(Column, &[&str]); 5] = [
    (
        Arrival,
        &["arrival", "arrive", "arrives", "arrived", "submit", "submitted", "submission", "release", "at"],
    ),
    (Limit, &["limit", "timelimit", "walltime"]),
    (Priority, &["priority", "prio"]),
    (Nodes, &["nodes", "size"]),
    (Runtime, &["runtime", "run", "burst", "bt", "duration", "service", "execution", "processing", "length"]),
];

impl JobTable {
    /// Replaces the jobs, except that one column of numbers fills downward from `field`. Also returns the columns that it read.
    pub fn with_pasted(mut self, field: &str, text: &str) -> Result<(JobTable, Vec<Column>), String> {
        let lines = text.split(['\n', '\r']).filter(|line| line.contains(char::is_alphanumeric));
        // There may be no header, so the first row decides. Its commas may be decimal marks.
        let splits_cleanly = |line: &str| {
            Split::candidates(line).find(|split| {
                let cells = split.cells(line);
                *split != Split::Blanks
                    && cells.len() > 1
                    && !cells.iter().any(|cell| cell.contains([';', '|', '\t']))
            })
        };
        let separator = lines.clone().filter(|line| line.contains(char::is_numeric)).find_map(splits_cleanly);
        let rows: Vec<Cells> = lines.map(|line| cells(line, separator.as_ref())).collect();
        let mut lines: Vec<Vec<&str>> = rows.iter().map(|row| row.iter().collect()).collect();
        // Titles may come before the header, and totals after the jobs.
        let is_header = |line: &Vec<&str>| {
            !line.iter().any(|cell| is_number(cell))
                && line.iter().any(|cell| column_named(cell) == Some(Runtime))
        };
        let first_job = lines.iter().position(|line| line.iter().any(|cell| is_number(cell))).unwrap_or(0);
        lines.drain(..lines[..first_job].iter().rposition(is_header).unwrap_or(0));
        lines.retain(|line| line.first().is_some_and(|label| !is_total(label)));
        let has_header = lines.first().is_some_and(|first| !first.iter().any(|cell| is_number(cell)));
        let header = has_header.then(|| lines.remove(0));
        if !(1..=Self::MOST_JOBS).contains(&lines.len()) {
            return Err(format!("paste 1 to {} rows of numbers, one for each job", Self::MOST_JOBS));
        }
        if let Some((top, column)) = Column::of_field(field)
            && !has_header
            && lines.iter().all(|line| line.len() == 1)
        {
            self.rows.resize(self.rows.len().max(top + lines.len()), Row::DEFAULT);
            for (line, index) in lines.iter().zip(top..) {
                self.rows[index].set(&self.names.get(index), column, line[0])?;
            }
            return Ok((self.checked()?, vec![column]));
        }
        // Headings in another language are skipped, and the columns are read in their usual order.
        let header = header.filter(|headings| headings.iter().any(|heading| column_named(heading).is_some()));
        let has_header = header.is_some();
        let columns = match header {
            Some(header) if separator.is_some() => header.into_iter().map(column_named).collect(),
            Some(words) => columns_in_words(&words, &lines[0])?,
None if is_numbered(&lines) => return Err("the first column could be IDs or arrivals, so add a row of headings, such as ID, Arrival and Burst".to_owned()),
            None => self.guess_columns(&lines[0]),
        };
        if !columns.contains(&Some(Runtime)) {
            return Err("the pasted rows need a column named Runtime or Burst".to_owned());
        }
        let labels = lines.iter().filter(|_| columns[0].is_none()).map(|line| line[0]);
        self.names = Names::pasted(&labels.collect::<Vec<_>>());
        self.rows = vec![Row::DEFAULT; lines.len()];
        for (index, line) in lines.iter().enumerate() {
            // In this order, a runtime can't overwrite a limit.
            for column in Column::ALL {
                if let Some(place) = columns.iter().position(|found| *found == Some(column)) {
                    let advice =
                        if has_header { "" } else { ". If the columns were misread, add a row of headings" };
                    self.rows[index]
                        .set(&self.names.get(index), column, line.get(place).unwrap_or(&""))
                        .map_err(|why| why + advice)?;
                }
            }
        }
        // Rows without sizes are a textbook's processes on one CPU, where nothing can be backfilled.
        let least = if columns.contains(&Some(Nodes)) { self.nodes } else { 1 };
        self.nodes = self.rows.iter().map(|row| row.nodes).fold(least, u32::max);
        let rule = if self.nodes == 1 && self.rule == Rule::Backfill { Rule::Fcfs } else { self.rule };
        Ok((self.under(rule).checked()?, columns.into_iter().flatten().collect()))
    }

    fn guess_columns(&self, row: &[&str]) -> Vec<Option<Column>> {
        let names = row.iter().take_while(|cell| !is_number(cell)).count();
        let are_processes = self.nodes == 1 || row.first().is_some_and(|name| name.starts_with(['P', 'p']));
        let columns: &[Column] = match row.len() - names {
            1 => &[Runtime],
            2 => &[Arrival, Runtime],
            3 if are_processes => &[Arrival, Runtime, Priority],
            4 if self.rule == Rule::Priority => &[Arrival, Nodes, Runtime, Priority],
            count => &Column::ALL[..count.min(5)],
        };
        std::iter::repeat_n(None, names).chain(columns.iter().copied().map(Some)).collect()
    }
}

fn cells(line: &str, separator: Option<&Split>) -> Cells {
    match separator {
        Some(separator) => separator.cells(line.trim_matches([' ', '|'])),
        None => {
            let mut cells = Cells::default();
            line.split_whitespace().for_each(|word| cells.push(word.trim_matches('"')));
            cells
        }
    }
}

/// Whether the rows start with 1, 2, 3 and so on, and would still describe jobs without that.
fn is_numbered(lines: &[Vec<&str>]) -> bool {
    lines.len() > 1
        && lines.iter().zip(1u32..).all(|(line, number)| line.len() > 1 && line[0].parse() == Ok(number))
}

fn is_number(cell: &str) -> bool {
    cell.trim_start_matches(['-', '.']).starts_with(|letter: char| letter.is_ascii_digit())
}

fn column_named(heading: &str) -> Option<Column> {
    let heading = heading.to_ascii_lowercase();
    let has = |names: &[&str]| {
        let mut words = heading.split(|letter: char| !letter.is_alphabetic());
        words.any(|word| names.contains(&word) || names.contains(&word.trim_end_matches("time")))
    };
    HEADINGS.iter().find(|(_, names)| has(names)).map(|(column, _)| *column)
}

/// Identifies the columns from the words of a header. With only spaces between them, headings such as "Process Burst
/// Time" don't line up with their cells.
fn columns_in_words(words: &[&str], row: &[&str]) -> Result<Vec<Option<Column>>, String> {
    let is_filler =
        |word: &str| word.starts_with('(') || ["time", "cpu"].contains(&&*word.to_ascii_lowercase());
    let mut columns: Vec<_> =
        words.iter().filter(|word| !is_filler(word)).map(|word| column_named(word)).collect();
    // Two words can form a single heading, as in "Process ID".
    if columns.len() > row.len() && columns.starts_with(&[None, None]) {
        columns.remove(0);
    }
    match columns.len() == row.len() {
        true => Ok(columns),
        false => Err("the headings don't match the columns; separate them with tabs or commas".to_owned()),
    }
}
