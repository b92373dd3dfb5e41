//! Decides how each column writes its numbers, dates and durations, and rewrites them plainly.

use super::date::{self, Date, Order};
use super::duration::{self, DAY};
use super::evidence::{Days, SERIAL_1970, SERIALS, Seen};
use super::heading::{self, Unit};
use super::{Cells, Layout, Notes, Split, number};
use crate::error::shown;
use crate::sacct::values::stamp;

const WHICH_MARK: &str = "may have a decimal mark or a thousands separator, and the other numbers don't tell; add the line decimal=point or decimal=comma at the top of the file";
const WHICH_ORDER: &str = "may have the day or the month first, and the other dates don't tell; add the line dates=day-first or dates=month-first at the top of the file, or write dates as 2026-01-31";
const BOTH_ORDERS: &str =
    "is among dates of which some have the day first and some the month; write them as 2026-01-31";
const WHICH_NUMBER: &str = "may be seconds, or a date as a spreadsheet's serial number; add the line dates=seconds or dates=serial at the top of the file";
const AMONG_DATES: &str = "has no day, but stands among dates; write it as 2026-01-31 08:00:00";

/// What a column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Role {
    Text,
    /// A text that may have separators in it without quotes.
    FreeText,
    /// Like `cpu=4,node=1`.
    List,
    /// A whole number or a name.
    Id,
    Count,
    Number,
    Memory,
    Submit,
    Start,
    End,
    OtherMoment,
    Runtime,
    OtherDuration,
}

impl Role {
    pub(crate) fn is_numeric(self) -> bool {
        !matches!(self, Role::Text | Role::FreeText | Role::List | Role::Id)
    }

    pub(crate) fn is_moment(self) -> bool {
        matches!(self, Role::Submit | Role::Start | Role::End | Role::OtherMoment)
    }

    pub(crate) fn is_duration(self) -> bool {
        matches!(self, Role::Runtime | Role::OtherDuration)
    }
}

/// What the format says about times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    /// Nothing. They are rewritten as seconds.
    Any,
    /// They were written as seconds.
    Seconds,
    /// They were written as stamps and with colons, and are rewritten so that sacct's reader takes them.
    Slurm,
}

#[derive(Clone, Copy, Debug)]
struct Column {
    place: usize,
    role: Role,
    unit: Unit,
    marks: Seen,
    has_dates: bool,
}

/// What a cell is worth, if it is understood; or why that can't be told.
type Value = Result<Option<f64>, &'static str>;
/// Takes a sentence for the report.
type Tell<'t> = &'t mut dyn FnMut(&'static str);

pub(super) struct Notation {
    columns: Vec<Column>,
    dialect: Dialect,
    split: Split,
    declared_mark: Seen,
    marks: Seen,
    orders: Seen,
    /// Whether moments that are bare numbers are serial numbers, once that is known.
    is_serial: Option<bool>,
    moments: Days,
    pub(super) has_seen_all: bool,
}

impl Notation {
    pub(super) fn new(layout: &Layout, roles: &[Role], dialect: Dialect) -> Notation {
        let column = |(place, &role): (usize, &Role)| {
            let unit = match heading::parse(layout.name(place)).1 {
                unit @ Unit::Mebibytes(_) if role == Role::Memory => unit,
                unit if role.is_moment() || role.is_duration() => unit,
                _ => Unit::None,
            };
            Column { place, role, unit, marks: Seen::default(), has_dates: false }
        };
        let mut columns: Vec<Column> = roles.iter().enumerate().map(column).collect();
        columns.retain(|column| column.role.is_numeric() || column.role == Role::Id);
        let order = |order, setting| {
            layout.declares(setting) || columns.iter().any(|column| column.unit == Unit::Dates(order))
        };
        let is_serial = dialect == Dialect::Slurm || layout.declares("dates=serial");
        Notation {
            dialect,
            split: layout.split.clone(),
            declared_mark: Seen(["decimal=point", "decimal=comma"].map(|setting| layout.declares(setting))),
            marks: Seen::default(),
            orders: Seen([
                order(Order::DayFirst, "dates=day-first"),
                order(Order::MonthFirst, "dates=month-first"),
            ]),
            is_serial: (is_serial || layout.declares("dates=seconds")).then_some(is_serial),
            moments: Days::default(),
            has_seen_all: false,
            columns,
        }
    }

    pub(super) fn learn(&mut self, row: &Cells) {
        for column in self.columns.iter_mut().filter(|column| column.role != Role::Id) {
            let (text, is_moment) = (row.get(column.place), column.role.is_moment());
            if is_moment && is_iso(text) {
                column.has_dates = true;
                continue;
            }
            if is_moment && self.is_serial.is_none() && !matches!(column.unit, Unit::Seconds(_)) {
                // 0 and -1 stand for a start that never was.
                let counts = |days: &f64| *days > 0.0 || column.role == Role::Submit && *days >= 0.0;
                if let Some(days) = number::any(text).filter(counts) {
                    self.moments.learn(text, days);
                    self.is_serial = (!SERIALS.contains(&days)).then_some(false);
                }
            }
            if number::is_digits(text) {
                continue;
            }
            let readings =
                if number::is_plain_fraction(text) { [Some(0.0), None] } else { readings(text, column.role) };
            column.marks.learn(readings);
            self.marks.learn(readings);
            if is_moment
                && readings == [None; 2]
                && let Some(date) = date::parse(text)
            {
                self.orders.learn(date.readings);
                column.has_dates = true;
            }
        }
    }

    /// Whether all moments so far could be serial numbers, so that only the whole file tells.
    pub(super) fn may_be_serial(&self) -> bool {
        self.is_serial.is_none() && self.moments.range.is_some()
    }

    pub(super) fn has_dates(&self) -> bool {
        self.is_serial == Some(true) || self.columns.iter().any(|column| column.has_dates)
    }

    /// Finds the units that the header doesn't name.
    pub(super) fn find_units(&mut self, sample: &[&Cells]) {
        // Excel shows five decimals of a date; our own tables have six of a second.
        let is_short = self.dialect == Dialect::Any && self.moments.span() < 3_660.0;
        if self.may_be_serial()
            && (self.has_dates() || self.moments.are_whole_seconds(if is_short { 5 } else { 7 }))
        {
            self.is_serial = Some(true);
        }
        let days_of = |column: &Column| {
            let mut days = Days::default();
            for text in sample.iter().map(|row| row.get(column.place)) {
                number::any(text)
                    .into_iter()
                    .filter(|number| *number >= 0.0)
                    .for_each(|number| days.learn(text, number));
            }
            Some(days).filter(|days| days.are_within(&(0.0..32.0)))
        };
        let is_open = |column: &Column| column.role.is_duration() && column.unit == Unit::None;
        let measured = self.measured_unit(sample);
        let decimals = if self.dialect == Dialect::Slurm { 1 } else { 8 };
        let in_days = measured == Some(Unit::Seconds(DAY))
            || measured.is_none()
                && self.has_dates()
                && self
                    .columns
                    .iter()
                    .filter(|column| is_open(column))
                    .filter_map(days_of)
                    .any(|days| days.are_whole_seconds(decimals));
        for column in self.columns.iter_mut().filter(|column| is_open(column)) {
            match measured {
                Some(unit) if column.role == Role::Runtime || unit == Unit::HoursMinutes => {
                    column.unit = unit
                }
                _ if in_days && days_of(column).is_some() => column.unit = Unit::Seconds(DAY),
                _ => {}
            }
        }
    }

    /// The unit in which most runtimes are the time from start to end.
    fn measured_unit(&self, sample: &[&Cells]) -> Option<Unit> {
        let column = |role| self.columns.iter().find(|column| column.role == role);
        let (start, end, runtime) = (column(Role::Start)?, column(Role::End)?, column(Role::Runtime)?);
        let moment = |row: &Cells, column: &Column| {
            let text = row.get(column.place);
            self.moment(text, column, &mut |_| {}).unwrap_or_else(|_| date::parse(text)?.readings[0])
        };
        let measure =
            |row: &&Cells| Some((row.get(runtime.place).to_owned(), moment(row, end)? - moment(row, start)?));
        let runs: Vec<_> = sample
            .iter()
            .filter_map(measure)
            .filter(|(text, secs)| *secs >= 60.0 && text.matches(':').count() < 2)
            .collect();
        let fits = |&unit: &Unit| {
            let agrees = |(text, secs): &&(String, f64)| {
                let said = self.duration(text, &Column { unit, ..*runtime }, &mut |_| {});
                said.ok().flatten().is_some_and(|said| (0.5..2.0).contains(&(said / secs)))
            };
            2 * runs.iter().filter(agrees).count() > runs.len()
        };
        let units = duration::UNITS.iter().map(|(secs, _)| Unit::Seconds(*secs));
        [Unit::Seconds(1.0), Unit::HoursMinutes]
            .into_iter()
            .chain(units)
            .find(fits)
            .filter(|_| self.has_dates())
    }

    /// A sentence for each column of times that aren't seconds.
    pub(super) fn units(&self, layout: &Layout) -> Vec<String> {
        let sentence = |column: &Column| {
            let unit = match column.unit {
                Unit::HoursMinutes => "hours:minutes",
                unit => duration::UNITS
                    .iter()
                    .skip(1)
                    .find(|(secs, _)| unit == Unit::Seconds(*secs))?
                    .1
                    .split(' ')
                    .next()?,
            };
            Some(format!("The column {} is read as {unit}.", shown(layout.name(column.place))))
        };
        self.columns.iter().filter_map(sentence).collect()
    }

    /// Leaves the row as it is, and names the column, if a cell has two readings. What isn't understood is left to the reader.
    pub(super) fn rewrite(&self, row: &mut Cells, notes: &mut Notes) -> Result<(), (usize, &'static str)> {
        let mut plain = Vec::new();
        for column in &self.columns {
            let text = row.get(column.place);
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

    /// Nearly all cells are, so this is quick.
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
            return Ok(id(text, is_slurm, self.marks == Seen([false, true])));
        }
        if number::is_missing(text) {
            if !column.role.is_moment() {
                tell("a word for no value; read as an empty cell");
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
            (Split::At(b','), false) => tell(
                "a comma before three digits; read as a thousands separator, unless the file begins with the line decimal=comma",
            ),
            (Split::At(b';'), _) | (_, false) => return Err(WHICH_MARK),
            _ => tell(
                "a point before three digits; read as a decimal mark, unless the file begins with the line decimal=comma",
            ),
        }
        Ok(readings[0])
    }

    fn duration(&self, text: &str, column: &Column, tell: Tell<'_>) -> Value {
        if let Some(number) = self.number(text, column, tell)? {
            return Ok(match column.unit {
                _ if number < 0.0 => Some(number).filter(|_| self.dialect != Dialect::Slurm),
                Unit::Seconds(secs) if secs >= DAY => Some(libm::round(number * secs)),
                Unit::Seconds(secs) => Some(number * secs),
                // Slurm counts limits in minutes, and other programs make seconds of them.
                _ if self.dialect == Dialect::Slurm && column.role != Role::Runtime && number > 0.0 => {
                    return Err("has no unit; add (min) or (s) to the name of the column");
                }
                _ => Some(number),
            });
        }
        let mut secs = duration::parse(text);
        if duration::has_two_parts(text) {
            if [Unit::HoursMinutes, Unit::Seconds(3600.0)].contains(&column.unit) {
                secs = secs.map(|secs| secs * 60.0);
            } else if column.unit == Unit::None {
                tell(
                    "a duration of two parts; read as minutes:seconds, unless the name of its column ends in (hh:mm)",
                );
            }
        }
        Ok(secs)
    }

    fn moment(&self, text: &str, column: &Column, tell: Tell<'_>) -> Value {
        if let Some(number) = self.number(text, column, tell)? {
            if number > 1e8 && text.find(['e', 'E']).is_some_and(|digits| digits < 9) {
                tell("a time with an exponent and few digits; a spreadsheet may have rounded it");
            }
            return self.numbered_moment(number, column, tell);
        }
        if let Some(at) = stamp(text) {
            return Ok(Some(at.as_secs_f64()));
        }
        if let Some(date) = date::parse(text) {
            return self.date(date, tell);
        }
        let time = date::time_of_day(text).filter(|_| !self.has_dates());
        Ok(time.inspect(|_| tell("a time of day without a date; all are read as of one day")))
    }

    fn numbered_moment(&self, number: f64, column: &Column, tell: Tell<'_>) -> Value {
        let is_slurm = self.dialect == Dialect::Slurm;
        if number <= 0.0 && !(number >= 0.0 && column.role == Role::Submit && column.has_dates) {
            return Ok(Some(number).filter(|_| !is_slurm));
        }
        if let Unit::Seconds(secs) = column.unit {
            return Ok(Some(number * secs));
        }
        if self.has_dates() && (SERIAL_1970..100_000.0).contains(&number) && self.is_serial != Some(false) {
            tell("dates as a spreadsheet's serial numbers; read as days since 1899-12-30");
            return Ok(Some(libm::round((number - SERIAL_1970) * DAY)));
        }
        if number < 1e8 && (is_slurm || column.has_dates) {
            return Err(AMONG_DATES);
        }
        if self.dialect == Dialect::Seconds {
            return Ok(Some(number));
        }
        if self.may_be_serial() {
            // Up to three years between 2010 and 2035, or a few minutes around noon.
            let days = self.moments;
            if days.are_within(&(40_179.0..49_310.0)) && (f64::MIN_POSITIVE..1_100.0).contains(&days.span()) {
                return Err(WHICH_NUMBER);
            }
            tell(
                "times that could be a spreadsheet's dates; read as seconds, unless the file begins with the line dates=serial",
            );
        }
        let Some(parts) = [1e3, 1e6, 1e9].into_iter().find(|parts| (1e9..2.5e9).contains(&(number / parts)))
        else {
            return Ok(Some(number));
        };
        tell("times of 13, 16 or 19 digits; read as milli-, micro- or nanoseconds since 1970");
        Ok(Some(number / parts))
    }

    fn date(&self, date: Date, tell: Tell<'_>) -> Value {
        if self.orders == Seen::BOTH && date.readings[0] != date.readings[1] {
            return Err(BOTH_ORDERS);
        }
        if !date.has_seconds {
            tell("dates without seconds, or without a time; what is missing is read as 0");
        }
        match self.orders.choose(date.readings) {
            None if date.has_dots && self.has_seen_all => {
                tell(
                    "dates with dots; read as day.month.year, unless the file begins with the line dates=month-first",
                );
                Ok(date.readings[0])
            }
            None => Err(WHICH_ORDER),
            chosen => Ok(chosen),
        }
    }
}

/// `2026-01-05T08:00:00`, by its shape.
fn is_iso(text: &str) -> bool {
    matches!(text.as_bytes(), [_, _, _, _, b'-', _, _, b'-', _, _, b'T' | b' ', _, _, b':', _, _, b':', _, _])
}

/// Of two readings of a count, only a whole one is possible.
fn readings(text: &str, role: Role) -> [Option<f64>; 2] {
    let readings = number::readings(text);
    let whole = readings.map(|reading| reading.filter(|number| number::is_whole(*number)));
    if role == Role::Count && whole != [None; 2] { whole } else { readings }
}

/// An id that was formatted as a number. In a dump of sacct, decimals are the number of a step.
fn id(text: &str, is_slurm: bool, has_decimal_commas: bool) -> Option<String> {
    let [point, comma] = number::readings(text);
    let number = if has_decimal_commas && !is_slurm { comma.or(point) } else { point.or(comma) }?;
    if number::is_whole(number) && number < 9e15 {
        return Some(number.to_string());
    }
    (is_slurm && point.is_none()).then(|| number.to_string())
}
