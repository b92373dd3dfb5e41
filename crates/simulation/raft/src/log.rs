//! One replica's log: its entries, and how far they are durable, committed and applied. A snapshot can replace the beginning
//! of the log.

use crate::entries::Entries;
use crate::membership_log::MembershipLog;
use crate::message::{Entry, Index, Term};
use crate::snapshot::Snapshot;
use crate::unstable::Unstable;

/// The index and term that identify an entry. Zeros mean "before the first entry".
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Place {
    pub(crate) index: Index,
    pub(crate) term: Term,
}

/// A replica's log. Indexes start at 1, and terms never decrease. The first entries may have been compacted.
#[derive(Debug, Clone)]
pub struct Log {
    /// The last compacted entry. It is committed and covered by a snapshot.
    pub(crate) start: Place,
    /// The entries after `start`.
    pub(crate) entries: Entries,
    /// The commit index. It never decreases, and `commit <= last_index`.
    pub(crate) commit: Index,
    /// The last index handed to the driver to apply. It only increases, and at most to
    /// `min(commit, durable)`.
    pub(crate) applied: Index,
    /// The newest snapshot, with `start.index <= snapshot.index <= commit`.
    pub(crate) snapshot: Option<Snapshot>,
    pub(crate) members: MembershipLog,
    pub(crate) unstable: Unstable,
}

/// The leader's entries contradict what this replica knows to be committed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CommittedConflict {
    pub(crate) index: Index,
}

impl Log {
    /// The index of the last entry, even if it was compacted. It is 0 if the log has never had an entry.
    #[must_use]
    pub fn last_index(&self) -> Index {
        self.entries.last().map_or(self.start.index, |entry| entry.index)
    }

    /// The term of the last entry, even if it was compacted. It is 0 if the log has never had an entry.
    #[must_use]
    pub fn last_term(&self) -> Term {
        self.entries.last().map_or(self.start.term, |entry| entry.term)
    }

    /// The first index that hasn't been compacted. There may be no entry at that index yet.
    #[must_use]
    pub fn first_index(&self) -> Index {
        self.start.index + 1
    }

    /// The newest snapshot, if there is one. It covers at least all compacted entries.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_ref()
    }

    /// The term of the entry at `index`. It is known for the last compacted entry and all later ones. In a log that was
    /// never compacted, index 0 has term 0.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.start.index {
            return Some(self.start.term);
        }
        self.entry(index).map(|entry| entry.term)
    }

    /// The entry at `index`, unless it doesn't exist or was compacted.
    #[must_use]
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        let at = usize::try_from(index.checked_sub(self.first_index())?).ok()?;
        self.entries.get(at)
    }

    /// The entries from `first` up to and including `last`, as far as they exist.
    pub fn entries(
        &self,
        first: Index,
        last: Index,
    ) -> impl ExactSizeIterator<Item = &Entry> + DoubleEndedIterator + Clone {
        self.entries.range(self.position(first.saturating_sub(1))..self.position(last))
    }

    /// The highest index that is known to be committed.
    #[must_use]
    pub fn commit(&self) -> Index {
        self.commit
    }

    /// The index of the last entry that was returned in [`Ready::committed`](crate::Ready::committed).
    #[must_use]
    pub fn applied(&self) -> Index {
        self.applied
    }

    /// The index up to which the log is durable on this replica.
    #[must_use]
    pub fn durable(&self) -> Index {
        self.unstable.durable()
    }

    /// How many of `entries` lie at or before `index`.
    fn position(&self, index: Index) -> usize {
        let beyond_start = index.saturating_sub(self.start.index);
        usize::try_from(beyond_start).unwrap_or(usize::MAX).min(self.entries.len())
    }

    /// Whether this log matches, up to `index`, a leader's log that has `term` there. Compacted entries
    /// always match, because every leader has all committed entries (openraft #511).
    pub(crate) fn agrees_at(&self, index: Index, term: Term) -> bool {
        index < self.start.index || self.term_at(index) == Some(term)
    }

    /// Whether a log that ends with (`last_term`, `last_index`) is at least as up to date as this one (Raft
    /// paper, section 5.4.1).
    pub(crate) fn candidate_is_up_to_date(&self, last_term: Term, last_index: Index) -> bool {
        (last_term, last_index) >= (self.last_term(), self.last_index())
    }

    /// The greatest index up to `index` whose term is at most `term`. A log that has `term` at `index` can't
    /// match this one beyond that. Compacted entries always qualify.
    pub(crate) fn conflict_hint(&self, index: Index, term: Term) -> Index {
        let small = self.entries.partition_point(self.position(index), |entry| entry.term <= term);
        let hint = self.start.index + small as Index;
        hint.min(index)
    }

    /// Appends an entry that this replica created as leader.
    pub(crate) fn push(&mut self, entry: Entry) {
        debug_assert_eq!(entry.index, self.last_index() + 1);
        debug_assert!(entry.term >= self.last_term());
        self.members.note(&entry);
        self.entries.push(entry);
    }

    /// Merges a leader's entries, which must follow an index where the logs match. Truncates only at a real
    /// conflict, so that a short, delayed append can't remove newer entries.
    pub(crate) fn merge(&mut self, entries: Vec<Entry>) -> Result<(), CommittedConflict> {
        let agreeing = entries.iter().take_while(|entry| self.agrees_at(entry.index, entry.term)).count();
        let mut fresh = entries.into_iter().skip(agreeing).peekable();
        let Some(first) = fresh.peek().map(|entry| entry.index) else {
            return Ok(());
        };
        if first <= self.commit {
            return Err(CommittedConflict { index: first });
        }
        debug_assert!(first <= self.last_index() + 1);
        self.truncate_after(first - 1);
        for entry in fresh {
            self.push(entry);
        }
        Ok(())
    }

    /// Removes everything after `index` that isn't committed.
    pub(crate) fn truncate_after(&mut self, index: Index) {
        let kept = index.max(self.commit);
        if kept < self.last_index() {
            self.unstable.overwrite(kept + 1);
            self.members.cut(kept + 1);
            self.entries.truncate(self.position(kept));
        }
    }

    /// Drops the entries up to `index`, which a snapshot covers.
    pub(crate) fn forget(&mut self, index: Index) {
        let passed = self.position(index);
        if let Some(last) = passed.checked_sub(1).and_then(|last| self.entries.get(last)) {
            self.start = Place { index: last.index, term: last.term };
            self.entries.forget(passed);
        }
    }

    /// Raises the commit index to `index`, if that is higher and exists. Returns whether it rose.
    pub(crate) fn commit_to(&mut self, index: Index) -> bool {
        let index = index.min(self.last_index());
        let rises = index > self.commit;
        if rises {
            self.commit = index;
        }
        rises
    }

    /// Whether there are new entries to apply. A snapshot that the state machine lacks must be applied first.
    pub(crate) fn has_committed(&self) -> bool {
        let needed = self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index);
        let end = self.appliable();
        end > self.applied && end >= needed
    }

    /// The last index that may be applied: committed and on disk.
    fn appliable(&self) -> Index {
        self.commit.min(self.unstable.durable())
    }

    /// Takes the entries that are ready to apply. Call it after [`Log::take_snapshot`].
    pub(crate) fn take_committed(&mut self) -> Vec<Entry> {
        if !self.has_committed() {
            return Vec::new();
        }
        let end = self.appliable();
        let entries = self.entries(self.applied + 1, end).cloned().collect();
        self.applied = end;
        entries
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

    use super::*;
    use crate::membership::Membership;
    use crate::message::Payload;
    use crate::ready::{HardState, Restored};

    fn entries(first: Index, terms: &[Term]) -> Vec<Entry> {
        (first..).zip(terms).map(|(index, &term)| Entry { term, index, payload: Payload::Nothing }).collect()
    }

    fn log(terms: &[Term]) -> Log {
        let hard_state = HardState { term: 9, vote: None, commit: 0 };
        let restored = Restored { hard_state, snapshot: None, entries: entries(1, terms) };
        crate::restore::log(restored, Membership::default()).unwrap()
    }

    fn terms(log: &Log) -> Vec<Term> {
        log.entries(1, Index::MAX).map(|entry| entry.term).collect()
    }

    #[test]
    fn out_of_range_lookups_find_nothing() {
        let log = log(&[1, 1, 2]);
        assert_eq!(log.term_at(0), Some(0));
        assert_eq!(log.term_at(3), Some(2));
        assert_eq!(log.term_at(4), None);
        assert_eq!(log.term_at(Index::MAX), None);
        assert_eq!(log.entries(2, 2).len(), 1);
        assert_eq!(log.entries(0, Index::MAX).len(), 3);
        assert_eq!(log.entries(3, 2).len(), 0);
        assert_eq!(log.entries(Index::MAX, Index::MAX).len(), 0);
    }

    #[test]
    fn merging_truncates_only_at_a_conflict() {
        let mut log = log(&[1, 1, 2, 2]);
        log.merge(entries(2, &[1])).unwrap();
        assert_eq!(terms(&log), [1, 1, 2, 2]);
        log.merge(entries(3, &[2, 2, 3])).unwrap();
        assert_eq!(terms(&log), [1, 1, 2, 2, 3]);
        assert_eq!(log.durable(), 4);
        log.merge(entries(2, &[1, 4])).unwrap();
        assert_eq!(terms(&log), [1, 1, 4]);
        assert_eq!(log.durable(), 2);
    }

    #[test]
    fn committed_entries_are_never_truncated() {
        let mut log = log(&[1, 1, 2]);
        assert!(log.commit_to(2));
        assert_eq!(log.merge(entries(2, &[3])), Err(CommittedConflict { index: 2 }));
        assert_eq!(terms(&log), [1, 1, 2]);
        assert!(!log.commit_to(1));
        assert_eq!(log.commit(), 2);
    }

    #[test]
    fn hints_skip_whole_terms() {
        let log = log(&[1, 1, 4, 4, 5]);
        assert_eq!(log.conflict_hint(5, 5), 5);
        assert_eq!(log.conflict_hint(5, 3), 2);
        assert_eq!(log.conflict_hint(9, 4), 4);
        assert_eq!(log.conflict_hint(2, 4), 2);
        assert_eq!(log.conflict_hint(2, 0), 0);
    }

    #[test]
    fn a_compacted_log_keeps_its_first_index() {
        let mut log = log(&[1, 1, 2, 2, 3]);
        log.commit_to(4);
        assert_eq!(log.take_committed().len(), 4);
        log.compact(4, [7].into(), 1).unwrap();
        assert_eq!((log.first_index(), log.last_index(), log.last_term()), (4, 5, 3));
        assert_eq!([2, 3, 4, 5].map(|index| log.term_at(index)), [None, Some(2), Some(2), Some(3)]);
        assert_eq!(log.entries(1, Index::MAX).len(), 2);
        assert_eq!(log.entries(1, 2).len(), 0);
        assert!(log.agrees_at(1, 9) && log.agrees_at(3, 2) && !log.agrees_at(3, 1));
        assert_eq!([1, 3, 5].map(|index| log.conflict_hint(index, 1)), [1, 3, 3]);
        // A delayed append that spans the compaction point changes nothing.
        log.merge(entries(2, &[1, 2, 2])).unwrap();
        assert_eq!((log.last_index(), log.entries(1, Index::MAX).len()), (5, 2));
    }
}
