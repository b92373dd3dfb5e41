//! Parses and prints the durations that users type.
//!
//! `90s`, `1h`, `1 h 30 min`, `1:00:00` and `1-12:00:00` mean the same everywhere. Only the unit of a bare number varies: it is
//! seconds, except where Slurm's own commands take minutes, or where an option's name says days.

use crate::{SimDuration, slurm_time};

const EXPECTED: &str = "expected a duration such as 90s, 15min, 1.5h, 2d or 1:30:00";

/// The names of each unit, starting with the preferred one, and its length in seconds.
const UNITS: [(&[&str], u64); 4] = [
    (&["d", "day", "days"], 86_400),
    (&["h", "hr", "hrs", "hour", "hours"], 3_600),
    (&["min", "m", "mins", "minute", "minutes"], 60),
    (&["s", "sec", "secs", "second", "seconds"], 1),
];

/// Parses a duration in which a bare number means seconds.
///
/// # Errors
/// Says what was expected.
pub fn parse(text: &str) -> Result<SimDuration, String> {
    let text = text.trim();
    // Slurm reads `10:00` as ten minutes, but many people mean ten hours, so that form is rejected.
    let clock = || slurm_time(text).filter(|_| text.matches(':').count() == 2);
    let seconds = text.parse().ok().or_else(|| seconds_with_units(text));
    seconds.and_then(SimDuration::from_secs_f64).or_else(clock).ok_or_else(|| EXPECTED.to_owned())
}

/// Parses a time limit. It also accepts all of Slurm's formats, in which a bare number means minutes.
///
/// # Errors
/// Says what was expected.
pub fn parse_time_limit(text: &str) -> Result<SimDuration, String> {
    let with_units = || seconds_with_units(text).and_then(SimDuration::from_secs_f64).map(whole_seconds);
    slurm_time(text).or_else(with_units).ok_or_else(|| EXPECTED.to_owned())
}

/// Prints a duration exactly and without spaces, as in `90min`, so that it is safe in a link or a shell.
pub fn print(duration: SimDuration) -> String {
    let micros = duration.as_micros();
    match UNITS.iter().find(|(_, secs)| micros > 0 && micros.is_multiple_of(secs * 1_000_000)) {
        Some((names, secs)) => format!("{}{}", micros / (secs * 1_000_000), names[0]),
        None => format!("{}s", duration.as_secs_f64()),
    }
}

/// Rounds to the nearest second.
pub const fn whole_seconds(duration: SimDuration) -> SimDuration {
    SimDuration::from_secs(duration.as_micros().saturating_add(500_000) / 1_000_000)
}

/// The seconds in `90s`, `15 min`, `1.5H` or `1 h 30 min`. Every number needs a unit.
fn seconds_with_units(text: &str) -> Option<f64> {
    let text = text.replace(char::is_whitespace, "").to_ascii_lowercase();
    let mut rest = text.as_str();
    let mut total = None;
    while !rest.is_empty() {
        let (number, after) = rest.split_at(rest.find(char::is_alphabetic)?);
        let (unit, after) = after.split_at(after.find(|c: char| !c.is_alphabetic()).unwrap_or(after.len()));
        let number = number.parse().ok().filter(|number: &f64| *number >= 0.0)?;
        let unit_secs = match unit {
            "ms" => 0.001,
            _ => UNITS.iter().find(|(names, _)| names.contains(&unit))?.1 as f64,
        };
        total = Some(total.unwrap_or(0.0) + number * unit_secs);
        rest = after;
    }
    total
}
