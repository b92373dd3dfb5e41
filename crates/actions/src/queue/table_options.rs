//! What an intent can ask of the queue table: a column to sort by, and a filter.

use serde::{Deserialize, Serialize};

use super::Cause;

/// What the queue can be sorted by.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Column {
    /// The place in the queue.
    #[default]
    Place,
    /// The job's number.
    Job,
    /// Account, then user.
    Account,
    /// How many GPUs or processors it asks for.
    Size,
    /// The time limit.
    Limit,
    /// How long it waits.
    Wait,
    /// When it is expected to start.
    Start,
}

/// Which part of the queue is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum QueueFilter {
    /// Each job.
    #[default]
    All,
    /// A row for each account that waits.
    ByAccount,
    /// A row for each kind of reason.
    ByReason,
    /// The jobs of one account, by its place among all names.
    Account(usize),
    /// The jobs that wait for one kind of reason.
    Cause(Cause),
}

impl QueueFilter {
    /// The ways to look at the queue, in their order on the page.
    pub const WAYS: [QueueFilter; 3] = [Self::All, Self::ByAccount, Self::ByReason];

    /// Its name on the page, for one of the [`WAYS`](Self::WAYS).
    pub const fn name(self) -> &'static str {
        match self {
            Self::All => "All jobs",
            Self::ByAccount | Self::Account(_) => "By team",
            Self::ByReason | Self::Cause(_) => "By reason",
        }
    }

    /// Whether it shows rows for groups of jobs.
    pub const fn groups(self) -> bool {
        matches!(self, Self::ByAccount | Self::ByReason)
    }
}
