//! Converts the sheet with the jobs in an Excel workbook (xlsx) to CSV.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_workload::{FileKind, Format, Keep, ReadOptions, classify, read_text};

use super::Problem;
use super::cell::{self, NANOS_PER_DAY};
use super::grid::{Budget, Grid};
use super::xml::{Package, Step, attribute, damaged};

const WORKBOOK: &str = "xl/workbook.xml";
/// The serial number of 1970-01-01 in workbooks that count from 1900, and from 1904.
const SERIALS_OF_1970: [i128; 2] = [25_569, 24_107];
/// A smaller number of days is a duration whatever its format, because no job was submitted before 1927.
const FIRST_DATE: f64 = 10_000.0;
/// The longest duration that is accepted, in days. Slurm writes an unlimited time as one year.
const TIMEDELTA_DAYS_MAX: f64 = 366.0;
const ROWS_MAX: usize = 1 << 20;

/// Whether the file is an xlsx workbook. Other zip archives are left to the shared readers, which say what they are.
pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    bytes.windows(WORKBOOK.len()).rev().any(|name| name == WORKBOOK.as_bytes())
}

/// The table, and a note for the user.
pub(super) fn to_csv(bytes: &[u8]) -> Result<(String, String), Problem> {
    let mut package = Package::open(bytes)?;
    let book = Book::read(&mut package)?;
    let (mut best, mut with_jobs) = (None::<(Fit, &str, String, bool)>, Vec::new());
    for (name, member) in &book.sheets {
        let budget = Budget::for_file(bytes.len());
        let (mut csv, has_timedeltas) = book.sheet(&mut package, member, budget, false)?;
        if has_timedeltas {
            (csv, _) = book.sheet(&mut Package::open(bytes)?, member, budget, true)?;
        }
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

/// What a cell's number format makes of its number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Style {
    #[default]
    Number,
    /// A date, a time of day or a duration, in days.
    Days,
    /// The built-in format `0`, which pandas gives to its durations in days.
    Whole,
}

impl Style {
    /// The built-in formats are listed in ECMA-376, part 1, section 18.8.30.
    fn of(id: &str, code: Option<&str>) -> Style {
        let is_time = match code {
            Some(code) => has_time_part(code),
            None => matches!(id.parse(), Ok(14..=22 | 27..=36 | 45..=47 | 50..=58)),
        };
        match id {
            _ if is_time => Style::Days,
            "1" => Style::Whole,
            _ => Style::Number,
        }
    }
}

/// Whether a format shows a year, month, day, hour, minute or second, apart from literal text and colors.
fn has_time_part(code: &str) -> bool {
    let mut letters = code.chars().map(|letter| letter.to_ascii_lowercase());
    while let Some(letter) = letters.next() {
        match letter {
            '"' => _ = letters.find(|letter| *letter == '"'),
            '\\' | '_' | '*' => _ = letters.next(),
            '[' => {
                let inner: String = letters.by_ref().take_while(|letter| *letter != ']').collect();
                if ["h", "hh", "m", "mm", "s", "ss"].contains(&&*inner) {
                    return true;
                }
            }
            'y' | 'm' | 'd' | 'h' | 's' => return true,
            _ => {}
        }
    }
    false
}

#[derive(Default)]
struct Book {
    /// The name and the zip member of each visible sheet.
    sheets: Vec<(String, String)>,
    strings: Vec<String>,
    styles: Vec<Style>,
    counts_from_1904: bool,
    /// Whether openpyxl or XlsxWriter wrote it, as they do for pandas.
    is_from_python: bool,
}

impl Book {
    fn read(package: &mut Package<'_>) -> Result<Book, Problem> {
        // The kind and the member of each part, by ID.
        let mut parts = BTreeMap::new();
        package.walk("xl/_rels/workbook.xml.rels", &mut |step| {
            if let Step::Open("Relationship", tag) = step {
                let [id, kind, target] =
                    ["Id", "Type", "Target"].map(|name| attribute(tag, name).unwrap_or_default());
                let member = target.strip_prefix('/').map_or_else(|| format!("xl/{target}"), str::to_owned);
                parts.insert(id, (kind.rsplit('/').next().unwrap_or_default().to_owned(), member));
            }
            Ok(())
        })?;
        let mut book = Book::default();
        package.walk(WORKBOOK, &mut |step| {
            match step {
                Step::Open("calcPr", tag) => book.is_from_python = attribute(tag, "fullCalcOnLoad").is_some(),
                Step::Open("workbookPr", tag) => {
                    book.counts_from_1904 |=
                        matches!(attribute(tag, "date1904").as_deref(), Some("1" | "true"));
                }
                Step::Open("sheet", tag)
                    if attribute(tag, "state").is_none_or(|state| state == "visible") =>
                {
                    let part = attribute(tag, "id").and_then(|id| parts.remove(&id));
                    if let Some((_, member)) = part.filter(|(kind, _)| kind == "worksheet") {
                        book.sheets.push((attribute(tag, "name").unwrap_or_default(), member));
                    }
                }
                _ => {}
            }
            Ok(())
        })?;
        for (kind, member) in parts.values() {
            match kind.as_str() {
                "sharedStrings" => book.strings = shared_strings(package, member)?,
                "styles" => book.styles = styles(package, member)?,
                _ => {}
            }
        }
        Ok(book)
    }

    /// The sheet with each row on the line that has its number, and whether it has durations from pandas. Those are
    /// converted only if `whole_is_days` is set.
    fn sheet(
        &self,
        package: &mut Package<'_>,
        member: &str,
        budget: Budget,
        whole_is_days: bool,
    ) -> Result<(String, bool), Problem> {
        let (mut grid, mut cell, mut next_column) = (Grid::new(budget), Cell::default(), 0);
        let mut timedeltas = Timedeltas::default();
        package.walk(member, &mut |step| {
            match step {
                Step::Open("row", tag) => {
                    let number = attribute(tag, "r").and_then(|number| number.parse().ok()).unwrap_or(0);
                    if number > ROWS_MAX {
                        return Err(damaged("a row number is too large"));
                    }
                    (grid.row_count() + 1..number).try_for_each(|_| grid.end_row())?;
                    next_column = 0;
                }
                Step::Close("row", _) => grid.end_row()?,
                Step::Open("c", tag) => {
                    let style =
                        attribute(tag, "s").and_then(|index| self.styles.get(index.parse::<usize>().ok()?));
                    cell = Cell {
                        column: attribute(tag, "r").and_then(|name| column_of(&name)).unwrap_or(next_column),
                        kind: attribute(tag, "t").unwrap_or_default(),
                        style: match style {
                            Some(Style::Whole) if whole_is_days => Style::Days,
                            other => other.copied().unwrap_or_default(),
                        },
                        ..Cell::default()
                    };
                    next_column = cell.column.saturating_add(1);
                }
                Step::Close("f", _) => cell.has_formula = true,
                Step::Close("v", value) => {
                    cell.value.text.push_str(value);
                }
                Step::Close("c", _) => match self.text(&cell)? {
                    text if text.is_empty() => {}
                    text => {
                        grid.push_at(cell.column, &text)?;
                        timedeltas.learn(&cell, text);
                    }
                },
                other => cell.value.take_in(&other),
            }
            Ok(())
        })?;
        Ok((grid.into_csv(), self.is_from_python && timedeltas.are_present()))
    }

    fn text(&self, cell: &Cell) -> Result<String, Problem> {
        let value = &cell.value.text;
        Ok(match (cell.kind.as_str(), value.trim().parse::<f64>()) {
            // Libraries write formulas without computing them. That must not pass for an empty cell.
            ("" | "n", _) if value.is_empty() && cell.has_formula => "[formula without a value]".to_owned(),
            ("s", _) if !value.is_empty() => {
                let shared = value.trim().parse().ok().and_then(|index: usize| self.strings.get(index));
                shared.ok_or_else(|| damaged("a cell's text is missing"))?.clone()
            }
            ("b", _) => (value == "1").to_string(),
            ("" | "n", Ok(days)) if cell.style == Style::Days && days.abs() < 1e7 => self.time(days),
            ("" | "n", Ok(number)) => number.to_string(),
            _ => value.clone(),
        })
    }

    fn time(&self, days: f64) -> String {
        // Excel's times are exact to a millisecond.
        let nanos = (days * 86_400_000.0).round() as i128 * 1_000_000;
        if days < FIRST_DATE {
            return cell::duration(nanos);
        }
        let nanos = nanos - SERIALS_OF_1970[usize::from(self.counts_from_1904)] * NANOS_PER_DAY;
        // A day alone can be joined with a column that has the time.
        if nanos % NANOS_PER_DAY == 0 { cell::date(nanos) } else { cell::moment(nanos, false) }
    }
}

#[derive(Default)]
struct Cell {
    column: usize,
    kind: String,
    style: Style,
    has_formula: bool,
    value: RichText,
}

/// Evidence that the cells with [`Style::Whole`] are durations from pandas, which writes them as days.
#[derive(Default)]
struct Timedeltas {
    /// The last text above each column's numbers.
    headers: BTreeMap<usize, String>,
    columns: BTreeSet<usize>,
    has_fractions: bool,
    has_too_many_days: bool,
    /// Whether any number has no format, which is how pandas writes numbers other than durations.
    has_plain_numbers: bool,
}

impl Timedeltas {
    fn learn(&mut self, cell: &Cell, text: String) {
        match (matches!(&*cell.kind, "" | "n"), cell.style) {
            (false, _) if !self.columns.contains(&cell.column) => _ = self.headers.insert(cell.column, text),
            (true, Style::Whole) => {
                self.columns.insert(cell.column);
                self.has_fractions |= text.contains('.');
                self.has_too_many_days |= !text.parse().is_ok_and(|days: f64| days <= TIMEDELTA_DAYS_MAX);
            }
            (true, Style::Number) => self.has_plain_numbers = true,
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

/// Text that may be split into runs, without its phonetic reading.
#[derive(Default)]
struct RichText {
    text: String,
    is_phonetic: bool,
}

impl RichText {
    fn take_in(&mut self, step: &Step<'_>) {
        match step {
            Step::Open("rPh", _) => self.is_phonetic = true,
            Step::Close("rPh", _) => self.is_phonetic = false,
            Step::Close("t", text) if !self.is_phonetic => self.text.push_str(text),
            _ => {}
        }
    }
}

fn shared_strings(package: &mut Package<'_>, member: &str) -> Result<Vec<String>, Problem> {
    let (mut strings, mut current) = (Vec::new(), RichText::default());
    package.walk(member, &mut |step| {
        match step {
            Step::Close("si", _) => strings.push(std::mem::take(&mut current).text),
            other => current.take_in(&other),
        }
        Ok(())
    })?;
    Ok(strings)
}

fn styles(package: &mut Package<'_>, member: &str) -> Result<Vec<Style>, Problem> {
    let (mut styles, mut codes, mut is_of_cells) = (Vec::new(), BTreeMap::new(), false);
    package.walk(member, &mut |step| {
        match step {
            Step::Open("numFmt", tag) => {
                codes.extend(attribute(tag, "numFmtId").zip(attribute(tag, "formatCode")));
            }
            Step::Open("cellXfs", _) => is_of_cells = true,
            Step::Close("cellXfs", _) => is_of_cells = false,
            Step::Open("xf", tag) if is_of_cells => {
                let id = attribute(tag, "numFmtId").unwrap_or_default();
                styles.push(Style::of(&id, codes.get(&id).map(String::as_str)));
            }
            _ => {}
        }
        Ok(())
    })?;
    Ok(styles)
}

/// The column of a cell such as `AB7`, from 0.
fn column_of(name: &str) -> Option<usize> {
    let letters = name.bytes().take_while(u8::is_ascii_uppercase).take(4);
    letters.fold(0, |column: usize, letter| column * 26 + usize::from(letter - b'A') + 1).checked_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_time_formats_make_days_of_a_number() {
        for code in ["yyyy-mm-dd", "[h]", "[$-409]h:mm AM/PM", "d \"days\""] {
            assert!(has_time_part(code), "{code}");
        }
        for code in ["General", "#,##0;[Red]-#,##0", "0 \"hours\"", "0\\s", "0.00E+00"] {
            assert!(!has_time_part(code), "{code}");
        }
    }

    #[test]
    fn days_are_a_date_or_a_duration() {
        let book = |counts_from_1904| Book { counts_from_1904, ..Book::default() };
        assert_eq!(book(false).time(46_091.5), "2026-03-10T12:00:00");
        assert_eq!(book(true).time(44_629.0), "2026-03-10");
        assert_eq!(book(false).time(1.083_333_333_333_333), "26:00:00");
        assert_eq!(["A1", "AB7", "7"].map(column_of), [Some(0), Some(27), None]);
    }
}
