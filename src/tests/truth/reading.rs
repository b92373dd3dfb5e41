//! Reads clauses, numbers and times out of the page's text.

use switchyard_model::SimTime;

pub(super) fn clauses(text: &str) -> Vec<String> {
    let mut text = text.to_lowercase().replace('\n', " ").replace(" is ", " be ").replace(" are ", " be ");
    for separator in [". ", ", and ", ", so ", ", but "] {
        text = text.replace(separator, "|");
    }
    text.trim_end_matches('.').split_terminator('|').map(str::to_owned).collect()
}

/// The parts of `text` in place of each `*`, if it fits the pattern.
pub(super) fn captures<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let Some((literal, pattern)) = pattern.split_once('*') else { return (pattern == text).then(Vec::new) };
    let text = text.strip_prefix(literal)?;
    let mut splits = (0..=text.len()).filter_map(|end| text.split_at_checked(end));
    splits.find_map(|(words, rest)| Some([vec![words], captures(pattern, rest)?].concat()))
}

/// The first number in `text`, or zero.
pub(super) fn number(text: &str) -> f64 {
    let text = text.replace(',', "").replace("both", "2");
    text.split(|letter: char| !letter.is_numeric() && letter != '.')
        .find_map(|word| word.parse().ok())
        .unwrap_or(0.0)
}

pub(super) fn count(text: &str) -> usize {
    number(text) as usize
}

/// Reads a duration such as `1 h 30 min`.
pub(super) fn secs(text: &str) -> f64 {
    let words: Vec<_> = text.split(' ').collect();
    let units = [("s", 1.0), ("min", 60.0), ("h", 3_600.0), ("d", 86_400.0)];
    words
        .chunks(2)
        .map(|pair| number(pair[0]) * units.iter().find(|unit| pair[1].starts_with(unit.0)).unwrap().1)
        .sum()
}

pub(super) fn is_at(text: &str, at: SimTime) -> bool {
    let minutes = at.as_micros() / 60_000_000;
    text.contains(&format!("{:02}:{:02}", minutes / 60 % 24, minutes % 60))
}

pub(super) fn is_about(text: &str, hours: f64) -> bool {
    (number(text) - hours).abs() <= if hours < 99.9 { 0.051 } else { 0.51 }
}
