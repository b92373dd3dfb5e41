//! The `Key=value` pairs of a line.

use super::keys;

/// Splits a line into keys and values. Only a pair's first `=` splits, spaces around it are allowed, and
/// values with spaces are quoted.
///
/// # Errors
/// Fails with the rest of the line if that is not a `Key=value` pair.
pub(super) fn pairs(line: &str) -> Result<Vec<(&str, &str)>, &str> {
    let mut pairs = Vec::new();
    let mut rest = line.trim();
    while !rest.is_empty() {
        let (key, after) = rest.split_once('=').ok_or(rest)?;
        // `Feature= CPUs=4`, as a template leaves it.
        let is_empty =
            key == key.trim_end() && after.starts_with(char::is_whitespace) && begins_with_key(after);
        let key = key.trim_end();
        if key.is_empty() || key.contains(char::is_whitespace) {
            return Err(rest);
        }
        let after = after.trim_start();
        let (value, left) = match after.strip_prefix('"') {
            _ if is_empty => ("", after),
            Some(quoted) => quoted.split_once('"').ok_or(rest)?,
            None => after
                .strip_prefix('\'')
                .and_then(|quoted| quoted.split_once('\''))
                .unwrap_or_else(|| unquoted(after)),
        };
        pairs.push((key, value));
        rest = left.trim_start();
    }
    Ok(pairs)
}

/// Splits off an unquoted value. A list continues after a comma and spaces, unless a key follows.
fn unquoted(text: &str) -> (&str, &str) {
    let mut next = text;
    loop {
        let rest = next.trim_start_matches(|letter: char| !letter.is_whitespace());
        let value = text.strip_suffix(rest).unwrap_or(text);
        next = rest.trim_start();
        if !value.ends_with(',') || next.is_empty() || begins_with_key(next) {
            return (value, rest);
        }
    }
}

fn begins_with_key(text: &str) -> bool {
    let pair = text.split_whitespace().next().and_then(|word| word.split_once('='));
    pair.is_some_and(|(key, _)| keys::is_known(key))
}

/// The value of the last pair with one of these keys.
pub(super) fn last<'a>(pairs: &'a [(String, String)], keys: &[&str]) -> Option<&'a str> {
    let found = pairs.iter().rfind(|(key, _)| keys.iter().any(|name| key.eq_ignore_ascii_case(name)));
    found.map(|(_, value)| value.as_str())
}

/// A whole number. As in Slurm, `2k` is 2048.
pub(super) fn whole<T: TryFrom<u64>>(text: &str) -> Option<T> {
    let (digits, unit) = text.strip_suffix(['k', 'K']).map_or((text, 1), |digits| (digits, 1024));
    digits.parse::<u64>().ok()?.checked_mul(unit)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::pairs;

    #[test]
    fn only_the_first_equals_sign_splits() {
        assert_eq!(pairs("A=b=c d = e"), Ok(vec![("A", "b=c"), ("d", "e")]));
        assert_eq!(pairs("Reason=\"two words\" X=1"), Ok(vec![("Reason", "two words"), ("X", "1")]));
        assert_eq!(pairs("A= B=2"), Ok(vec![("A", "B=2")]));
        assert_eq!(pairs("A="), Ok(vec![("A", "")]));
        assert_eq!(pairs("A=1 word"), Err("word"));
        assert_eq!(pairs("two words=1"), Err("two words=1"));
        assert_eq!(pairs("=1"), Err("=1"));
        assert_eq!(pairs("A=\"open"), Err("A=\"open"));
    }
}
