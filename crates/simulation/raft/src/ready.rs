//! The work that a replica gives its driver, and the state that the driver restores after a restart.
//!
//! Messages that can be sent immediately and messages that must wait for the disk are in separate fields, so that a driver
//! can't confuse them.

use crate::message::{Entry, Index, Message, PeerId, Term};
use crate::reads::Read;
use crate::snapshot::Snapshot;

/// The state that must survive a crash, other than the log and the snapshot.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct HardState {
    /// The highest term that the replica has seen.
    pub term: Term,
    /// The candidate that the replica voted for in that term.
    pub vote: Option<PeerId>,
    /// An index up to which the log is known to be committed. It may lag, because it is saved with other changes and never
    /// causes a write by itself.
    pub commit: Index,
}

/// The state that was read from disk at startup. A new replica starts with the default.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Restored {
    /// The newest durable hard state.
    pub hard_state: HardState,
    /// The newest durable snapshot.
    pub snapshot: Option<Snapshot>,
    /// The durable log. It begins at index 1, or with the entries of the newest write that had a snapshot.
    pub entries: Vec<Entry>,
}

/// Identifies one [`Persist`]. Later writes have higher marks. A mark is valid only for the replica that issued it, and only
/// until that replica restarts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub struct PersistMark(pub(crate) u64);

/// One atomic write. Writes must become durable in the order in which they were returned.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Persist {
    /// Replaces the hard state on disk.
    pub hard_state: HardState,
    /// Replaces the snapshot on disk, and also **the whole log**, which then consists of `entries` alone. The old log may be
    /// deleted only once both the snapshot and the entries are durable.
    pub snapshot: Option<Snapshot>,
    /// Replaces the log on disk from `entries[0].index` on. If this is empty and there is no snapshot, the log is unchanged.
    pub entries: Vec<Entry>,
    /// Pass this to [`RawNode::on_persisted`](crate::RawNode::on_persisted) once the write is durable.
    pub mark: PersistMark,
    /// Send these only after the write is durable. If the replica crashes first, discard them.
    pub messages: Vec<Message>,
}

/// Work for the driver. Sending, writing and applying can happen in any order, but writes must stay in order, and so must
/// committed entries.
#[derive(Debug, Clone, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Ready {
    /// Messages that can be sent immediately.
    pub messages: Vec<Message>,
    /// The next write. It is present if there is something to write, or a message that must wait for earlier writes.
    pub persist: Option<Persist>,
    /// A snapshot to load into the state machine before applying `committed`. It is already durable on this replica.
    pub snapshot: Option<Snapshot>,
    /// Entries to apply to the state machine: committed, and durable on this replica.
    pub committed: Vec<Entry>,
    /// Reads that can be served once all of `committed` is applied.
    pub reads: Vec<Read>,
}
