//! Lists, capitals, quoting and line wrapping.

use crate::grouped;

/// How many items [`listed`] names before it counts the rest.
pub const NAMED: usize = 3;

/// `a, b and c`, or `a, b, c or 2 more`.
pub fn listed(names: Vec<String>, conjunction: &str) -> String {
    listed_up_to(NAMED, names, conjunction)
}

/// Names `most` items and counts the rest. A single remaining item is named too.
pub fn listed_up_to(most: usize, mut names: Vec<String>, conjunction: &str) -> String {
    if names.len() > most + 1 {
        let more = names.drain(most..).count();
        names.push(format!("{} more", grouped(more as u64)));
    }
    joined(&names, conjunction)
}

/// Joins all names, as in "a, b and c".
pub fn joined(names: &[String], conjunction: &str) -> String {
    match names.split_last() {
        Some((last, others @ [_, ..])) => format!("{} {conjunction} {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// The text with its first letter in lowercase, to continue a sentence.
pub fn uncapitalized(text: &str) -> String {
    text.chars().take(1).flat_map(char::to_lowercase).chain(text.chars().skip(1)).collect()
}

/// Capitalizes the first letter.
pub fn capital(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map(|first| first.to_uppercase().chain(chars).collect()).unwrap_or_default()
}

/// Quotes an argument for a POSIX shell, if it needs that.
pub fn quoted(text: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_=./:,+@".contains(c);
    if !text.is_empty() && text.chars().all(plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', "'\\''"))
}

/// Breaks text into lines of at most `width` columns. A longer word gets its own line.
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let options =
        textwrap::Options::new(width).break_words(false).word_splitter(textwrap::WordSplitter::NoHyphenation);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    textwrap::wrap(&text, options).into_iter().filter(|line| !line.is_empty()).map(String::from).collect()
}

/// The maximum length of a text that is quoted in a message.
const SHOWN_CHARS: usize = 60;

/// `text` in one line and short enough for a message.
pub fn shown(text: &str) -> String {
    let mut chars = text.chars().map(|c| if c.is_control() { ' ' } else { c });
    let mut short: String = chars.by_ref().take(SHOWN_CHARS).collect();
    if chars.next().is_some() {
        short.push('…');
    }
    short
}

/// The note about lines with invalid UTF-8. An earlier program may have made the replacement, so the advice covers both.
pub const INVALID_UTF8: &str = "invalid UTF-8 was replaced with \u{fffd}; save the original as UTF-8";
