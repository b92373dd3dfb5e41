//! Numbers with decimal commas, thousands separators, exponents and units of memory.

use switchyard_format::is_whole;

use super::heading::is_among;

/// The text's value with a decimal point, and with a decimal comma.
pub fn readings(text: &str) -> [Option<f64>; 2] {
    [reading(text, '.'), reading(text, ',')]
}

/// The text's value with either decimal mark, preferring the point.
pub fn any(text: &str) -> Option<f64> {
    reading(text, '.').or_else(|| reading(text, ','))
}

/// The value of a cell that must be a whole number, in a table with this separator.
///
/// Between commas, a period is a decimal point. Elsewhere, `9.000` could be 9 or 9000, so it has no value.
pub fn whole(text: &str, separator: u8) -> Option<u64> {
    let is_count = |number: &f64| is_whole(*number) && (0.0..9e15).contains(number);
    let readings = readings(text);
    match readings.map(|reading| reading.filter(is_count).map(|number| number as u64)) {
        [point, _] if separator == b',' && readings[0].is_some() => point,
        [Some(point), Some(comma)] if point != comma => None,
        [point, comma] => point.or(comma),
    }
}

/// Whether the text has nothing but ASCII digits. It may be empty.
#[inline]
pub fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Digits with a decimal point that can't separate thousands.
#[inline]
pub fn is_plain_fraction(text: &str) -> bool {
    text.split_once(['.']).is_some_and(|(whole, part)| {
        !whole.is_empty() && is_digits(whole) && is_digits(part) && (part.len() != 3 || whole.len() > 3)
    })
}

/// Whether the text is a common placeholder for a missing value.
#[inline]
pub fn is_missing(text: &str) -> bool {
    !text.starts_with(|c: char| c.is_ascii_digit())
        && is_among(text, "na n/a #n/a <na> nan nat null none unknown undefined \\n -/- - -- – —")
}

fn reading(text: &str, mark: char) -> Option<f64> {
    // An apostrophe in front makes a spreadsheet keep a number as text.
    let text = text.trim_start_matches('\'');
    let (sign, text) =
        text.strip_prefix(['-', '−']).map_or((1.0, text.trim_start_matches('+')), |rest| (-1.0, rest));
    let (mantissa, exponent) = text.split_at(text.find(['e', 'E']).unwrap_or(text.len()));
    let (whole, fraction) = mantissa.split_once(mark).unwrap_or((mantissa, ""));
    if !is_digits(fraction) || !(is_digits(whole) || exponent.is_empty() && is_grouped(whole)) {
        return None;
    }
    let mut plain: String = whole.chars().filter(char::is_ascii_digit).collect();
    plain.extend([".", fraction, exponent]);
    plain.parse::<f64>().ok().filter(|number| number.is_finite()).map(|number| sign * number)
}

/// Whether the digits are grouped, as in `1,234,567`, `1 234`, `1'234`, or India's `12,34,567`.
fn is_grouped(whole: &str) -> bool {
    let Some(separator) = whole.chars().find(|&c| ",. '’_\u{a0}\u{202f}\u{2009}".contains(c)) else {
        return false;
    };
    let mut groups = whole.split(separator);
    groups.clone().all(is_digits)
        && groups.next().is_some_and(|first| (1..=3).contains(&first.len()) && !first.starts_with('0'))
        && groups.next_back().is_some_and(|last| last.len() == 3)
        && groups.all(|group| group.len() == 3 || group.len() == 2 && separator == ',')
}

/// The number of MiB in a memory unit. Units are powers of 1024, as in Slurm.
pub fn mebibytes_in(unit: &str) -> Option<f64> {
    let power = ["b bytes", "k kb kib ki", "m mb mib mi", "g gb gib gi", "t tb tib ti"]
        .iter()
        .position(|names| is_among(unit, names))?;
    Some((1u64 << (10 * power)) as f64 / 1_048_576.0)
}

/// The amount of `16 GB`, and the MiB of its unit.
pub fn memory(text: &str) -> Option<(&str, f64)> {
    let amount = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    Some((amount.trim_end(), mebibytes_in(&text[amount.len()..])?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_can_have_one_or_two_interpretations() {
        assert_eq!(readings("1,234"), [Some(1234.0), Some(1.234)]);
        assert_eq!(readings("1.234,5"), [None, Some(1234.5)]);
        assert_eq!(readings("0.125"), [Some(0.125), None]);
        assert_eq!(readings("3.600E+03"), [Some(3600.0), None]);
        assert_eq!(readings("12,34,567"), [Some(1_234_567.0), None]);
        assert_eq!(readings("−1\u{a0}234"), [Some(-1234.0); 2]);
        for bad in ["", ".", "1 2", "1,2,3", "05.01.2026", "inf", "1e999", "e5"] {
            assert_eq!(any(bad), None, "{bad}");
        }
    }
}
