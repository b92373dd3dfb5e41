//! Small things as tables, reports and command lines write them.

pub mod prose;

use switchyard_model::{Fleet, SimTime};
use switchyard_scheduler::metrics::CutOff;

/// In seconds, without needless digits.
pub fn seconds(at: SimTime) -> String {
    let (whole, rest) = (at.as_micros() / 1_000_000, at.as_micros() % 1_000_000);
    if rest == 0 {
        return whole.to_string();
    }
    format!("{whole}.{rest:06}").trim_end_matches('0').to_owned()
}

/// `20 min`, `3.5 h` or `31.2 days`: as precise as a mean over a few runs is.
pub fn rounded(secs: f64) -> String {
    let tenths = |value: f64| format!("{value:.1}").trim_end_matches(".0").to_owned();
    match secs {
        ..59.5 => format!("{secs:.0} s"),
        ..570.0 => format!("{} min", tenths(secs / 60.0)),
        ..3_570.0 => format!("{:.0} min", secs / 60.0),
        ..172_800.0 => format!("{} h", tenths(secs / 3_600.0)),
        _ => format!("{} days", tenths(secs / 86_400.0)),
    }
}

/// `0.4`, `12` or `3,100`.
pub fn amount(value: f64) -> String {
    if value < 9.95 {
        format!("{value:.1}").trim_end_matches(".0").to_owned()
    } else {
        grouped(value.round() as u64)
    }
}

/// `16 nodes, 128 CPUs, 32 GPUs`.
pub fn described(fleet: &Fleet) -> String {
    let all = fleet.capacity();
    [counted(fleet.nodes().len(), "node"), counted(all.cpus, "CPU"), counted(all.gpus, "GPU")].join(", ")
}

/// `1 node`, `1024 nodes`.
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

/// A list names this many items, and counts the rest.
pub const NAMED: usize = 3;

/// `a, b and c`, or `a, b, c or 2 more`.
pub fn listed(mut names: Vec<String>, conjunction: &str) -> String {
    if names.len() > NAMED + 1 {
        let more = names.drain(NAMED..).count();
        names.push(format!("{} more", grouped(more as u64)));
    }
    match names.split_last() {
        Some((last, others @ [_, ..])) => format!("{} {conjunction} {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// `39% of the GPU-hours`: the share of the requested work that time limits cut off.
pub fn cut_off_share(cut_off: &CutOff, fleet: &Fleet) -> String {
    let share = match cut_off.share() * 100.0 {
        ..0.1 => "less than 0.1%".to_owned(),
        percent @ 9.95..99.5 => format!("{percent:.0}%"),
        percent => format!("{percent:.1}%"),
    };
    format!("{share} of the {}-hours", if fleet.has_gpus() { "GPU" } else { "CPU" })
}

/// Rows as lines, with the first column aligned on the left and the others on the right.
pub fn aligned(rows: &[Vec<String>]) -> String {
    let width =
        |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.chars().count()).max();
    let widths: Vec<usize> = (0..).map_while(width).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).enumerate().map(|(column, (cell, &width))| match column {
            0 => format!("{cell:width$}"),
            _ => format!("  {cell:>width$}"),
        });
        cells.collect::<String>().trim_end().to_owned()
    };
    rows.iter().map(line).collect::<Vec<_>>().join("\n")
}

/// For a shell.
pub fn quoted(text: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_=./:,+@".contains(c);
    if !text.is_empty() && text.chars().all(plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace('\'', "'\\''"))
}

/// With its first letter in capitals.
pub fn capital(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map(|first| first.to_uppercase().chain(chars).collect()).unwrap_or_default()
}

/// `1,024 nodes`.
pub fn count(number: u32, noun: &str) -> String {
    counted(grouped(number.into()), noun)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_seconds_have_no_decimals() {
        let said = |micros| seconds(SimTime::from_micros(micros));
        assert_eq!(said(599_850_000_000), "599850");
        assert_eq!(said(2_500_000), "2.5");
        assert_eq!(said(87_772_443), "87.772443");
        assert_eq!(said(10_000_000), "10");
    }
}
