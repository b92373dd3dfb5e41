//! A table whose columns are found by name, with errors that say where.

use std::cell::RefCell;
use std::collections::BTreeSet;

use csv::StringRecord;
use switchyard_format::shown;
use switchyard_text::InvalidLines;
use switchyard_text::error::{ReadError, wrong_field};
use switchyard_text::sheet::heading::key;
use switchyard_text::sheet::{Layout, Split, cells, number};
use switchyard_workload::Unmodelled;

/// An open table, at the row after its header.
pub(super) struct Table {
    file: String,
    rows: std::vec::IntoIter<(u64, StringRecord)>,
    header: StringRecord,
    separator: u8,
    /// Names that were seen.
    names: RefCell<BTreeSet<String>>,
    /// The unused columns, with the number of rows that fill them.
    pub(super) unused: Vec<Unmodelled>,
    /// The indexes of the unused columns.
    unused_at: Vec<usize>,
    /// The number of lines with invalid UTF-8, and the first such line.
    pub(super) not_utf8: Option<InvalidLines>,
}

impl Table {
    pub(super) fn open(
        file: &str,
        text: &str,
        of: &'static str,
        columns: &'static [&'static str],
        optional: &'static [&'static str],
    ) -> Result<Table, ReadError> {
        let empty = || ReadError::NoRows { file: file.to_owned(), rows: of, columns: columns.join(",") };
        let (separator, first) = match layout(switchyard_text::head_of(text), &[]) {
            Some(Layout { split: Split::At(separator), line, .. }) => (separator, line),
            _ => (b',', 1),
        };
        let not_utf8 = InvalidLines::of(text);
        let mut rows = records(file, text, separator, first)?.into_iter();
        let Some((line, header)) = rows.next() else { return Err(empty()) };
        let standard =
            |name: &str| columns.iter().chain(optional).copied().find(|known| key(known) == key(name));
        let header: StringRecord = header.iter().map(|name| standard(name).unwrap_or(name)).collect();
        if let Some(missing) = columns.iter().find(|&&column| !header.iter().any(|name| name == column)) {
            let (file, columns) = (file.to_owned(), columns.join(","));
            return Err(ReadError::NoColumn { file, line, missing, columns });
        }
        let known = |name: &str| columns.contains(&name) || optional.contains(&name);
        let unused_at: Vec<usize> =
            (0..header.len()).filter(|&at| header.get(at).is_some_and(|name| !known(name))).collect();
        let field = |&at: &usize| Unmodelled { field: shown(header.get(at).unwrap_or("")), rows: 0 };
        let unused = unused_at.iter().map(field).collect();
        let file = file.to_owned();
        Ok(Table { file, rows, header, separator, names: RefCell::default(), unused, unused_at, not_utf8 })
    }

    /// The next row, or `None` after the last.
    pub(super) fn next_row(&mut self) -> Result<Option<Row<'_>>, ReadError> {
        let Some((line, record)) = self.rows.next() else { return Ok(None) };
        if record.len() != self.header.len() {
            let (expected, found) = (self.header.len() as u64, record.len() as u64);
            return Err(ReadError::FieldCount { file: self.file.clone(), line, expected, found });
        }
        for (unused, &at) in self.unused.iter_mut().zip(&self.unused_at) {
            unused.rows += u64::from(record.get(at).is_some_and(|value| !value.is_empty()));
        }
        Ok(Some(Row { table: self, line, record }))
    }
}

/// Finds the header of a table of pods or nodes that also has the columns in `more`.
pub(crate) fn layout(head: &str, more: &[&str]) -> Option<Layout> {
    // Every file is tested for this, and looking for a header is slow in a wide table.
    if !["milli", "Milli", "MILLI"].iter().any(|word| head.contains(word)) {
        return None;
    }
    let wanted = || ["cpumilli", "memorymib"].iter().chain(more);
    Layout::find(head, None, &|names| wanted().all(|wanted| names.iter().any(|name| key(name) == *wanted)))
}

/// The records from line `first` on, with their line numbers, except for empty rows and totals. Fields are trimmed.
fn records(file: &str, text: &str, separator: u8, first: u64) -> Result<Vec<(u64, StringRecord)>, ReadError> {
    let above = first - 1;
    let text = text.splitn(first as usize, '\n').last().unwrap_or_default();
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(separator)
        .has_headers(false)
        .flexible(true)
        .trim(csv::Trim::All)
        .from_reader(text.as_bytes());
    let mut records = Vec::new();
    for record in reader.records() {
        // This shouldn't fail, since the text is valid UTF-8 and rows may have any length.
        let record = record.map_err(|error| {
            let line = above + error.position().map_or(0, csv::Position::line);
            wrong_field(file, line, 1, "row", "comma-separated fields", &error.to_string())
        })?;
        let line = above + record.position().map_or(0, csv::Position::line);
        if record
            .iter()
            .find(|field| !field.is_empty())
            .is_some_and(|label| !cells::is_total(label) && !label.starts_with("```"))
        {
            records.push((line, record));
        }
    }
    Ok(records)
}

/// A row of a table.
pub(super) struct Row<'a> {
    table: &'a Table,
    pub(super) line: u64,
    record: StringRecord,
}

impl Row<'_> {
    /// The text in `column`, or an empty string if there is no such column.
    pub(super) fn text(&self, column: &str) -> &str {
        self.place(column).and_then(|at| self.record.get(at)).unwrap_or("")
    }

    /// Whether the table has this column.
    pub(super) fn has(&self, column: &str) -> bool {
        self.place(column).is_some()
    }

    fn place(&self, column: &str) -> Option<usize> {
        self.table.header.iter().position(|name| name == column)
    }

    /// The text of `column`, which no other row may have and which may not be empty.
    pub(super) fn name(&self, column: &str) -> Result<&str, ReadError> {
        let name = self.text(column);
        if name.is_empty() {
            return Err(self.wrong(column, "a name"));
        }
        if !self.table.names.borrow_mut().insert(name.to_owned()) {
            return Err(self.wrong(column, "a unique name"));
        }
        Ok(name)
    }

    /// The whole number in `column`, at most `most`.
    pub(super) fn number(&self, column: &str, most: u64, expected: &'static str) -> Result<u64, ReadError> {
        let number = number::whole(self.text(column), self.table.separator).filter(|&number| number <= most);
        number.ok_or_else(|| self.wrong(column, expected))
    }

    /// The error for an invalid field.
    pub(super) fn wrong(&self, column: &str, expected: &'static str) -> ReadError {
        let number = self.place(column).map_or(0, |at| at + 1);
        wrong_field(&self.table.file, self.line, number, column, expected, self.text(column))
    }
}
