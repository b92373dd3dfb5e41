//! Collects rows of any width as CSV, within a limit on its size.

use switchyard_model::memory::has_room;
use switchyard_text::unpack::{FREE_BYTES, RATIO_MAX};

use super::Problem;

/// Excel's maximum number of columns.
const COLUMNS_MAX: usize = 16_384;
/// As many jobs as any trace may have.
const ROWS_MAX: u64 = 10_000_000;
const ROWS_PER_CHECK: usize = 1 << 14;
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

    /// Rejects a table with too many cells for the budget. Every cell takes at least one byte.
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
    writer: csv::Writer<Vec<u8>>,
    /// Where each row ends in the output, and how many cells it has.
    rows: Vec<(usize, usize)>,
    /// The cells of the row that is being written.
    cells: usize,
    width: usize,
}

impl Grid {
    pub(super) fn new(budget: Budget) -> Grid {
        let writer = csv::WriterBuilder::new().flexible(true).from_writer(Vec::new());
        Grid { budget, writer, rows: Vec::new(), cells: 0, width: 0 }
    }

    pub(super) fn row_count(&self) -> usize {
        self.rows.len()
    }

    /// Adds a cell to the current row. Line breaks become spaces, so that messages can count rows as lines.
    pub(super) fn push(&mut self, cell: &str) -> Result<(), Problem> {
        const BREAKS: [char; 3] = ['\n', '\r', '\0'];
        let cell = if cell.contains(BREAKS) { &cell.replace(BREAKS, " ") } else { cell };
        self.writer.write_field(cell).map_err(|error| error.to_string())?;
        self.cells += 1;
        self.budget.check(self.bytes_written()? as u64)
    }

    fn bytes_written(&mut self) -> Result<usize, Problem> {
        self.writer.flush().map_err(|error| error.to_string())?;
        Ok(self.writer.get_ref().len())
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
        self.writer.write_record(None::<&str>).map_err(|error| error.to_string())?;
        let end = self.bytes_written()?;
        self.rows.push((end, std::mem::take(&mut self.cells)));
        // The text may double as it grows, and is copied once at the end.
        if self.rows.len().is_multiple_of(ROWS_PER_CHECK)
            && !has_room(3 * end as u64 + 32 * self.rows.len() as u64)
        {
            let rows = self.rows.len();
            return Err(format!(
                "the available memory holds only about {rows} of its rows; split it, or save it as CSV, which needs less"
            ));
        }
        self.budget.check_shape(self.rows.len() as u64, self.width)
    }

    /// All rows, padded to the same width.
    pub(super) fn into_csv(self) -> String {
        let text = String::from_utf8_lossy(self.writer.get_ref());
        let (mut csv, mut start) = (String::with_capacity(text.len() + self.rows.len()), 0);
        for (end, cells) in self.rows {
            let row = text[start..end].trim_end_matches('\n');
            // The writer marks an empty row with a pair of quotes, but readers should see a blank line.
            csv.push_str(if row == "\"\"" { "" } else { row });
            csv.extend(std::iter::repeat_n(',', self.width.saturating_sub(cells.max(1))));
            csv.push('\n');
            start = end;
        }
        csv
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_is_one_line_of_the_full_width() -> Result<(), Problem> {
        let mut grid = Grid::new(Budget::for_file(0));
        for row in [&["a,\"b\""][..], &[], &[""], &["two\nlines", "", "é"]] {
            row.iter().try_for_each(|cell| grid.push(cell))?;
            grid.end_row()?;
        }
        assert_eq!(grid.into_csv(), "\"a,\"\"b\"\"\",,\n,,\n,,\ntwo lines,,é\n");
        Ok(())
    }
}
