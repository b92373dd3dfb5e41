//! Linearizable reads without a write to the log: ReadIndex and leader lease (Raft thesis, section 6.4).
//!
//! The leader tells the reader which index it must apply first. Unless it relies on its lease, a quorum must
//! confirm its leadership *after* the request, so each batch of reads waits for a new round.

use std::collections::{BTreeMap, VecDeque};

use rand::{Rng, RngExt};

use crate::error::{ReadError, StepError};
use crate::leader::LeaderState;
use crate::message::{Body, Index, PeerId};
use crate::raw_node::{RawNode, RoleState};
use crate::rule::Rule;

/// How a leader confirms that it is still the leader before it serves a read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum ReadMode {
    /// The leader asks a quorum (ReadIndex). This is safe regardless of clock drift.
    Quorum,
    /// The leader relies on its lease ([`Status::quorum_contact`](crate::Status::quorum_contact)) if it has one, and
    /// otherwise asks a quorum. This is safe as long as tick lengths differ by no more than
    /// [`Config::max_drift`](crate::Config::max_drift).
    Lease,
}

/// A read that is ready to be served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Read {
    /// The `context` that was passed to [`RawNode::read`](crate::RawNode::read).
    pub context: u64,
    /// The state machine must have applied this index before it serves the read.
    pub index: Index,
}

/// The reads requested at this replica.
#[derive(Debug, Clone, Default)]
pub(crate) struct Reads {
    /// The next attempt number. It starts at a random value, so that replies from before a restart don't
    /// match new attempts.
    next: Option<u64>,
    /// The context and the start tick of each pending read, by attempt number.
    asked: BTreeMap<u64, (u64, u64)>,
    /// Reads that the leader has answered, but whose index may not be applied yet.
    known: Vec<Read>,
}

impl Reads {
    /// Whether a read can be served once the log is applied up to `applied`.
    pub(crate) fn is_due(&self, applied: Index) -> bool {
        self.known.iter().any(|read| read.index <= applied)
    }

    pub(crate) fn take_due(&mut self, applied: Index) -> Vec<Read> {
        if self.known.is_empty() {
            return Vec::new();
        }
        let (due, early) =
            std::mem::take(&mut self.known).into_iter().partition(|read| read.index <= applied);
        self.known = early;
        due
    }

    pub(crate) fn on_answer(&mut self, attempt: u64, index: Index) {
        if let Some((context, _)) = self.asked.remove(&attempt) {
            self.known.push(Read { context, index });
        }
    }

    /// Drops requests older than `tick`. Messages can be lost, and retrying is up to the caller.
    pub(crate) fn forget_before(&mut self, tick: u64) {
        self.asked.retain(|_, (_, since)| *since >= tick);
    }
}

/// A read at the leader, waiting for a quorum to answer `round`.
#[derive(Debug, Clone, Copy)]
struct Waiting {
    round: u64,
    index: Index,
    reader: PeerId,
    attempt: u64,
}

/// The rounds in which a leader confirms its leadership. Numbering restarts in each term.
#[derive(Debug, Clone, Default)]
pub(crate) struct ReadIndexRounds {
    /// The newest round that was sent.
    sent: u64,
    /// The reads that await confirmation, in order of round. A round above `sent` still has to be sent.
    waiting: VecDeque<Waiting>,
    /// The newest round that each voter answered.
    answered: BTreeMap<PeerId, u64>,
}

impl ReadIndexRounds {
    fn is_due(&self) -> bool {
        self.waiting.back().is_some_and(|read| read.round > self.sent)
    }
}

impl<R: Rng> RawNode<R> {
    /// Starts a linearizable read. When the state machine may serve it, `context` appears in
    /// [`Ready::reads`](crate::Ready::reads).
    ///
    /// The request or its reply can be lost, and the replica forgets a request after two election timeouts. Retry after that
    /// time, with a different `context` if you need to tell the attempts apart.
    ///
    /// # Errors
    /// Returns an error if no leader is known.
    pub fn read(&mut self, context: u64, mode: ReadMode) -> Result<(), ReadError> {
        let leader = self.leader.ok_or(ReadError::NoLeader)?;
        let attempt = self.reads.next.unwrap_or_else(|| self.rng.random());
        self.reads.next = Some(attempt.wrapping_add(1));
        self.reads.asked.insert(attempt, (context, self.clock));
        if leader == self.config.id {
            self.on_read(leader, attempt, mode);
        } else {
            self.send(leader, Body::Read { attempt, mode });
        }
        Ok(())
    }

    /// Handles a read request, if this replica is the leader.
    pub(crate) fn on_read(&mut self, reader: PeerId, attempt: u64, mode: ReadMode) {
        let has_lease = mode == ReadMode::Lease && self.holds_lease();
        let answers_at_once = has_lease || !self.enforces(Rule::ReadsAskQuorum);
        let (awaits_term, opens_round) =
            (self.enforces(Rule::ReadsAwaitTerm), self.enforces(Rule::FreshReadRounds));
        let RoleState::Leader(leader_state) = &mut self.role else {
            return;
        };
        // A new leader doesn't know the true commit index until an entry of its own term is committed, so the
        // reader waits for that entry.
        let commit = self.log.commit();
        let index = if awaits_term { commit.max(leader_state.term_start_index) } else { commit };
        if answers_at_once {
            self.answer_read(reader, attempt, index);
            return;
        }
        let read_index = &mut leader_state.read_index;
        let round = if opens_round { read_index.sent + 1 } else { read_index.sent.max(1) };
        read_index.waiting.push_back(Waiting { round, index, reader, attempt });
        self.conclude_reads();
    }

    fn answer_read(&mut self, reader: PeerId, attempt: u64, index: Index) {
        if reader == self.config.id {
            self.reads.on_answer(attempt, index);
        } else {
            self.send(reader, Body::ReadReply { attempt, index });
        }
    }

    pub(crate) fn should_send_confirm(&self) -> bool {
        matches!(&self.role, RoleState::Leader(leader_state) if leader_state.read_index.is_due())
    }

    /// Sends the next round if reads wait for one.
    pub(crate) fn confirm_reads(&mut self) {
        if let RoleState::Leader(LeaderState { read_index, .. }) = &mut self.role
            && read_index.is_due()
        {
            read_index.sent += 1;
            self.send_confirm();
            self.conclude_reads();
        }
    }

    /// Repeats the newest round if reads still wait: a message may be lost.
    pub(crate) fn repeat_confirm(&mut self) {
        if let RoleState::Leader(LeaderState { read_index, .. }) = &self.role
            && !read_index.waiting.is_empty()
            && read_index.sent > 0
        {
            self.send_confirm();
        }
    }

    fn send_confirm(&mut self) {
        let RoleState::Leader(LeaderState { read_index, .. }) = &self.role else {
            return;
        };
        let round = read_index.sent;
        for peer in self.others() {
            self.send(peer, Body::Confirm { round });
        }
    }

    pub(crate) fn on_confirm_reply(&mut self, from: PeerId, round: u64) -> Result<(), StepError> {
        let RoleState::Leader(LeaderState { read_index, .. }) = &mut self.role else {
            return Ok(());
        };
        if round > read_index.sent {
            return Err(StepError::UnaskedAnswer { from, kind: "confirm reply" });
        }
        let newest = read_index.answered.entry(from).or_default();
        *newest = round.max(*newest);
        self.conclude_reads();
        Ok(())
    }

    /// Answers the reads whose round a quorum has answered.
    fn conclude_reads(&mut self) {
        let RoleState::Leader(LeaderState { read_index, .. }) = &self.role else {
            return;
        };
        let reached = self.membership().reached_by_quorum(|voter| {
            if voter == self.config.id {
                read_index.sent
            } else {
                read_index.answered.get(&voter).copied().unwrap_or(0)
            }
        });
        while let RoleState::Leader(LeaderState { read_index, .. }) = &mut self.role
            && let Some(read) = read_index.waiting.front().copied()
            && Some(read.round) <= reached
        {
            read_index.waiting.pop_front();
            self.answer_read(read.reader, read.attempt, read.index);
        }
    }
}
