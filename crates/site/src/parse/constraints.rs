//! What stands in sacct's column `Constraints`: the features that a job asked of its nodes (`sbatch --constraint`).

/// The features as a job's terms have them: all of these, each possibly one of several (`ib|opa`). `None` for what can't be said
/// so: counts (`a*2`), brackets (all nodes alike), an `|` beside an `&`.
pub fn features(text: &str) -> Option<Vec<&str>> {
    // A single choice needs no parentheses.
    if !text.contains(['&', ',']) {
        return choice(bare(text)).map(|choice| vec![choice]);
    }
    let one_of = |part: &'_ str| part.contains('|') && !part.starts_with('(');
    let parts: Vec<&str> = text.split(['&', ',']).map(str::trim).collect();
    if parts.iter().any(|part| one_of(part)) {
        return None;
    }
    parts.into_iter().map(|part| choice(bare(part))).collect()
}

/// Whether a text could stand in the column at all.
pub fn plausible(text: &str) -> bool {
    let ends = |end: Option<char>| end.is_none_or(|end| !matches!(end, '|' | '&' | ','));
    ends(text.chars().next()) && ends(text.chars().next_back()) && !text.contains(char::is_whitespace)
}

/// Without parentheses around all of it.
fn bare(text: &str) -> &str {
    text.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')).unwrap_or(text)
}

/// Names joined by `|`, if it is nothing else.
fn choice(text: &str) -> Option<&str> {
    let is_name = |name: &str| !name.is_empty() && !name.contains(['(', ')', '[', ']', '*']);
    text.split('|').all(is_name).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn features_are_all_of_some_choices() {
        for (text, expected) in [
            ("ib", vec!["ib"]),
            ("ib&avx512", vec!["ib", "avx512"]),
            ("ib,avx512", vec!["ib", "avx512"]),
            ("ib|opa", vec!["ib|opa"]),
            ("(ib|opa)&avx512", vec!["ib|opa", "avx512"]),
            ("(ib)", vec!["ib"]),
        ] {
            assert_eq!(features(text), Some(expected), "{text}");
        }
        for text in ["ib|opa&avx", "[rack1|rack2]", "a*2&b*4", "(a&b)|c", "a&", "|a", "(a", ""] {
            assert_eq!(features(text), None, "{text}");
        }
    }

    #[test]
    fn a_text_with_loose_ends_is_no_constraint() {
        for (text, expected) in
            [("", true), ("a|b", true), ("[a*2&b]", true), ("a|", false), ("&a", false), ("a b", false)]
        {
            assert_eq!(plausible(text), expected, "{text}");
        }
    }
}
