//! Parsers for the formats and values that cluster files and job traces have in common.

pub mod constraints;
pub mod entries;
pub mod json;
pub(crate) mod yaml;

/// `n1, n2 and 3 more`: the first `count` names, and how many are left.
pub(crate) fn first_of(names: &[impl AsRef<str>], count: usize) -> String {
    let shown: Vec<&str> = names.iter().take(count).map(AsRef::as_ref).collect();
    match names.len().saturating_sub(count) {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}

/// Splits at each separator that is outside brackets.
pub(crate) fn split_outside(text: &str, separator: char) -> Vec<&str> {
    let mut depth = 0u32;
    let splits = |letter| {
        match letter {
            '(' | '[' => depth += 1,
            ')' | ']' => depth = depth.saturating_sub(1),
            _ => {}
        }
        letter == separator && depth == 0
    };
    text.split(splits).collect()
}

/// The items of a comma-separated list, without empty ones.
pub(crate) fn items(text: &str) -> Vec<&str> {
    let mut items = split_outside(text, ',');
    items.retain(|item| !item.is_empty());
    items
}
