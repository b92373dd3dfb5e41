//! The accounting beside the control plane: a daemon (slurmdbd) that writes to its database who ran what, and when.
//!
//! The leader sends each start and end once it is committed. While the database is frozen or the daemon is down, records wait at
//! the controller (`sdiag` calls that the DBD agent's queue), scheduling goes on, and the leader tries again every
//! [`Timing::accounting_retry_micros`](crate::Timing::accounting_retry_micros).
//!
//! What is simplified: the two talk over a cable of their own that no cut of the network concerns. All that waits goes in one message,
//! however much it is, and nothing is ever dropped from the queue (slurmctld drops records beyond `MaxDBDMsgs`, 10,000 or more). Jobs
//! that wait aren't told of. A try at a frozen database fails at once instead of after a timeout. Only the faults of
//! [`operations`](crate::operations) also slow the controller down, as a real stall does.

use imbl::Vector;

use crate::cluster_state::{AccountingRecord, ClusterState};

/// The accounting daemon and its database.
#[derive(Clone, Debug, Default)]
pub struct Accounting {
    /// What the database holds.
    records: Vector<AccountingRecord>,
    /// What the daemon is writing to it.
    writing: Option<Vector<AccountingRecord>>,
    /// Counts writes, so that the end of one that was given up is known for what it is.
    write: u32,
    frozen: bool,
    down: bool,
    /// Whether the leader has tried in vain since the last write.
    behind: bool,
}

/// What becomes of records that a leader sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sent {
    /// This write has begun.
    Begun(u32),
    /// Nobody answers, for the first time since the last write or not.
    InVain { news: bool },
}

impl Accounting {
    /// What the database holds, in the order in which it happened.
    pub const fn records(&self) -> &Vector<AccountingRecord> {
        &self.records
    }

    /// Whether the database answers nobody.
    pub const fn is_frozen(&self) -> bool {
        self.frozen
    }

    /// Whether the daemon is down.
    pub const fn is_down(&self) -> bool {
        self.down
    }

    /// How many records of this cluster state the database lacks.
    pub fn lacks(&self, cluster_state: &ClusterState) -> usize {
        cluster_state.accounting().len().saturating_sub(self.records.len())
    }

    /// The database holds what happened before the run began.
    pub(crate) fn restore(&mut self, past: &ClusterState) {
        self.records.clone_from(past.accounting());
    }

    /// Whether a write is under way.
    pub(crate) const fn is_writing(&self) -> bool {
        self.writing.is_some()
    }

    /// A leader sends what the database lacks of its cluster state.
    pub(crate) fn send(&mut self, cluster_state: &ClusterState, is_stalled: bool) -> Sent {
        if self.frozen || self.down || is_stalled {
            return Sent::InVain { news: !std::mem::replace(&mut self.behind, true) };
        }
        let held = self.records.len().min(cluster_state.accounting().len());
        self.writing = Some(cluster_state.accounting().skip(held));
        self.write += 1;
        Sent::Begun(self.write)
    }

    /// A write is done, unless something has come between. How many records it brought, if some had to wait for it.
    pub(crate) fn written(&mut self, write: u32) -> Option<usize> {
        let new = self.writing.take_if(|_| write == self.write)?;
        if self.frozen {
            return None;
        }
        let count = new.len();
        self.records.append(new);
        std::mem::take(&mut self.behind).then_some(count)
    }

    /// The database stands still from now on, or goes on; false if it does already.
    pub(crate) const fn set_frozen(&mut self, frozen: bool) -> bool {
        std::mem::replace(&mut self.frozen, frozen) != frozen
    }

    /// The daemon dies, and what it was writing is not written; or it starts again. False if that is so already.
    pub(crate) fn set_down(&mut self, down: bool) -> bool {
        let changes = self.down != down;
        self.down = down;
        self.writing.take_if(|_| changes);
        changes
    }
}
