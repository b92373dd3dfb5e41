//! Writes typed values as text that has only one reading.

use jiff::Timestamp;
use jiff::tz::Offset;

/// Stands for a list, which no field of a job can be.
pub(super) const LIST: &str = "[list]";
/// Stands for a date that the calendar doesn't have. It is an error if its column is used.
const OUT_OF_RANGE: &str = "[date out of range]";
pub(super) const NANOS_PER_SECOND: i128 = 1_000_000_000;
pub(super) const NANOS_PER_DAY: i128 = 86_400 * NANOS_PER_SECOND;

/// Nanoseconds since 1970, with a `Z` if they are known to be UTC.
pub(super) fn moment(nanos: i128, is_utc: bool) -> String {
    let is_valid = (Timestamp::MIN.as_nanosecond()..=Timestamp::MAX.as_nanosecond()).contains(&nanos);
    match is_valid.then(|| Timestamp::from_nanosecond(nanos)) {
        Some(Ok(at)) if is_utc => at.to_string(),
        Some(Ok(at)) => Offset::UTC.to_datetime(at).to_string(),
        _ => OUT_OF_RANGE.to_owned(),
    }
}

/// Formats nanoseconds since 1970 as a date.
pub(super) fn date(nanos: i128) -> String {
    let mut text = moment(nanos, false);
    text.truncate(text.find('T').unwrap_or(text.len()));
    text
}

/// `26:00:00`. A negative duration is written as seconds, which the readers report.
pub(super) fn duration(nanos: i128) -> String {
    if nanos < 0 {
        return (nanos as f64 / 1e9).to_string();
    }
    let (secs, micros) = (nanos / NANOS_PER_SECOND, nanos % NANOS_PER_SECOND / 1000);
    let whole = format!("{:02}:{:02}:{:02}", secs / 3600, secs / 60 % 60, secs % 60);
    if micros == 0 { whole } else { format!("{whole}.{micros:06}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_keep_their_fractions() {
        assert_eq!(moment(NANOS_PER_DAY + 250_000_000, true), "1970-01-02T00:00:00.25Z");
        assert_eq!(date(NANOS_PER_DAY), "1970-01-02");
        assert_eq!(moment(i128::MAX, false), OUT_OF_RANGE);
        assert_eq!(duration(93_601_500_000_000), "26:00:01.500000");
        assert_eq!(duration(-NANOS_PER_SECOND), "-1");
    }
}
