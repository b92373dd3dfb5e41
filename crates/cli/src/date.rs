//! Calendar dates for traces that have them. All dates, including sacct timestamps, are treated as UTC.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;

/// Parses a date such as `2026-03-01T14:30` or `2026-03-01` into a Unix timestamp.
pub(crate) fn seconds_of(text: &str) -> Option<i64> {
    let date: DateTime = text.parse().ok()?;
    Some(Offset::UTC.to_timestamp(date).ok()?.as_second())
}

/// Formats a Unix timestamp as `2026-03-01 14:30:00`, or returns `None` if it is out of range.
pub(crate) fn shown(unix_secs: u64) -> Option<String> {
    let stamp = Timestamp::from_second(i64::try_from(unix_secs).ok()?).ok()?;
    Some(stamp.strftime("%Y-%m-%d %H:%M:%S").to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected date comes from `date -u -d @1482390912`.
    #[test]
    fn dates_are_read_and_written_in_utc() {
        assert_eq!(shown(1_482_390_912).as_deref(), Some("2016-12-22 07:15:12"));
        assert_eq!(seconds_of("2016-12-22T07:15:12"), Some(1_482_390_912));
        assert_eq!(seconds_of("2016-12-22 07:15"), Some(1_482_390_900));
        assert_eq!(seconds_of("2016-12-22"), Some(1_482_364_800));
        assert_eq!((seconds_of("3600"), seconds_of("yesterday"), shown(u64::MAX)), (None, None, None));
    }
}
