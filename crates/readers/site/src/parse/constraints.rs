//! Parses sacct's `Constraints` column: the node features that a job requested (`sbatch --constraint`).

/// The required features, each possibly a list of alternatives (`ib|opa`). `None` for unsupported forms:
/// counts (`a*2`), brackets, or `|` mixed with `&` without parentheses.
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

/// Whether the text could be a value of this column.
pub fn plausible(text: &str) -> bool {
    let ends = |end: Option<char>| end.is_none_or(|end| !matches!(end, '|' | '&' | ','));
    ends(text.chars().next()) && ends(text.chars().next_back()) && !text.contains(char::is_whitespace)
}

/// Strips the enclosing parentheses, if any.
fn bare(text: &str) -> &str {
    text.strip_prefix('(').and_then(|inner| inner.strip_suffix(')')).unwrap_or(text)
}

/// Returns the text if it consists only of names joined by `|`.
fn choice(text: &str) -> Option<&str> {
    let is_name = |name: &str| !name.is_empty() && !name.contains(['(', ')', '[', ']', '*']);
    text.split('|').all(is_name).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn features_are_a_conjunction_of_alternatives() {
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
    fn a_dangling_operator_is_not_a_constraint() {
        for (text, expected) in
            [("", true), ("a|b", true), ("[a*2&b]", true), ("a|", false), ("&a", false), ("a b", false)]
        {
            assert_eq!(plausible(text), expected, "{text}");
        }
    }
}
