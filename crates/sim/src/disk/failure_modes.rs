//! What can go wrong with a disk, and the rules of its user that can be broken on purpose.

use std::fmt;

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;
use switchyard_raft::{Index, Term};
use thiserror::Error;

use crate::scenario_syntax;

/// A fault of a replica's disk. It lasts until the disk is mended, unless it says otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum DiskFault {
    /// Every write takes this much longer.
    Slow(#[serde(with = "scenario_syntax::duration")] SimDuration),
    /// No write is ever done. Those that wait are done once the disk is mended.
    Hung,
    /// Nothing more can be written; what was written before is synced.
    Full,
    /// Nothing can be written or synced.
    ReadOnly,
    /// When power is lost, some sectors of unsynced writes are on the disk and others aren't, in any order.
    Reorders,
    /// When power is lost, the unsynced writes are on the disk up to some byte in the middle.
    Tears,
    /// The next fsync fails and the bytes are gone, but the one after it reports success for them. Happens once.
    FsyncFails,
    /// Fsync reports success and does nothing: the next loss of power takes it all.
    Lies,
    /// A bit of the record that brought this entry turns over; of the newest one before, if there is none. Can't be mended.
    Rots(Index),
    /// The disk is empty, and the replica doesn't know. Can't be mended.
    Wiped,
}

impl fmt::Display for DiskFault {
    /// What an onlooker says of "the disk of replica B".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            DiskFault::Slow(more) => {
                write!(f, "takes {} ms longer for every write", more.as_micros() as f64 / 1e3)
            }
            DiskFault::Hung => write!(f, "hangs, so no write ever completes"),
            DiskFault::Full => write!(f, "is full"),
            DiskFault::ReadOnly => write!(f, "is read-only"),
            DiskFault::Reorders => {
                write!(f, "reorders writes, which only becomes visible after a power loss")
            }
            DiskFault::Tears => write!(f, "will tear the last write on power loss"),
            DiskFault::FsyncFails => write!(f, "will fail the next fsync and lose its data"),
            DiskFault::Lies => write!(f, "acknowledges writes that it has not persisted"),
            DiskFault::Rots(entry) => write!(f, "has a flipped bit at entry {entry}"),
            DiskFault::Wiped => write!(f, "was wiped"),
        }
    }
}

impl DiskFault {
    /// Whether it may take what was acknowledged from a user that makes no mistake.
    pub const fn destroys(self) -> bool {
        matches!(self, DiskFault::Lies | DiskFault::Rots(_) | DiskFault::Wiped)
    }
}

/// A rule without which a disk can't be trusted. Each can be broken, to see that it is missed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiskRule {
    /// Nothing is acknowledged before its fsync has succeeded.
    AcknowledgeAfterFsync,
    /// After a failed fsync the process stops: a second one would report success for bytes that are gone.
    StopAfterFailedFsync,
    /// A record counts only if its checksum is right.
    VerifyChecksums,
    /// Recovery cuts off only what was never acknowledged.
    KeepAcknowledged,
    /// A new file is durable before it takes the old one's place.
    NewFileDurableFirst,
}

impl DiskRule {
    /// All of them.
    pub const ALL: [DiskRule; 5] = [
        DiskRule::AcknowledgeAfterFsync,
        DiskRule::StopAfterFailedFsync,
        DiskRule::VerifyChecksums,
        DiskRule::KeepAcknowledged,
        DiskRule::NewFileDurableFirst,
    ];
}

/// Why a replica can't go on writing, as the half of a sentence that follows its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum WriteError {
    /// No room.
    #[error("found that its disk was full")]
    Full,
    /// No permission.
    #[error("found that its disk was read-only")]
    ReadOnly,
    /// An fsync failed: nobody knows what is on the disk until it is read again.
    #[error("saw an fsync fail")]
    FsyncFailed,
}

/// Why a replica can't trust its disk, as the half of a sentence that follows its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
#[error(
    "found its log {} after entry {readable}, but had acknowledged entries up to {acknowledged} in term {term}",
    if *.cut_off { "truncated" } else { "corrupted" }
)]
pub struct Damage {
    /// The last entry that can be read.
    pub readable: Index,
    /// Whether nothing follows there; otherwise something does that is no record.
    pub cut_off: bool,
    /// The last entry that was acknowledged.
    pub acknowledged: Index,
    /// The term that was.
    pub term: Term,
}
