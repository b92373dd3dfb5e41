//! Normalizes cells using the detected notation of their columns.

use switchyard_format::is_whole;

use super::units::UNIX_TIMES;
use super::{Column, Dialect, Notation, Role, is_iso, readings};
use crate::sheet::date::{self, Date};
use crate::sheet::duration::{self, DAY};
use crate::sheet::evidence::{SERIAL_1970, Seen};
use crate::sheet::heading::Unit;
use crate::sheet::notes::{MISSING_VALUE, NO_DATE, NO_SECONDS};
use crate::sheet::{Cells, Notes, Split, number};
use crate::stamp;

const WHICH_MARK: &str = "could contain either a decimal separator or a thousands separator; add the line \
     decimal=point or decimal=comma at the top of the file";
const WHICH_ORDER: &str = "could have either the day or the month first; add the line dates=day-first or \
     dates=month-first at the top of the file, or write dates as 2026-01-31";
const BOTH_ORDERS: &str =
    "is in a column that mixes day-first and month-first dates; write them as 2026-01-31";
const WHICH_NUMBER: &str = "could be either seconds or a spreadsheet serial date; add the line dates=seconds \
     or dates=serial at the top of the file";
const NO_ZONE: &str = "a time without a time zone, although others have one; read as UTC";
const AMONG_DATES: &str =
    "has no date, unlike the other values in its column; write it as 2026-01-31 08:00:00";

const WHICH_YEAR: &str = "has no year, and the dates cover all twelve months; add the years, or if they are all in one \
     calendar year, add a line such as year=2026 at the top of the file";

/// A cell's value, `None` if it isn't recognized, or an error if it is ambiguous.
type Value = Result<Option<f64>, &'static str>;
/// A callback that adds a note to the report.
type Tell<'t> = &'t mut dyn FnMut(&'static str);

impl Notation {
    /// Normalizes a row's cells. If one is ambiguous, returns its column and leaves the row unchanged.
    /// Unrecognized cells are left to the reader.
    pub(in crate::sheet) fn rewrite(
        &self,
        row: &mut Cells,
        notes: &mut Notes,
    ) -> Result<(), (usize, &'static str)> {
        let mut plain = Vec::new();
        for column in &self.columns {
            let text = row.get(column.place);
            if self.has_offsets
                && column.role.is_moment()
                && date::utc_offset(text).is_none()
                && date::parse(text).is_some()
            {
                notes.add(NO_ZONE, row.line, text);
            }
            if !self.is_plain(text, column) {
                let cell = self.cell(text, column, &mut |sentence| notes.add(sentence, row.line, text));
                plain.extend(
                    cell.map_err(|problem| (column.place, problem))?.map(|cell| (column.place, cell)),
                );
            }
        }
        plain.iter().for_each(|(place, cell)| row.set(*place, cell));
        Ok(())
    }

    /// Whether a cell needs no rewriting. This is the fast path for nearly all cells.
    fn is_plain(&self, text: &str, column: &Column) -> bool {
        let is_number = || {
            [Unit::None, Unit::Seconds(1.0), Unit::Mebibytes(1.0)].contains(&column.unit)
                && (number::is_digits(text) || column.role != Role::Memory && number::is_plain_fraction(text))
        };
        match column.role {
            _ if text.is_empty() => true,
            role if role.is_moment() && is_iso(text) => true,
            role if role.is_moment() => {
                let is_seconds = self.is_serial == Some(false) || column.unit == Unit::Seconds(1.0);
                is_seconds
                    && !column.has_dates
                    && !self.is_compact
                    && is_number()
                    && text.bytes().take_while(u8::is_ascii_digit).count() < 13
            }
            role if role.is_duration() && self.dialect == Dialect::Slurm => false,
            _ => is_number(),
        }
    }

    fn cell(&self, text: &str, column: &Column, tell: Tell<'_>) -> Result<Option<String>, &'static str> {
        let is_slurm = self.dialect == Dialect::Slurm;
        if column.role == Role::Id {
            let marks = self.declared_mark.or(self.marks);
            let has_decimal_commas = marks == Seen([false, true]) || self.split == Split::At(b';');
            return Ok(id(text, is_slurm, has_decimal_commas));
        }
        if number::is_missing(text) {
            if !column.role.is_moment() {
                tell(MISSING_VALUE);
            }
            return Ok(Some(String::new()));
        }
        let value = match column.role {
            role if role.is_moment() => self.moment(text, column, tell)?,
            role if role.is_duration() => self.duration(text, column, tell)?,
            Role::Memory => {
                let named = if let Unit::Mebibytes(mib) = column.unit { mib } else { 1.0 };
                let (amount, mib) = number::memory(text).unwrap_or((text, named));
                self.number(amount, column, tell)?.map(|amount| libm::ceil(amount * mib))
            }
            Role::Number if text.ends_with('%') => {
                number::any(text.trim_end_matches('%').trim_end()).map(|part| part / 100.0)
            }
            _ => self.number(text, column, tell)?,
        };
        Ok(value.filter(|value| value.abs() < 9e15).map(|value| match column.role {
            role if is_slurm && role.is_moment() => format!("{value:09.0}"),
            role if is_slurm && role.is_duration() => format!("0:0:{value:.0}"),
            _ => value.to_string(),
        }))
    }

    fn number(&self, text: &str, column: &Column, tell: Tell<'_>) -> Value {
        let readings = readings(text, column.role);
        let seen = self.declared_mark.or(column.marks).or(self.marks);
        let chosen = seen.choose(readings);
        if chosen.is_some() || readings == [None; 2] {
            return Ok(chosen);
        }
        // Where decimals follow a comma, spreadsheets separate cells by semicolons.
        match (&self.split, text.contains('.')) {
            _ if seen == Seen::BOTH => return Err(WHICH_MARK),
            (Split::At(b','), true) => {}
            _ if !self.has_seen_all => return Err(WHICH_MARK),
            // A program may well write 12.25 seconds like this, unless its semicolons show that it has decimal commas.
            (split, true) if self.dialect == Dialect::Standard && *split != Split::At(b';') => {
                return Err(WHICH_MARK);
            }
            (_, has_point)
                if self.dialect == Dialect::WholeSeconds
                    || self.columns.iter().any(|column| column.thousands.are_suggested()) =>
            {
                tell(
                    "a separator before three digits in a column of whole numbers; read as a thousands \
                     separator unless the file starts with the line decimal=point or decimal=comma",
                );
                return Ok(readings[usize::from(has_point)]);
            }
            (Split::At(b','), false) => tell(
                "a comma before three digits; read as a thousands separator unless the file starts with the \
                 line decimal=comma",
            ),
            _ => return Err(WHICH_MARK),
        }
        Ok(readings[0])
    }

    pub(super) fn duration(&self, text: &str, column: &Column, tell: Tell<'_>) -> Value {
        if let Some(number) = self.number(text, column, tell)? {
            return Ok(match column.unit {
                _ if number < 0.0 => (self.dialect != Dialect::Slurm).then_some(number),
                Unit::Seconds(secs) if secs >= DAY => Some(libm::round(number * secs)),
                Unit::Seconds(secs) => Some(number * secs),
                // Slurm counts limits in minutes, and other programs make seconds of them.
                _ if self.dialect == Dialect::Slurm && column.role != Role::Runtime && number > 0.0 => {
                    return Err("has no unit; add (min) or (s) to the column name");
                }
                _ => Some(number),
            });
        }
        let mut secs = duration::parse(text);
        if duration::has_two_parts(text) {
            if [Unit::HoursMinutes, Unit::Seconds(3600.0)].contains(&column.unit) {
                secs = secs.map(|secs| secs * 60.0);
            } else if column.unit == Unit::None {
                tell("a two-part duration; read as minutes:seconds unless the column name ends in (hh:mm)");
            }
        }
        Ok(secs)
    }

    pub(super) fn moment(&self, text: &str, column: &Column, tell: Tell<'_>) -> Value {
        if self.is_compact && text.len() >= 8 {
            tell(
                "digits that look like a date; read as year, month and day unless the file starts with the \
                 line dates=seconds",
            );
            return date::compact(text).map(Some).ok_or(AMONG_DATES);
        }
        if let Some(number) = self.number(text, column, tell)? {
            if number > 1e8 && text.find(['e', 'E']).is_some_and(|digits| digits < 9) {
                tell("a time in scientific notation with few digits; a spreadsheet may have rounded it");
            }
            return self.numbered_moment(number, column, tell);
        }
        if let Some(at) = stamp(text) {
            return Ok(Some(at.as_secs_f64()));
        }
        if let Some(date) = date::parse(text) {
            return self.date(date, tell);
        }
        if let Some(date) = date::without_year(text).filter(|_| !self.has_full_dates()) {
            return self.date_without_year(date, tell);
        }
        if self.has_dates() {
            return Ok(None);
        }
        let time = date::time_of_day(text).inspect(|_| tell(NO_DATE));
        // Fall back to a time since the start of the trace, such as `90 min`.
        Ok(time.or_else(|| duration::unambiguous(text)))
    }

    fn date_without_year(&self, date: Date, tell: Tell<'_>) -> Value {
        if !self.has_seen_all {
            return Err(WHICH_YEAR);
        }
        let Some(at) = self.date(date, tell)? else { return Ok(None) };
        if self.declared_year.is_none() {
            tell(
                "dates without a year; they are assumed to span less than one, and the year is made up unless the \
                 file starts with a line such as year=2026 for the earliest date",
            );
        }
        let months = self.months[usize::from(self.orders == Seen([false, true]))];
        months.with_year(at, self.declared_year).map(Some).ok_or(WHICH_YEAR)
    }

    fn numbered_moment(&self, number: f64, column: &Column, tell: Tell<'_>) -> Value {
        let is_slurm = self.dialect == Dialect::Slurm;
        if number <= 0.0 && !(number >= 0.0 && column.role == Role::Submit && column.has_dates) {
            return Ok((!is_slurm).then_some(number));
        }
        if let Unit::Seconds(secs) = column.unit {
            return Ok(Some(number * secs));
        }
        if self.has_dates() && (SERIAL_1970..100_000.0).contains(&number) && self.is_serial != Some(false) {
            tell(if self.dialect == Dialect::Standard && !column.has_dates {
                "spreadsheet serial dates; read as days since 1899-12-30 unless the file starts with the \
                 line dates=seconds"
            } else {
                "spreadsheet serial dates; read as days since 1899-12-30"
            });
            return Ok(Some(libm::round((number - SERIAL_1970) * DAY)));
        }
        if number < 1e8 && (is_slurm || column.has_dates) {
            return Err(AMONG_DATES);
        }
        if self.dialect == Dialect::Seconds {
            return Ok(Some(number));
        }
        if self.may_be_serial() {
            // As days, these span up to three years between 2010 and 2035. As seconds, a few minutes around
            // noon.
            let days = self.moments;
            if days.are_within(&(40_179.0..49_310.0)) && (f64::MIN_POSITIVE..1_100.0).contains(&days.span()) {
                return Err(WHICH_NUMBER);
            }
            tell(
                "times that could be spreadsheet serial dates; read as seconds unless the file starts with \
                 the line dates=serial",
            );
        }
        let Some(parts) = [1e3, 1e6, 1e9].into_iter().find(|parts| UNIX_TIMES.contains(&(number / parts)))
        else {
            return Ok(Some(number));
        };
        tell("times with 13, 16 or 19 digits; read as milliseconds, microseconds or nanoseconds since 1970");
        Ok(Some(number / parts))
    }

    fn date(&self, date: Date, tell: Tell<'_>) -> Value {
        if self.orders == Seen::BOTH && date.readings[0] != date.readings[1] {
            return Err(BOTH_ORDERS);
        }
        if !date.has_seconds {
            tell(NO_SECONDS);
        }
        match self.orders.choose(date.readings) {
            None if date.has_dots && self.has_seen_all => {
                tell(
                    "dates with periods; read as day.month.year unless the file starts with the line dates=month-first",
                );
                Ok(date.readings[0])
            }
            None => Err(WHICH_ORDER),
            chosen => Ok(chosen),
        }
    }
}

/// Restores an ID that was formatted as a number. In a sacct dump, the decimals are a step number.
fn id(text: &str, is_slurm: bool, has_decimal_commas: bool) -> Option<String> {
    // `123_100` is a task of an array, and `12e3` a name: programs write exponents with their sign.
    if text.contains('_')
        || text.split_once(['e', 'E']).is_some_and(|(_, exponent)| !exponent.starts_with('+'))
    {
        return None;
    }
    let [point, comma] = number::readings(text);
    let number = if has_decimal_commas && !is_slurm { comma.or(point) } else { point.or(comma) }?;
    if is_whole(number) && number < 9e15 {
        return Some(number.to_string());
    }
    (is_slurm && point.is_none()).then(|| number.to_string())
}
