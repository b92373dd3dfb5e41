//! Parses timestamps as sacct prints them, or as other programs rewrite them.

use switchyard_model::{SimDuration, SimTime, calendar};

/// The time since 1970-01-01T00:00:00. Stamps are `YYYY-MM-DDTHH:MM:SS`; with `SLURM_TIME_FORMAT`, or after another program, there
/// may be a blank in place of the `T`, a fraction, a zone, or the seconds themselves (`%s`).
pub fn stamp(text: &str) -> Option<SimTime> {
    plain(text).or_else(|| written_otherwise(text))
}

fn written_otherwise(text: &str) -> Option<SimTime> {
    if (9..=11).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit()) {
        return text.parse().ok().map(SimTime::from_secs);
    }
    let (day, time) = text.split_once([' ', 'T'])?;
    let (time, ahead) = without_zone(time)?;
    let (whole, fraction) = time.split_once('.').unwrap_or((time, "0"));
    if fraction.is_empty() || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let part = SimDuration::from_secs_f64(format!("0.{fraction}").parse().ok()?)?;
    let at = (plain(&format!("{day}T{whole}"))? + part).as_micros();
    Some(SimTime::from_micros(u64::try_from(i64::try_from(at).ok()?.checked_sub(ahead)?).ok()?))
}

/// A time of day without its zone (`Z`, `+01:00`, `-0500`), and how far that is ahead, in microseconds.
fn without_zone(time: &str) -> Option<(&str, i64)> {
    if let Some(time) = time.strip_suffix('Z') {
        return Some((time, 0));
    }
    let Some(at) = time.find(['+', '-']) else { return Some((time, 0)) };
    let (time, zone) = time.split_at(at);
    let (sign, digits) = (if zone.starts_with('-') { -1 } else { 1 }, zone.get(1..)?.replace(':', ""));
    let number: i64 = digits.parse().ok().filter(|_| digits.len() == 4 && !digits.starts_with(['+', '-']))?;
    Some((time, sign * (number / 100 * 3600 + number % 100 * 60) * 1_000_000))
}

fn plain(text: &str) -> Option<SimTime> {
    let [year, month, day, hour, minute, second] = six_numbers(text)?;
    let days = calendar::checked_days_to(year as i64, month as i64, day as i64)? as u64;
    (hour < 24 && minute < 60 && second <= 60)
        .then(|| SimTime::from_secs(days * 86_400 + hour * 3_600 + minute * 60 + second))
}

/// The six numbers of a timestamp. This is a plain loop for speed, since each row has several.
fn six_numbers(text: &str) -> Option<[u64; 6]> {
    const BEHIND: [u8; 5] = [b'-', b'-', b'T', b':', b':'];
    let mut numbers = [0u64; 6];
    let (mut place, mut digits) = (0, 0);
    for byte in text.bytes() {
        if byte.is_ascii_digit() {
            let number = numbers.get_mut(place)?;
            *number = *number * 10 + u64::from(byte - b'0');
            digits += 1;
            if digits > 9 {
                return None;
            }
        } else if digits > 0 && (BEHIND.get(place) == Some(&byte) || place == 2 && byte == b' ') {
            place += 1;
            digits = 0;
        } else {
            return None;
        }
    }
    (place == BEHIND.len() && digits > 0).then_some(numbers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_count_from_1970() {
        let secs = |text| stamp(text).map(|at| at.as_micros() / 1_000_000);
        assert_eq!(secs("1970-01-01T00:00:00"), Some(0));
        assert_eq!(secs("2015-06-26T13:57:00"), Some(1_435_327_020)); // XDMoD's expected value
        assert_eq!(secs("2016-08-01T06:01:08"), Some(1_470_031_268)); // the same
        assert_eq!(secs("2000-02-29T23:59:59"), Some(951_868_799));
        for bad in [
            "Unknown",
            "2015-06-26 13:57",
            "2015-13-26T13:57:00",
            "Ystday",
            "2026-02-30T00:00:00",
            "2100-02-29T00:00:00",
            "2026-04-31T00:00:00",
            "2026-01-00T00:00:00",
            "1969-12-31T23:59:59",
            "",
            "12345",
            "26 Jun 13:57",
        ] {
            assert_eq!(secs(bad), None, "{bad}");
        }
    }

    #[test]
    fn other_timestamp_formats_are_accepted() {
        let micros = |text| stamp(text).map(SimTime::as_micros);
        let noon = Some(1_435_320_000_000_000);
        for text in [
            "2015-06-26T12:00:00",
            "2015-06-26 12:00:00",
            "2015-06-26T12:00:00Z",
            "2015-06-26T14:00:00+0200",
            "2015-06-26 06:30:00.000-05:30",
            "1435320000",
        ] {
            assert_eq!(micros(text), noon, "{text}");
        }
        assert_eq!(micros("1970-01-01 00:00:00.25"), Some(250_000));
        for bad in [
            "1970-01-01T00:00:00+01:00",
            "2015-06-26T12:00:00+1",
            "2015-06-26T12:00:00.x",
            "2015-06-26T12:00:00+-100",
        ] {
            assert_eq!(micros(bad), None, "{bad}");
        }
    }
}
