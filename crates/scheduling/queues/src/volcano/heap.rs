//! Volcano's priority queue, and the random order in which Go visits a map.

use crate::{Draws, Subject};

/// A binary heap that isn't rebuilt when its items change. Shares change while queues and victims are in it, so Volcano's
/// order depends on exactly how the heap moves them.
#[derive(Clone, Debug)]
pub(super) struct Heap<T>(Vec<T>);

/// Whether the first item should be popped before the second.
type Before<'a, T> = &'a dyn Fn(T, T) -> bool;

impl<T: Copy> Heap<T> {
    pub(super) fn new(items: Vec<T>, before: Before<'_, T>) -> Heap<T> {
        let mut heap = Heap(items);
        (1..heap.0.len()).for_each(|place| heap.sift_up(place, before));
        heap
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn items(&self) -> &[T] {
        &self.0
    }

    pub(super) fn push(&mut self, item: T, before: Before<'_, T>) {
        self.0.push(item);
        self.sift_up(self.0.len() - 1, before);
    }

    pub(super) fn pop(&mut self, before: Before<'_, T>) -> Option<T> {
        let items = &mut self.0;
        let first = (!items.is_empty()).then(|| items.swap_remove(0))?;
        let mut place = 0;
        while 2 * place + 1 < items.len() {
            let left = 2 * place + 1;
            let child = left + usize::from(left + 1 < items.len() && before(items[left + 1], items[left]));
            if !before(items[child], items[place]) {
                break;
            }
            items.swap(place, child);
            place = child;
        }
        Some(first)
    }

    fn sift_up(&mut self, mut place: usize, before: Before<'_, T>) {
        while place > 0 && before(self.0[place], self.0[(place - 1) / 2]) {
            self.0.swap(place, (place - 1) / 2);
            place = (place - 1) / 2;
        }
    }
}

/// Puts items in random order by drawing one at a time.
pub(super) fn shuffle<T>(items: &mut [T], draws: &mut dyn Draws, subject: impl Fn(&[T]) -> Subject<'_>) {
    for next in 0..items.len().saturating_sub(1) {
        let drawn = draws.pick(subject(&items[next..]), items.len() - next);
        items.swap(next, next + drawn);
    }
}
