//! Accepts handwritten JSON. The text is normalized in place, so that `serde_json` remains the only parser and reports
//! the correct line and column.

use std::borrow::Cow;

use crate::sheet::number::is_whole;

/// Normalizes handwritten JSON. Comments (`//`, `/* */`, `#`), trailing commas, no-break spaces and a code fence become
/// spaces. Typographic quotes around strings become straight quotes, and `16.0` or `1.6e1` becomes `16`.
pub fn plain_json(text: &str) -> Cow<'_, str> {
    let mut plain = String::with_capacity(text.len());
    // The position of a comma that may turn out to be trailing.
    let mut comma = None;
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        if let Some(length) = ignored(rest, first) {
            plain.extend(rest.bytes().take(length).map(|byte| if byte == b'\n' { '\n' } else { ' ' }));
            rest = &rest[length..];
            continue;
        }
        if let (Some(at), '}' | ']') = (comma, first) {
            plain.replace_range(at..=at, " ");
        }
        comma = (first == ',').then_some(plain.len());
        let (token, behind) = rest.split_at(token_length(rest, first));
        match token.parse::<f64>() {
            Ok(number) if token.contains(['.', 'e', 'E']) && is_whole(number) && number.abs() < 9e15 => {
                plain.push_str(&format!("{number:<0$}", token.len().min(100)));
            }
            _ if QUOTES.contains(&first) => plain.push_str(&token.replace(QUOTES, "\"")),
            _ => plain.push_str(token),
        }
        rest = behind;
    }
    if plain == text { text.into() } else { plain.into() }
}

const QUOTES: [char; 3] = ['“', '”', '„'];

/// The length of the blank or comment that `text` begins with.
fn ignored(text: &str, first: char) -> Option<usize> {
    match first {
        '/' if text.starts_with("/*") => Some(text[2..].find("*/").map_or(text.len(), |end| end + 4)),
        '#' | '/' | '`' if ["#", "//", "```"].iter().any(|start| text.starts_with(start)) => {
            Some(text.find(['\n', '\r']).unwrap_or(text.len()))
        }
        _ => (first.is_whitespace() || first == '\u{feff}').then(|| first.len_utf8()),
    }
}

fn token_length(text: &str, first: char) -> usize {
    if first.is_ascii_digit() {
        return text.find(|c| !matches!(c, '0'..='9' | '.' | 'e' | 'E' | '+' | '-')).unwrap_or(text.len());
    }
    if first != '"' && !QUOTES.contains(&first) {
        return first.len_utf8();
    }
    let mut letters = text.char_indices().skip(1);
    while let Some((at, letter)) = letters.next() {
        if letter == '\\' {
            letters.next();
        } else if letter == '"' || first != '"' && QUOTES.contains(&letter) {
            return at + letter.len_utf8();
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extra_syntax_becomes_spaces_and_strings_are_kept() {
        assert_eq!(
            plain_json("```json\n{“a”: [16.0, 2E+01, 0.5, /* b\n*/], // c\n}"),
            "       \n{\"a\": [16  , 20   , 0.5      \n  ]      \n}"
        );
        let sound = r#"{"a//b": "\" # “1.0”,]", "c": [-1e-3, 18446744073709551615, 1e300, true]}"#;
        assert_eq!(plain_json(sound), sound);
    }
}
