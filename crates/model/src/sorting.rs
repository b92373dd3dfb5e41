//! One sort for many callers, since each copy of a generic sort adds to the page's download.

use std::cmp::Ordering;

/// The numbers below `count`, sorted stably.
pub fn order_by(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// Stable sorts that share one copy of the algorithm in WebAssembly, where they are slower for it. Elsewhere they are the standard ones.
pub trait SharedSort<T> {
    /// As [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// As [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// As [`slice::sort`].
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        if cfg!(target_family = "wasm") {
            let order = order_by(self.len(), &|one, other| compare(&self[one], &self[other]));
            arrange(order, &mut |one, other| self.swap(one, other));
        } else {
            self.sort_by(compare);
        }
    }
}

/// `collect` for a `BTreeMap` or `BTreeSet`, whose own brings a copy of the sort. In WebAssembly it inserts item by item.
pub trait CollectTree: Iterator + Sized {
    /// As [`Iterator::collect`].
    fn collect_tree<C: Default + Extend<Self::Item> + FromIterator<Self::Item>>(self) -> C {
        if !cfg!(target_family = "wasm") {
            return self.collect();
        }
        let mut tree = C::default();
        tree.extend(self);
        tree
    }
}

impl<I: Iterator> CollectTree for I {}

/// Brings the item at `order[place]` to each place, one cycle of the permutation after the other.
#[inline(never)]
fn arrange(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut place = start;
        while order[place] != start && order[place] != place {
            let from = std::mem::replace(&mut order[place], place);
            swap(place, from);
            place = from;
        }
        order[place] = place;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shared_sort_gives_what_the_standard_one_gives() {
        for number in 0..5_u32.pow(6) {
            let mut items: Vec<_> = (0..6).map(|place| (number / 5_u32.pow(place) % 5, place)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            let order = order_by(items.len(), &|one, other| items[one].0.cmp(&items[other].0));
            arrange(order, &mut |one, other| items.swap(one, other));
            assert_eq!(items, expected);
        }
    }
}
