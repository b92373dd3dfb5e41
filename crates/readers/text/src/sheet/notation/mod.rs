//! Decides how each column writes its numbers, dates and durations.

mod rewrite;
mod units;

use switchyard_format::is_whole;

use super::date::{self, Order};
use super::evidence::{Days, SERIALS, Seen, Thousands};
use super::heading::{self, Unit};
use super::year::Months;
use super::{Cells, Layout, Split, number};

/// What a column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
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
    /// A start that isn't read, but shows the unit of durations.
    UnusedStart,
    UnusedEnd,
}

impl Role {
    pub fn is_numeric(self) -> bool {
        !matches!(
            self,
            Role::Text | Role::FreeText | Role::List | Role::Id | Role::UnusedStart | Role::UnusedEnd
        )
    }

    pub fn is_moment(self) -> bool {
        matches!(self, Role::Submit | Role::Start | Role::End | Role::OtherMoment)
    }

    pub fn is_duration(self) -> bool {
        matches!(self, Role::Runtime | Role::Wait | Role::OtherDuration)
    }
}

/// What the file format implies about its times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// The time format is unknown. Values are converted to seconds.
    Any,
    /// Like `Any`, but the names are those that the manual defines as seconds.
    Standard,
    /// Times are in seconds.
    Seconds,
    /// Times are whole seconds, unless the values show otherwise.
    WholeSeconds,
    /// Times are timestamps and durations with colons, and are rewritten for the sacct reader.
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
    /// The unused start and end columns, which still help to infer the unit of durations.
    witnesses: Vec<Column>,
    /// The columns of bare numbers whose unit neither their name nor another column shows.
    pub(super) without_unit: Vec<usize>,
    dialect: Dialect,
    split: Split,
    declared_mark: Seen,
    marks: Seen,
    orders: Seen,
    /// Whether numeric times are spreadsheet serial numbers, once that is known.
    is_serial: Option<bool>,
    moments: Days,
    /// Whether dates are digits alone, as `20260105`.
    is_compact: bool,
    /// The months of the dates that have no year, in each [`Order`].
    months: [Months; 2],
    declared_year: Option<u32>,
    /// Whether some date names a time zone other than UTC.
    has_offsets: bool,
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
        let witness = |(place, role): (usize, &Role)| match role {
            Role::UnusedStart => Some(column((place, &Role::Start))),
            Role::UnusedEnd => Some(column((place, &Role::End))),
            _ => None,
        };
        let witnesses = roles.iter().enumerate().filter_map(witness).collect();
        columns.retain(|column| column.role.is_numeric() || column.role == Role::Id);
        let order = |order, setting| {
            layout.declares(setting) || columns.iter().any(|column| column.unit == Unit::Dates(order))
        };
        let is_serial = dialect == Dialect::Slurm || layout.declares("dates=serial");
        let submit = columns.iter().find(|column| column.role == Role::Submit && column.unit == Unit::None);
        let submits = || submit.into_iter().flat_map(|column| layout.values(column.place));
        let is_compact = dialect != Dialect::Seconds
            && !layout.declares("dates=seconds")
            && submits().next().is_some()
            && submits().all(|text| date::compact(text).is_some());
        Notation {
            is_compact,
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
            months: Default::default(),
            declared_year: layout.declared_year(),
            has_offsets: false,
            has_seen_all: false,
            columns,
            witnesses,
            without_unit: Vec::new(),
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
                // 0 and -1 mean that the job never started.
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
            if !is_moment || readings != [None; 2] {
                continue;
            }
            if let Some(date) = date::parse(text) {
                self.has_offsets |= date::utc_offset(text).is_some_and(|offset| offset != 0);
                self.orders.learn(date.readings);
                column.has_dates = true;
            } else if let Some(date) = date::without_year(text) {
                self.orders.learn(date.readings);
                for (months, at) in self.months.iter_mut().zip(date.readings) {
                    at.into_iter().for_each(|at| months.learn(at));
                }
            }
        }
    }

    /// Whether all times so far could be spreadsheet serial numbers, so that only the whole file can decide.
    fn may_be_serial(&self) -> bool {
        self.is_serial.is_none() && self.moments.range.is_some()
    }

    /// Whether no row can be read before the last one has been seen.
    pub(super) fn needs_all_rows(&self) -> bool {
        self.may_be_serial() || self.has_dates_without_year() && !self.has_full_dates()
    }

    pub(super) fn lacks_year(&self) -> bool {
        self.has_dates_without_year() && !self.has_full_dates() && self.declared_year.is_none()
    }

    pub(super) fn has_dates(&self) -> bool {
        self.has_full_dates() || self.has_dates_without_year()
    }

    fn has_dates_without_year(&self) -> bool {
        self.months.iter().any(|months| !months.is_empty())
    }

    fn has_full_dates(&self) -> bool {
        self.is_compact || self.is_serial == Some(true) || self.columns.iter().any(|column| column.has_dates)
    }
}

/// Whether the text is shaped like `2026-01-05T08:00:00`.
fn is_iso(text: &str) -> bool {
    matches!(text.as_bytes(), [_, _, _, _, b'-', _, _, b'-', _, _, b'T' | b' ', _, _, b':', _, _, b':', _, _])
}

/// The possible values of a number. For a count, whole readings rule out fractional ones.
fn readings(text: &str, role: Role) -> [Option<f64>; 2] {
    let readings = number::readings(text);
    let whole = readings.map(|reading| reading.filter(|number| is_whole(*number)));
    if role == Role::Count && whole != [None; 2] { whole } else { readings }
}
