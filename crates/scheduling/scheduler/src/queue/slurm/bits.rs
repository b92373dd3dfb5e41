//! Bit sets stored in slices of words.

pub(super) fn insert(set: &mut [u64], place: usize) {
    if let Some(word) = set.get_mut(place / 64) {
        *word |= 1 << (place % 64);
    }
}

pub(super) fn remove(set: &mut [u64], place: usize) {
    if let Some(word) = set.get_mut(place / 64) {
        *word &= !(1 << (place % 64));
    }
}

pub(super) fn contains(set: &[u64], place: usize) -> bool {
    set.get(place / 64).is_some_and(|word| word >> (place % 64) & 1 == 1)
}

pub(super) fn len(set: &[u64]) -> u32 {
    set.iter().map(|word| word.count_ones()).sum()
}

/// Adds `others` to `set`, and returns how many were new.
pub(super) fn add_all(set: &mut [u64], others: &[u64]) -> u32 {
    let mut new = 0;
    for (word, others) in set.iter_mut().zip(others) {
        new += (others & !*word).count_ones();
        *word |= others;
    }
    new
}

/// Removes `others` from `set`, and returns how many remain.
pub(super) fn remove_all(set: &mut [u64], others: &[u64]) -> u32 {
    let mut left = 0;
    for (word, others) in set.iter_mut().zip(others) {
        *word &= !others;
        left += word.count_ones();
    }
    left
}

/// Whether the set has at least `least` members.
pub(super) fn has_at_least(set: &[u64], least: u32) -> bool {
    let mut count = 0;
    least == 0
        || set.iter().filter(|word| **word != 0).any(|word| {
            count += word.count_ones();
            count >= least
        })
}

/// Stores the intersection of `some` and `others` in `set`, and returns its size.
pub(super) fn intersection(set: &mut [u64], some: &[u64], others: &[u64]) -> u32 {
    let mut any = 0;
    for ((word, some), others) in set.iter_mut().zip(some).zip(others) {
        *word = some & others;
        any |= *word;
    }
    if any == 0 { 0 } else { len(set) }
}

/// Stores `all` minus `others` in `set`, and returns its size.
pub(super) fn difference(set: &mut [u64], all: &[u64], others: &[u64]) -> u32 {
    let mut count = 0;
    for ((word, all), others) in set.iter_mut().zip(all).zip(others) {
        *word = all & !others;
        count += word.count_ones();
    }
    count
}

/// How many members are in `all` and not in `others`.
pub(super) fn difference_len(all: &[u64], others: &[u64]) -> u32 {
    all.iter().zip(others).map(|(all, others)| (all & !others).count_ones()).sum()
}

/// The members in ascending order.
pub(super) fn iter(set: &[u64]) -> impl Iterator<Item = usize> + '_ {
    let (mut place, mut rest) = (0, set.first().copied().unwrap_or(0));
    std::iter::from_fn(move || {
        while rest == 0 {
            place += 1;
            rest = *set.get(place)?;
        }
        let bit = rest.trailing_zeros() as usize;
        rest &= rest - 1;
        Some(64 * place + bit)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sets_hold_what_was_put_in() {
        let mut set = vec![0; 3];
        [0, 63, 64, 191].into_iter().for_each(|place| insert(&mut set, place));
        insert(&mut set, 192);
        assert_eq!(iter(&set).collect::<Vec<_>>(), [0, 63, 64, 191]);
        let mut rest = vec![7; 3];
        assert_eq!(difference(&mut rest, &set, &[1, 1, 0]), 2);
        assert_eq!(difference_len(&set, &[1, 1, 0]), 2);
        let mut both = set.clone();
        assert_eq!(intersection(&mut both, &set, &[1, 1, 0]), 2);
        assert_eq!(iter(&both).collect::<Vec<_>>(), [0, 64]);
        assert_eq!(iter(&rest).collect::<Vec<_>>(), [63, 191]);
        assert_eq!(remove_all(&mut set, &[1, 1, 0]), 2);
        assert_eq!(iter(&set).collect::<Vec<_>>(), [63, 191]);
    }
}
