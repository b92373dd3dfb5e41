//! Gregorian calendar arithmetic, in days since January 1, 1970. Months and days of the month start at 1, and years must be
//! positive.

/// Month names, abbreviated as Slurm and `date` print them.
pub const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// Counted from March 1 of year 0. Starting the year in March puts the leap day at its end.
const DAYS_BEFORE_1970: i64 = 719_468;
const DAYS_IN_400_YEARS: i64 = 146_097;

/// Converts a date to days since 1970, without checking that the date exists.
#[inline]
pub const fn days_to(year: i64, month: i64, day: i64) -> i64 {
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 1 - DAYS_BEFORE_1970
}

/// Converts a date to days since 1970. Returns `None` unless the date exists and is in the years 1970 to 9999.
#[inline]
pub fn checked_days_to(year: i64, month: i64, day: i64) -> Option<i64> {
    matches!((year, month, day), (1970..10_000, 1..=12, 1..=31))
        .then(|| days_to(year, month, day))
        .filter(|&days| day <= 28 || date_of(days).1 == month)
}

/// Converts days since 1970 to `(year, month, day)`.
pub const fn date_of(days: i64) -> (i64, i64, i64) {
    let days = days + DAYS_BEFORE_1970;
    let (era, day) = (days.div_euclid(DAYS_IN_400_YEARS), days.rem_euclid(DAYS_IN_400_YEARS));
    let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    (era * 400 + year + month / 10, (month + 2) % 12 + 1, day - (153 * month + 2) / 5 + 1)
}

/// The abbreviated month of a day, such as `Jan`.
pub const fn month_name_of(days: i64) -> &'static str {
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
        for days in 0..DAYS_IN_400_YEARS {
            let (year, month, day) = date_of(days);
            assert_eq!(checked_days_to(year, month, day), Some(days));
        }
        assert_eq!((date_of(19_782), month_name_of(19_782)), ((2024, 2, 29), "Feb"));
        assert_eq!((days_to(1967, 1, 1), weekday_of(-1096)), (-1096, "Sun"));
        assert_eq!([2000, 2023, 2100].map(|year| checked_days_to(year, 2, 29)), [Some(11_016), None, None]);
    }
}
