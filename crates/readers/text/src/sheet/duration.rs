//! Lengths of time as people type them, and as a spreadsheet shows what it took for a time of day.

use super::heading::is_among;
use super::{date, number};

/// The seconds in a day.
pub const DAY: f64 = 86_400.0;

/// Each unit's seconds and names; notes use the first name.
pub const UNITS: [(f64, &str); 7] = [
    (1.0, "seconds s sec secs second"),
    (60.0, "minutes m min mins minute"),
    (3600.0, "hours h hr hrs hour"),
    (DAY, "days d day"),
    (1e-3, "milliseconds ms msec millis"),
    (1e-6, "microseconds us µs usec micros"),
    (1e-9, "nanoseconds ns"),
];

/// The seconds in the unit with this name.
pub fn seconds_in(unit: &str) -> Option<f64> {
    UNITS.iter().find(|(_, names)| is_among(unit, names)).map(|(secs, _)| *secs)
}

/// Whether it is like `1:30`, which may be hours or minutes.
pub fn has_two_parts(text: &str) -> bool {
    text.split_once([':'])
        .is_some_and(|(first, second)| number::is_digits(first) && number::is_digits(second))
}

/// Parses a duration into seconds, in any form other than a bare number.
pub fn parse(text: &str) -> Option<f64> {
    with_colons(text)
        .or_else(|| with_plus(text))
        .or_else(|| date::time_of_day(text))
        .or_else(|| with_first_day(text))
        .or_else(|| with_units(text))
}

/// Like [`parse`], but not `1:30`, which may be hours or minutes.
pub fn unambiguous(text: &str) -> Option<f64> {
    parse(text).filter(|_| !has_two_parts(text))
}

fn with_colons(text: &str) -> Option<f64> {
    let (whole, fraction) = text
        .rsplit_once(['.', ','])
        .filter(|(whole, part)| whole.contains(':') && number::is_digits(part))
        .unwrap_or((text, ""));
    let fraction = if fraction.is_empty() { 0.0 } else { format!("0.{fraction}").parse().ok()? };
    Some(crate::duration(whole, false)?.as_secs_f64() + fraction)
}

/// HTCondor's `1+02:03:04`.
fn with_plus(text: &str) -> Option<f64> {
    let (days, time) = text.split_once('+')?;
    with_colons(&format!("{days}-{time}"))
}

/// Parses a duration that a spreadsheet shows as a time on its epoch date.
fn with_first_day(text: &str) -> Option<f64> {
    let (day, time) = text.split_once([' ', 'T'])?;
    let first =
        "1899-12-30 1899-12-31 1900-01-00 1/0/1900 00/01/1900 00.01.1900 12/30/1899 30/12/1899 30.12.1899";
    date::time_of_day(time).filter(|_| is_among(day, first))
}

/// Parses a duration such as `90 min`, `1h 30m`, `1,5 h`, `PT1H30M`, `3600 second(s)`.
fn with_units(text: &str) -> Option<f64> {
    let is_iso = text.starts_with('P');
    let text = text.trim_start_matches("PT").replace("DT", "D").replace("(s)", "");
    let mut rest = text.strip_prefix('P').filter(|days| days.contains('D')).unwrap_or(&text);
    let mut secs = None;
    while !rest.is_empty() {
        let (amount, behind) = rest.split_at(rest.find(char::is_alphabetic)?);
        let (unit, behind) =
            behind.split_at(behind.find(|c: char| !c.is_alphabetic()).unwrap_or(behind.len()));
        let amount = match number::readings(amount.trim()) {
            [Some(_), Some(_)] if amount.contains([',', '.']) && !is_iso => return None,
            [point, comma] => point.or(comma).filter(|amount| *amount >= 0.0)?,
        };
        *secs.get_or_insert(0.0) += amount * seconds_in(unit)?;
        rest = behind.trim_start_matches([',', ' ']);
    }
    secs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn half_an_hour_is_written_in_many_ways() {
        let texts = "0:30:00|30:00|30:00,0|12:30:00 AM|1899-12-30 00:30:00|30 min|0,5 h|29m 60s|PT30M|P0DT0H30M0S|0 days 00:30:00.000";
        for text in texts.split('|') {
            assert_eq!(parse(text), Some(1800.0), "{text}");
        }
        for bad in ["", "30", "1h30", "1,800 s", "P1M", "about 5 s", "2026-01-05 00:30:00"] {
            assert_eq!(parse(bad), None, "{bad}");
        }
    }
}
