//! Formats the durations and numbers in answers.

use crate::text::{counted, grouped};

/// `20 min`, `3.5 h` or `31.2 days`: as precise as a mean over a few runs is.
pub fn rounded(secs: f64) -> String {
    let tenths = |value: f64| format!("{value:.1}").trim_end_matches(".0").to_owned();
    match secs {
        ..59.5 => format!("{secs:.0} s"),
        ..570.0 => format!("{} min", tenths(secs / 60.0)),
        ..3_570.0 => format!("{:.0} min", secs / 60.0),
        ..172_800.0 => format!("{} h", tenths(secs / 3_600.0)),
        _ => format!("{} days", tenths(secs / 86_400.0)),
    }
}

/// `0.4`, `12` or `3,100`.
pub fn amount(value: f64) -> String {
    if value < 9.95 {
        format!("{value:.1}").trim_end_matches(".0").to_owned()
    } else {
        grouped(value.round() as u64)
    }
}

/// `1,024 nodes`.
pub fn count(number: u32, noun: &str) -> String {
    counted(grouped(number.into()), noun)
}
