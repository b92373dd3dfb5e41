//! Splits a column name into a normalized key and a unit.

use super::date::Order;
use super::duration::seconds_in;
use super::number::mebibytes_in;

/// The unit that a column's name declares.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Unit {
    /// The name has no unit.
    None,
    /// A time unit of this many seconds.
    Seconds(f64),
    /// `1:30` is an hour and a half.
    HoursMinutes,
    /// A memory unit of this many MiB.
    Mebibytes(f64),
    /// Dates with the day and month in this order.
    Dates(Order),
    /// The brackets hold something that isn't a known unit.
    Unknown,
}

/// Letters and digits in lower case: `Job ID`, `job_id` and `JobID` are the same.
pub fn key(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase()).collect()
}

/// Whether `word` is one of these, which are separated by blanks.
#[inline]
pub fn is_among(word: &str, words: &str) -> bool {
    words.as_bytes().split(|&byte| byte == b' ').any(|known| known.eq_ignore_ascii_case(word.as_bytes()))
}

/// The key and the unit of `Run time (min)`, `mem_gb` or `WaitSeconds`.
pub fn parse(name: &str) -> (String, Unit) {
    if let Some(parsed) = with_scope(name) {
        return parsed;
    }
    let Some((before, bracket)) = name.split_once(['(', '[']) else { return with_suffix(name) };
    if bracket.contains("per ") || bracket.starts_with("total") {
        return (key(name), Unit::None);
    }
    let (key, suffix) = with_suffix(before);
    (key, if suffix == Unit::None { unit(bracket) } else { suffix })
}

/// A name with both a unit and a scope: `Memory (GB per node)`, `mem_gb_total`, `Duration (total min)`.
fn with_scope(name: &str) -> Option<(String, Unit)> {
    let name = name.to_ascii_lowercase().replace("(s)", "s").replace("/node", " per node");
    let mut words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| !matches!(*word, "" | "in")).collect();
    words.iter().skip(1).find(|word| is_among(word, "per total"))?;
    let place = (1..words.len()).find(|&at| {
        words[at - 1] != "per" && matches!(unit(words[at]), Unit::Seconds(_) | Unit::Mebibytes(_))
    })?;
    let unit = unit(words.remove(place));
    words.retain(|word| *word != "total" || matches!(unit, Unit::Mebibytes(_)));
    Some((words.concat(), unit))
}

fn with_suffix(name: &str) -> (String, Unit) {
    let name =
        name.trim().replace("/node", " per node").replace("/Node", " per node").replace('%', "percent");
    let begins_word = |pair: &[u8]| {
        matches!(pair, [b' ' | b'_' | b'-' | b'/' | b'.' | b'\n', _] | [b'a'..=b'z', b'A'..=b'Z'])
    };
    let starts = name.as_bytes().windows(2).enumerate().filter(|(_, pair)| begins_word(pair));
    // Try the last two words, because `MiB` looks like two.
    for (at, _) in starts.rev().take(2) {
        let (before, last) = name.split_at(at + 1);
        let unit = unit(last);
        if matches!(unit, Unit::Seconds(_) | Unit::Mebibytes(_)) || last.eq_ignore_ascii_case("utc") {
            return (key(before.trim_end_matches(" in ").trim_end_matches("_in_")), unit);
        }
    }
    (key(&name), Unit::None)
}

fn unit(text: &str) -> Unit {
    let word = key(text.trim_start_matches("in "));
    let plain = "utc gmt local iso iso8601 unix epoch date time datetime timestamp count number at bt";
    match word.as_str() {
        "hhmm" | "hmm" => Unit::HoursMinutes,
        "mmss" => Unit::Seconds(1.0),
        _ if word.starts_with("ddmmy") => Unit::Dates(Order::DayFirst),
        _ if word.starts_with("mmddy") => Unit::Dates(Order::MonthFirst),
        _ if text.contains('%') => Unit::Unknown,
        _ if word.is_empty()
            || word.starts_with("yyyy")
            || word.ends_with("mmss")
            || is_among(&word, plain) =>
        {
            Unit::None
        }
        _ => seconds_in(&word)
            .map(Unit::Seconds)
            .or(mebibytes_in(&word).map(Unit::Mebibytes))
            .unwrap_or(Unit::Unknown),
    }
}

/// Whether the text names a known unit or format.
pub fn is_unit(text: &str) -> bool {
    unit(text) != Unit::Unknown
}
