//! A copy of a replica's state, for monitoring and display.

use rand::Rng;

use crate::membership::Membership;
use crate::message::{Index, PeerId, Term};
use crate::progress::{Progress, ProgressState};
use crate::raw_node::{RawNode, RoleState};

/// A replica's role.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
pub enum Role {
    /// Follows a leader, or waits for one.
    Follower,
    /// Holds a pre-vote, to find out whether it could win an election.
    PreCandidate,
    /// Requests votes to become the leader.
    Candidate,
    /// Is the leader of its term.
    Leader,
}

/// A summary of a replica's state.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Status {
    /// The replica's ID.
    pub id: PeerId,
    /// Its current role.
    pub role: Role,
    /// Its term.
    pub term: Term,
    /// The candidate that it voted for in this term.
    pub vote: Option<PeerId>,
    /// The leader of this term, if known.
    pub leader: Option<PeerId>,
    /// The newest configuration in its log.
    pub membership: Membership,
    /// The highest index that is known to be committed.
    pub commit: Index,
    /// The index of the last entry that was returned for applying.
    pub applied: Index,
    /// The first index in the log. Earlier entries are in a snapshot.
    pub first_index: Index,
    /// The last index in the log.
    pub last_index: Index,
    /// The index up to which the log is durable.
    pub durable_index: Index,
    /// Ticks since the election timer was last reset. It is 0 on a leader.
    pub election_elapsed: u32,
    /// The tick count at which the election timer fires next, drawn at random.
    pub election_timeout: u32,
    /// On a leader, the ticks since its last heartbeat. Otherwise 0.
    pub heartbeat_elapsed: u32,
    /// On a candidate or pre-candidate, the replicas that granted a vote, in ascending order.
    pub granted: Vec<PeerId>,
    /// On a candidate or pre-candidate, the replicas that rejected it, in ascending order.
    pub rejected: Vec<PeerId>,
    /// On a leader, the other replicas, including learners, in order of ID.
    pub peers: Vec<PeerStatus>,
    /// On a leader, the age in ticks of the newest evidence that a quorum, including the leader, still follows it. It is 0
    /// if the leader is the only voter. It is `None` on other replicas, and on a leader until a quorum has replied to its
    /// first round.
    ///
    /// The age is measured from when the leader *sent* the heartbeat or append that the quorum replied to. The current tick
    /// counts in full, so the age is never too low.
    ///
    /// This acts as a lease. While the age is below `election_ticks`, no other replica can have become the leader, provided
    /// that ticks are equally long on all replicas and none are skipped. The driver of a replica that was paused must
    /// therefore deliver the missed ticks first. A leader without a lease must not act as the leader toward clients.
    pub quorum_contact: Option<u32>,
}

/// One follower, as its leader sees it.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct PeerStatus {
    /// The follower.
    pub id: PeerId,
    /// The index up to which the follower's durable log is known to match the leader's.
    pub match_index: Index,
    /// The index of the next entry to send.
    pub next_index: Index,
    /// How the leader is sending entries to the follower.
    pub pace: ProgressState,
    /// The number of unacknowledged appends with entries.
    pub inflight: u32,
    /// Ticks since the leader sent the newest message that the follower replied to, or `None` if it hasn't replied in this
    /// term.
    pub contact: Option<u32>,
}

impl<R: Rng> RawNode<R> {
    /// Returns a summary of the replica's state.
    #[must_use]
    pub fn status(&self) -> Status {
        let (granted, rejected) = match &self.role {
            RoleState::PreCandidate(tally) | RoleState::Candidate(tally) => {
                (tally.voters_with(true), tally.voters_with(false))
            }
            RoleState::Follower { .. } | RoleState::Leader(_) => (Vec::new(), Vec::new()),
        };
        let (heartbeat_elapsed, peers) = match &self.role {
            RoleState::Leader(leader_state) => {
                let peers =
                    leader_state.progress.iter().map(|(&id, progress)| self.peer_status(id, progress));
                (leader_state.heartbeat_elapsed, peers.collect())
            }
            _ => (0, Vec::new()),
        };
        Status {
            id: self.config.id,
            role: self.role(),
            term: self.term_and_vote.term,
            vote: self.term_and_vote.vote,
            leader: self.leader,
            membership: self.membership().clone(),
            commit: self.log.commit(),
            applied: self.log.applied(),
            first_index: self.log.first_index(),
            last_index: self.log.last_index(),
            durable_index: self.log.durable(),
            election_elapsed: self.timer.elapsed,
            election_timeout: self.timer.timeout,
            heartbeat_elapsed,
            granted,
            rejected,
            peers,
            quorum_contact: self.quorum_contact(),
        }
    }

    fn peer_status(&self, id: PeerId, progress: &Progress) -> PeerStatus {
        PeerStatus {
            id,
            match_index: progress.matched,
            next_index: progress.next,
            pace: progress.state,
            inflight: u32::try_from(progress.inflight.len()).unwrap_or(u32::MAX),
            contact: progress.answered.map(|round| u32::try_from(self.clock - round).unwrap_or(u32::MAX)),
        }
    }
}
