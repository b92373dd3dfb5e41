//! The parts of a job table that the jobs don't keep: the original IDs, and the columns that the reader doesn't use.
//!
//! The cells stay text until something asks for them, so they cost about as much memory as they take in the file.

use std::fmt;
use std::sync::{Arc, OnceLock};

use serde::{Deserialize, Serialize};

use crate::{JobId, SharedSort};

/// Separates the cells of a stored row.
const SEPARATOR: char = '\u{1f}';
/// How programs write that a number is missing.
const MISSING: [&str; 8] = ["na", "n/a", "#n/a", "<na>", "nan", "null", "none", "-"];

/// The value of a cell. All cells of a column have the same type, unless they are empty.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum ColumnValue<'a> {
    /// An empty cell.
    Empty,
    /// A cell in a column of `true` and `false`.
    Bool(bool),
    /// A cell in a column of whole numbers.
    Integer(i64),
    /// A cell in any other column of numbers.
    Float(f64),
    /// A cell in a column that is neither numeric nor boolean.
    Text(&'a str),
}

impl<'a> ColumnValue<'a> {
    /// The number, whether it is whole or not.
    pub const fn as_f64(self) -> Option<f64> {
        match self {
            ColumnValue::Integer(number) => Some(number as f64),
            ColumnValue::Float(number) => Some(number),
            _ => None,
        }
    }

    /// The text, if the column has neither numbers nor booleans.
    pub const fn as_str(self) -> Option<&'a str> {
        if let ColumnValue::Text(text) = self { Some(text) } else { None }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kind {
    Unknown,
    Bool,
    Integer,
    Float,
    Text,
}

/// The rows of an [`InputTable`], as a reader collects them.
#[derive(Debug, Default, Serialize, Deserialize)]
pub struct InputRows {
    /// The name of the ID column. Each row starts with its ID, which is empty without such a column.
    pub id_column: Option<String>,
    /// The names of the stored columns other than the ID column.
    pub names: Vec<String>,
    /// The columns that record how the jobs really ran.
    pub hidden: Vec<String>,
    /// Whether its numbers have decimal commas.
    pub has_decimal_commas: bool,
    /// See [`InputTable::utc_offset`].
    pub utc_offset: Option<i32>,
    /// The line of each row in its file. Empty if no columns are stored.
    #[serde(default)]
    pub lines: Vec<u64>,
    text: String,
    /// Each row's position in the table, and where it ends in `text`.
    rows: Vec<(u64, usize)>,
    #[serde(skip)]
    kinds: OnceLock<Vec<Kind>>,
}

impl InputRows {
    /// Adds a row.
    pub fn push<'a>(&mut self, position: u64, id: &'a str, cells: impl Iterator<Item = &'a str>) {
        for cell in [id].into_iter().chain(cells) {
            self.text.extend(cell.split(SEPARATOR));
            self.text.push(SEPARATOR);
        }
        self.rows.push((position, self.text.len()));
    }

    /// `jobs` has the index of each job's row.
    pub fn finish(mut self, mut jobs: Vec<(JobId, usize)>) -> InputTable {
        self.text.shrink_to_fit();
        jobs.shared_sort();
        InputTable(Some(Arc::new(Indexed { rows: Arc::new(self), jobs })))
    }

    fn cells(&self, row: usize) -> impl Iterator<Item = &str> {
        let end = |row: usize| self.rows.get(row).map_or(0, |(_, end)| *end);
        self.text.get(row.checked_sub(1).map_or(0, end)..end(row)).unwrap_or("").split_terminator(SEPARATOR)
    }

    fn kinds(&self) -> &[Kind] {
        self.kinds.get_or_init(|| {
            let mut kinds = vec![Kind::Unknown; 1 + self.names.len()];
            for row in 0..self.rows.len() {
                for (column, (kind, cell)) in kinds.iter_mut().zip(self.cells(row)).enumerate() {
                    if *kind == Kind::Text || is_missing(cell) {
                        continue;
                    }
                    *kind = match (*kind, self.kind_of(cell, column == 0)) {
                        (known, found) if known == found || known == Kind::Unknown => found,
                        (Kind::Integer | Kind::Float, Kind::Integer | Kind::Float) => Kind::Float,
                        _ => Kind::Text,
                    };
                }
            }
            kinds
        })
    }

    fn kind_of(&self, cell: &str, is_id: bool) -> Kind {
        let is_digits = cell.bytes().all(|byte| byte.is_ascii_digit());
        match cell.parse::<i64>() {
            // A code such as 007 keeps its zeros. An ID doesn't, so that it matches what pandas reads from the same file.
            _ if is_digits && !is_id && cell.len() > 1 && cell.starts_with('0') => Kind::Text,
            Ok(_) => Kind::Integer,
            // A float would lose some of the digits.
            _ if is_digits => Kind::Text,
            _ if cell.eq_ignore_ascii_case("true") || cell.eq_ignore_ascii_case("false") => Kind::Bool,
            _ if self.float(cell).is_some() => Kind::Float,
            _ => Kind::Text,
        }
    }

    /// The libraries write infinity as `UNLIMITED`, and a duration as `PT90S`.
    fn float(&self, cell: &str) -> Option<f64> {
        match cell.strip_prefix("PT").and_then(|rest| rest.strip_suffix('S')) {
            Some(seconds) => seconds.parse().ok(),
            None if cell == "UNLIMITED" => Some(f64::INFINITY),
            None if self.has_decimal_commas => cell.replace(',', ".").parse().ok(),
            None => cell.parse().ok(),
        }
    }

    fn value(&self, row: usize, column: usize) -> ColumnValue<'_> {
        let cell = self.cells(row).nth(column).unwrap_or("");
        match self.kinds().get(column) {
            Some(Kind::Text) if !cell.is_empty() => ColumnValue::Text(cell),
            _ if is_missing(cell) => ColumnValue::Empty,
            Some(Kind::Bool) => ColumnValue::Bool(cell.eq_ignore_ascii_case("true")),
            Some(Kind::Integer) => cell.parse().map_or(ColumnValue::Empty, ColumnValue::Integer),
            _ => self.float(cell).map_or(ColumnValue::Empty, ColumnValue::Float),
        }
    }
}

fn is_missing(cell: &str) -> bool {
    cell.is_empty() || MISSING.iter().any(|word| cell.eq_ignore_ascii_case(word))
}

#[derive(Serialize, Deserialize)]
struct Indexed {
    rows: Arc<InputRows>,
    /// The index of each job's row, sorted by job.
    jobs: Vec<(JobId, usize)>,
}

/// The rows that jobs were read from, by job ID. The default is that of jobs that didn't come from a table.
///
/// Cloning is cheap, and only clones are equal.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct InputTable(Option<Arc<Indexed>>);

impl InputTable {
    /// No table.
    pub const NONE: InputTable = InputTable(None);

    /// Whether there is no table.
    pub const fn is_none(&self) -> bool {
        self.0.is_none()
    }

    /// The names of the columns that a custom scheduler can read.
    pub fn names(&self) -> &[String] {
        self.0.as_ref().map_or(&[], |table| &table.rows.names)
    }

    /// The name of the column with the table's own job IDs, if it has one.
    pub fn id_column(&self) -> Option<&str> {
        self.0.as_ref()?.rows.id_column.as_deref()
    }

    /// How many seconds the first job's submit time is ahead of UTC, if the table says.
    pub fn utc_offset(&self) -> Option<i32> {
        self.0.as_ref()?.rows.utc_offset
    }

    /// The position of a job's row, starting at 0. Rows that were skipped count too.
    pub fn position(&self, job: JobId) -> Option<u64> {
        self.row(job).and_then(|(rows, row)| Some(rows.rows.get(row)?.0))
    }

    /// A job's ID in the table.
    pub fn id(&self, job: JobId) -> ColumnValue<'_> {
        self.value(job, 0)
    }

    /// The line and text of each job's cell in the column `name` that is neither a number nor empty.
    pub fn non_numbers(&self, name: &str) -> impl Iterator<Item = (u64, &str)> {
        let column = self.names().iter().position(|own| own == name);
        self.0.as_deref().zip(column).into_iter().flat_map(|(Indexed { rows, jobs }, column)| {
            jobs.iter().filter_map(move |&(_, row)| {
                let cell = rows.cells(row).nth(column + 1)?;
                (!is_missing(cell) && rows.float(cell).is_none()).then_some((*rows.lines.get(row)?, cell))
            })
        })
    }

    /// A job's extra columns.
    pub fn columns_of(&self, job: JobId) -> JobColumns {
        JobColumns { table: self.clone(), job }
    }

    /// Keeps only the rows of these jobs, so that a new job that reuses a dropped job's ID doesn't inherit its row.
    #[must_use]
    pub fn only(&self, jobs: impl Iterator<Item = JobId>) -> InputTable {
        let Some(table) = &self.0 else { return InputTable::NONE };
        let mut jobs: Vec<_> = jobs.filter_map(|job| Some((job, self.row(job)?.1))).collect();
        jobs.shared_sort();
        InputTable(Some(Arc::new(Indexed { rows: Arc::clone(&table.rows), jobs })))
    }

    /// A copy of the table with its column names but no rows.
    #[must_use]
    pub fn without_rows(&self) -> InputTable {
        let Some(Indexed { rows, .. }) = self.0.as_deref() else { return InputTable::NONE };
        InputRows { names: rows.names.clone(), hidden: rows.hidden.clone(), ..InputRows::default() }
            .finish(Vec::new())
    }

    fn row(&self, job: JobId) -> Option<(&InputRows, usize)> {
        let table = self.0.as_ref()?;
        let index = table.jobs.binary_search_by_key(&job, |(job, _)| *job).ok()?;
        Some((&table.rows, table.jobs.get(index)?.1))
    }

    fn value(&self, job: JobId, column: usize) -> ColumnValue<'_> {
        self.row(job).map_or(ColumnValue::Empty, |(rows, row)| rows.value(row, column))
    }
}

impl PartialEq for InputTable {
    fn eq(&self, other: &InputTable) -> bool {
        self.0.as_ref().map(Arc::as_ptr) == other.0.as_ref().map(Arc::as_ptr)
    }
}

impl Eq for InputTable {}

impl fmt::Debug for InputTable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("InputTable").field(&self.names()).finish()
    }
}

/// One job's cells in the columns that the reader doesn't use. They are all empty for a job that isn't in the table.
#[derive(Clone, PartialEq, Eq)]
pub struct JobColumns {
    table: InputTable,
    job: JobId,
}

impl JobColumns {
    /// The value in a column, or `None` if there is no such column or it is [hidden](Self::hidden).
    pub fn get(&self, name: &str) -> Option<ColumnValue<'_>> {
        let column = self.names().iter().position(|own| own == name)?;
        Some(self.table.value(self.job, column + 1))
    }

    /// The job's cell in the table's ID column.
    pub fn id(&self) -> ColumnValue<'_> {
        self.table.id(self.job)
    }

    /// The names of the columns, in the table's order.
    pub fn names(&self) -> &[String] {
        self.table.names()
    }

    /// Each column's name and value.
    pub fn iter(&self) -> impl Iterator<Item = (&str, ColumnValue<'_>)> {
        self.names().iter().zip(1..).map(|(name, column)| (name.as_str(), self.table.value(self.job, column)))
    }

    /// The columns that record how the job really ran, such as its runtime or its end. A scheduler can't read them.
    pub fn hidden(&self) -> &[String] {
        self.table.0.as_ref().map_or(&[], |table| &table.rows.hidden)
    }
}

impl fmt::Debug for JobColumns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::ColumnValue::{Bool, Empty, Float, Integer, Text};
    use super::*;

    #[test]
    fn a_column_has_one_type() {
        for (cells, expected) in [
            (["1", "NA", "-3"], [Integer(1), Empty, Integer(-3)]),
            (["1", "PT2.5S", ""], [Float(1.0), Float(2.5), Empty]),
            (["True", "", "false"], [Bool(true), Empty, Bool(false)]),
            (["1", "NA", "x"], [Text("1"), Text("NA"), Text("x")]),
            (["007", "1", ""], [Text("007"), Text("1"), Empty]),
        ] {
            let mut rows = InputRows { names: vec!["own".to_owned()], ..InputRows::default() };
            cells.into_iter().for_each(|cell| rows.push(0, "", [cell].into_iter()));
            let table = rows.finish((0..3).map(JobId).zip(0..).collect());
            for (job, value) in (0..).map(JobId).zip(expected) {
                assert_eq!(table.columns_of(job).get("own"), Some(value));
                assert_eq!(table.only([].into_iter()).columns_of(job).get("own"), Some(Empty));
            }
        }
    }
}
