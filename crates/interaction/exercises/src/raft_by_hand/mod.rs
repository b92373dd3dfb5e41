//! Raft by hand: a few replicas of the real core, in which nothing happens except through a [`Move`].
//!
//! A [`Script`] is what a link stores. A [`Session`] plays it on a [`Group`], and keeps what Undo needs.

mod examples;
mod group;
mod logs;
mod moves;
mod session;
mod summary;
#[cfg(test)]
mod tests;
mod words;

use serde::{Deserialize, Serialize};
use switchyard_raft::PeerId;

pub use self::examples::{EXAMPLES, Example};
pub use self::group::{Group, Member};
pub use self::logs::{Logs, MOST_ENTRIES, REPLICAS};
pub use self::moves::{Move, RULES, Slot};
pub use self::session::{Script, Session};
pub use self::words::{Outcome, message_name, violation_title};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RaftIntent {
    /// A [`Move`], spelled as in a link.
    Do(String),
    /// Goes on with an example or with moves that were stepped back. Otherwise, it delivers the oldest message or waits for a timer.
    Next,
    Back,
    SelectReplica(PeerId),
    /// Selects the message at this position in the network.
    SelectMessage(usize),
    /// Opens the example with this name, from any scene.
    Example(String),
    /// Starts over with these [`Logs`].
    Start(String),
    /// Opens or closes the dialog for typing logs.
    EditLogs(bool),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    Replica(PeerId),
    Message(usize),
}
