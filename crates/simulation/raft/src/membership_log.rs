//! The membership configurations in a log. The newest takes effect as soon as it is appended, committed or
//! not. Truncating the log restores an earlier one, and a restarted replica recovers it from the log.

use std::sync::Arc;

use crate::membership::Membership;
use crate::message::{Entry, Index, Payload};

#[derive(Debug, Clone)]
struct Placed {
    index: Index,
    membership: Arc<Membership>,
}

/// The configurations in log order. The oldest is committed and stays until a later one is.
#[derive(Debug, Clone)]
pub(crate) struct MembershipLog {
    oldest: Placed,
    /// The configurations after the oldest one, in order of index.
    later: Vec<Placed>,
}

impl MembershipLog {
    pub(crate) fn new(index: Index, membership: Arc<Membership>) -> Self {
        Self { oldest: Placed { index, membership }, later: Vec::new() }
    }

    /// Records an appended entry if it is a configuration.
    pub(crate) fn note(&mut self, entry: &Entry) {
        if let Payload::Membership(membership) = &entry.payload {
            self.later.push(Placed { index: entry.index, membership: Arc::clone(membership) });
        }
    }

    /// Drops the configurations from index `first` on, which must be uncommitted.
    pub(crate) fn cut(&mut self, first: Index) {
        self.later.truncate(self.later.partition_point(|placed| placed.index < first));
    }

    /// Drops the configurations that are superseded at `index`, after log compaction.
    pub(crate) fn forget(&mut self, index: Index) {
        let passed = self.later.partition_point(|placed| placed.index <= index);
        if let Some(oldest) = self.later.drain(..passed).next_back() {
            self.oldest = oldest;
        }
    }

    fn newest(&self) -> &Placed {
        self.later.last().unwrap_or(&self.oldest)
    }

    /// The configuration in effect.
    pub(crate) fn current(&self) -> &Membership {
        &self.newest().membership
    }

    /// The log index of the current configuration.
    pub(crate) fn current_index(&self) -> Index {
        self.newest().index
    }

    /// The configuration that was in effect for a log that ended at `index`.
    pub(crate) fn at(&self, index: Index) -> &Arc<Membership> {
        let placed = self.later.iter().rev().find(|placed| placed.index <= index);
        &placed.unwrap_or(&self.oldest).membership
    }

    /// The configurations that some replica may still use for its quorum: the last one committed as of
    /// `commit`, and all later ones.
    pub(crate) fn in_force(&self, commit: Index) -> impl Iterator<Item = &Membership> {
        let later = self.later.iter().filter(move |placed| placed.index > commit);
        std::iter::once(self.at(commit))
            .chain(later.map(|placed| &placed.membership))
            .map(|membership| &**membership)
    }
}
