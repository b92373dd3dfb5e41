//! Sorting and collecting without compiling another copy of the sort.
//!
//! The standard sorts are compiled once for each element type and closure, and collecting into a `BTreeMap` or a
//! `BTreeSet` includes one. Hundreds of those copies lengthen every build and the page's download. Prefer the methods
//! here, which give the same results more slowly, and use the standard ones where a profile shows the difference.
//!
//! With the standard ones everywhere, the quick build's first visit is 4.0% larger (1.6% with brotli), which exceeds two
//! size limits, and the library's modules are 8% to 9% larger.

use std::cmp::Ordering;

/// Returns the indexes below `count`, sorted stably.
#[inline(never)]
pub fn order_by(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// Stable sorts that all share one compiled copy of the algorithm.
pub trait SharedSort<T> {
    /// Gives the same order as [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Gives the same order as [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Gives the same order as [`slice::sort_by_cached_key`], and also computes each key only once.
    fn shared_sort_by_cached_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K)
    where
        Self: AsMut<[T]>,
    {
        let items = self.as_mut();
        if items.len() > 1 {
            let keys: Vec<K> = items.iter().map(key).collect();
            apply_swaps(items, &sorting_swaps(keys.len(), &|one, other| keys[one].cmp(&keys[other])));
        }
    }

    /// Gives the same order as [`slice::sort`].
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        if self.len() > 1 {
            let swaps = sorting_swaps(self.len(), &|one, other| compare(&self[one], &self[other]));
            apply_swaps(self, &swaps);
        }
    }
}

/// Returns the pairs of indexes to swap, in order, to sort `count` items. Sorted input allocates nothing.
#[inline(never)]
fn sorting_swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    if (1..count).all(|index| compare(index - 1, index).is_le()) {
        return Vec::new();
    }
    let mut order = order_by(count, compare);
    let mut swaps = Vec::with_capacity(count);
    // Follow each cycle of the permutation. A finished position points to itself.
    for start in 0..count {
        let mut position = start;
        while order[position] != start {
            let source = std::mem::replace(&mut order[position], position);
            swaps.push((position, source));
            position = source;
        }
        order[position] = position;
    }
    swaps
}

fn apply_swaps<T>(items: &mut [T], swaps: &[(usize, usize)]) {
    for &(one, other) in swaps {
        items.swap(one, other);
    }
}

/// Collects into a `BTreeMap` or a `BTreeSet` by inserting the items instead of sorting them.
pub trait CollectTree: Iterator + Sized {
    /// As with [`Iterator::collect`], a key that appears several times gets its last value.
    fn collect_tree<C: Default + Extend<Self::Item> + FromIterator<Self::Item>>(self) -> C {
        let mut tree = C::default();
        tree.extend(self);
        tree
    }
}

impl<I: Iterator> CollectTree for I {}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// Every list of up to six keys below five. Each key is paired with its position, to tell ties apart.
    fn short_lists() -> impl Iterator<Item = Vec<(u32, u32)>> {
        let list = |length, digits| (0..length).map(|place| (digits / 5_u32.pow(place) % 5, place)).collect();
        (0..=6).flat_map(move |length| (0..5_u32.pow(length)).map(move |digits| list(length, digits)))
    }

    #[test]
    fn shared_sorts_match_the_standard_stable_sort() {
        for mut expected in short_lists() {
            let [mut by_key, mut by_cached_key, mut whole] = [(); 3].map(|()| expected.clone());
            expected.sort_by_key(|item| item.0);
            by_key.shared_sort_by_key(|item| item.0);
            by_cached_key.shared_sort_by_cached_key(|item| item.0);
            whole.shared_sort();
            assert_eq!([&by_key, &by_cached_key, &whole], [&expected; 3]);
        }
    }

    #[test]
    fn a_repeated_key_keeps_its_last_value() {
        let tree: BTreeMap<_, _> = [(2, 'a'), (1, 'b'), (2, 'c')].into_iter().collect_tree();
        assert_eq!(Vec::from_iter(tree), [(1, 'b'), (2, 'c')]);
    }
}
