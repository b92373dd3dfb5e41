//! Finds the unit of durations whose header names none.

use super::{Column, Dialect, Notation, Role};
use crate::error::shown;
use crate::sheet::duration::{self, DAY};
use crate::sheet::evidence::Days;
use crate::sheet::heading::{self, Unit};
use crate::sheet::{Cells, Layout, date, number};

const MAY_BE_DATES: &str = "The submit times look like dates but are read as seconds. To read them as dates, \
     add the line dates=yyyymmdd at the top of the file.";
/// Seconds since 1970 from 2001 to 2049.
pub(super) const UNIX_TIMES: std::ops::Range<f64> = 1e9..2.5e9;

/// How many seconds a time may be off, because it was rounded or because a job took a while to stop.
const GRACE: f64 = 60.0;

/// A duration as written, the seconds between the two timestamps that it should span, and the first timestamp.
type Run = (String, f64, f64);

impl Notation {
    /// Finds the units that the header doesn't name.
    pub(in crate::sheet) fn find_units(&mut self, sample: &[&Cells]) {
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
        self.follow_submit_unit(sample, measured.is_some());
        if let Some(place) = open_limit.filter(|_| self.dialect == Dialect::Any) {
            self.fit_limits_to_runtimes(sample, place);
        }
        self.compare_with_turnaround(sample);
        // The reader compares each row with a start and an end that it uses.
        if !self.witnesses.is_empty()
            && let Some((length, runs)) = self.runs(sample, [Role::Start, Role::End], Role::Runtime)
            && !runs.is_empty()
            && !self.most_agree(&runs, &length)
        {
            self.doubts.push((length.place, "is used, but it contradicts the start and end times"));
        }
    }

    /// Where submit times are Unix milliseconds or finer, the durations often are too: pandas writes JSON like that.
    fn follow_submit_unit(&mut self, sample: &[&Cells], is_measured: bool) {
        let Some(submit) = self.column(Role::Submit) else { return };
        let first = numbers(sample, submit).next().unwrap_or(0.0);
        let Some(parts) = [1e3, 1e6, 1e9].into_iter().find(|parts| UNIX_TIMES.contains(&(first / parts)))
        else {
            return;
        };
        let is_open = |column: &Column| column.role.is_duration() && column.unit == Unit::None;
        let is_round = |column: &Column| {
            numbers(sample, column).next().is_some()
                && numbers(sample, column).all(|number| number::is_whole(number / parts))
        };
        // Exactly one year is a common way to say that there is no limit.
        let is_too_long = |column: &Column| {
            numbers(sample, column).any(|secs| secs > 31.0 * DAY && (secs - 365.0 * DAY).abs() >= 1.0)
        };
        let follows =
            self.columns.iter().any(|column| is_open(column) && is_round(column) && is_too_long(column));
        for column in self.columns.iter_mut().filter(|column| is_open(column)) {
            if follows && is_round(column) {
                column.unit = Unit::Seconds(1.0 / parts);
            } else if column.role == Role::Runtime && !is_measured && numbers(sample, column).next().is_some()
            {
                self.doubts
                    .push((column.place, "is read as seconds, although the submit times have a finer unit"));
            }
        }
    }

    /// Schedulers stop jobs at their limits, so limits that many jobs far exceed are in a larger unit.
    fn fit_limits_to_runtimes(&mut self, sample: &[&Cells], place: usize) {
        let Some(index) = self.columns.iter().position(|column| column.place == place) else { return };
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
            return;
        }
        let units = [Unit::HoursMinutes, Unit::Seconds(60.0), Unit::Seconds(3600.0), Unit::Seconds(DAY)];
        if let Some(unit) = units.into_iter().find(|&unit| 20 * overruns(unit, 1.1) <= runs.len()) {
            self.columns[index].unit = unit;
            self.doubts.push((
                place,
                "has no unit, so it is read in the smallest one in which the jobs fit their limits",
            ));
        }
    }

    /// Without a start, the time from submission to end still shows runtimes that are far too short.
    fn compare_with_turnaround(&mut self, sample: &[&Cells]) {
        let Some((length, runs)) = self.runs(sample, [Role::Submit, Role::End], Role::Runtime) else {
            return;
        };
        let fits_minutes =
            |(text, secs, _): &Run| number::any(text).is_some_and(|number| 60.0 * number <= secs + GRACE);
        if self.column(Role::Start).is_none()
            && length.unit == Unit::None
            && !runs.is_empty()
            && runs.iter().all(fits_minutes)
        {
            self.doubts.push((
                length.place,
                "is read as seconds, but the submit and end times suggest a larger unit",
            ));
        }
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

    /// A sentence for each column of times that aren't seconds, or may not be.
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
        let compact = (self.looks_compact && !self.is_compact).then(|| MAY_BE_DATES.to_owned());
        let doubt = |(place, why): &(usize, &str)| {
            let name = shown(layout.name(*place));
            format!(
                "Warning: the column {name} {why}. To state its unit, add (s), (ms), (min) or (h) to its name."
            )
        };
        self.columns.iter().filter_map(sentence).chain(compact).chain(self.doubts.iter().map(doubt)).collect()
    }
}

/// The bare numbers above 0 in a column.
fn numbers<'a>(sample: &'a [&Cells], column: &Column) -> impl Iterator<Item = f64> + use<'a> {
    let place = column.place;
    sample.iter().filter_map(move |row| number::any(row.get(place))).filter(|number| *number > 0.0)
}
