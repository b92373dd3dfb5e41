//! Lists and ranges as people write them: `1440,2880`, `60..600:60`, `0..9`.

use switchyard_model::SharedSort;

/// A list longer than this is rejected as a likely mistake.
const VALUES_MAX: i128 = 100_000;

/// Distinct seeds, in the order given.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Seeds(pub Vec<u64>);

/// Parses the value of `--seeds`.
pub fn seeds(text: &str) -> Result<Seeds, String> {
    let seed = |value: String| {
        value.parse().map_err(|_| {
            format!("seeds must be non-negative integers, such as 0..9 or 1,4,7, found \"{value}\"")
        })
    };
    Ok(Seeds(values(text)?.into_iter().map(seed).collect::<Result<_, _>>()?))
}

/// Expands a comma-separated list of values and inclusive ranges. Duplicates are an error.
pub fn values(text: &str) -> Result<Vec<String>, String> {
    let mut all: Vec<String> = Vec::new();
    for item in text.split(',').map(str::trim) {
        if item.is_empty() {
            return Err(format!("empty value in \"{text}\"; expected a list such as 1440,2880"));
        }
        match item.split_once("..") {
            // This is a path such as ../lab.yaml, not a range.
            Some(_) if item.contains('/') => all.push(item.to_owned()),
            Some((from, to)) => all.extend(range(item, from, to)?),
            None => all.push(item.to_owned()),
        }
        if all.len() as i128 > VALUES_MAX {
            return Err(too_many(text));
        }
    }
    let mut sorted: Vec<&String> = all.iter().collect();
    sorted.shared_sort();
    match sorted.windows(2).find(|pair| pair.first() == pair.last()).and_then(|pair| pair.first()) {
        Some(twice) => Err(format!("the value {twice} is listed twice")),
        None => Ok(all),
    }
}

fn range(item: &str, from: &str, to: &str) -> Result<Vec<String>, String> {
    let wrong = || {
        format!("expected a numeric range FROM..TO or FROM..TO:STEP, such as 60..600:60, found \"{item}\"")
    };
    let (to, step) = to.split_once(':').unwrap_or((to, "1"));
    let numbers = [from, to, step].map(|text| Decimal::parse(text.trim()));
    let [Some(from), Some(to), Some(step)] = numbers else { return Err(wrong()) };
    let places = from.places.max(to.places).max(step.places);
    let [from, to, step] = [from, to, step].map(|number| number.scaled(places));
    if step <= 0 || to < from {
        return Err(format!(
            "a range must be ascending with a positive step, such as 60..600:60, found \"{item}\""
        ));
    }
    if (to - from) / step >= VALUES_MAX {
        return Err(too_many(item));
    }
    let count = (to - from) / step;
    Ok((0..=count).map(|index| Decimal { units: from + index * step, places }.to_text()).collect())
}

fn too_many(text: &str) -> String {
    format!("\"{text}\" has more than {VALUES_MAX} values; use a larger step")
}

/// A fixed-point number, so that steps of 0.1 stay exact.
#[derive(Clone, Copy)]
struct Decimal {
    units: i128,
    /// The number of decimal places.
    places: u32,
}

impl Decimal {
    fn parse(text: &str) -> Option<Decimal> {
        let (whole, part) = text.split_once('.').unwrap_or((text, ""));
        let digits = whole.strip_prefix('-').unwrap_or(whole);
        let plain = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
        // 20 digits are enough for any seed.
        if digits.is_empty() || digits.len() > 20 || part.len() > 9 || !plain(digits) || !plain(part) {
            return None;
        }
        let units = format!("{whole}{part}").parse().ok()?;
        Some(Decimal { units, places: u32::try_from(part.len()).ok()? })
    }

    fn scaled(self, places: u32) -> i128 {
        self.units * 10i128.pow(places.saturating_sub(self.places))
    }

    fn to_text(self) -> String {
        if self.places == 0 {
            return self.units.to_string();
        }
        let unit = 10i128.pow(self.places);
        let sign = if self.units < 0 { "-" } else { "" };
        let units = self.units.abs();
        let text = format!("{sign}{}.{:0width$}", units / unit, units % unit, width = self.places as usize);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn list(text: &str) -> String {
        values(text).unwrap().join(" ")
    }

    #[test]
    fn lists_can_mix_values_and_inclusive_ranges() {
        assert_eq!(list("1440,2880"), "1440 2880");
        assert_eq!(list("60..600:60"), "60 120 180 240 300 360 420 480 540 600");
        assert_eq!(list("0..3,10, 20"), "0 1 2 3 10 20");
        assert_eq!(list("1..10:4"), "1 5 9");
        assert_eq!(list("-2..2:2"), "-2 0 2");
        assert_eq!(list("7-0,1:30,padded:3"), "7-0 1:30 padded:3");
        assert_eq!(list("../lab.yaml,yard"), "../lab.yaml yard");
        assert_eq!(seeds("18446744073709551614..18446744073709551615").unwrap().0, [u64::MAX - 1, u64::MAX]);
    }

    /// In floating point, 0.1 + 0.2 would not be 0.3.
    #[test]
    fn steps_of_tenths_stay_exact() {
        assert_eq!(list("0.8..1.2:0.1"), "0.8 0.9 1 1.1 1.2");
        assert_eq!(list("-0.05..0.05:0.05"), "-0.05 0 0.05");
    }

    #[test]
    fn invalid_lists_get_an_error_message() {
        let said = |text: &str| values(text).unwrap_err();
        assert!(said("a..b").starts_with("expected a numeric range"));
        assert!(said("1..2:x").starts_with("expected a numeric range"));
        for text in ["9..0", "1..5:0", "1..5:-1"] {
            assert!(said(text).starts_with("a range must be ascending"), "{text}");
        }
        insta::assert_snapshot!(said("1,2,1"), @"the value 1 is listed twice");
        assert!(said("1,,2").starts_with("empty value"));
        assert!(said("0..1000000").ends_with("use a larger step"));
        assert!(said("0..99999999999999999999").ends_with("use a larger step"));
        assert!(seeds("-1").unwrap_err().starts_with("seeds must be non-negative integers"));
    }
}
