//! What a replica is told when it starts, and the bounds within which that makes sense.

use crate::message::PeerId;
use crate::rule::Rules;

/// How one replica behaves. All durations are counted in calls of [`RawNode::tick`](crate::RawNode::tick).
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Config {
    /// This replica's own id.
    pub id: PeerId,
    /// The voters with which the group began, this replica included, in any order; the same at every start. Changes of the group
    /// are in the log. Empty for a replica that joins a group: it learns from the leader who is in it.
    pub voters: Vec<PeerId>,
    /// The shortest election timeout in ticks. Each timeout is drawn from
    /// `election_ticks..2 * election_ticks`. For as long as `election_ticks` after it heard from a leader, a
    /// replica helps nobody else to power.
    pub election_ticks: u32,
    /// Ticks between two heartbeats of a leader; less than `election_ticks`.
    pub heartbeat_ticks: u32,
    /// The most entries that one append message carries.
    pub max_entries_per_message: usize,
    /// The most bytes of commands that one append message carries; a single greater command travels alone.
    pub max_bytes_per_message: usize,
    /// The most unanswered append messages with entries to one follower.
    pub max_inflight: usize,
    /// No further entries are sent to a follower while this many bytes of commands are unanswered.
    pub max_inflight_bytes: usize,
    /// How many entries the log keeps from before a snapshot of its own, so that a follower that lags a little needn't be sent
    /// the whole snapshot.
    pub keep_entries: usize,
    /// A leader steps down when its disk hasn't finished a write for this long.
    pub max_write_ticks: u32,
    /// By how much, in thousandths, the ticks of two replicas may differ in length before
    /// [`ReadMode::Lease`](crate::ReadMode::Lease) can go wrong.
    pub max_drift: u32,
    /// Rules that this replica breaks: none, except to see what they are for.
    #[serde(default)]
    pub broken: Rules,
}

/// Why a [`Config`] was refused.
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
    /// The election timeout doesn't leave room for a heartbeat.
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
    /// A replica that waits 10 ticks for a leader and sends a heartbeat with each second tick.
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

    /// Checks the options against each other.
    ///
    /// # Errors
    /// The first rule that is broken, with the option's name.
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
