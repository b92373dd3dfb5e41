//! A shared buffer in which each part of the scene owns a span. All records of one kind take one draw call,
//! and a change uploads only its span.

use std::collections::BTreeMap;
use std::ops::Range;

use bytemuck::Zeroable;

/// Changes within this many records of each other are merged into one upload.
const NEAR: usize = 128;

/// A buffer divided into spans. Unused records are zeroed, and a zeroed record draws nothing.
pub(crate) struct Arena<T> {
    items: Vec<T>,
    /// The start and capacity of each free span.
    free: BTreeMap<usize, usize>,
    changed: Vec<Range<usize>>,
}

/// A range in an arena. It is valid only for the arena that allocated it.
#[derive(Debug, Default)]
pub(crate) struct Span {
    start: usize,
    room: usize,
    used: usize,
}

impl<T> Default for Arena<T> {
    fn default() -> Self {
        Self { items: Vec::new(), free: BTreeMap::new(), changed: Vec::new() }
    }
}

impl<T: Copy + Zeroable> Arena<T> {
    /// Replaces a span's contents, reallocating it if it is too small.
    pub(crate) fn write(&mut self, span: &mut Span, items: &[T]) {
        if items.len() > span.room {
            self.clear(span);
            let room = items.len().next_power_of_two();
            let start = self.free.iter().find(|(_, free)| **free == room).map(|(start, _)| *start);
            let start = start.unwrap_or(self.items.len());
            if self.free.remove(&start).is_none() {
                self.items.resize(start + room, T::zeroed());
                // The GPU buffer may still have stale records in this range.
                self.changed.push(start..start + room);
            }
            *span = Span { start, room, used: 0 };
        }
        let touched = items.len().max(span.used);
        if touched == 0 {
            return;
        }
        let place = &mut self.items[span.start..span.start + touched];
        place[..items.len()].copy_from_slice(items);
        place[items.len()..].fill(T::zeroed());
        span.used = items.len();
        self.changed.push(span.start..span.start + touched);
    }

    /// Clears and frees a span.
    pub(crate) fn clear(&mut self, span: &mut Span) {
        if span.room == 0 {
            return;
        }
        self.write(span, &[]);
        self.free.insert(span.start, span.room);
        *span = Span::default();
        // Trim free spans from the end, so that they aren't drawn.
        while let Some((&start, &room)) = self.free.last_key_value()
            && start + room == self.items.len()
        {
            self.free.remove(&start);
            self.items.truncate(start);
        }
    }

    /// The whole list.
    pub(crate) fn items(&self) -> &[T] {
        &self.items
    }

    /// The ranges changed since the last call, sorted and without overlaps.
    pub(crate) fn take_changes(&mut self) -> Vec<Range<usize>> {
        let mut changes = std::mem::take(&mut self.changed);
        changes.sort_unstable_by_key(|range| range.start);
        let mut merged: Vec<Range<usize>> = Vec::with_capacity(changes.len());
        for mut range in changes {
            range.end = range.end.min(self.items.len());
            match merged.last_mut() {
                _ if range.is_empty() => {}
                Some(last) if range.start <= last.end + NEAR => last.end = last.end.max(range.end),
                _ => merged.push(range),
            }
        }
        merged
    }
}

#[cfg(test)]
#[allow(clippy::single_range_in_vec_init, reason = "a list of changes may have one")]
mod tests {
    use super::*;

    #[test]
    fn spans_do_not_overlap_and_unused_slots_are_zero() {
        let mut arena = Arena::<u32>::default();
        let (mut a, mut b) = (Span::default(), Span::default());
        arena.write(&mut a, &[1, 2, 3]);
        arena.write(&mut b, &[7]);
        assert_eq!(arena.items(), [1, 2, 3, 0, 7]);
        arena.write(&mut a, &[9]);
        assert_eq!(arena.items(), [9, 0, 0, 0, 7]);
    }

    #[test]
    fn an_outgrown_span_moves_and_its_space_is_reused() {
        let mut arena = Arena::<u32>::default();
        let [mut a, mut b, mut c] = [(); 3].map(|()| Span::default());
        arena.write(&mut a, &[1, 2]);
        arena.write(&mut b, &[7]);
        arena.write(&mut a, &[1, 2, 3]);
        assert_eq!(arena.items(), [0, 0, 7, 1, 2, 3, 0]);
        arena.write(&mut c, &[5, 6]);
        assert_eq!(arena.items(), [5, 6, 7, 1, 2, 3, 0]);
        arena.clear(&mut a);
        assert_eq!(arena.items(), [5, 6, 7], "the end that nobody uses is gone");
        assert_eq!(arena.take_changes(), [0..3]);
        arena.clear(&mut c);
        arena.clear(&mut b);
        assert!(arena.items().is_empty() && arena.take_changes().is_empty());
    }

    #[test]
    fn a_new_span_is_reported_as_changed_in_full() {
        let mut arena = Arena::<u32>::default();
        arena.write(&mut Span::default(), &[1, 2, 3]);
        assert_eq!(arena.take_changes(), [0..4]);
    }

    #[test]
    fn changes_are_reported_once_and_nearby_ones_are_merged() {
        let mut arena = Arena::<u32>::default();
        let mut spans: Vec<Span> = (0..4).map(|_| Span::default()).collect();
        spans.iter_mut().for_each(|span| arena.write(span, &[1; 256]));
        assert_eq!(arena.take_changes(), [0..1024]);
        assert_eq!(arena.take_changes().len(), 0);
        arena.write(&mut spans[3], &[2; 10]);
        arena.write(&mut spans[0], &[2; 256]);
        assert_eq!(arena.take_changes(), [0..256, 768..1024]);
        arena.write(&mut spans[1], &[]);
        arena.write(&mut spans[1], &[]);
        assert_eq!(arena.take_changes(), [256..512]);
    }
}
