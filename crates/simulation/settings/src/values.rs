//! The parsers and printers of values that have no type of their own elsewhere.

use std::fmt;
use std::str::FromStr;

use switchyard_fabric::Hardware;
use switchyard_format::grouped;
use switchyard_model::{Reliability, Repair, SimDuration};
use switchyard_queues::Team;
use switchyard_workload::{Shake, Slice};

use super::duration;

/// The largest quota or borrowing limit, in GPUs.
const MAX_QUOTA: u32 = 10_000_000;

/// Uses a type's own parser.
pub(super) fn from_str<T: FromStr<Err: ToString>>(text: &str) -> Result<T, String> {
    text.parse().map_err(|error: T::Err| error.to_string())
}

/// Parses a whole number in a range. It can have commas between its thousands.
pub fn whole(text: &str, min: u32, max: u32) -> Result<u32, String> {
    let text = text.trim();
    let number = text.replace(',', "").parse::<u32>().ok();
    let number = number.filter(|number| !text.contains(',') || grouped((*number).into()) == text);
    number.filter(|number| (min..=max).contains(number)).ok_or_else(|| match max {
        u32::MAX => format!("enter a whole number of at least {min}"),
        _ => format!("enter a whole number from {} to {}", grouped(min.into()), grouped(max.into())),
    })
}

pub(super) fn count(text: &str) -> Result<u32, String> {
    whole(text, 0, u32::MAX)
}

pub(super) fn positive(text: &str) -> Result<u32, String> {
    whole(text, 1, u32::MAX)
}

pub(super) fn seed(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| "enter a whole number, such as 56".to_owned())
}

pub fn path(text: &str) -> Result<String, String> {
    if text.is_empty() { Err("expected the path of a file".to_owned()) } else { Ok(text.to_owned()) }
}

pub fn switch(text: &str) -> Result<bool, String> {
    match text.trim().to_ascii_lowercase().as_str() {
        "on" => Ok(true),
        "off" => Ok(false),
        _ => Err("choose on or off".to_owned()),
    }
}

pub(super) fn print_switch(on: bool) -> String {
    if on { "on" } else { "off" }.to_owned()
}

pub(super) fn hardware(text: &str) -> Result<Option<Hardware>, String> {
    if text.eq_ignore_ascii_case("none") { Ok(None) } else { from_str(text).map(Some) }
}

/// The name of a preset, or the JSON of a hardware file.
pub fn print_hardware(hardware: Option<&Hardware>) -> String {
    match hardware {
        None => "none".to_owned(),
        Some(preset) if preset.is_preset() => preset.name.to_string(),
        Some(custom) => serde_json::to_string(custom).unwrap_or_default(),
    }
}

pub(super) fn failure_rate(text: &str) -> Result<f64, String> {
    if text.eq_ignore_ascii_case("llama3") {
        return Ok(Reliability::LLAMA3_RATE);
    }
    let rate = text.parse().ok().filter(|rate: &f64| rate.is_finite() && *rate >= 0.0);
    // `abs` turns -0 into 0.
    rate.map(f64::abs)
        .ok_or_else(|| "expected failures per 1,000 node-days, such as 6.5, or llama3".to_owned())
}

pub(super) fn interval(text: &str) -> Result<Option<SimDuration>, String> {
    if ["off", "none", "never"].iter().any(|word| text.eq_ignore_ascii_case(word)) {
        return Ok(None);
    }
    let interval = duration::parse(text).map_err(|expected| format!("{expected}, or off"))?;
    Ok((!interval.is_zero()).then_some(interval))
}

pub fn print_interval(interval: Option<SimDuration>) -> String {
    interval.map_or_else(|| "off".to_owned(), duration::print)
}

pub(super) fn repair(text: &str) -> Result<Repair, String> {
    let text = text.to_ascii_lowercase();
    let repair = match text.strip_prefix("median:") {
        Some(median) => duration::parse(median).map(Repair::Median),
        None if text == "typical" || text == "recorded" => Ok(Repair::Typical),
        None => duration::parse(&text).map(Repair::Fixed),
    };
    repair
        .map_err(|_| "expected typical, a duration such as 0 or 4h, or a median such as median:4h".to_owned())
}

pub fn print_repair(repair: Repair) -> String {
    match repair {
        Repair::Fixed(time) => duration::print(time),
        Repair::Median(time) => format!("median:{}", duration::print(time)),
        _ => "typical".to_owned(),
    }
}

/// Parses `DURATION` or `DURATION:SEED`.
pub fn shake(text: &str) -> Result<Shake, String> {
    let with_seed = || {
        let (by, seed) = text.rsplit_once(':')?;
        Some(Shake { by: duration::parse(by).ok()?, seed: seed.parse().ok()? })
    };
    let without_seed = duration::parse(text).ok().map(|by| Shake { by, seed: 0 });
    without_seed
        .or_else(with_seed)
        .ok_or_else(|| "expected a duration and an optional seed, such as 60s or 5min:1".to_owned())
}

/// Parses `FROM..TO`, where bare numbers are positions of jobs and anything else is a duration.
pub fn slice(text: &str) -> Result<Slice, String> {
    let in_seconds = |end: &str| match duration::parse(end) {
        Ok(time) if end.trim().parse::<f64>().is_err() => format!("{}s", time.as_secs_f64()),
        _ => end.to_owned(),
    };
    let normalized =
        text.split_once("..").map(|(from, to)| format!("{}..{}", in_seconds(from), in_seconds(to)));
    // The error should quote what the user wrote.
    normalized.and_then(|text| text.parse().ok()).map_or_else(|| from_str(text), Ok)
}

/// Nodes that fail more often than the others.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Lemons {
    /// Their share of all nodes, from 0 to 1.
    pub share: f64,
    pub factor: Option<f64>,
}

impl FromStr for Lemons {
    type Err = String;

    fn from_str(text: &str) -> Result<Lemons, String> {
        let invalid =
            || "expected a fraction of the nodes and an optional factor, such as 2% or 2%:5".to_owned();
        let number =
            |text: &str| text.trim().parse().ok().filter(|n: &f64| n.is_finite()).ok_or_else(invalid);
        let (share, factor) =
            text.split_once(':').map_or((text, None), |(share, factor)| (share, Some(factor)));
        let share = match share.trim().strip_suffix('%') {
            Some(percent) => number(percent)? / 100.0,
            // A bare 1 or 2 could be a number of nodes or a percentage.
            None => Some(number(share)?).filter(|share| *share < 1.0).ok_or_else(invalid)?,
        };
        Ok(Lemons { share, factor: factor.map(number).transpose()? })
    }
}

impl fmt::Display for Lemons {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A fraction reads back exactly, and needs no escaping in a link.
        if self.share < 1.0 {
            write!(f, "{}", self.share)?;
        } else {
            write!(f, "{}%", self.share * 100.0)?;
        }
        self.factor.map_or(Ok(()), |factor| write!(f, ":{factor}"))
    }
}

pub(super) fn joined<T>(items: &[T], separator: &str, print: impl Fn(&T) -> String) -> String {
    items.iter().map(print).collect::<Vec<_>>().join(separator)
}

/// Parses a comma-separated list of teams. A colon can stand for `=` and `+`, which need escaping in a link.
pub(super) fn teams(text: &str) -> Result<Vec<Team>, String> {
    let mut teams: Vec<Team> = Vec::new();
    for item in text.split(',').filter(|item| !item.trim().is_empty()) {
        let item =
            if item.contains('=') { item.to_owned() } else { item.replacen(':', "=", 1).replace(':', "+") };
        let team = item.parse::<Team>().map_err(|_| {
            format!(
                "team {} needs a name, and its quota and borrowing limit must be whole numbers of GPUs, as in research=64+16",
                teams.len() + 1
            )
        })?;
        if teams.iter().any(|other| other.name == team.name) {
            return Err(format!("two teams are named \"{}\"", team.name));
        }
        teams.push(team);
    }
    Ok(teams)
}

pub(super) fn quota(text: &str) -> Result<u32, String> {
    whole(text, 0, MAX_QUOTA)
}

pub(super) fn borrowing_limit(text: &str) -> Result<Option<u32>, String> {
    if ["any", "unlimited"].iter().any(|word| text.trim().eq_ignore_ascii_case(word)) {
        return Ok(None);
    }
    quota(text).map(Some).map_err(|problem| format!("{problem}, or any"))
}

/// Parses a comma-separated list of `TEAM=VALUE`.
pub(super) fn per_team<T>(
    text: &str,
    value: fn(&str) -> Result<T, String>,
) -> Result<Vec<(String, T)>, String> {
    // A comma can also separate the thousands of a number.
    let item = |item: String| {
        let (team, text) = item.rsplit_once(['=', ':']).ok_or("expected TEAM=GPUS, such as research=32")?;
        Ok((team.trim().to_owned(), value(text)?))
    };
    split_items(text, ',', |piece| piece.contains(['=', ':'])).into_iter().map(item).collect()
}

/// Splits `text` at each separator that is followed by the start of an item.
pub fn split_items(text: &str, separator: char, starts_item: fn(&str) -> bool) -> Vec<String> {
    let mut items: Vec<String> = Vec::new();
    for piece in text.split(separator) {
        match items.last_mut().filter(|_| !starts_item(piece)) {
            Some(item) => {
                item.push(separator);
                item.push_str(piece);
            }
            None => items.push(piece.to_owned()),
        }
    }
    items
}

/// Parses policy parameters, separated by `+`. A parameter that is a flag needs no value.
pub(super) fn parameters(text: &str) -> Result<Vec<(String, String)>, String> {
    let parameter = |item: String| {
        let (key, value) = item.split_once('=').unwrap_or((&item, ""));
        let key = key.trim();
        if key.is_empty() || key.contains(char::is_whitespace) {
            return Err("expected KEY=VALUE, such as bf_window=2880".to_owned());
        }
        Ok((key.to_owned(), value.trim().to_owned()))
    };
    // A plus sign can also be the sign of a number.
    let starts_item = |piece: &str| !piece.starts_with(|c: char| c.is_ascii_digit());
    split_items(text, '+', starts_item).into_iter().map(parameter).collect()
}
