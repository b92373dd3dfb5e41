//! Durations. Each precision appears in a released table, or in text that articles quote, so none can replace another.
//!
//! | function | 5,000 seconds | use it for |
//! |---|---|---|
//! | [`seconds`] | `5000` | files and flags |
//! | [`span`] | `1 h 23 min` | one exact length, such as a time limit |
//! | [`rounded`] | `1.4 h` | means and estimates |
//! | [`measured`] | `83 min` | readings that are compared with each other, as in labs |
//! | [`long_span`], [`short_span`] | `83 minutes`, `83 min` | the sentences and labels of an article |

use switchyard_model::{SimDuration, SimTime};

use crate::number::{counted, tenths};

/// The exact number of seconds, without trailing zeros.
pub fn seconds(at: SimTime) -> String {
    let (whole, rest) = (at.as_micros() / 1_000_000, at.as_micros() % 1_000_000);
    if rest == 0 {
        return whole.to_string();
    }
    format!("{whole}.{rest:06}").trim_end_matches('0').to_owned()
}

/// `12 ms`, `58 s` or `1 h 23 min`: at most two units, rounded down.
pub fn span(duration: SimDuration) -> String {
    let micros = duration.as_micros();
    if micros == 0 {
        return "0 s".to_owned();
    }
    let whole = if micros >= 1_000_000 { micros - micros % 1_000_000 } else { micros };
    SimDuration::from_micros(whole).to_string()
}

/// `20 min`, `3.5 h` or `31.2 days`: as precise as a mean over a few runs is.
pub fn rounded(secs: f64) -> String {
    let (number, _, symbol) = rounded_parts(secs);
    format!("{number} {symbol}")
}

/// [`rounded`] for a sentence: `4.7 hours`.
pub fn spelled(secs: f64) -> String {
    let (number, unit, _) = rounded_parts(secs);
    counted(number, unit)
}

fn rounded_parts(secs: f64) -> (String, &'static str, &'static str) {
    match secs {
        ..59.5 => (format!("{secs:.0}"), "second", "s"),
        ..570.0 => (tenths(secs / 60.0), "minute", "min"),
        ..3_570.0 => (format!("{:.0}", secs / 60.0), "minute", "min"),
        ..172_800.0 => (tenths(secs / 3_600.0), "hour", "h"),
        _ => (tenths(secs / 86_400.0), "day", "days"),
    }
}

/// `12 ms`, `4.0 s`, `95 s`, `120 min` or `3.0 h`. It changes units late, so nearby values usually share one.
pub fn measured(duration: SimDuration) -> String {
    let in_units = |micros| rounded_count(duration, micros);
    let with_decimal = |tenths: u64, unit| format!("{}.{} {unit}", tenths / 10, tenths % 10);
    match (duration.as_micros(), in_units(60_000_000)) {
        (0, _) => "0 s".to_owned(),
        (1..100_000, _) => format!("{} ms", in_units(1_000)),
        (100_000..10_000_000, _) => with_decimal(in_units(100_000), "s"),
        (10_000_000..100_000_000, _) => format!("{} s", in_units(1_000_000)),
        (_, minutes @ ..180) => format!("{minutes} min"),
        _ => with_decimal(in_units(360_000_000), "h"),
    }
}

/// `1.250 s`.
pub fn to_the_millisecond(duration: SimDuration) -> String {
    let millis = rounded_count(duration, 1_000);
    format!("{}.{:03} s", millis / 1_000, millis % 1_000)
}

/// `45 seconds`, `82 minutes`, `2 hours` or `6.4 hours`.
pub fn long_span(duration: SimDuration) -> String {
    let (number, unit, _) = in_one_unit(duration);
    counted(number, unit)
}

/// [`long_span`] with the unit's symbol: `45 s`, `82 min` or `6.4 h`.
pub fn short_span(duration: SimDuration) -> String {
    let (number, _, symbol) = in_one_unit(duration);
    format!("{number} {symbol}")
}

/// The number, and the name and symbol of its unit.
fn in_one_unit(duration: SimDuration) -> (String, &'static str, &'static str) {
    let secs = rounded_count(duration, 1_000_000);
    match (secs + 30) / 60 {
        _ if secs < 60 => (secs.to_string(), "second", "s"),
        minutes @ (120 | 180..) => (tenths(minutes as f64 / 60.0), "hour", "h"),
        minutes => (minutes.to_string(), "minute", "min"),
    }
}

const fn rounded_count(duration: SimDuration, unit_micros: u64) -> u64 {
    duration.as_micros().saturating_add(unit_micros / 2) / unit_micros
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_seconds_have_no_decimals() {
        let said = |micros| seconds(SimTime::from_micros(micros));
        assert_eq!(said(599_850_000_000), "599850");
        assert_eq!(said(2_500_000), "2.5");
        assert_eq!(said(87_772_443), "87.772443");
        assert_eq!(said(10_000_000), "10");
    }

    #[test]
    fn each_precision_changes_units_at_its_own_thresholds() {
        let all = |secs| {
            let time = SimDuration::from_secs(secs);
            [span(time), rounded(secs as f64), measured(time), long_span(time), short_span(time)]
        };
        assert_eq!(all(1), ["1 s", "1 s", "1.0 s", "1 second", "1 s"]);
        assert_eq!(all(90), ["1 min 30 s", "1.5 min", "90 s", "2 minutes", "2 min"]);
        assert_eq!(all(5_000), ["1 h 23 min", "1.4 h", "83 min", "83 minutes", "83 min"]);
        assert_eq!(all(7_200), ["2 h", "2 h", "120 min", "2 hours", "2 h"]);
        assert_eq!(all(216_000), ["2 d 12 h", "2.5 days", "60.0 h", "60 hours", "60 h"]);
    }
}
