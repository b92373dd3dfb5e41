//! Puts a service's demand on the same clock as the jobs.
//!
//! # Matching the curve to the jobs
//!
//! If both the jobs and the demand have dates, the dates are matched, and the curve repeats before and after its
//! own. Each slice of a trace starts at its own time. A trace without dates counts from midnight, and so do
//! generated jobs.

use super::Service;
use super::demand::parse_offset;
use crate::calendar::checked_days_to;
use crate::{LocalClock, SimDuration, SimTime};

const DAY_SECS: u64 = 86_400;
/// Times from here on are Unix times. It falls in 1973, and is over three years into a trace without dates.
const FIRST_UNIX_TIME: SimTime = SimTime::from_secs(100_000_000);

impl Service {
    /// Starts the curve where the jobs start, unless [`start`](Self::start) is set. `first_submit` is the time of the run's first
    /// job in its trace, which is a Unix time if the trace has dates.
    ///
    /// If the curve has a [`date`](Self::date) too, the dates are matched. Otherwise only the time of day is.
    pub fn set_clock(&mut self, first_submit: SimTime) {
        let (at, period) = (first_submit.as_micros(), self.period().as_micros());
        let start = match self.date {
            _ if !Service::is_date(first_submit) => at % period,
            Some(date) => (at % period + period - date.as_micros() % period) % period,
            None => at % (DAY_SECS * 1_000_000),
        };
        self.start = self.start.or((start > 0).then_some(SimDuration::from_micros(start)));
    }

    /// Whether a time in a trace or a demand file counts from 1970, and not from the start of the file.
    pub fn is_date(at: SimTime) -> bool {
        at >= FIRST_UNIX_TIME
    }
}

/// Parses `2026-01-05` or `2026-01-05T08:00:00`.
pub(super) fn parse_date(text: &str) -> Result<SimTime, String> {
    let read = || {
        let (date, time) = text.split_once('T').unwrap_or((text, "0"));
        let mut parts = date.splitn(3, '-').map(|part| part.parse().ok());
        let year = parts.next()?.filter(|year| (1970..10_000).contains(year))?;
        let days = u64::try_from(checked_days_to(year, parts.next()??, parts.next()??)?).ok()?;
        let time = parse_offset(time).ok().filter(|time| *time < SimDuration::from_secs(DAY_SECS))?;
        Some(SimTime::from_secs(days * DAY_SECS + time.as_micros() / 1_000_000))
    };
    read().ok_or_else(|| format!("expected a date such as 2026-01-05, but found \"{text}\""))
}

pub(super) fn print_date(date: SimTime) -> String {
    LocalClock::new(0, 0).iso(date).trim_end_matches("T00:00:00").to_owned()
}
