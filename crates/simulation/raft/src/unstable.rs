//! Tracks which parts of the log, term and vote were handed to the driver, and which of those are durable.
//!
//! Writes overlap. While one is in progress, a new leader may overwrite its entries, and a third may restore
//! an entry with the same index and term. Completing the first write doesn't make that entry durable, because
//! the second removes it again (etcd's "append ABA race"). So each overwrite lowers the index that the
//! pending writes will make durable.

use std::collections::VecDeque;

use crate::message::{Index, PeerId, Term};
use crate::ready::PersistMark;

/// Term and vote, which decide elections and must never go backwards.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct TermAndVote {
    pub(crate) term: Term,
    pub(crate) vote: Option<PeerId>,
}

/// A write that was handed out and isn't acknowledged.
#[derive(Debug, Clone, Copy)]
struct Write {
    mark: PersistMark,
    /// When this write is done, the log on disk agrees with the one in memory at least up to here.
    last: Index,
    term_and_vote: TermAndVote,
}

/// Tracks how much of the in-memory state has reached the disk.
#[derive(Debug, Clone)]
pub(crate) struct Unstable {
    /// The log up to here survives a crash. Raised by acknowledged writes, lowered when the log is overwritten.
    durable: Index,
    /// The term and vote that would survive a crash.
    durable_term_and_vote: TermAndVote,
    /// The first entry that no write contains yet; `durable < unwritten`.
    unwritten: Index,
    /// The term and vote in the newest write.
    written_term_and_vote: TermAndVote,
    writes: VecDeque<Write>,
    /// Whether the newest snapshot still has to be written.
    pub(crate) snapshot_is_new: bool,
    next_mark: u64,
}

impl Unstable {
    /// Starts from restored state, all of which is durable.
    pub(crate) fn new(last: Index, term_and_vote: TermAndVote) -> Self {
        Self {
            durable: last,
            durable_term_and_vote: term_and_vote,
            unwritten: last + 1,
            written_term_and_vote: term_and_vote,
            writes: VecDeque::new(),
            snapshot_is_new: false,
            next_mark: 1,
        }
    }

    pub(crate) fn durable(&self) -> Index {
        self.durable
    }

    pub(crate) fn durable_term_and_vote(&self) -> TermAndVote {
        self.durable_term_and_vote
    }

    pub(crate) fn unwritten(&self) -> Index {
        self.unwritten
    }

    pub(crate) fn written_term_and_vote(&self) -> TermAndVote {
        self.written_term_and_vote
    }

    /// The log is about to be overwritten from `first` on.
    pub(crate) fn overwrite(&mut self, first: Index) {
        let kept = first.saturating_sub(1);
        self.durable = self.durable.min(kept);
        self.unwritten = self.unwritten.min(first);
        for write in &mut self.writes {
            write.last = write.last.min(kept);
        }
    }

    /// Records a write of everything up to `last`, and returns its mark.
    pub(crate) fn write(&mut self, last: Index, term_and_vote: TermAndVote) -> PersistMark {
        let mark = PersistMark(self.next_mark);
        self.next_mark += 1;
        self.unwritten = last + 1;
        self.written_term_and_vote = term_and_vote;
        self.snapshot_is_new = false;
        self.writes.push_back(Write { mark, last, term_and_vote });
        mark
    }

    /// The oldest pending write.
    pub(crate) fn oldest(&self) -> Option<PersistMark> {
        self.writes.front().map(|write| write.mark)
    }

    /// Marks this write and all earlier ones as durable. Unknown marks are ignored.
    pub(crate) fn acknowledge(&mut self, mark: PersistMark) {
        if mark.0 >= self.next_mark {
            return;
        }
        while let Some(write) = self.writes.front().copied().filter(|write| write.mark <= mark) {
            self.durable = self.durable.max(write.last);
            self.durable_term_and_vote = write.term_and_vote;
            self.writes.pop_front();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn term_and_vote(term: Term) -> TermAndVote {
        TermAndVote { term, vote: None }
    }

    /// etcd testdata/async_storage_writes_append_aba_race: the first write doesn't make a restored entry
    /// durable.
    #[test]
    fn an_old_write_does_not_make_a_rewritten_entry_durable() {
        let mut unstable = Unstable::new(4, term_and_vote(1));
        let first = unstable.write(5, term_and_vote(1));
        unstable.overwrite(5);
        let second = unstable.write(5, term_and_vote(2));
        unstable.overwrite(5);
        let third = unstable.write(5, term_and_vote(3));
        unstable.acknowledge(first);
        assert_eq!(unstable.durable(), 4);
        unstable.acknowledge(second);
        assert_eq!(unstable.durable(), 4);
        assert_eq!(unstable.durable_term_and_vote(), term_and_vote(2));
        unstable.acknowledge(third);
        assert_eq!(unstable.durable(), 5);
    }

    #[test]
    fn an_ack_covers_earlier_writes_and_unknown_marks_are_ignored() {
        let mut unstable = Unstable::new(0, term_and_vote(0));
        unstable.write(1, term_and_vote(1));
        let second = unstable.write(3, term_and_vote(1));
        unstable.write(4, term_and_vote(2));
        unstable.acknowledge(PersistMark(99));
        assert_eq!(unstable.durable(), 0);
        unstable.acknowledge(second);
        assert_eq!((unstable.durable(), unstable.durable_term_and_vote()), (3, term_and_vote(1)));
        unstable.acknowledge(second);
        assert_eq!(unstable.durable(), 3);
    }
}
