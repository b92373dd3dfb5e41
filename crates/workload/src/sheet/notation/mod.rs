//! Decides how each column writes its numbers, dates and durations.

mod rewrite;

use super::date::{self, Order};
use super::duration::{self, DAY};
use super::evidence::{Days, SERIALS, Seen, Thousands};
use super::heading::{self, Unit};
use super::{Cells, Layout, Split, number};
use crate::error::shown;

const MAY_BE_DATES: &str = "The submit times look like dates but are read as seconds. To read them as dates, \
     add the line dates=yyyymmdd at the top of the file.";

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
    Wait,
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
        matches!(self, Role::Runtime | Role::Wait | Role::OtherDuration)
    }
}

/// What the format says about times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Dialect {
    /// Nothing. They are rewritten as seconds.
    Any,
    /// As `Any`, but what may be seconds with a decimal point is that, unless a cell shows otherwise.
    Standard,
    /// They were written as seconds.
    Seconds,
    /// They are whole seconds, unless the numbers show otherwise.
    WholeSeconds,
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
    thousands: Thousands,
}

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
    /// Whether dates are digits alone, as `20260105`.
    is_compact: bool,
    looks_compact: bool,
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
            Column {
                place,
                role,
                unit,
                marks: Seen::default(),
                has_dates: false,
                thousands: Thousands::default(),
            }
        };
        let mut columns: Vec<Column> = roles.iter().enumerate().map(column).collect();
        columns.retain(|column| column.role.is_numeric() || column.role == Role::Id);
        let order = |order, setting| {
            layout.declares(setting) || columns.iter().any(|column| column.unit == Unit::Dates(order))
        };
        let is_serial = dialect == Dialect::Slurm || layout.declares("dates=serial");
        let submit = columns.iter().find(|column| column.role == Role::Submit && column.unit == Unit::None);
        let submits = || submit.into_iter().flat_map(|column| layout.values(column.place));
        let looks_compact = dialect != Dialect::Seconds
            && !layout.declares("dates=seconds")
            && submits().next().is_some()
            && submits().all(|text| date::compact(text).is_some());
        // Eight digits are also the seconds of less than a year.
        let stays_seconds = dialect == Dialect::Standard
            && !layout.declares("dates=yyyymmdd")
            && submit.is_some_and(|column| !heading::key(layout.name(column.place)).contains("yyyy"))
            && submits().all(|text| text.len() == 8);
        Notation {
            is_compact: looks_compact && !stays_seconds,
            looks_compact,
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
                column.thousands.has_short_whole |= (1..=3).contains(&text.len()) && text != "0";
                continue;
            }
            let readings =
                if number::is_plain_fraction(text) { [Some(0.0), None] } else { readings(text, column.role) };
            column.thousands.has_trailing_zero |=
                text.ends_with('0') && !readings.contains(&None) && readings[0] != readings[1];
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
        self.is_compact || self.is_serial == Some(true) || self.columns.iter().any(|column| column.has_dates)
    }

    /// Finds the units that the header doesn't name.
    pub(super) fn find_units(&mut self, sample: &[&Cells]) {
        // Excel shows five decimals of a date; our own tables have six of a second.
        let is_short =
            matches!(self.dialect, Dialect::Any | Dialect::Standard) && self.moments.span() < 3_660.0;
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
        let measured = self.measured_unit(sample, [Role::Start, Role::End], Role::Runtime);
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
        let of_wait = self.measured_unit(sample, [Role::Submit, Role::Start], Role::Wait);
        // Where no header names a unit, durations share one. Slurm's limits have their own.
        let is_shared =
            self.dialect != Dialect::Slurm && !in_days && self.column(Role::Runtime).is_some_and(is_open);
        let has_numbers = |column: &Column| {
            sample.iter().any(|row| number::any(row.get(column.place)).is_some_and(|number| number > 0.0))
        };
        for column in self.columns.iter_mut().filter(|column| is_open(column)) {
            column.unit = match (column.role, measured, of_wait) {
                (Role::Wait, _, Some(unit))
                | (Role::Runtime, Some(unit), _)
                | (_, Some(unit @ Unit::HoursMinutes), _) => unit,
                (_, Some(unit), _) if is_shared && has_numbers(column) => unit,
                _ if in_days && days_of(column).is_some() => Unit::Seconds(DAY),
                _ => Unit::None,
            };
        }
    }

    fn column(&self, role: Role) -> Option<&Column> {
        self.columns.iter().find(|column| column.role == role)
    }

    /// The unit in which most durations of a role are the time between two moments.
    fn measured_unit(&self, sample: &[&Cells], [from, to]: [Role; 2], role: Role) -> Option<Unit> {
        let (start, end, length) = (self.column(from)?, self.column(to)?, self.column(role)?);
        let moment = |row: &Cells, column: &Column| {
            let text = row.get(column.place);
            self.moment(text, column, &mut |_| {}).unwrap_or_else(|_| date::parse(text)?.readings[0])
        };
        let measure =
            |row: &&Cells| Some((row.get(length.place).to_owned(), moment(row, end)? - moment(row, start)?));
        let runs: Vec<_> = sample
            .iter()
            .filter_map(measure)
            .filter(|(text, secs)| *secs >= 60.0 && text.matches(':').count() < 2)
            .collect();
        let fits = |&unit: &Unit| {
            let agrees = |(text, secs): &&(String, f64)| {
                let read = self.duration(text, &Column { unit, ..*length }, &mut |_| {});
                read.ok().flatten().is_some_and(|read| (0.5..2.0).contains(&(read / secs)))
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

    /// A sentence for each column of times that aren't seconds, or may not be.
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
            let name = layout.name(column.place);
            let is_inferred = heading::parse(name).1 == Unit::None;
            let remedy =
                if is_inferred { " To use another unit, add (s), (min) or (h) to its name." } else { "" };
            Some(format!("The column {} is read as {unit}.{remedy}", shown(name)))
        };
        let compact = (self.looks_compact && !self.is_compact).then(|| MAY_BE_DATES.to_owned());
        self.columns.iter().filter_map(sentence).chain(compact).collect()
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
