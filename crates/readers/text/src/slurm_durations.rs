//! Parses durations as sacct prints them, or as other programs rewrite them.

use switchyard_model::SimDuration;

/// Parses a number of up to nine digits. The limit prevents overflow later.
#[inline]
pub fn digits(text: &str) -> Option<u64> {
    let plain = !text.is_empty() && text.len() <= 9 && text.bytes().all(|byte| byte.is_ascii_digit());
    plain.then(|| text.parse().ok())?
}

/// `[D-]HH:MM:SS`, `MM:SS`, `D-HH:MM`, `D-HH`; with `fractions`, as in CPU times, also `MM:SS.mmm`. Python's programs write
/// `3 days` and `0 days 23:33:25`.
#[inline]
pub fn duration(text: &str, fractions: bool) -> Option<SimDuration> {
    usual_duration(text).or_else(|| other_duration(text, fractions))
}

/// A fast path for `[D-]HH:MM:SS`, the form of nearly all durations in a dump.
#[inline]
fn usual_duration(text: &str) -> Option<SimDuration> {
    let (mut days, mut secs, mut colons) = (None, 0, 0);
    let (mut number, mut digits) = (0u64, 0);
    for byte in text.bytes() {
        match byte {
            b'0'..=b'9' if digits < 9 => {
                number = number * 10 + u64::from(byte - b'0');
                digits += 1;
                continue;
            }
            b'-' if digits > 0 && days.is_none() && colons == 0 => days = Some(number),
            b':' if digits > 0 && colons < 2 => {
                secs = (secs + number) * 60;
                colons += 1;
            }
            _ => return None,
        }
        (number, digits) = (0, 0);
    }
    let whole = colons == 2 && digits > 0;
    whole.then(|| SimDuration::from_secs(days.unwrap_or(0) * 86_400 + secs + number))
}

fn other_duration(text: &str, fractions: bool) -> Option<SimDuration> {
    if let Some((days, rest)) = text.split_once(" day") {
        let rest = rest.trim_start_matches('s').trim_start_matches(',').trim_start();
        let (days, rest) = (digits(days)?, if rest.is_empty() { "00:00" } else { rest });
        let rest = duration(rest, fractions).filter(|_| !rest.contains(['-', ' ']))?;
        return Some(SimDuration::from_secs(days * 86_400) + rest);
    }
    let (days, rest) = match text.split_once('-') {
        Some((days, rest)) => (Some(digits(days)?), rest),
        None => (None, text),
    };
    let (rest, fraction) = match rest.split_once('.') {
        Some((rest, fraction)) if fractions => (rest, fraction),
        Some(_) => return None,
        None => (rest, "0"),
    };
    digits(fraction)?;
    let mut parts = [0; 3];
    let mut count = 0;
    for part in rest.split(':') {
        *parts.get_mut(count)? = digits(part)?;
        count += 1;
    }
    let (hours, minutes, seconds) = match (days.is_some(), count) {
        (_, 3) => (parts[0], parts[1], parts[2]),
        (true, _) => (parts[0], parts[1], 0),
        (false, 2) => (0, parts[0], parts[1]),
        _ => return None,
    };
    Some(SimDuration::from_secs(days.unwrap_or(0) * 86_400 + hours * 3_600 + minutes * 60 + seconds))
}
