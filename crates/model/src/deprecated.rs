//! Released names that were replaced. They keep working; docs/compatibility.md says more.
#![allow(deprecated, reason = "the shims refer to each other")]

use std::cmp::Ordering;

/// See [`crate::JobConstraints`].
#[deprecated(note = "use `JobConstraints`")]
pub type Terms = crate::JobConstraints;

/// See [`crate::CompactPlacement`].
#[deprecated(note = "use `CompactPlacement`")]
pub type Kept = crate::CompactPlacement;

/// See [`crate::PodRecord`].
#[deprecated(note = "use `PodRecord` for a row of a trace, or convert it into a `switchyard_kube::PodSpec`")]
pub type PodSpec = crate::PodRecord;

/// Returns the indexes `0..count`, stably sorted by `compare`.
#[deprecated(note = "sort a vector of indexes with `sort_by`")]
pub fn order_by(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// The standard stable sorts under other names.
#[deprecated(note = "use `sort`, `sort_by` and `sort_by_key`")]
pub trait SharedSort<T> {
    /// Same as [`slice::sort_by`].
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Same as [`slice::sort_by_key`].
    fn shared_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.shared_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Same as [`slice::sort`].
    fn shared_sort(&mut self)
    where
        T: Ord,
    {
        self.shared_sort_by(T::cmp);
    }
}

impl<T> SharedSort<T> for [T] {
    fn shared_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        self.sort_by(compare);
    }
}

/// [`Iterator::collect`] under another name.
#[deprecated(note = "use `collect`")]
pub trait CollectTree: Iterator + Sized {
    /// Same as [`Iterator::collect`].
    fn collect_tree<C: Default + Extend<Self::Item> + FromIterator<Self::Item>>(self) -> C {
        self.collect()
    }
}

impl<I: Iterator> CollectTree for I {}
