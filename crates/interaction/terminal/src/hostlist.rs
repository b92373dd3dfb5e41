//! Lists of host names as Slurm writes them: `n[01-03,07]`.

use std::cmp::Ordering;

use switchyard_model::SharedSort;

/// Sorts the names and compresses them into a host list.
pub fn hostlist(names: &[&str]) -> String {
    let mut names = names.to_vec();
    names.shared_sort_by(|one, other| name_order(one, other));
    let names: Vec<_> = names.into_iter().map(cut).collect();
    let groups = names.chunk_by(|one, next| one.0 == next.0 && !one.1.is_empty());
    groups.map(compress).collect::<Vec<_>>().join(",")
}

/// Compares names in natural order, so that `n9` comes before `n10`.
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

/// Splits a name into its prefix and trailing digits.
fn cut(name: &str) -> (&str, &str) {
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    name.split_at(name.len() - digits)
}

/// Names with one stem, each cut before its number.
fn compress(names: &[(&str, &str)]) -> String {
    if let [(stem, number)] = names {
        return format!("{stem}{number}");
    }
    let ranges = names.chunk_by(|one, next| follows(one.1, next.1)).map(|run| match run {
        [(_, first), .., (_, last)] => format!("{first}-{last}"),
        _ => run[0].1.to_owned(),
    });
    format!("{}[{}]", names[0].0, ranges.collect::<Vec<_>>().join(","))
}

/// Whether `after` is `before` plus one, with the same zero padding.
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
