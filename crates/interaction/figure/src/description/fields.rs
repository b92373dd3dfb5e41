//! The syntax that `jobs`, `events`, `settings` and `controls` share: lines of words and `key=value` pairs.

use std::collections::BTreeSet;

use switchyard_model::{SimDuration, SimTime};
use switchyard_settings::duration;

use super::{FigureError, LONGEST};

/// A `key=value` pair, or a word with an empty value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Field {
    pub(crate) key: String,
    pub(crate) value: String,
}

/// Splits an attribute into its non-empty lines. A semicolon also ends a line, and quotes around a value protect both it and spaces.
pub(crate) fn lines(attribute: &str, text: &str) -> Result<Vec<Vec<Field>>, FigureError> {
    let (mut lines, mut line) = (Vec::new(), Vec::new());
    let mut rest = text;
    let ends_word = |letter: char| letter.is_whitespace() || letter == ';';
    while let Some(first) = rest.chars().next() {
        if ends_word(first) {
            if matches!(first, '\n' | ';') && !line.is_empty() {
                lines.push(std::mem::take(&mut line));
            }
            rest = &rest[first.len_utf8()..];
            continue;
        }
        let (key, mut value);
        (key, rest) =
            rest.split_at(rest.find(|letter| ends_word(letter) || letter == '=').unwrap_or(rest.len()));
        value = "";
        if let Some(after) = rest.strip_prefix('=') {
            (value, rest) = match after.chars().next().filter(|quote| matches!(quote, '\'' | '"')) {
                Some(quote) => after[1..].split_once(quote).ok_or_else(|| {
                    FigureError::new(&place(attribute, lines.len(), key), &"the closing quote is missing")
                })?,
                None => after.split_at(after.find(ends_word).unwrap_or(after.len())),
            };
        }
        line.push(Field { key: key.to_owned(), value: value.to_owned() });
    }
    lines.extend((!line.is_empty()).then_some(line));
    Ok(lines)
}

/// Refuses a line that has a key twice. That usually means that a site generator has turned line breaks into spaces.
pub(super) fn check_unique(attribute: &str, line: usize, fields: &[Field]) -> Result<(), FigureError> {
    let mut seen = BTreeSet::new();
    let Some(field) = fields.iter().find(|field| !seen.insert(&field.key)) else { return Ok(()) };
    let problem = format!("this key is repeated; separate {attribute} with semicolons");
    Err(FigureError::new(&place(attribute, line, &field.key), &problem))
}

/// Names a field for an error, as in `jobs, line 2, runs`.
pub(super) fn place(attribute: &str, line: usize, key: &str) -> String {
    let key: String = key.chars().take(40).collect();
    format!("{attribute}, line {}, {key}", line + 1).trim_end_matches([',', ' ']).to_owned()
}

pub(super) fn quoted(value: &str) -> String {
    format!("\"{}\"", value.chars().take(40).collect::<String>())
}

/// A duration with a unit. A bare number would mean seconds, where most authors mean minutes.
pub(super) fn duration(text: &str) -> Result<SimDuration, String> {
    let has_unit = text == "0" || text.parse::<f64>().is_err();
    match duration::parse(text).ok().filter(|_| has_unit) {
        Some(span) if span > LONGEST => Err("expected at most 30 days".to_owned()),
        Some(span) => Ok(span),
        None => Err("expected a time with a unit, such as 90s, 20min or 1.5h".to_owned()),
    }
}

/// The attribute `t`, which is a number of seconds in the 3D element too.
pub(super) fn moment(text: &str) -> Result<SimTime, String> {
    let with_unit = if text.parse::<f64>().is_ok() { format!("{text}s") } else { text.to_owned() };
    Ok(SimTime::ZERO + duration(&with_unit)?)
}
