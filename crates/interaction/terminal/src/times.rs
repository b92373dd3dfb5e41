//! Times as Slurm writes and reads them (`src/common/parse_time.c`), in whole seconds since the run began.

use switchyard_model::calendar::{checked_days_to, date_of, month_name_of, weekday_of};
use switchyard_model::{SimDuration, SimTime};

const DAY: i64 = 86_400;

pub(super) const fn second(at: SimTime) -> i64 {
    (at.as_micros() / 1_000_000) as i64
}

pub(super) const fn seconds(duration: SimDuration) -> i64 {
    (duration.as_micros() / 1_000_000) as i64
}

/// Formats a duration as `[[days-]hours:]minutes:seconds`.
pub(super) fn elapsed(secs: i64) -> String {
    match secs {
        ..3_600 => format!("{}:{:02}", secs / 60, secs % 60),
        3_600..DAY => format!("{}:{:02}:{:02}", secs / 3_600, secs / 60 % 60, secs % 60),
        _ => elapsed_in_full(secs),
    }
}

/// Formats a duration as `[days-]HH:MM:SS`.
pub(super) fn elapsed_in_full(secs: i64) -> String {
    let time = format!("{:02}:{:02}:{:02}", secs / 3_600 % 24, secs / 60 % 60, secs % 60);
    match secs / DAY {
        0 => time,
        _ if secs == seconds(SimDuration::MAX) => "UNLIMITED".to_owned(),
        days => format!("{days}-{time}"),
    }
}

fn numbers(text: &str, separator: char) -> Option<Vec<i64>> {
    text.split(separator).map(|part| part.parse::<u16>().ok().map(i64::from)).collect()
}

/// The local time at which the run began, in seconds since 1970. A run without one counts days: `day2T01:30:00`.
#[derive(Clone, Copy)]
pub(super) struct Calendar(pub(super) Option<i64>);

impl Calendar {
    fn day_and_time(self, at: i64) -> (i64, i64) {
        let local = self.0.unwrap_or(0) + at;
        (local.div_euclid(DAY), local.rem_euclid(DAY))
    }

    pub(super) fn midnight(self, at: i64) -> i64 {
        at - self.day_and_time(at).1
    }

    pub(super) fn moment(self, at: i64) -> String {
        let (days, time) = self.day_and_time(at);
        let time = elapsed_in_full(time);
        match (self.0.map(|_| date_of(days)), days) {
            (Some((year, month, day)), _) => format!("{year}-{month:02}-{day:02}T{time}"),
            (None, 0) => time,
            (None, _) => format!("day{}T{time}", days + 1),
        }
    }

    /// Formats a time like `Mon Jan 05 14:35:00 2026`.
    pub(super) fn in_words(self, at: i64) -> String {
        if self.0.is_none() {
            return self.moment(at);
        }
        let (days, time) = self.day_and_time(at);
        let (year, _, day) = date_of(days);
        let (weekday, month) = (weekday_of(days), month_name_of(days));
        format!("{weekday} {month} {day:02} {} {year}", elapsed_in_full(time))
    }

    /// Parses the formats that `sacct -S` accepts, and anything that [`Calendar::moment`] writes.
    pub(super) fn parse(self, text: &str, now: i64) -> Option<i64> {
        let text = text.to_ascii_lowercase();
        if let Some(offset) = text.strip_prefix("now") {
            let (count, unit) = offset.split_at(offset.find(char::is_alphabetic).unwrap_or(offset.len()));
            let units =
                [("seconds", 1), ("minutes", 60), ("hours", 3_600), ("days", DAY), ("weeks", 7 * DAY)];
            let count: i32 = if offset.is_empty() { 0 } else { count.parse().ok()? };
            return Some(now + i64::from(count) * units.iter().find(|(name, _)| name.starts_with(unit))?.1);
        }
        let (date, time) = match text.contains(':') {
            true => text.rsplit_once(['t', '-', ' ']).unwrap_or(("today", &text)),
            false => (&*text, "0:0"),
        };
        let time = match *numbers(time, ':')? {
            [hour @ ..24, minute @ ..60] => hour * 3_600 + minute * 60,
            [hour @ ..24, minute @ ..60, second @ ..60] => hour * 3_600 + minute * 60 + second,
            _ => return None,
        };
        Some(self.parse_date(date, self.midnight(now))? + time)
    }

    fn parse_date(self, text: &str, today: i64) -> Option<i64> {
        let words =
            [("today", 0), ("midnight", 0), ("noon", DAY / 2), ("yesterday", -DAY), ("tomorrow", DAY)];
        if let Some((_, offset)) = words.iter().find(|(word, _)| *word == text) {
            return Some(today + offset);
        }
        if let Some(day) = text.strip_prefix("day") {
            return Some(self.midnight(0) + (i64::from(day.parse::<u16>().ok()?) - 1) * DAY);
        }
        let separator = text.chars().find(|letter| matches!(letter, '-' | '/' | '.'));
        let parts = match separator {
            Some(separator) => numbers(text, separator)?,
            None => numbers(
                format!("{}/{}/{}", text.get(..2)?, text.get(2..4)?, text.get(4..)?).trim_end_matches('/'),
                '/',
            )?,
        };
        let date = match (separator == Some('-'), &*parts) {
            (true, &[year, month, day]) => (year, month, day),
            (false, &[month, day]) => (date_of(self.day_and_time(today).0).0, month, day),
            (false, &[month, day, year @ ..100]) => (2000 + year, month, day),
            _ => return None,
        };
        Some(checked_days_to(date.0, date.1, date.2)? * DAY - self.0?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_formatted_and_parsed_as_in_slurm() {
        assert_eq!([7, 62, 3_723, 90_061].map(elapsed), ["0:07", "1:02", "1:02:03", "1-01:01:01"]);
        assert_eq!(Calendar(None).moment(90_061), "day2T01:01:01");
        assert_eq!(Calendar(None).parse("day2T01:01:01", 0), Some(90_061));
        assert_eq!(Calendar(None).parse("2024-02-29", 0), None);
        let calendar = Calendar(Some(1_709_161_200));
        assert_eq!(calendar.moment(0), "2024-02-28T23:00:00");
        assert_eq!(calendar.in_words(3_600), "Thu Feb 29 00:00:00 2024");
        for text in [
            "2024-02-29",
            "2024-02-29T00:00",
            "02/29",
            "0229",
            "022924",
            "02.29.24-00:00",
            "today",
            "00:00",
            "now-1hour",
        ] {
            assert_eq!(calendar.parse(text, 7_200), Some(3_600), "{text}");
        }
        for text in ["2023-02-29", "25:00", "now-1year", "13/01", "é", ""] {
            assert_eq!(calendar.parse(text, 0), None, "{text}");
        }
        assert!((0..1_500).all(|day| calendar.parse(&calendar.moment(day * DAY), 0) == Some(day * DAY)));
    }
}
