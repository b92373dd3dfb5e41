//! Reads the JSON that people write, and puts the errors of `serde_json` in their terms: the key instead of a Rust type.

#![allow(missing_docs, reason = "internal; many items need no more than their names")]

use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::{Deserializer, Value};
use serde_path_to_error::Segment;
use switchyard_format::{is_whole, shown};
use thiserror::Error;

#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("line {line}, column {column}: {problem}")]
pub struct JsonError {
    /// The line from 1, or 0 if the problem was only found at the end.
    pub line: usize,
    pub column: usize,
    /// For example, `classes[0].count: expected a whole number, found "4"`.
    pub problem: String,
    /// Whether the text isn't JSON at all.
    pub is_syntax: bool,
}

/// Deserializes JSON that may have comments and trailing commas.
pub fn read<T: DeserializeOwned>(text: &str) -> Result<T, JsonError> {
    parse(&plain_json(text))
}

/// Like [`plain_json`], for a reader that has its own parser. This reports syntax errors in the same words as [`read`].
pub fn checked(text: &str) -> Result<String, JsonError> {
    let json = plain_json(text);
    parse::<Value>(&json).map(|_| json)
}

/// Deserializes standard JSON.
pub fn parse<T: DeserializeOwned>(json: &str) -> Result<T, JsonError> {
    serde_json::from_str(json).map_err(|error| JsonError::new(json, &error))
}

/// The text as standard JSON, with everything in its original line and column.
pub fn plain_json(text: &str) -> String {
    // JavaScript and Python leave a file's byte order mark in the string.
    let text = text.trim_start_matches('\u{feff}');
    let mut bytes = text.as_bytes().to_vec();
    // This only fails at a stray slash, which the parser then reports with its position.
    if json_strip_comments::strip_slice(&mut bytes).is_err() {
        return text.to_owned();
    }
    memchr::memchr_iter(b'\n', text.as_bytes()).for_each(|at| bytes[at] = b'\n');
    with_plain_integers(&String::from_utf8_lossy(&bytes))
}

/// Writes `16.0` and `1.6e1` as `16`. Our schemas allow them as integers and stored files have them, but serde refuses them.
fn with_plain_integers(json: &str) -> String {
    let (mut plain, mut rest) = (String::with_capacity(json.len()), json);
    while let Some(start) = rest.find(|letter: char| letter == '"' || letter.is_ascii_digit()) {
        let mut values = Deserializer::from_str(&rest[start..]).into_iter::<IgnoredAny>();
        let Some(Ok(_)) = values.next() else { break };
        let (token, behind) = rest[start..].split_at(values.byte_offset());
        plain.push_str(&rest[..start]);
        match token.parse::<f64>() {
            Ok(number) if token.contains(['.', 'e', 'E']) && is_whole(number) && number < 9e15 => {
                plain.push_str(&format!("{number:<0$}", token.len().min(100)));
            }
            _ => plain.push_str(token),
        }
        rest = behind;
    }
    plain + rest
}

impl JsonError {
    pub fn new(json: &str, error: &serde_json::Error) -> JsonError {
        let (line, column, message) = (error.line(), error.column(), error.to_string());
        let line_start: usize = json.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
        let read = &json[..json.ceil_char_boundary(line_start + column)];
        let problem = message.rsplit_once(" at line ").map_or(&*message, |(problem, _)| problem);
        let mismatch =
            problem.strip_prefix("invalid type: ").or_else(|| problem.strip_prefix("invalid value: "));
        let problem = match mismatch.and_then(|rest| rest.rsplit_once(", expected ")) {
            Some((found, expected)) => {
                format!(
                    "{}expected {}, found {}",
                    path_at_end(read),
                    plain_type(expected),
                    plain_value(found)
                )
            }
            None => match read.chars().next_back().filter(|_| error.is_syntax()) {
                Some('“' | '”' | '„') => "found a curly quote; use straight quotes (\")",
                Some('`') => "found a code fence (```); remove it",
                Some('\u{a0}') => "found a no-break space; use ordinary spaces",
                _ => problem,
            }
            .to_owned(),
        };
        JsonError { line, column, problem, is_syntax: !error.is_data() }
    }
}

fn plain_type(expected: &str) -> &str {
    match expected {
        "u8" => "a whole number from 0 to 255",
        "u16" => "a whole number from 0 to 65,535",
        "u32" => "a whole number from 0 to 4,294,967,295",
        "u64" | "usize" => "a whole number, 0 or more",
        "i32" => "a whole number from -2,147,483,648 to 2,147,483,647",
        "i64" => "a whole number",
        "f32" | "f64" => "a number",
        "a boolean" => "true or false",
        "a sequence" => "a list",
        _ if expected == "a map" || expected.starts_with("struct ") => "an object",
        _ => expected,
    }
}

fn plain_value(found: &str) -> String {
    if let Some(quoted) = found.strip_prefix("string \"") {
        return format!("\"{}\"", shown(quoted.strip_suffix('"').unwrap_or(quoted)));
    }
    match found {
        "sequence" => "a list",
        "map" => "an object",
        "unit value" => "null",
        _ => found.split('`').nth(1).unwrap_or(found),
    }
    .to_owned()
}

/// The path of the value at which the parser stopped, such as `classes[0].count: `.
///
/// Tracking the path in every parse would compile each deserializer twice, so this parses the text again with that
/// value broken.
fn path_at_end(read: &str) -> String {
    let is_scalar = |letter: char| letter.is_ascii_alphanumeric() || "+-.".contains(letter);
    let before =
        read.strip_suffix(['"', '{', '[', '}', ']']).unwrap_or_else(|| read.trim_end_matches(is_scalar));
    let broken = format!("{before}\0");
    let Err(error) = serde_path_to_error::deserialize::<_, Value>(&mut Deserializer::from_str(&broken))
    else {
        return String::new();
    };
    let written = |segment: &Segment| match segment {
        Segment::Map { key } => format!(".{}", shown(key)),
        Segment::Seq { index } => format!("[{index}]"),
        _ => String::new(),
    };
    match error.path().iter().map(written).collect::<String>().trim_start_matches('.') {
        "" => String::new(),
        path => format!("{path}: "),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::FleetSpec;

    use super::*;

    fn problem(classes: &str) -> String {
        let text = format!("{{\"name\": \"a[\\\"{{é\",\n \"classes\": {classes}}}");
        read::<FleetSpec>(&text).unwrap_err().problem
    }

    #[test]
    fn a_wrong_value_is_named_by_its_path() {
        let good = r#"{"name": "n", "count": 1, "nodes_per_rack": 1, "node": {"cpus": 8}}"#;
        insta::assert_snapshot!(problem("3"), @"classes: expected a list, found 3");
        insta::assert_snapshot!(problem("{}"), @"classes: expected a list, found an object");
        assert_eq!(problem("[true]"), "classes[0]: expected an object, found true");
        insta::assert_snapshot!(problem(&format!(r#"[{good}, {{"resources": {{"rdma/ib": -1}}}}]"#)), @"classes[1].resources.rdma/ib: expected a whole number, 0 or more, found -1");
        insta::assert_snapshot!(problem(r#"[{"node": {"cpus": "8"}}]"#), @r#"classes[0].node.cpus: expected a whole number from 0 to 4,294,967,295, found "8""#);
    }

    #[test]
    fn other_errors_only_lose_their_position() {
        assert_eq!(problem("[}"), "expected value");
    }

    #[test]
    fn comments_become_spaces_and_strings_are_kept() {
        assert_eq!(
            plain_json("{\"a\": [16.0, 2E+01, 0.5, /* b\n*/], # c\n}"),
            "{\"a\": [16  , 20   , 0.5      \n  ]     \n}"
        );
        let sound = r#"{"a//b": "\" # “1.0”,]", "c": [-1e-3, 18446744073709551615, 1e300, true]}"#;
        assert_eq!(plain_json(sound), sound);
    }

    #[test]
    fn what_a_chat_or_a_word_processor_adds_is_named() {
        for (text, cause) in [("{“a”: 1}", "curly"), ("```json\n{}\n```", "fence"), ("{\u{a0}}", "no-break")]
        {
            assert!(read::<Value>(text).unwrap_err().problem.contains(cause), "{text}");
        }
    }
}
