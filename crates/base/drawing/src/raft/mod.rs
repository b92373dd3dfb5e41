//! The Raft diagram: replicas and their logs, in rows that line up by log index, or side by side in an article's figure.

mod columns;
mod entry;
mod replica;
mod rows;

use std::ops::Range;

pub use entry::{Entry, Safety};
pub use replica::{Replica, Role};
pub use rows::{Grid, draw_route};

/// The state of a Raft cluster. Draw it with [`Diagram::draw_columns`] or [`Diagram::draw_rows`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    /// The replicas, from left to right, or from top to bottom.
    pub replicas: Vec<Replica>,
    /// The log index at which each replica's `log` starts.
    pub first_index: u64,
    /// The sides of a network partition.
    pub groups: Vec<Group>,
    /// The messages in flight.
    pub messages: Vec<Message>,
}

impl Diagram {
    fn log_length(&self) -> usize {
        self.replicas.iter().map(|replica| replica.log.len()).max().unwrap_or(0)
    }
}

/// Neighboring replicas that can reach each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The replicas' positions in the diagram.
    pub replicas: Range<usize>,
    /// Whether the group can commit entries.
    pub has_quorum: bool,
    /// The group's label, such as "2 of 5: no quorum".
    pub text: String,
}

impl Group {
    /// A group that can reach `up` of the cluster's `voters`.
    pub fn new(replicas: Range<usize>, up: usize, voters: usize) -> Group {
        let has_quorum = up > voters / 2;
        Group {
            replicas,
            has_quorum,
            text: format!("{up} of {voters}: {}quorum", if has_quorum { "" } else { "no " }),
        }
    }
}

/// What a message carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// Log entries or a snapshot.
    Entries,
    /// A vote, or a request for one.
    Vote,
    /// A heartbeat or a reply.
    Other,
}

/// A message between two replicas.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The sender's position in the diagram.
    pub from: usize,
    /// The receiver's position.
    pub to: usize,
    /// How far it has come, from 0 to 1.
    pub progress: f64,
    /// What it carries.
    pub content: Content,
    /// Whether the message is lost, in which case it stops at the first partition.
    pub is_lost: bool,
}
