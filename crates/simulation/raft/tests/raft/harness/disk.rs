//! A replica's disk: what was handed to it, and what a crash leaves.
//!
//! Writes are atomic and become durable in order. A crash loses those under way, except that the first few may already have
//! reached the medium without the replica having been told.

use std::collections::VecDeque;

use switchyard_raft::{Entry, HardState, Index, Persist, Restored};

#[derive(Debug, Clone, Default)]
pub(crate) struct Disk {
    durable: Restored,
    pending: VecDeque<Persist>,
}

impl Disk {
    pub(crate) fn new(durable: Restored) -> Self {
        Self { durable, pending: VecDeque::new() }
    }

    pub(crate) fn write(&mut self, persist: Persist) {
        self.pending.push_back(persist);
    }

    pub(crate) fn pending(&self) -> usize {
        self.pending.len()
    }

    /// Makes the oldest pending write durable.
    pub(crate) fn complete_one(&mut self) -> Option<Persist> {
        let persist = self.pending.pop_front()?;
        if let Some(snapshot) = &persist.snapshot {
            self.durable.entries.clear();
            self.durable.snapshot = Some(snapshot.clone());
        }
        if let Some(first) = persist.entries.first() {
            self.durable.entries.retain(|entry| entry.index < first.index);
            assert!(first.index <= self.last_index() + 1, "a write left a gap");
            self.durable.entries.extend(persist.entries.iter().cloned());
        }
        self.durable.hard_state = persist.hard_state;
        Some(persist)
    }

    /// Simulates a crash that only the first `reached` pending writes survive.
    pub(crate) fn crash(&mut self, reached: usize) {
        for _ in 0..reached {
            self.complete_one();
        }
        self.pending.clear();
    }

    pub(crate) fn durable(&self) -> &Restored {
        &self.durable
    }

    pub(crate) fn hard_state(&self) -> HardState {
        self.durable.hard_state
    }

    /// The last index that the snapshot covers.
    pub(crate) fn covered(&self) -> Index {
        self.durable.snapshot.as_ref().map_or(0, |snapshot| snapshot.index)
    }

    pub(crate) fn last_index(&self) -> Index {
        self.durable.entries.last().map_or(self.covered(), |entry| entry.index)
    }

    /// Whether the entry is there, or in the snapshot, which the checker checks on its own.
    pub(crate) fn holds(&self, entry: &Entry) -> bool {
        let at = |entries: &[Entry]| entries.binary_search_by_key(&entry.index, |entry| entry.index);
        entry.index <= self.covered()
            || at(&self.durable.entries).is_ok_and(|at| self.durable.entries[at] == *entry)
    }
}
