//! Log entries, stored in shared chunks. Cloning copies only one pointer per chunk and the entries that don't
//! fill a chunk yet.

use std::collections::VecDeque;
use std::ops::{Index, Range};
use std::sync::Arc;

use crate::message::Entry;

const CHUNK: usize = 64;

/// A list that supports appending, and removing from either end.
#[derive(Debug, Clone, Default)]
pub(crate) struct Entries {
    /// Full chunks. They never change.
    full: VecDeque<Arc<[Entry]>>,
    /// How many entries of the first chunk were discarded, or 0 if there are no chunks.
    forgotten: usize,
    /// The entries after the full chunks. Always shorter than a chunk.
    tail: Vec<Entry>,
}

impl Entries {
    pub(crate) fn len(&self) -> usize {
        self.full.len() * CHUNK + self.tail.len() - self.forgotten
    }

    pub(crate) fn get(&self, place: usize) -> Option<&Entry> {
        (place < self.len()).then(|| &self[place])
    }

    /// The entries at these positions, which must exist.
    pub(crate) fn range(
        &self,
        places: Range<usize>,
    ) -> impl ExactSizeIterator<Item = &Entry> + DoubleEndedIterator + Clone {
        places.map(|place| &self[place])
    }

    pub(crate) fn last(&self) -> Option<&Entry> {
        self.tail.last().or_else(|| self.full.back()?.last())
    }

    pub(crate) fn push(&mut self, entry: Entry) {
        self.tail.push(entry);
        if self.tail.len() == CHUNK {
            self.full.push_back(self.tail.drain(..).collect());
        }
    }

    /// Keeps the first `len` entries.
    pub(crate) fn truncate(&mut self, len: usize) {
        let len = len + self.forgotten;
        while self.full.len() * CHUNK > len {
            let last = self.full.pop_back();
            self.tail.clear();
            self.tail.extend(last.iter().flat_map(|chunk| chunk.iter()).cloned());
        }
        self.tail.truncate(len - self.full.len() * CHUNK);
        self.drop_forgotten();
    }

    /// Drops the first `count` entries.
    pub(crate) fn forget(&mut self, count: usize) {
        self.forgotten += count.min(self.len());
        self.drop_forgotten();
    }

    fn drop_forgotten(&mut self) {
        while self.forgotten >= CHUNK && self.full.pop_front().is_some() {
            self.forgotten -= CHUNK;
        }
        if self.full.is_empty() {
            self.tail.drain(..std::mem::take(&mut self.forgotten));
        }
    }

    /// Like `slice::partition_point`, over the first `len` entries.
    pub(crate) fn partition_point(&self, len: usize, holds: impl Fn(&Entry) -> bool) -> usize {
        let (mut low, mut high) = (0, len);
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&holds) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }
}

impl Index<usize> for Entries {
    type Output = Entry;

    fn index(&self, place: usize) -> &Entry {
        let place = place + self.forgotten;
        match self.full.get(place / CHUNK) {
            Some(chunk) => &chunk[place % CHUNK],
            None => &self.tail[place - self.full.len() * CHUNK],
        }
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut all = Entries::default();
        entries.into_iter().for_each(|entry| all.push(entry));
        all
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use proptest::prelude::*;

    use super::*;
    use crate::message::Payload;

    #[derive(Debug, Clone)]
    enum Operation {
        Push(usize),
        Truncate(usize),
        Forget(usize),
    }

    fn operation() -> impl Strategy<Value = Operation> {
        prop_oneof![
            (0..200usize).prop_map(Operation::Push),
            (0..400usize).prop_map(Operation::Truncate),
            (0..150usize).prop_map(Operation::Forget),
        ]
    }

    proptest! {
        #[test]
        fn entries_behave_like_a_vec_and_clones_are_independent(operations in prop::collection::vec(operation(), 1..20)) {
            let (mut ours, mut plain) = (Entries::default(), Vec::new());
            let mut copies = Vec::new();
            let mut next = 1;
            for operation in operations {
                copies.push((ours.clone(), plain.clone()));
                match operation {
                    Operation::Push(count) => for _ in 0..count {
                        let entry = Entry { term: next / 50 + 1, index: next, payload: Payload::Nothing };
                        next += 1;
                        ours.push(entry.clone());
                        plain.push(entry);
                    },
                    Operation::Truncate(len) => {
                        ours.truncate(len.min(plain.len()));
                        plain.truncate(len);
                    }
                    Operation::Forget(count) => {
                        ours.forget(count);
                        plain.drain(..count.min(plain.len()));
                    }
                }
            }
            copies.push((ours, plain));
            for (ours, plain) in copies {
                prop_assert_eq!(ours.len(), plain.len());
                prop_assert_eq!(ours.last(), plain.last());
                prop_assert!((0..=plain.len()).all(|place| ours.get(place) == plain.get(place)));
                let small = |entry: &Entry| entry.term <= 3;
                prop_assert_eq!(ours.partition_point(plain.len(), small), plain.partition_point(small));
            }
        }
    }
}
