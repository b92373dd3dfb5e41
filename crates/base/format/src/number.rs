//! Numbers, counts and percentages.

/// `n` with commas: `3,600`.
pub fn grouped(n: u64) -> String {
    let digits = n.to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3);
    for (place, digit) in digits.chars().enumerate() {
        if place > 0 && (digits.len() - place).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// `0.4`, `12` or `3,100`.
pub fn amount(value: f64) -> String {
    if value < 9.95 { tenths(value) } else { grouped(value.round() as u64) }
}

/// Formats a number with one decimal, omitting `.0`.
pub fn tenths(value: f64) -> String {
    format!("{value:.1}").trim_end_matches(".0").to_owned()
}

/// `1 node` or `1,024 nodes`. The noun must have a regular plural.
pub fn count(number: impl Into<u64>, noun: &str) -> String {
    counted(grouped(number.into()), noun)
}

/// Like [`count`], but the number is written as given: `0.4 jobs`, or `1024 nodes` in a table that scripts read.
pub fn counted(count: impl std::fmt::Display, noun: &str) -> String {
    let count = count.to_string();
    if count == "1" { format!("1 {noun}") } else { format!("{count} {}", plural(noun)) }
}

fn plural(noun: &str) -> String {
    match noun.strip_suffix('y') {
        Some(stem) if !stem.ends_with(['a', 'e', 'o', 'u']) => format!("{stem}ies"),
        _ if ["s", "x", "ch", "sh"].iter().any(|end| noun.ends_with(end)) => format!("{noun}es"),
        _ => format!("{noun}s"),
    }
}

/// `part` of `whole` as a percentage with one decimal: `92.2%`.
pub fn percent(part: u64, whole: u64) -> String {
    if whole == 0 {
        return "0%".to_owned();
    }
    format!("{:.1}%", part as f64 * 100.0 / whole as f64)
}

/// `1st`, `12th`.
pub fn ordinal(n: u64) -> String {
    let suffix = match (n % 10, n % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    format!("{n}{suffix}")
}

/// Whether the number has no fractional part.
pub fn is_whole(number: f64) -> bool {
    number.trunc().to_bits() == number.to_bits()
}
