//! Collects rows of any width as CSV, within a limit on its size.

use super::Problem;
use super::unpack::{FREE_BYTES, RATIO_MAX};

/// As many as a spreadsheet has.
const COLUMNS_MAX: usize = 16_384;
/// As many jobs as any trace may have.
const ROWS_MAX: u64 = 10_000_000;
const BYTES_MAX: u64 = 2 << 30;

/// How many bytes a file may expand to.
#[derive(Clone, Copy, Debug)]
pub(super) struct Budget(u64);

impl Budget {
    pub(super) fn for_file(bytes: usize) -> Budget {
        Budget((bytes as u64).saturating_mul(RATIO_MAX).clamp(FREE_BYTES, BYTES_MAX))
    }

    pub(super) fn check(self, bytes: u64) -> Result<(), Problem> {
        if bytes <= self.0 {
            return Ok(());
        }
        let limit = self.0 >> 20;
        Err(format!(
            "it expands to more than {limit} MiB, the limit for a file of its size; save the jobs as CSV"
        ))
    }

    /// Every cell takes at least one byte.
    pub(super) fn check_shape(self, rows: u64, columns: usize) -> Result<(), Problem> {
        if rows > ROWS_MAX {
            Err("it has more than 10,000,000 rows, the limit for a trace".to_owned())
        } else if columns > COLUMNS_MAX {
            Err("it has more than 16,384 columns, the limit for a table".to_owned())
        } else {
            self.check(rows * columns as u64)
        }
    }
}

pub(super) struct Grid {
    budget: Budget,
    text: String,
    /// Where each row ends in `text`, and how many cells it has.
    rows: Vec<(usize, usize)>,
    /// The cells of the row that is being written.
    cells: usize,
    width: usize,
}

impl Grid {
    pub(super) fn new(budget: Budget) -> Grid {
        Grid { budget, text: String::new(), rows: Vec::new(), cells: 0, width: 0 }
    }

    pub(super) fn row_count(&self) -> usize {
        self.rows.len()
    }

    /// Adds a cell to the current row. Line breaks become spaces, so that messages can count rows as lines.
    pub(super) fn push(&mut self, cell: &str) -> Result<(), Problem> {
        if self.cells > 0 {
            self.text.push(',');
        }
        self.cells += 1;
        if cell.bytes().any(|byte| matches!(byte, b',' | b'"' | b'\n' | b'\r' | 0)) {
            self.text.extend(["\"", &cell.replace('"', "\"\"").replace(['\n', '\r', '\0'], " "), "\""]);
        } else {
            self.text.push_str(cell);
        }
        self.budget.check(self.text.len() as u64)
    }

    /// Adds a cell in this column, after empty ones for any that were left out.
    pub(super) fn push_at(&mut self, column: usize, cell: &str) -> Result<(), Problem> {
        self.budget.check_shape(1, column.saturating_add(1))?;
        if column < self.cells {
            return Err("it is damaged: its cells are out of order".to_owned());
        }
        (self.cells..column).try_for_each(|_| self.push(""))?;
        self.push(cell)
    }

    pub(super) fn end_row(&mut self) -> Result<(), Problem> {
        self.width = self.width.max(self.cells);
        self.rows.push((self.text.len(), std::mem::take(&mut self.cells)));
        self.budget.check_shape(self.rows.len() as u64, self.width)
    }

    /// All rows, padded to the same width.
    pub(super) fn into_csv(self) -> String {
        let (mut csv, mut start) = (String::with_capacity(self.text.len() + self.rows.len()), 0);
        for (end, cells) in self.rows {
            csv.push_str(&self.text[start..end]);
            csv.extend(std::iter::repeat_n(',', self.width.saturating_sub(cells.max(1))));
            csv.push('\n');
            start = end;
        }
        csv
    }
}
