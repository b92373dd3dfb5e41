//! The durations and times of settings. [`switchyard_model::duration`] has the syntax.

pub use switchyard_model::duration::{parse, parse_time_limit, print, whole_seconds};
use switchyard_model::{SimDuration, SimTime};

use super::values::whole;

/// Parses a whole number of days from 1 to `max`, written as a bare number or as a duration.
pub fn parse_days(text: &str, max: u32) -> Result<u32, String> {
    const DAY_MICROS: u64 = 86_400_000_000;
    let micros = parse(text).ok().filter(|_| text.trim().parse::<f64>().is_err()).map(SimDuration::as_micros);
    match micros.filter(|micros| micros.is_multiple_of(DAY_MICROS)) {
        Some(micros) => whole(&(micros / DAY_MICROS).to_string(), 1, max),
        None => whole(text, 1, max),
    }
}

/// Parses a simulated time as the duration since time zero.
pub fn parse_time(text: &str) -> Result<SimTime, String> {
    parse(text).map(|duration| SimTime::ZERO + duration)
}
