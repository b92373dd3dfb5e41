//! Converts the sheet with the jobs in an Excel workbook (xlsx) to CSV.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;
use std::io::{self, Cursor, Read};

use calamine::{DataRef, DataType, Reader, SheetType, SheetVisible, Xlsx};
use switchyard_traces::{FileKind, Keep, ReadOptions, classify, read_text};
use switchyard_workload::Format;
use zip::ZipArchive;

use super::Problem;
use super::cell::{self, NANOS_PER_DAY};
use super::grid::{Budget, Grid};

const WORKBOOK: &str = "xl/workbook.xml";
/// The serial number of 1970-01-01 in workbooks that count from 1900, and from 1904.
const SERIALS_OF_1970: [i128; 2] = [25_569, 24_107];
/// A smaller number of days is a duration whatever its format, because no job was submitted before 1927.
const FIRST_DATE: f64 = 10_000.0;
/// The longest duration that is accepted, in days. Slurm writes an unlimited time as one year.
const TIMEDELTA_DAYS_MAX: f64 = 366.0;
const ROWS_MAX: u32 = 1 << 20;
/// The built-in number format `0`, which pandas gives to its durations in days.
const WHOLE_FORMAT: u32 = 1;

fn damaged(problem: impl Display) -> Problem {
    format!("this workbook is damaged or unsupported ({problem}); save it again, or save the jobs as CSV")
}

/// Whether the file is an xlsx workbook. Other zip archives are left to the shared readers, which say what they are.
pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    // A truncated one may end before its `workbook.xml`, but not before its `worksheets`.
    bytes.windows(7).rev().any(|name| name == b"xl/work")
}

/// The table, and a note for the user.
pub(super) fn to_csv(bytes: &[u8]) -> Result<(String, String), Problem> {
    super::without_panics(|| convert(bytes)).unwrap_or_else(|| Err(damaged("it can't be decoded")))
}

fn convert(bytes: &[u8]) -> Result<(String, String), Problem> {
    let mut book = Book::open(bytes)?;
    let sheets = book.xlsx.sheets_metadata().iter();
    let visible =
        sheets.filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let names: Vec<String> = visible.map(|sheet| sheet.name.clone()).collect();
    let (mut best, mut with_jobs) = (None::<(Fit, &str, String, bool)>, Vec::new());
    for name in &names {
        let timedeltas = book.timedeltas(name)?;
        let (csv, has_timedeltas) = (book.sheet(name, &timedeltas)?, !timedeltas.is_empty());
        let fit = Fit::of(&csv);
        if fit == Fit::Jobs {
            with_jobs.push(format!("\"{name}\""));
        }
        if best.as_ref().is_none_or(|(best, ..)| fit > *best) {
            best = Some((fit, name, csv, has_timedeltas));
        }
    }
    let (_, name, csv, has_timedeltas) = best.ok_or("this workbook has no visible sheet")?;
    let mut note = format!("Reading the sheet \"{name}\".");
    if has_timedeltas {
        note += " Cells with the number format 0 are read as durations in days, as pandas writes them.";
    }
    if let [_, others @ ..] = &with_jobs[..]
        && !others.is_empty()
    {
        let others = others.join(", ");
        note += &format!(
            " Warning: the jobs in {others} are ignored; to read another sheet, move it to the front."
        );
    }
    Ok((csv, note))
}

/// How much a sheet looks like a trace, worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    Empty,
    Other,
    SomeColumns,
    Jobs,
}

impl Fit {
    fn of(csv: &str) -> Fit {
        let head = switchyard_text::head_of(csv);
        match classify("", head) {
            _ if csv.trim().is_empty() => Fit::Empty,
            _ if read_text(
                "",
                head,
                &ReadOptions { skip_damaged: true, ..ReadOptions::default() },
                Keep::Nothing,
            )
            .is_ok() =>
            {
                Fit::Jobs
            }
            Ok(FileKind::Jobs(Format::Csv | Format::Sacct) | FileKind::Pods | FileKind::PodNodes) => {
                Fit::SomeColumns
            }
            _ => Fit::Other,
        }
    }
}

/// A cell's row and column, from 0.
type Position = (u32, u32);

struct Book<'a> {
    xlsx: Xlsx<Cursor<&'a [u8]>>,
    budget: Budget,
    /// Whether openpyxl or XlsxWriter wrote it, as they do for pandas.
    is_from_python: bool,
}

impl<'a> Book<'a> {
    fn open(bytes: &'a [u8]) -> Result<Self, Problem> {
        // calamine has no limit on what a file expands to, and doesn't read far enough to verify its checksums.
        let (budget, mut expanded) = (Budget::for_file(bytes.len()), 0u64);
        let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
        for index in 0..archive.len() {
            let member = archive.by_index(index).map_err(damaged)?;
            let size = member.size();
            expanded = expanded.saturating_add(size);
            budget.check(expanded)?;
            if io::copy(&mut member.take(size + 1), &mut io::sink()).map_err(damaged)? > size {
                return Err(damaged("a part is larger than it says"));
            }
        }
        let settings = io::read_to_string(archive.by_name(WORKBOOK).map_err(damaged)?).unwrap_or_default();
        let xlsx = Xlsx::new(Cursor::new(bytes)).map_err(damaged)?;
        Ok(Book { xlsx, budget, is_from_python: settings.contains("fullCalcOnLoad") })
    }

    /// The cells of a sheet that hold durations from pandas.
    fn timedeltas(&mut self, name: &str) -> Result<BTreeSet<Position>, Problem> {
        let mut cells = self.xlsx.worksheet_cells_reader(name).map_err(damaged)?;
        let formats = cells.styles().iter().map(|style| style.number_format.as_ref()?.format_id);
        let is_whole: Vec<bool> = formats.map(|format| format == Some(WHOLE_FORMAT)).collect();
        let mut found = Timedeltas::default();
        if self.is_from_python && is_whole.contains(&true) {
            while let Some((cell, style)) = cells.next_cell_with_style_id().map_err(damaged)? {
                found.learn(cell.get_position(), cell.get_value(), is_whole.get(style) == Some(&true));
            }
        }
        Ok(if found.are_present() { found.cells } else { BTreeSet::new() })
    }

    /// The sheet with each row on the line that has its number.
    fn sheet(&mut self, name: &str, timedeltas: &BTreeSet<Position>) -> Result<String, Problem> {
        let counts_from_1904 = self.xlsx.has_1904_epoch();
        let mut cells = self.xlsx.worksheet_cells_reader(name).map_err(damaged)?;
        let mut grid = Grid::new(self.budget);
        while let Some(cell) = cells.next_cell_with_formula_metadata().map_err(damaged)? {
            let text = match cell.value {
                // Libraries write formulas without computing them. That must not pass for an empty cell.
                DataRef::Empty if cell.formula.is_some() => "[formula without a value]".to_owned(),
                DataRef::DateTime(time) => days_as_text(time.as_f64(), counts_from_1904),
                DataRef::Float(days) if timedeltas.contains(&cell.pos) => {
                    days_as_text(days, counts_from_1904)
                }
                other => calamine::Data::from(other).to_string(),
            };
            let (row, column) = cell.pos;
            if row >= ROWS_MAX || (row as usize) < grid.row_count() {
                return Err(damaged("a row number is too large or out of order"));
            }
            if !text.is_empty() {
                (grid.row_count()..row as usize).try_for_each(|_| grid.end_row())?;
                grid.push_at(column as usize, &text)?;
            }
        }
        grid.end_row()?;
        Ok(grid.into_csv())
    }
}

/// A date, a time of day or a duration.
fn days_as_text(days: f64, counts_from_1904: bool) -> String {
    if days.abs() >= 1e7 {
        return days.to_string();
    }
    // Excel's times are exact to a millisecond.
    let nanos = (days * 86_400_000.0).round() as i128 * 1_000_000;
    if days < FIRST_DATE {
        return cell::duration(nanos);
    }
    let nanos = nanos - SERIALS_OF_1970[usize::from(counts_from_1904)] * NANOS_PER_DAY;
    // A day alone can be joined with a column that has the time.
    if nanos % NANOS_PER_DAY == 0 { cell::date(nanos) } else { cell::moment(nanos, false) }
}

/// Evidence that the cells with [`WHOLE_FORMAT`] are durations from pandas, which writes them as days.
#[derive(Default)]
struct Timedeltas {
    cells: BTreeSet<Position>,
    /// The last text above each column's numbers.
    headers: BTreeMap<u32, String>,
    columns: BTreeSet<u32>,
    has_fractions: bool,
    has_too_many_days: bool,
    /// Whether any number has no format, which is how pandas writes numbers other than durations.
    has_plain_numbers: bool,
}

impl Timedeltas {
    fn learn(&mut self, (row, column): Position, value: &DataRef<'_>, is_whole: bool) {
        match (value, value.get_string()) {
            (DataRef::Float(days), _) if is_whole => {
                self.cells.insert((row, column));
                self.columns.insert(column);
                self.has_fractions |= days.fract() != 0.0;
                self.has_too_many_days |= *days > TIMEDELTA_DAYS_MAX;
            }
            (DataRef::Float(_), _) => self.has_plain_numbers = true,
            (_, Some(text)) if !self.columns.contains(&column) => {
                _ = self.headers.insert(column, text.to_owned());
            }
            _ => {}
        }
    }

    /// Whether the sheet has durations from pandas. Whole days look like any other number, so their columns must be
    /// named like durations without a unit.
    fn are_present(&self) -> bool {
        let is_duration = |column| {
            let name = self.headers.get(column).map(|name| name.to_lowercase()).unwrap_or_default();
            let endings = ["time", "limit", "duration", "elapsed", "wait", "timelimitraw", "elapsedraw"];
            endings.iter().any(|ending| name.ends_with(ending))
        };
        let are_whole_days =
            self.has_plain_numbers && !self.columns.is_empty() && self.columns.iter().all(is_duration);
        !self.has_too_many_days && (self.has_fractions || are_whole_days)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_a_date_or_a_duration() {
        assert_eq!(days_as_text(46_091.5, false), "2026-03-10T12:00:00");
        assert_eq!(days_as_text(44_629.0, true), "2026-03-10");
        assert_eq!(days_as_text(1.083_333_333_333_333, false), "26:00:00");
    }
}
