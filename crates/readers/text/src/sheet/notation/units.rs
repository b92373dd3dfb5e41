//! Finds the unit of durations whose header names none.

use switchyard_format::{is_whole, shown};

use super::{Column, Dialect, Notation, Role};
use crate::sheet::duration::{self, DAY};
use crate::sheet::evidence::Days;
use crate::sheet::heading::{self, Unit};
use crate::sheet::{Cells, Layout, date, number};

/// Seconds since 1970 from 2001 to 2049.
pub(super) const UNIX_TIMES: std::ops::Range<f64> = 1e9..2.5e9;

/// How many seconds a time may be off, because it was rounded or because a job took a while to stop.
const GRACE: f64 = 60.0;

/// The units that durations may be in if they aren't seconds, with their names in a header.
const OTHER_UNITS: [(&str, Unit); 5] = [
    ("ms", Unit::Seconds(1e-3)),
    ("hh:mm", Unit::HoursMinutes),
    ("min", Unit::Seconds(60.0)),
    ("h", Unit::Seconds(3600.0)),
    ("days", Unit::Seconds(DAY)),
];

/// A duration as written, the seconds between the two timestamps that it should span, and the first timestamp.
type Run = (String, f64, f64);

/// A column of durations that could be in either of two units.
pub(in crate::sheet) struct Doubt {
    pub(in crate::sheet) place: usize,
    /// A clause that follows the column's name.
    pub(in crate::sheet) why: &'static str,
    pub(in crate::sheet) units: [&'static str; 2],
}

impl Notation {
    /// Finds the units that the header doesn't name.
    pub(in crate::sheet) fn find_units(&mut self, sample: &[&Cells]) -> Result<(), Doubt> {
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
        let largest = |column: &Column| numbers(sample, column).fold(0.0, f64::max);
        let longest_run = self.column(Role::Runtime).map_or(0.0, largest);
        // Limits in seconds or minutes are far smaller numbers than runtimes in milliseconds.
        let can_share = |column: &Column, unit| {
            let is_fine = matches!(unit, Unit::Seconds(secs) if secs < 1.0);
            let is_far_smaller = column.role != Role::Wait && 10.0 * largest(column) < longest_run;
            largest(column) > 0.0 && !(is_fine && is_far_smaller)
        };
        let open_limit =
            self.column(Role::OtherDuration).filter(|column| is_open(column)).map(|column| column.place);
        for column in self.columns.iter_mut().filter(|column| is_open(column)) {
            column.unit = match (column.role, measured, of_wait) {
                (Role::Wait, _, Some(unit))
                | (Role::Runtime, Some(unit), _)
                | (_, Some(unit @ Unit::HoursMinutes), _) => unit,
                (_, Some(unit), _) if is_shared && can_share(column, unit) => unit,
                _ if in_days && days_of(column).is_some() => Unit::Seconds(DAY),
                _ => Unit::None,
            };
        }
        let finer = self.follow_submit_unit(sample);
        if !matches!(self.dialect, Dialect::Any | Dialect::Standard) {
            return Ok(());
        }
        let doubt = self.doubt_about_runtimes(sample, finer).or_else(|| self.doubt_about_two_parts(sample));
        doubt.map_or(Ok(()), Err)?;
        open_limit.map_or(Ok(()), |place| self.fit_limits_to_runtimes(sample, place))?;
        let has_no_unit = |column: &&Column| match column.role {
            role if role.is_moment() && self.has_dates() => false,
            _ => {
                column.unit == Unit::None
                    && !self.is_confirmed(column)
                    && numbers(sample, column).next().is_some()
            }
        };
        self.without_unit = self.columns.iter().filter(has_no_unit).map(|column| column.place).collect();
        Ok(())
    }

    /// Whether the column is the runtime of a table with starts and ends, which would contradict a wrong unit.
    fn is_confirmed(&self, column: &Column) -> bool {
        column.role == Role::Runtime && self.column(Role::Start).and(self.column(Role::End)).is_some()
    }

    /// Compares runtimes that have no unit with the table's times. `finer` is the unit of submit times that aren't seconds.
    fn doubt_about_runtimes(&self, sample: &[&Cells], finer: Option<&'static str>) -> Option<Doubt> {
        let length = self.column(Role::Runtime).filter(|column| column.unit == Unit::None)?;
        let doubt = |why, other| Some(Doubt { place: length.place, why, units: ["s", other] });
        let runs_from = |from| self.runs(sample, [from, Role::End], Role::Runtime).map(|(_, runs)| runs);
        let turnarounds = runs_from(Role::Submit).unwrap_or_default();
        let fits_minutes =
            |(text, secs, _): &Run| number::any(text).is_some_and(|number| 60.0 * number <= secs + GRACE);
        match (runs_from(Role::Start), finer) {
            (Some(runs), _) if runs.is_empty() || self.most_agree(&runs, length) => None,
            // The reader corrects a runtime that includes the wait, but only from columns that it uses.
            (Some(_), _) if self.witnesses.is_empty() && self.most_agree(&turnarounds, length) => None,
            (Some(runs), _) => {
                let fits =
                    |(_, unit): &(&str, Unit)| self.most_agree(&runs, &Column { unit: *unit, ..*length });
                let other = OTHER_UNITS.into_iter().find(fits).map_or("min", |(name, _)| name);
                doubt("has no unit, and in seconds, it contradicts the start and end times", other)
            }
            (None, Some(finer)) if numbers(sample, length).next().is_some() => {
                doubt("has no unit, and the submit times are finer than seconds", finer)
            }
            _ if !turnarounds.is_empty() && turnarounds.iter().all(fits_minutes) => {
                doubt("has no unit, and the submit and end times leave room for minutes", "min")
            }
            _ => None,
        }
    }

    /// `1:30` is only known to be minutes and seconds next to a value such as `1:02:30`, as squeue prints them.
    fn doubt_about_two_parts(&self, sample: &[&Cells]) -> Option<Doubt> {
        let is_in_doubt = |column: &&Column| {
            let texts = || sample.iter().map(|row| row.get(column.place));
            matches!(column.role, Role::Runtime | Role::Wait)
                && column.unit == Unit::None
                && !self.is_confirmed(column)
                && texts().any(|text| duration::has_two_parts(text) && duration::parse(text) > Some(0.0))
                && !texts().any(|text| text.matches(':').count() > 1)
        };
        let why = "has values that could be hours and minutes, or minutes and seconds";
        Some(Doubt { place: self.columns.iter().find(is_in_doubt)?.place, why, units: ["hh:mm", "mm:ss"] })
    }

    /// Where submit times are Unix milliseconds or finer, the durations often are too: pandas writes JSON like that.
    /// Returns the name of that unit.
    fn follow_submit_unit(&mut self, sample: &[&Cells]) -> Option<&'static str> {
        let first = numbers(sample, self.column(Role::Submit)?).next()?;
        let mut units = [(1e3, "ms"), (1e6, "us"), (1e9, "ns")].into_iter();
        let (parts, name) = units.find(|(parts, _)| UNIX_TIMES.contains(&(first / parts)))?;
        let is_open = |column: &Column| column.role.is_duration() && column.unit == Unit::None;
        let is_round = |column: &Column| {
            numbers(sample, column).next().is_some()
                && numbers(sample, column).all(|number| is_whole(number / parts))
        };
        // Exactly one year is a common way to say that there is no limit.
        let is_too_long = |column: &Column| {
            numbers(sample, column).any(|secs| secs > 31.0 * DAY && (secs - 365.0 * DAY).abs() >= 1.0)
        };
        let follows =
            self.columns.iter().any(|column| is_open(column) && is_round(column) && is_too_long(column));
        for column in self.columns.iter_mut().filter(|column| follows && is_open(column) && is_round(column))
        {
            column.unit = Unit::Seconds(1.0 / parts);
        }
        Some(name)
    }

    /// Schedulers stop jobs at their limits, so limits that many jobs far exceed are in a larger unit.
    fn fit_limits_to_runtimes(&mut self, sample: &[&Cells], place: usize) -> Result<(), Doubt> {
        let Some(index) = self.columns.iter().position(|column| column.place == place) else { return Ok(()) };
        let limits = self.columns[index];
        let runtime = |row: &Cells| match self.column(Role::Runtime) {
            Some(column) => self.seconds(row, column),
            None => self.between(row, [Role::Start, Role::End]),
        };
        let runs: Vec<_> = sample.iter().filter_map(|row| Some((*row, runtime(row)?))).collect();
        let overruns = |unit, factor: f64| {
            let limit = |row| self.seconds(row, &Column { unit, ..limits }).filter(|secs| *secs > 0.0);
            runs.iter()
                .filter(|(row, ran)| limit(row).is_some_and(|secs| *ran > factor * secs + GRACE))
                .count()
        };
        if 4 * overruns(limits.unit, 2.0) <= runs.len() {
            return Ok(());
        }
        match OTHER_UNITS.into_iter().find(|&(_, unit)| 20 * overruns(unit, 1.1) <= runs.len()) {
            Some((_, unit)) if self.dialect == Dialect::Any => self.columns[index].unit = unit,
            Some((other, _)) => {
                let why = "has no unit, and in seconds, many jobs ran far past their time limits";
                return Err(Doubt { place, why, units: ["s", other] });
            }
            None => {}
        }
        Ok(())
    }

    fn seconds(&self, row: &Cells, column: &Column) -> Option<f64> {
        self.duration(row.get(column.place), column, &mut |_| {}).ok()?
    }

    fn between(&self, row: &Cells, roles: [Role; 2]) -> Option<f64> {
        let [from, to] = roles.map(|role| {
            let column = self.column(role)?;
            self.moment(row.get(column.place), column, &mut |_| {}).ok()?
        });
        Some(to? - from.filter(|at| *at > 0.0)?)
    }

    fn column(&self, role: Role) -> Option<&Column> {
        self.columns.iter().chain(&self.witnesses).find(|column| column.role == role)
    }

    /// The durations of a role that are long enough to be compared with the time between two moments.
    fn runs(&self, sample: &[&Cells], [from, to]: [Role; 2], role: Role) -> Option<(Column, Vec<Run>)> {
        let (start, end, length) = (self.column(from)?, self.column(to)?, self.column(role)?);
        let moment = |row: &Cells, column: &Column| {
            let text = row.get(column.place);
            self.moment(text, column, &mut |_| {}).unwrap_or_else(|_| date::parse(text)?.readings[0])
        };
        let measure = |row: &&Cells| {
            let at = moment(row, start).filter(|at| *at > 0.0 || !self.has_dates())?;
            Some((row.get(length.place).to_owned(), moment(row, end)? - at, at))
        };
        let is_useful =
            |(text, secs, _): &Run| *secs >= 60.0 && !text.is_empty() && text.matches(':').count() < 2;
        Some((*length, sample.iter().filter_map(measure).filter(is_useful).collect()))
    }

    fn most_agree(&self, runs: &[Run], length: &Column) -> bool {
        let agrees = |(text, secs, _): &&Run| {
            let read = self.duration(text, length, &mut |_| {});
            read.ok().flatten().is_some_and(|read| (0.5..2.0).contains(&(read / secs)))
        };
        2 * runs.iter().filter(agrees).count() > runs.len()
    }

    /// The unit in which most durations of a role are the time between two moments, if those have a known unit.
    fn measured_unit(&self, sample: &[&Cells], between: [Role; 2], role: Role) -> Option<Unit> {
        let (length, runs) = self.runs(sample, between, role)?;
        let are_unix_times = 2 * runs.iter().filter(|(.., at)| UNIX_TIMES.contains(at)).count() > runs.len();
        let units = duration::UNITS.iter().map(|(secs, _)| Unit::Seconds(*secs));
        [Unit::Seconds(1.0), Unit::HoursMinutes]
            .into_iter()
            .chain(units)
            .find(|&unit| self.most_agree(&runs, &Column { unit, ..length }))
            .filter(|_| self.has_dates() || are_unix_times)
    }

    /// A sentence for each column of times that aren't seconds.
    pub(in crate::sheet) fn units(&self, layout: &Layout) -> Vec<String> {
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
        self.columns.iter().filter_map(sentence).collect()
    }
}

/// The bare numbers above 0 in a column.
fn numbers<'a>(sample: &'a [&Cells], column: &Column) -> impl Iterator<Item = f64> + use<'a> {
    let place = column.place;
    sample.iter().filter_map(move |row| number::any(row.get(place))).filter(|number| *number > 0.0)
}
