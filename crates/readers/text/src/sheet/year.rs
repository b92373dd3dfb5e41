//! Gives a year to dates that have none, as LSF and HTCondor print them.
//!
//! Dates without a year, such as `Mar  9 08:00`, are assumed to span less than a year and to begin after their longest
//! gap, so December comes before January. A first line such as `year=2026` gives the year of the earliest date. Without
//! it, February has 29 days only if a date falls on the 29th, and dates in all twelve months are an error.

use switchyard_model::calendar::{date_of, days_to};

use super::date::LEAP_YEAR;

const DAY: f64 = super::duration::DAY;
const FEBRUARY: usize = 1;

/// The months in which a file has dates without a year.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Months {
    seen: [bool; 12],
    has_leap_day: bool,
}

/// The month, from 0, and the seconds into it, of a Unix time in [`LEAP_YEAR`].
fn month_of(at: f64) -> (usize, f64) {
    let (_, month, day) = date_of((at / DAY) as i64);
    (month as usize - 1, (day - 1) as f64 * DAY + at % DAY)
}

impl Months {
    pub(super) fn learn(&mut self, at: f64) {
        let (month, secs) = month_of(at);
        self.seen[month] = true;
        self.has_leap_day |= month == FEBRUARY && secs >= 28.0 * DAY;
    }

    pub(super) fn is_empty(self) -> bool {
        !self.seen.contains(&true)
    }

    /// The month after the longest gap, so that December comes before January. There is none if every month has dates.
    fn first(self) -> Option<usize> {
        let gap = |month: usize| (1..12).take_while(|back| !self.seen[(month + 12 - back) % 12]).count();
        (0..12).rev().filter(|&month| self.seen[month] && gap(month) > 0).max_by_key(|&month| gap(month))
    }

    /// Moves a time from [`LEAP_YEAR`] to its own year. `first_year` is that of the earliest date, if the file states it.
    pub(super) fn with_year(self, at: f64, first_year: Option<u32>) -> Option<f64> {
        let first = self.first().or(first_year.map(|_| 0))?;
        let years_later = |month: usize| u32::from(month < first);
        let of_february = if self.has_leap_day { LEAP_YEAR } else { LEAP_YEAR - 1 };
        let (month, secs) = month_of(at);
        let year = first_year.unwrap_or(of_february - years_later(FEBRUARY)) + years_later(month);
        Some(days_to(year.into(), month as i64 + 1, 1)? as f64 * DAY + secs)
    }
}
