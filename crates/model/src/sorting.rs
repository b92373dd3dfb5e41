//! One sort for many callers, since each copy of a generic sort adds to the page's download.

use std::cmp::Ordering;

/// The numbers below `count`, sorted stably.
pub fn order_by(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}
