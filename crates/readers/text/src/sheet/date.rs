//! Dates as spreadsheets and people write them.

use super::heading::is_among;
use super::number::is_digits;
use switchyard_model::calendar::checked_days_to;

/// Dates without a year are first parsed in this leap year, because it has every day.
pub const LEAP_YEAR: u32 = 2024;
const MONTHS: [&str; 12] = [
    "jan january januar",
    "feb february februar",
    "mar march mär mrz märz",
    "apr april",
    "may mai",
    "jun june juni",
    "jul july juli",
    "aug august",
    "sep sept september",
    "oct october okt oktober",
    "nov november",
    "dec december dez dezember",
];
const FILLERS: &str =
    "mon tue wed thu fri sat sun monday tuesday wednesday thursday friday saturday sunday at";

/// Which of two numbers before the year is the day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// `31/01/2026`.
    DayFirst,
    /// `01/31/2026`.
    MonthFirst,
}

/// A parsed date and time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Date {
    /// Seconds since 1970 in each [`Order`]; at least one is there.
    pub readings: [Option<f64>; 2],
    /// Whether the time includes seconds.
    pub has_seconds: bool,
    /// Whether it is written like `05.01.2026`, which always has the day first.
    pub has_dots: bool,
}

/// Parses a date such as `2026/01/05 8:00`, `5 Jan 2026`, `1/5/26 8:00:00 PM`, `Mon Jan 5 08:00:00 UTC 2026`.
pub fn parse(text: &str) -> Option<Date> {
    parse_in(text, "")
}

/// `Mar  9 08:00`, `3/9 08:00` or `03/09-08:00:00`, as a date in [`LEAP_YEAR`].
pub fn without_year(text: &str) -> Option<Date> {
    let (day, _) = text.split_once(':')?;
    let mut date = parse_in(text, &LEAP_YEAR.to_string())?;
    // LSF's `03/09-08:00` and the short ISO form `03-09T08:00` have the month first in every country.
    if day.trim_end_matches(|c: char| c.is_ascii_digit()).ends_with(['-', 'T']) {
        date.readings = [date.readings[1].or(date.readings[0]); 2];
    }
    Some(date)
}

/// Whether the word is a month's name or its abbreviation.
pub fn is_month(word: &str) -> bool {
    MONTHS.iter().any(|names| is_among(word, names))
}

/// Parses a date. `added_year` is empty, or the year to assume for a text that must have none.
fn parse_in(text: &str, added_year: &str) -> Option<Date> {
    let text = text.trim_start_matches('\'');
    // LSF marks a finish time as estimated, limited or exact.
    let text = [" E", " L", " X"].iter().find_map(|mark| text.strip_suffix(mark)).unwrap_or(text);
    let (day, time) = match text.find(':') {
        Some(colon) => text.split_at(text[..colon].trim_end_matches(|c: char| c.is_ascii_digit()).len()),
        None => (text, "0:00"),
    };
    let (time, year) =
        time.rsplit_once(' ').filter(|(_, year)| year.len() == 4 && is_digits(year)).unwrap_or((time, ""));
    let (time, ahead) = without_zone(time)?;
    let secs = time_of_day(time)? - ahead;
    let day = day.trim_end_matches(['T', '_']);
    let words = day.split(|c: char| c.is_whitespace() || "/-.,年月日".contains(c)).chain([year, added_year]);
    let mut words = words.filter(|word| !word.is_empty() && (is_digits(word) || !is_among(word, FILLERS)));
    let (Some(first), Some(second), Some(third), None) =
        (words.next(), words.next(), words.next(), words.next())
    else {
        return None;
    };
    let is_name = |word: &str| word.starts_with(char::is_alphabetic);
    let readings = if is_name(first) {
        [midnight(third, first, second); 2]
    } else if first.len() == 4 && is_digits(first) {
        [midnight(first, second, third); 2]
    } else if is_name(second) {
        [midnight(third, second, first); 2]
    } else if third.len() == 2 && day.contains('-') {
        return None; // The year may as well be the first.
    } else {
        [midnight(third, second, first), midnight(third, first, second)]
    };
    let readings = readings.map(|midnight| Some(midnight? + secs));
    let date = Date { readings, has_seconds: time.matches(':').count() == 2, has_dots: day.contains('.') };
    (readings != [None; 2]).then_some(date)
}

/// The seconds since 1970 of `20260105`, `20260105080000` or `20260105T080000Z`.
pub fn compact(text: &str) -> Option<f64> {
    let digits = text.strip_prefix("20")?.replace(['T', 'Z', ' '], "");
    if !is_digits(&digits) || ![6, 10, 12].contains(&digits.len()) {
        return None;
    }
    let [year, month, day, hour, minute, second] =
        [0, 2, 4, 6, 8, 10].map(|at| digits.get(at..at + 2).unwrap_or("00"));
    Some(crate::stamp(&format!("20{year}-{month}-{day}T{hour}:{minute}:{second}"))?.as_secs_f64())
}

fn midnight(year: &str, month: &str, day: &str) -> Option<f64> {
    let year = match (year.len(), year.parse::<u32>().ok()?) {
        (2, year @ 70..) => 1900 + year,
        (2, year) => 2000 + year,
        (_, year) => year,
    };
    let month =
        month.parse().ok().or_else(|| Some(MONTHS.iter().position(|names| is_among(month, names))? + 1))?;
    let day = ["st", "nd", "rd", "th"].iter().find_map(|ending| day.strip_suffix(ending)).unwrap_or(day);
    Some(checked_days_to(year.into(), month.try_into().ok()?, day.parse().ok()?)? as f64 * 86_400.0)
}

/// By how many seconds a date's time zone is ahead of UTC, if it names one.
pub fn utc_offset(text: &str) -> Option<i32> {
    let (_, time) = text.split_once(':').filter(|(_, time)| time.contains(['+', '-', 'Z', 'U', 'G']))?;
    Some(without_zone(time)?.1 as i32)
}

/// The time, and by how many seconds its zone is ahead.
fn without_zone(text: &str) -> Option<(&str, f64)> {
    let (time, offset) = text.split_at(text.find(['+', '-']).unwrap_or(text.len()));
    let time = time.trim_end();
    let time = ["Z", "UTC", "GMT"].iter().find_map(|zone| time.strip_suffix(zone)).unwrap_or(time);
    let digits = offset.get(1..).unwrap_or("0").trim_end_matches(" UTC").replace(':', "");
    let number = digits.parse::<u16>().ok().filter(|number| *number <= 1400)?;
    let minutes = f64::from(if digits.len() <= 2 { number * 60 } else { number / 100 * 60 + number % 100 });
    Some((time.trim_end(), if offset.starts_with('-') { -60.0 } else { 60.0 } * minutes))
}

/// The seconds since midnight of `8:00`, `20:00:05,5` or `8:00:05 p.m.`.
pub fn time_of_day(text: &str) -> Option<f64> {
    let (clock, half) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let mut parts = clock.trim_end().splitn(3, ':');
    let (hour, minute) = (parts.next()?.parse::<u32>().ok()?, parts.next()?.parse::<u32>().ok()?);
    let second: f64 = parts.next().map_or(Some(0.0), |second| second.replace(',', ".").parse().ok())?;
    let hour = match hour {
        0..24 if half.is_empty() => hour,
        0..=12 if is_among(half, "am a.m.") => hour % 12,
        1..=12 if is_among(half, "pm p.m.") => hour % 12 + 12,
        _ => return None,
    };
    (minute < 60 && (0.0..61.0).contains(&second)).then(|| f64::from(hour * 3600 + minute * 60) + second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_moment_is_written_in_many_ways() {
        let (readings, at) = (|text| parse(text).map(|date| date.readings), Some(1_767_643_200.0));
        let texts = "2026/01/05 20:00|5 Jan 2026 20:00:00|05-JAN-26 8:00 pm|Monday, January 5th, 2026 at 8:00\u{202f}PM|\
                     Mon Jan  5 20:00:00 UTC 2026|2026-01-05 22:00:00+02|2026-01-05T14:30-05:30|2026年1月5日 20:00";
        for text in texts.split('|') {
            assert_eq!(readings(text), Some([at; 2]), "{text}");
        }
        assert_eq!(readings("05.01.2026 20:00"), Some([at, Some(1_777_665_600.0)]));
        assert_eq!(readings("1/13/70 12:00 AM"), Some([None, Some(12.0 * 86_400.0)]));
        for bad in
            ["5 Jan 20:00", "26-01-05", "30.02.2026", "2026-01-05 13:00 PM", "2026-01-05 8:00 CST", "8:00"]
        {
            assert_eq!(readings(bad), None, "{bad}");
        }
    }
}
