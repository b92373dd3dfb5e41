//! A log of changes to the cluster, so that a scheduler can update incrementally.

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_model::{JobId, NodeId};

use super::Cluster;

/// The journal keeps this many changes, plus two per node. A reader that is further behind rescans
/// everything.
const KEPT: usize = 1 << 14;

/// Identifies what changed. The new state is read from the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// A job arrived, started, ended, was requeued or left the queue.
    Job(JobId),
    /// A node's free resources changed.
    Node(NodeId),
    /// A node went out of service or came back.
    Service(NodeId),
}

/// A cluster's recent changes. A cloned cluster gets a separate journal.
#[derive(Debug, Default)]
pub(crate) struct Journal {
    of: Arc<()>,
    /// The number of the first change that is still kept.
    first: u64,
    changes: VecDeque<Change>,
    spare: usize,
}

/// A reader's position in a journal.
#[derive(Clone, Debug)]
pub(crate) struct Bookmark {
    of: Arc<()>,
    next: u64,
}

impl Journal {
    pub(crate) fn new(nodes: usize) -> Self {
        Journal { spare: 2 * nodes, ..Journal::default() }
    }

    #[inline]
    pub(crate) fn note(&mut self, change: Change) {
        if self.changes.len() >= KEPT + self.spare {
            self.changes.pop_front();
            self.first += 1;
        }
        self.changes.push_back(change);
    }

    pub(crate) fn bookmark(&self) -> Bookmark {
        Bookmark { of: Arc::clone(&self.of), next: self.first + self.changes.len() as u64 }
    }

    /// The changes since `bookmark`, or `None` when it belongs to another cluster or they are no longer kept.
    pub(crate) fn since(&self, bookmark: &Bookmark) -> Option<impl Iterator<Item = Change> + use<'_>> {
        let read = bookmark.next.checked_sub(self.first)?;
        let read = usize::try_from(read).ok().filter(|&read| read <= self.changes.len())?;
        Arc::ptr_eq(&self.of, &bookmark.of).then(|| self.changes.range(read..).copied())
    }

    /// Returns the changes since `bookmark`, as `since` does, and moves the bookmark past them.
    pub(crate) fn read(&self, bookmark: &mut Bookmark) -> Option<impl Iterator<Item = Change> + use<'_>> {
        let changes = self.since(bookmark)?;
        bookmark.next = self.first + self.changes.len() as u64;
        Some(changes)
    }
}

impl Clone for Journal {
    fn clone(&self) -> Self {
        Journal::new(self.spare / 2)
    }
}

impl Cluster {
    /// Clones the cluster along with the changes after `bookmark`, and returns a bookmark for the clone.
    pub(crate) fn copy_for(&self, bookmark: &Bookmark) -> Option<(Cluster, Bookmark)> {
        let unread = self.journal.since(bookmark)?;
        let mut copy = self.clone();
        let start = copy.journal.bookmark();
        copy.journal.changes.extend(unread);
        Some((copy, start))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_reader_gets_new_changes_unless_it_is_too_far_behind() {
        let mut journal = Journal::new(0);
        let start = journal.bookmark();
        journal.note(Change::Job(JobId(1)));
        let middle = journal.bookmark();
        journal.note(Change::Node(NodeId(7)));
        let read = |journal: &Journal, mark| journal.since(mark).map(Iterator::collect::<Vec<_>>);
        assert_eq!(read(&journal, &middle).unwrap(), [Change::Node(NodeId(7))]);
        assert_eq!(read(&journal, &start).unwrap().len(), 2);
        assert_eq!(read(&journal.clone(), &start), None);
        for _ in 0..KEPT {
            journal.note(Change::Job(JobId(2)));
        }
        assert_eq!(read(&journal, &start), None);
        assert_eq!(read(&journal, &journal.bookmark()).unwrap(), []);
    }
}
