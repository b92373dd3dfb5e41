//! Reads and writes the durations and numbers of questions and answers.

use switchyard_model::SimDuration;

use crate::text::{TIME_UNITS, counted, grouped, seconds_with_units};

const LONGEST_SECS: f64 = 365.0 * 86_400.0;

/// Reads `90s`, `15 min`, `1.5h` or `1 h 30 min`, to the nearest second. Only zero needs no unit.
pub fn duration(text: &str) -> Result<SimDuration, String> {
    match seconds_with_units(text).or((text.trim() == "0").then_some(0.0)) {
        Some(secs) if secs > LONGEST_SECS => Err("the maximum duration is 365 days".to_owned()),
        Some(secs) => Ok(SimDuration::from_secs(secs.round() as u64)),
        None => Err("enter a time with its unit, such as 30 s, 15 min or 2 h".to_owned()),
    }
}

/// `90min`: exact to the second, and safe in a link or a shell.
pub fn compact(time: SimDuration) -> String {
    let secs = time.as_micros() / 1_000_000;
    let unit = TIME_UNITS.iter().find(|(_, length)| secs > 0 && secs.is_multiple_of(*length));
    unit.map_or_else(|| "0s".to_owned(), |(names, length)| format!("{}{}", secs / length, names[0]))
}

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

/// Reads a whole number in a range. It may have commas between its thousands.
pub fn whole(text: &str, least: u32, most: u32) -> Result<u32, String> {
    let text = text.trim();
    let number = text.replace(',', "").parse::<u32>().ok();
    let number = number.filter(|number| !text.contains(',') || grouped((*number).into()) == text);
    number.filter(|number| (least..=most).contains(number)).ok_or_else(|| {
        format!("enter a whole number from {} to {}", grouped(least.into()), grouped(most.into()))
    })
}

/// Reads `on` or `off`.
pub fn switch(text: &str) -> Result<bool, String> {
    match text.trim().to_ascii_lowercase().as_str() {
        "on" => Ok(true),
        "off" => Ok(false),
        _ => Err("choose on or off".to_owned()),
    }
}

/// Reads a checkpoint interval, or `off`.
pub fn interval(text: &str) -> Result<Option<SimDuration>, String> {
    if ["off", "none"].iter().any(|word| text.trim().eq_ignore_ascii_case(word)) {
        return Ok(None);
    }
    let interval = duration(text)?;
    if interval < SimDuration::from_secs(60) {
        return Err("the shortest interval is 1 min; enter off for no checkpoints".to_owned());
    }
    Ok(Some(interval))
}

/// Reads failures per 1,000 node-days.
pub fn failure_rate(text: &str) -> Result<f64, String> {
    let rate = text.trim().parse().ok().filter(|rate: &f64| (0.0..=1_000.0).contains(rate));
    rate.map(f64::abs).ok_or_else(|| "enter 0 to 1,000 failures per 1,000 node-days, such as 6.5".to_owned())
}
