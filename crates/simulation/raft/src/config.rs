//! A replica's configuration, and its validation.

use crate::message::PeerId;
use crate::rule::Rules;

/// The configuration of one replica. All durations are in ticks, which are calls of [`RawNode::tick`](crate::RawNode::tick).
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Config {
    /// This replica's ID.
    pub id: PeerId,
    /// The group's initial voters, including this replica, in any order. Pass the same list at every start, because later
    /// changes are in the log. Leave it empty for a replica that joins an existing group, which learns the members from the
    /// leader.
    pub voters: Vec<PeerId>,
    /// The minimum election timeout, in ticks. Each timeout is drawn at random from `election_ticks..2 * election_ticks`.
    /// For `election_ticks` after it hears from a leader, a replica doesn't vote for any other candidate.
    pub election_ticks: u32,
    /// The number of ticks between a leader's heartbeats. It must be less than `election_ticks`.
    pub heartbeat_ticks: u32,
    /// The maximum number of entries in one append message.
    pub max_entries_per_message: usize,
    /// The maximum number of command bytes in one append message. A larger command is sent in a message by itself.
    pub max_bytes_per_message: usize,
    /// The maximum number of unacknowledged append messages with entries, per follower.
    pub max_inflight: usize,
    /// The leader stops sending entries to a follower while this many command bytes are unacknowledged.
    pub max_inflight_bytes: usize,
    /// The number of entries that compaction keeps from before the snapshot, so that a follower that is slightly behind
    /// doesn't need the whole snapshot.
    pub keep_entries: usize,
    /// A leader steps down if a write to its disk is still unfinished after this many ticks.
    pub max_write_ticks: u32,
    /// The largest difference in tick length between two replicas, in thousandths, at which
    /// [`ReadMode::Lease`](crate::ReadMode::Lease) is still safe.
    pub max_drift: u32,
    /// Rules that this replica deliberately breaks. Leave this empty, except to demonstrate what a rule prevents.
    #[serde(default)]
    pub broken: Rules,
}

/// The reason that a [`Config`] is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// The replica isn't one of the voters.
    #[error("voters: replica {id} is not listed; add it, or leave the list empty if it joins later")]
    NotAVoter {
        /// The replica's own id.
        id: PeerId,
    },
    /// A voter is listed twice.
    #[error("voters: {id} is listed more than once; list each replica once")]
    DuplicateVoter {
        /// The repeated id.
        id: PeerId,
    },
    /// `heartbeat_ticks` is zero.
    #[error("heartbeat_ticks is 0; it must be at least 1")]
    NoHeartbeat,
    /// The election timeout is too short for the heartbeat interval.
    #[error(
        "election_ticks is {election_ticks} and heartbeat_ticks is {heartbeat_ticks}; the election timeout must be longer than the heartbeat interval"
    )]
    ElectionNotAboveHeartbeat {
        /// The shortest election timeout.
        election_ticks: u32,
        /// The heartbeat interval.
        heartbeat_ticks: u32,
    },
    /// Twice the election timeout doesn't fit into 32 bits.
    #[error("election_ticks is {election_ticks}; it must be at most {}", u32::MAX / 2)]
    ElectionTooLong {
        /// The shortest election timeout.
        election_ticks: u32,
    },
    /// A limit is zero, so that nothing could ever be sent or written.
    #[error("{option} is 0; it must be at least 1")]
    ZeroLimit {
        /// The name of the option.
        option: &'static str,
    },
}

impl Config {
    /// Creates a configuration with a minimum election timeout of 10 ticks and a heartbeat every 2 ticks.
    #[must_use]
    pub fn new(id: PeerId, voters: Vec<PeerId>) -> Self {
        Self {
            id,
            voters,
            election_ticks: 10,
            heartbeat_ticks: 2,
            max_entries_per_message: 64,
            max_bytes_per_message: 1 << 20,
            max_inflight: 16,
            max_inflight_bytes: 16 << 20,
            keep_entries: 1000,
            max_write_ticks: 50,
            max_drift: 100,
            broken: Rules::NONE,
        }
    }

    /// Checks that the options are valid and consistent.
    ///
    /// # Errors
    /// Returns the first problem found.
    pub fn validate(&self) -> Result<(), ConfigError> {
        let mut voters = self.voters.clone();
        voters.sort_unstable();
        if let Some(pair) = voters.windows(2).find(|pair| pair[0] == pair[1]) {
            return Err(ConfigError::DuplicateVoter { id: pair[0] });
        }
        if !voters.is_empty() && voters.binary_search(&self.id).is_err() {
            return Err(ConfigError::NotAVoter { id: self.id });
        }
        if self.heartbeat_ticks == 0 {
            return Err(ConfigError::NoHeartbeat);
        }
        if self.election_ticks <= self.heartbeat_ticks {
            return Err(ConfigError::ElectionNotAboveHeartbeat {
                election_ticks: self.election_ticks,
                heartbeat_ticks: self.heartbeat_ticks,
            });
        }
        if self.election_ticks > u32::MAX / 2 {
            return Err(ConfigError::ElectionTooLong { election_ticks: self.election_ticks });
        }
        let limits = [
            ("max_entries_per_message", self.max_entries_per_message == 0),
            ("max_bytes_per_message", self.max_bytes_per_message == 0),
            ("max_inflight", self.max_inflight == 0),
            ("max_inflight_bytes", self.max_inflight_bytes == 0),
            ("max_write_ticks", self.max_write_ticks == 0),
        ];
        match limits.into_iter().find(|(_, is_zero)| *is_zero) {
            Some((option, _)) => Err(ConfigError::ZeroLimit { option }),
            None => Ok(()),
        }
    }
}
