//! What an intent can ask of the queue table: a column to sort by, and a filter.

use serde::{Deserialize, Serialize};

use super::Cause;

/// What the queue can be sorted by.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Column {
    /// Position in the queue.
    #[default]
    Place,
    Job,
    /// Account, then user.
    Account,
    /// Number of GPUs or CPUs requested.
    Size,
    /// The time limit.
    Limit,
    /// Time spent pending.
    Wait,
    /// Expected start time.
    Start,
}

/// Which part of the queue is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueFilter {
    /// Stuck, pending and running jobs.
    #[default]
    All,
    /// Only the pending jobs.
    Pending,
    /// One row per account with pending jobs.
    ByAccount,
    /// A row for each kind of reason.
    ByReason,
    /// The jobs of the account with this index.
    Account(usize),
    /// The jobs that wait for one kind of reason.
    Cause(Cause),
}

impl QueueFilter {
    /// The queue's top-level views, in display order.
    pub const WAYS: [QueueFilter; 4] = [Self::All, Self::Pending, Self::ByAccount, Self::ByReason];

    /// The display name of the matching view in [`WAYS`](Self::WAYS).
    pub const fn name(self) -> &'static str {
        match self {
            Self::All => "Active jobs",
            Self::Pending => "Pending jobs",
            Self::ByAccount | Self::Account(_) => "By team",
            Self::ByReason | Self::Cause(_) => "By reason",
        }
    }

    /// Whether it shows rows for groups of jobs.
    pub const fn groups(self) -> bool {
        matches!(self, Self::ByAccount | Self::ByReason)
    }
}
