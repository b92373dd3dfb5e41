//! Disk faults, and the durability rules that can be broken on purpose.

use std::fmt;

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;
use switchyard_raft::{Index, Term};
use thiserror::Error;

use crate::scenario_syntax;

/// A fault of a replica's disk. Unless noted otherwise, it lasts until the disk is repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "disk_fault"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum DiskFault {
    /// Every write takes this much longer.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    Slow(#[serde(with = "scenario_syntax::duration")] SimDuration),
    /// Writes hang until the disk is repaired.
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
    /// Fsync reports success without syncing, so the next power loss discards those writes.
    Lies,
    /// Flips a bit in the record that holds this entry, or in the latest earlier record if none does. This can't be
    /// repaired.
    Rots(Index),
    /// Erases the disk without the replica noticing. This can't be repaired.
    Wiped,
}

impl fmt::Display for DiskFault {
    /// A phrase that can follow "the disk of replica B".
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
    /// Whether the fault can destroy acknowledged data even if the replica follows every rule.
    pub const fn destroys(self) -> bool {
        matches!(self, DiskFault::Lies | DiskFault::Rots(_) | DiskFault::Wiped)
    }
}

/// A rule that durability depends on. Each one can be broken on purpose, to show what it prevents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DiskRule {
    /// Nothing is acknowledged before its fsync has succeeded.
    AcknowledgeAfterFsync,
    /// After a failed fsync the process stops: a second one would report success for bytes that are gone.
    StopAfterFailedFsync,
    /// A record counts only if its checksum is right.
    VerifyChecksums,
    /// Recovery only truncates records that were never acknowledged.
    KeepAcknowledged,
    /// A new file is durable before it takes the old one's place.
    NewFileDurableFirst,
}

impl DiskRule {
    /// Every disk rule.
    pub const ALL: [DiskRule; 5] = [
        DiskRule::AcknowledgeAfterFsync,
        DiskRule::StopAfterFailedFsync,
        DiskRule::VerifyChecksums,
        DiskRule::KeepAcknowledged,
        DiskRule::NewFileDurableFirst,
    ];
}

/// The reason that a replica can no longer write. It displays as a phrase that follows the replica's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum WriteError {
    /// The disk is full.
    #[error("found that its disk was full")]
    Full,
    /// The disk is read-only.
    #[error("found that its disk was read-only")]
    ReadOnly,
    /// An fsync failed, so the disk's contents are unknown until it is read again.
    #[error("saw an fsync fail")]
    FsyncFailed,
}

/// The damage that a replica found on its disk. It displays as a phrase that follows the replica's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error, Serialize, Deserialize)]
#[error(
    "found its log {} after entry {readable}, but had acknowledged entries up to {acknowledged} in term {term}",
    if *.cut_off { "truncated" } else { "corrupted" }
)]
pub struct Damage {
    /// The last entry that can be read.
    pub readable: Index,
    /// Whether the log ends there. Otherwise, it continues with corrupt data.
    pub cut_off: bool,
    /// The last entry that was acknowledged.
    pub acknowledged: Index,
    /// The term that was acknowledged.
    pub term: Term,
}
