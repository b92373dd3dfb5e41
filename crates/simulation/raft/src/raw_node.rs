//! A replica's state and term, and the dispatch of incoming messages.
//!
//! The handlers for each role are in `follower.rs`, `candidate.rs` and `leader.rs`.

use std::sync::Arc;

use rand::{Rng, RngExt};

use crate::candidate::Tally;
use crate::config::Config;
use crate::decision::{Decision, DecisionReason};
use crate::error::{CompactError, NewError, ProposeError, StepError};
use crate::follower::NO_ROUND;
use crate::leader::LeaderState;
use crate::log::Log;
use crate::membership::Membership;
use crate::message::{AppendOutcome, Body, Entry, Index, Message, Payload, PeerId, Term};
use crate::reads::Reads;
use crate::ready::{HardState, Persist, PersistMark, Ready, Restored};
use crate::restore;
use crate::rule::{Rule, Rules};
use crate::snapshot::check_snapshot;
use crate::status::Role;
use crate::unstable::TermAndVote;

/// Role-specific state.
#[derive(Debug, Clone)]
pub(crate) enum RoleState {
    Follower {
        /// The log matches the current leader's up to this index. An append can't commit anything beyond it.
        verified: Index,
    },
    PreCandidate(Tally),
    Candidate(Tally),
    Leader(LeaderState),
}

/// Last contact with the leader; votes are refused for `election_ticks` after it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct LeaderStickiness {
    /// The last leader it heard from, or `None` after a restart.
    pub(crate) to: Option<PeerId>,
    /// The tick of the last contact. It survives term changes, because leases depend only on time.
    pub(crate) since: u64,
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct ElectionTimer {
    pub(crate) elapsed: u32,
    pub(crate) timeout: u32,
}

/// One Raft replica. A clone has exactly the same state, including its future random timeouts.
#[derive(Debug, Clone)]
pub struct RawNode<R> {
    pub(crate) config: Config,
    pub(crate) rng: R,
    pub(crate) term_and_vote: TermAndVote,
    /// The leader of the current term, once it was heard.
    pub(crate) leader: Option<PeerId>,
    pub(crate) role: RoleState,
    pub(crate) log: Log,
    /// Ticks since the start.
    pub(crate) clock: u64,
    pub(crate) timer: ElectionTimer,
    pub(crate) stickiness: Option<LeaderStickiness>,
    pub(crate) reads: Reads,
    /// See [`RawNode::use_basic_protocol`].
    pub(crate) is_basic: bool,
    /// The recorded decisions, or `None` unless the driver has turned recording on.
    pub(crate) decisions: Option<Vec<Decision>>,
    /// Messages that can be sent immediately, because they don't depend on a pending write.
    send_now: Vec<Message>,
    /// Messages that leave with the next write, once that is durable.
    send_after_write: Vec<Message>,
}

impl<R: Rng> RawNode<R> {
    /// Starts a replica from the state that was read from its disk.
    ///
    /// The state machine must start empty. The replica returns the snapshot, if there is one, and then the committed entries
    /// again. `rng` must not repeat the numbers that it gave this replica before a restart, because the IDs of read requests
    /// are drawn from it.
    ///
    /// # Errors
    /// Returns an error if the configuration is invalid, or the restored state is inconsistent.
    pub fn new(mut config: Config, restored: Restored, rng: R) -> Result<Self, NewError> {
        config.validate()?;
        config.voters.sort_unstable();
        let log = restore::log(restored, Membership::of_voters(config.voters.clone()))?;
        let term_and_vote = log.unstable.durable_term_and_vote();
        // A leader's lease may rely on this replica's stickiness from before the restart. That can't be the
        // case at term 0, because a replica makes a leader's term durable before replying.
        let stickiness = (term_and_vote.term > 0).then_some(LeaderStickiness { to: None, since: 0 });
        let mut node = Self {
            config,
            rng,
            term_and_vote,
            leader: None,
            role: RoleState::Follower { verified: 0 },
            log,
            clock: 0,
            timer: ElectionTimer { elapsed: 0, timeout: 0 },
            stickiness,
            reads: Reads::default(),
            is_basic: false,
            decisions: None,
            send_now: Vec::new(),
            send_after_write: Vec::new(),
        };
        node.restart_timer();
        Ok(node)
    }

    /// Replaces the set of rules that the replica deliberately breaks. See [`Config::broken`].
    pub const fn set_broken(&mut self, rules: Rules) {
        self.config.broken = rules;
    }

    /// The replica's log.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The replica's configuration, with the voters in ascending order.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The replica's ID.
    #[must_use]
    pub fn id(&self) -> PeerId {
        self.config.id
    }

    /// The replica's current term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.term_and_vote.term
    }

    /// The leader of its term, if known.
    #[must_use]
    pub fn leader(&self) -> Option<PeerId> {
        self.leader
    }

    /// Whether `rule` is in force: always, except in experiments.
    pub(crate) fn enforces(&self, rule: Rule) -> bool {
        !self.config.broken.contains(rule)
    }

    /// Advances the replica's clock by one tick.
    pub fn tick(&mut self) {
        self.clock += 1;
        self.reads.forget_before(self.clock.saturating_sub(2 * u64::from(self.config.election_ticks)));
        if matches!(self.role, RoleState::Leader(_)) {
            self.tick_leader();
        } else {
            self.timer.elapsed = self.timer.elapsed.saturating_add(1);
            if self.timer.elapsed >= self.timer.timeout {
                self.campaign();
            }
        }
    }

    /// Handles a message from another replica.
    ///
    /// # Errors
    /// Returns an error if the message is addressed to another replica, or couldn't have come from a correct one. The log
    /// and the vote are then unchanged, but the replica may have adopted the sender's higher term.
    pub fn step(&mut self, message: Message) -> Result<(), StepError> {
        self.check_envelope(&message)?;
        let Message { from, term, body, .. } = message;
        match body {
            Body::PreVote { last_index, last_term } => self.on_pre_vote(from, term, last_term, last_index),
            Body::Vote { last_index, last_term, transfer } => {
                self.on_vote(from, term, last_term, last_index, transfer);
            }
            Body::PreVoteReply { granted, campaign_term } => {
                self.advance_term(term);
                self.on_pre_vote_reply(from, campaign_term, granted);
            }
            Body::VoteReply { granted, campaign_term } => {
                self.advance_term(term);
                self.on_vote_reply(from, campaign_term, granted);
            }
            Body::Append { prev_index, prev_term, entries, commit, round } => {
                check_entries(from, term, prev_index, prev_term, &entries)?;
                if self.accept_leader(from, term)? {
                    self.on_append(from, prev_index, prev_term, entries, commit, round)?;
                } else {
                    self.refuse_old_append(from, prev_index);
                }
            }
            Body::Snapshot { snapshot, round } => {
                check_snapshot(from, term, &snapshot)?;
                if self.accept_leader(from, term)? {
                    self.on_snapshot(from, snapshot, round)?;
                } else {
                    self.refuse_old_append(from, snapshot.index);
                }
            }
            Body::Heartbeat { commit, round } => {
                if self.accept_leader(from, term)? {
                    // The leader caps this at what it knows the replica holds, so skip `verified`, which a
                    // restart resets.
                    self.log.commit_to(commit);
                    self.send(from, Body::HeartbeatReply { round });
                } else {
                    self.send(from, Body::HeartbeatReply { round: NO_ROUND });
                }
            }
            Body::AppendReply { outcome, round } => {
                self.advance_term(term);
                if term == self.term_and_vote.term {
                    self.on_append_reply(from, outcome, round)?;
                }
            }
            Body::HeartbeatReply { round } => {
                self.advance_term(term);
                if term == self.term_and_vote.term {
                    self.on_heartbeat_reply(from, round)?;
                }
            }
            Body::Read { attempt, mode } => {
                self.advance_term(term);
                self.on_read(from, attempt, mode);
            }
            Body::ReadReply { attempt, index } => {
                self.advance_term(term);
                self.reads.on_answer(attempt, index);
            }
            Body::Confirm { round } => {
                let round = if self.accept_leader(from, term)? { round } else { NO_ROUND };
                self.send(from, Body::ConfirmReply { round });
            }
            Body::ConfirmReply { round } => {
                self.advance_term(term);
                if term == self.term_and_vote.term {
                    self.on_confirm_reply(from, round)?;
                }
            }
            Body::TimeoutNow { last_index } => self.on_timeout_now(from, term, last_index)?,
        }
        Ok(())
    }

    /// Appends a command to the leader's log, and returns the entry's term and index.
    ///
    /// The command is committed once [`Ready::committed`] contains an entry with that term and index. If it contains that
    /// index with another term, the command was lost.
    ///
    /// # Errors
    /// Returns an error if this replica isn't the leader, is transferring leadership, or if `data` is empty.
    pub fn propose(&mut self, data: Arc<[u8]>) -> Result<(Term, Index), ProposeError> {
        if data.is_empty() {
            return Err(ProposeError::Empty);
        }
        let RoleState::Leader(leader_state) = &self.role else {
            return Err(ProposeError::NotLeader { leader: self.leader });
        };
        if let Some(target) = leader_state.transfer.target() {
            return Err(ProposeError::HandingOver { target });
        }
        Ok((self.term_and_vote.term, self.append_own(Payload::Command(data))))
    }

    /// Replaces the log up to `index` with a snapshot, except for the last [`Config::keep_entries`] entries. `state` is the
    /// state machine's serialized state after applying that entry. Each replica can do this independently, at any time.
    ///
    /// # Errors
    /// Returns an error, and changes nothing, if the entry hasn't been returned for applying yet, or a snapshot at least as
    /// new exists.
    pub fn compact(&mut self, index: Index, state: Arc<[u8]>) -> Result<(), CompactError> {
        self.log.compact(index, state, self.config.keep_entries as Index)
    }

    /// Reports that the write with this mark, and all earlier writes, are durable. Unknown marks are ignored.
    pub fn on_persisted(&mut self, mark: PersistMark) {
        self.log.unstable.acknowledge(mark);
        match self.role {
            RoleState::Candidate(_) => self.count_own_vote(),
            RoleState::Leader(_) => self.advance_commit(),
            RoleState::Follower { .. } | RoleState::PreCandidate(_) => {}
        }
    }

    /// Whether [`RawNode::ready`] has any work for the driver.
    #[must_use]
    pub fn has_ready(&self) -> bool {
        !self.send_now.is_empty()
            || self.needs_write()
            || self.log.has_committed()
            || self.should_send_append()
            || self.should_send_confirm()
            || self.reads.is_due(self.log.applied())
    }

    /// Takes the work that the driver must do now. Each item is returned only once.
    pub fn ready(&mut self) -> Ready {
        self.send_appends();
        self.confirm_reads();
        let ready = Ready {
            messages: std::mem::take(&mut self.send_now),
            persist: self.needs_write().then(|| self.take_write()),
            snapshot: self.log.take_snapshot(),
            committed: self.log.take_committed(),
            reads: self.reads.take_due(self.log.applied()),
        };
        debug_assert!(self.log.applied() <= self.log.commit(), "only committed entries are applied");
        debug_assert!(self.log.commit() <= self.log.last_index(), "committed entries stay in the log");
        ready
    }

    fn needs_write(&self) -> bool {
        !self.send_after_write.is_empty()
            || self.log.unstable.unwritten() <= self.log.last_index()
            || self.log.unstable.snapshot_is_new
            || self.log.unstable.written_term_and_vote() != self.term_and_vote
    }

    fn take_write(&mut self) -> Persist {
        let last = self.log.last_index();
        // A snapshot replaces the log on disk, so the remaining entries must be written again.
        let snapshot = self.log.snapshot().filter(|_| self.log.unstable.snapshot_is_new).cloned();
        let first = if snapshot.is_some() { 0 } else { self.log.unstable.unwritten() };
        let entries = self.log.entries(first, last).cloned().collect();
        Persist {
            hard_state: HardState {
                term: self.term_and_vote.term,
                vote: self.term_and_vote.vote,
                commit: self.log.commit(),
            },
            snapshot,
            entries,
            mark: self.log.unstable.write(last, self.term_and_vote),
            messages: std::mem::take(&mut self.send_after_write),
        }
    }

    /// Queues a message; it waits for the disk unless what it says is durable already.
    pub(crate) fn send(&mut self, to: PeerId, body: Body) {
        let may_leave = self.is_durable(&body);
        let message = Message { from: self.config.id, to, term: self.term_and_vote.term, body };
        if may_leave {
            self.send_now.push(message);
        } else {
            self.send_after_write.push(message);
        }
    }

    fn is_durable(&self, body: &Body) -> bool {
        let durable = self.log.unstable.durable_term_and_vote();
        let has_term_and_vote = match body {
            Body::VoteReply { granted: true, .. } => durable == self.term_and_vote,
            _ => durable.term == self.term_and_vote.term,
        };
        let has_log = match body {
            Body::AppendReply { outcome: AppendOutcome::Accepted { index }, .. } => {
                *index <= self.log.durable()
            }
            _ => true,
        };
        (has_term_and_vote || !self.enforces(Rule::DurableVotes))
            && (has_log || !self.enforces(Rule::DurableAcks))
    }

    /// The newest configuration in this replica's log, committed or not.
    #[must_use]
    pub fn membership(&self) -> &Membership {
        self.log.members.current()
    }

    /// The replica's current role.
    #[must_use]
    pub fn role(&self) -> Role {
        match self.role {
            RoleState::Follower { .. } => Role::Follower,
            RoleState::PreCandidate(_) => Role::PreCandidate,
            RoleState::Candidate(_) => Role::Candidate,
            RoleState::Leader(_) => Role::Leader,
        }
    }

    /// Moves on to a higher term, as a follower without a leader. Lower and equal terms change nothing.
    pub(crate) fn advance_term(&mut self, term: Term) {
        if term > self.term_and_vote.term {
            self.step_down(DecisionReason::HigherTerm(term));
            self.term_and_vote = TermAndVote { term, vote: None };
            // Drop the messages that are waiting for the disk. They belong to the old term, and may be outdated by then.
            self.send_after_write.clear();
        }
    }

    /// Becomes a follower in the current term. It keeps its vote, so that it can't vote twice in a term.
    pub(crate) fn become_follower(&mut self) {
        if !self.enforces(Rule::OneVotePerTerm) {
            self.term_and_vote.vote = None;
        }
        self.leader = None;
        self.role = RoleState::Follower { verified: 0 };
        if !self.is_basic {
            self.restart_timer();
        }
    }

    pub(crate) fn restart_timer(&mut self) {
        let shortest = self.config.election_ticks;
        self.timer = ElectionTimer { elapsed: 0, timeout: self.rng.random_range(shortest..2 * shortest) };
    }

    fn check_envelope(&self, message: &Message) -> Result<(), StepError> {
        let &Message { from, to, .. } = message;
        if to != self.config.id {
            return Err(StepError::WrongRecipient { to, id: self.config.id });
        }
        if from == to {
            return Err(StepError::OwnMessage { id: to });
        }
        let may_be_new = matches!(message.body, Body::PreVote { .. } | Body::PreVoteReply { .. });
        if message.term == 0 && !may_be_new {
            return Err(StepError::NoTerm { from, kind: message.body.kind() });
        }
        Ok(())
    }
}

/// Checks that the entries follow `prev_index` without gaps, and that their terms never decrease or exceed
/// the sender's.
fn check_entries(
    from: PeerId,
    term: Term,
    prev_index: Index,
    prev_term: Term,
    entries: &[Entry],
) -> Result<(), StepError> {
    let mut before = (prev_index, prev_term);
    for (place, entry) in entries.iter().enumerate() {
        let follows = before.0.checked_add(1) == Some(entry.index);
        if !follows || entry.term < before.1.max(1) || entry.term > term {
            return Err(StepError::MalformedEntries { from, place });
        }
        before = (entry.index, entry.term);
    }
    Ok(())
}
