//! Lists of host names as Slurm writes them: `n[01-03,07]`.

use std::cmp::Ordering;
use std::fmt::Write as _;

/// These names, sorted and in short.
pub(super) fn hostlist(names: &[&str]) -> String {
    let mut names = names.to_vec();
    names.sort_by(|one, other| name_order(one, other));
    compress(names.into_iter())
}

/// `n9` comes before `n10`.
pub(super) fn name_order(one: &str, other: &str) -> Ordering {
    let (one, other) = (cut(one), cut(other));
    (one.0, one.1.len(), one.1).cmp(&(other.0, other.1.len(), other.1))
}

/// Ascending numbers as `0-3,7`.
pub(super) fn number_ranges(numbers: &[u32]) -> String {
    let runs = numbers.chunk_by(|one, next| one.checked_add(1) == Some(*next)).map(|run| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    });
    runs.collect::<Vec<_>>().join(",")
}

/// A name, cut before the number that it ends with.
fn cut(name: &str) -> (&str, &str) {
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    name.split_at(name.len() - digits)
}

fn compress<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let mut groups: Vec<(&str, Vec<(&str, &str)>)> = Vec::new();
    for (stem, number) in names.map(cut) {
        match groups
            .last_mut()
            .filter(|(other, ranges)| *other == stem && ranges[0] != ("", "") && !number.is_empty())
        {
            Some((_, ranges)) => match ranges.last_mut().filter(|(_, last)| follows(last, number)) {
                Some((_, last)) => *last = number,
                None => ranges.push((number, number)),
            },
            None => groups.push((stem, vec![(number, number)])),
        }
    }
    let mut out = String::new();
    for (stem, ranges) in groups {
        if !out.is_empty() {
            out.push(',');
        }
        out.push_str(stem);
        if let [(one, last)] = ranges.as_slice()
            && one == last
        {
            out.push_str(one);
            continue;
        }
        for (place, (first, last)) in ranges.iter().enumerate() {
            out.push(if place == 0 { '[' } else { ',' });
            out.push_str(first);
            if first != last {
                // Writing to a string never fails.
                let _ = write!(out, "-{last}");
            }
        }
        out.push(']');
    }
    out
}

/// Whether the second number comes right after the first, padded alike.
fn follows(before: &str, after: &str) -> bool {
    let next = before.parse::<u64>().ok().and_then(|before| before.checked_add(1));
    next.is_some_and(|next| format!("{next:0width$}", width = before.len()) == after)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_need_one_stem_and_one_width() {
        let list = hostlist;
        assert_eq!(list(&["n01", "n02", "n03", "n07"]), "n[01-03,07]");
        assert_eq!(list(&["n07"]), "n07");
        assert_eq!(list(&["n10", "n9", "n011", "n"]), "n,n[9-10,011]");
        assert_eq!(list(&["dgx-1", "dgx-2", "login"]), "dgx-[1-2],login");
        assert_eq!(list(&[]), "");
    }
}
