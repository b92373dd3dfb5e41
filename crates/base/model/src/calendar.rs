//! Dates as days since January 1, 1970, which is how a run counts them. Months and days of the month start at 1.

use jiff::SignedDuration;
use jiff::civil::Date;

/// Month names, abbreviated as Slurm and `date` print them.
pub const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

const EPOCH: Date = Date::constant(1970, 1, 1);

/// Converts a date to days since 1970. Returns `None` unless the date exists and is no later than the year 9999.
pub fn days_to(year: i64, month: i64, day: i64) -> Option<i64> {
    let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()?;
    Some(date.duration_since(EPOCH).as_hours() / 24)
}

/// Like [`days_to`], for a date from 1970 on.
pub fn checked_days_to(year: i64, month: i64, day: i64) -> Option<i64> {
    days_to(year, month, day).filter(|days| *days >= 0)
}

/// Converts days since 1970 to `(year, month, day)`. The calendar ends with the year 9999.
pub fn date_of(days: i64) -> (i64, i64, i64) {
    let date = EPOCH.saturating_add(SignedDuration::from_secs(days.saturating_mul(86_400)));
    (date.year().into(), date.month().into(), date.day().into())
}

/// The abbreviated month of a day, such as `Jan`.
pub fn month_name_of(days: i64) -> &'static str {
    MONTHS[date_of(days).1 as usize - 1]
}

/// The abbreviated day of the week, such as `Mon`.
pub const fn weekday_of(days: i64) -> &'static str {
    ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"][days.rem_euclid(7) as usize]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_and_days_agree() {
        assert_eq!((date_of(19_782), month_name_of(19_782)), ((2024, 2, 29), "Feb"));
        assert_eq!((days_to(1967, 1, 1), weekday_of(-1096)), (Some(-1096), "Sun"));
        assert_eq!([2000, 2023, 1968].map(|year| checked_days_to(year, 2, 29)), [Some(11_016), None, None]);
        assert_eq!(date_of(i64::MAX), (9999, 12, 31));
    }
}
