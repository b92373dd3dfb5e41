//! Parses timestamps as sacct prints them, or as other programs rewrite them.

use jiff::civil::{DateTime, date};
use jiff::fmt::temporal::Pieces;
use switchyard_model::SimTime;

const EPOCH: DateTime = date(1970, 1, 1).at(0, 0, 0, 0);

/// The time since 1970-01-01T00:00:00. Stamps are `YYYY-MM-DDTHH:MM:SS`; with `SLURM_TIME_FORMAT`, or after another program, there
/// may be a blank in place of the `T`, a fraction, a zone, or the seconds themselves (`%s`).
pub fn stamp(text: &str) -> Option<SimTime> {
    if (9..=11).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_digit()) {
        return text.parse().ok().map(SimTime::from_secs);
    }
    if text.len() < "YYYY-MM-DDTHH:MM:SS".len() {
        return without_padding(text);
    }
    // The table reader handles a time without seconds, because that needs a note.
    text.as_bytes().get(16).filter(|byte| **byte == b':')?;
    // A zone's name, as in `[Europe/Paris]`, would need a database of zones.
    let pieces = Pieces::parse(text).ok().filter(|pieces| pieces.time_zone_annotation().is_none())?;
    let ahead = pieces.to_numeric_offset().map(|offset| offset.duration_since(jiff::tz::Offset::UTC));
    let since = pieces.date().to_datetime(pieces.time()?).duration_since(EPOCH) - ahead.unwrap_or_default();
    let micros = since.as_secs() * 1_000_000 + i64::from((since.subsec_nanos() + 500) / 1000);
    u64::try_from(micros).ok().map(SimTime::from_micros)
}

/// A stamp such as `2026-1-5T9:03:00`.
fn without_padding(text: &str) -> Option<SimTime> {
    text.as_bytes().get(4).filter(|byte| **byte == b'-')?;
    let date = crate::sheet::date::parse(text).filter(|date| date.has_seconds)?;
    SimTime::from_secs_f64(date.readings[0]?)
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
            "2015-6-26T12:00:00",
        ] {
            assert_eq!(micros(text), noon, "{text}");
        }
        assert_eq!(micros("1970-01-01 00:00:00.25"), Some(250_000));
        for bad in [
            "1970-01-01T00:00:00+01:00",
            "2015-06-26T12:00:00+1",
            "2015-06-26T12:00:00.x",
            "2015-06-26T12:00:00[Europe/Paris]",
            "2015-06-26T12:00:00+-100",
        ] {
            assert_eq!(micros(bad), None, "{bad}");
        }
    }
}
