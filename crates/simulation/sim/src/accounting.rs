//! Job accounting: a daemon (slurmdbd) that records in its database who ran what, and when.
//!
//! The leader sends each start and end once it is committed. While the database is frozen or the daemon is down,
//! records queue at the controller (the DBD agent queue in `sdiag`). Scheduling continues, and the leader retries every
//! [`Timing::accounting_retry_micros`](crate::Timing::accounting_retry_micros).
//!
//! The model makes these simplifications:
//! - The controller and the daemon have a dedicated link that network faults don't affect.
//! - The whole backlog is sent in one message, and no record is ever dropped. slurmctld drops records beyond
//!   `MaxDBDMsgs`, which is 10,000 or more.
//! - Pending jobs aren't recorded.
//! - A write to a frozen database fails immediately, not after a timeout.
//! - Only the faults in [`operations`](crate::operations) also slow down the controller, as a real stall does.

use imbl::Vector;

use crate::cluster_state::{AccountingRecord, ClusterState};

/// The accounting daemon and its database.
#[derive(Clone, Debug, Default)]
pub struct Accounting {
    /// What the database holds.
    records: Vector<AccountingRecord>,
    /// The records that the daemon is writing to the database.
    writing: Option<Vector<AccountingRecord>>,
    /// Numbers the writes, so that the completion of an abandoned write can be recognized.
    write: u32,
    frozen: bool,
    down: bool,
    /// Whether an attempt to send has failed since the last write.
    behind: bool,
}

/// The result of sending records to the daemon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sent {
    /// The write with this number has started.
    Begun(u32),
    /// The send failed. `news` is true for the first failure since the last write.
    InVain { news: bool },
}

impl Accounting {
    /// The records in the database, in chronological order.
    pub const fn records(&self) -> &Vector<AccountingRecord> {
        &self.records
    }

    /// Whether the database is unresponsive.
    pub const fn is_frozen(&self) -> bool {
        self.frozen
    }

    /// Whether the daemon is down.
    pub const fn is_down(&self) -> bool {
        self.down
    }

    /// The number of records in `cluster_state` that the database doesn't have yet.
    pub fn lacks(&self, cluster_state: &ClusterState) -> usize {
        cluster_state.accounting().len().saturating_sub(self.records.len())
    }

    /// Fills the database with the records from before the run.
    pub(crate) fn restore(&mut self, past: &ClusterState) {
        self.records.clone_from(past.accounting());
    }

    /// Whether a write is under way.
    pub(crate) const fn is_writing(&self) -> bool {
        self.writing.is_some()
    }

    /// Starts writing the records of `cluster_state` that the database lacks.
    pub(crate) fn send(&mut self, cluster_state: &ClusterState, is_stalled: bool) -> Sent {
        if self.frozen || self.down || is_stalled {
            return Sent::InVain { news: !std::mem::replace(&mut self.behind, true) };
        }
        let held = self.records.len().min(cluster_state.accounting().len());
        self.writing = Some(cluster_state.accounting().skip(held));
        self.write += 1;
        Sent::Begun(self.write)
    }

    /// Completes a write, unless it was abandoned. Returns its number of records if some of them had been queued.
    pub(crate) fn written(&mut self, write: u32) -> Option<usize> {
        let new = self.writing.take_if(|_| write == self.write)?;
        if self.frozen {
            return None;
        }
        let count = new.len();
        self.records.append(new);
        std::mem::take(&mut self.behind).then_some(count)
    }

    /// Freezes or unfreezes the database. Returns `false` if it is already in that state.
    pub(crate) const fn set_frozen(&mut self, frozen: bool) -> bool {
        std::mem::replace(&mut self.frozen, frozen) != frozen
    }

    /// Kills the daemon, which loses its current write, or restarts it. Returns `false` if it is already in that state.
    pub(crate) fn set_down(&mut self, down: bool) -> bool {
        let changes = self.down != down;
        self.down = down;
        self.writing.take_if(|_| changes);
        changes
    }
}
