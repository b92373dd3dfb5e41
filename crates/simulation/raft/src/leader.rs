//! Leader behavior: starting a term, sending heartbeats, detecting the loss of a quorum, and committing.
//!
//! `enforces(rule)` is always true, except in experiments that [break a rule](crate::Rule) on purpose. `is_basic` is only
//! true in [Figure 2's protocol](RawNode::use_basic_protocol), which leaves out the optimizations.
//!
//! A message's `round` is the leader's tick count when it was sent. A reply echoes it, which tells the leader how recently
//! that follower has heard from it.

use std::collections::BTreeMap;

use rand::Rng;

use crate::decision::DecisionReason;
use crate::error::StepError;
use crate::message::{AppendOutcome, Body, Entry, Index, Payload, PeerId};
use crate::progress::Progress;
use crate::raw_node::{RawNode, RoleState};
use crate::reads::ReadIndexRounds;
use crate::ready::PersistMark;
use crate::rule::Rule;
use crate::transfer::Transfer;

/// State that lasts for one term of leadership.
#[derive(Debug, Clone)]
pub(crate) struct LeaderState {
    /// The tick when it was elected, which counts as quorum contact until the first replies arrive.
    pub(crate) since: u64,
    pub(crate) heartbeat_elapsed: u32,
    /// The tick of its last membership change. New members' time to reply starts here.
    pub(crate) config_changed_at: u64,
    /// Whether the current configuration is committed and removed members have been dropped.
    pub(crate) is_settled: bool,
    /// The replication progress of each other member.
    pub(crate) progress: BTreeMap<PeerId, Progress>,
    /// The first entry of its term.
    pub(crate) term_start_index: Index,
    pub(crate) read_index: ReadIndexRounds,
    pub(crate) transfer: Transfer,
    /// The oldest pending write, and the tick at which the leader first saw it.
    oldest_write: Option<(PersistMark, u64)>,
}

impl<R: Rng> RawNode<R> {
    pub(crate) fn become_leader(&mut self) {
        let last = self.log.last_index();
        let progress = self.others().into_iter().map(|peer| (peer, Progress::new(last))).collect();
        self.role = RoleState::Leader(LeaderState {
            since: self.clock,
            heartbeat_elapsed: 0,
            config_changed_at: self.clock,
            is_settled: false,
            progress,
            term_start_index: last + 1,
            read_index: ReadIndexRounds::default(),
            transfer: Transfer::default(),
            oldest_write: None,
        });
        self.leader = Some(self.config.id);
        self.timer.elapsed = 0;
        // Entries of earlier terms are committed only by an entry of this one.
        if !self.is_basic {
            self.append_own(Payload::Nothing);
        }
    }

    /// Appends an entry of this leader's term.
    pub(crate) fn append_own(&mut self, payload: Payload) -> Index {
        let index = self.log.last_index() + 1;
        self.log.push(Entry { term: self.term_and_vote.term, index, payload });
        if self.is_basic {
            self.append_to_all();
        }
        index
    }

    pub(crate) fn tick_leader(&mut self) {
        let RoleState::Leader(leader_state) = &self.role else {
            return;
        };
        let silence = self.quorum_silence(leader_state);
        if self.enforces(Rule::CheckQuorum) && silence >= u64::from(self.config.election_ticks) {
            self.step_down(DecisionReason::LostQuorum);
            return;
        }
        if self.is_write_stuck() {
            self.step_down(DecisionReason::DiskStalled);
            return;
        }
        self.watch_transfer();
        if let RoleState::Leader(leader_state) = &mut self.role {
            leader_state.heartbeat_elapsed += 1;
            if leader_state.heartbeat_elapsed >= self.config.heartbeat_ticks {
                leader_state.heartbeat_elapsed = 0;
                self.send_heartbeats();
                self.repeat_confirm();
                self.hand_over();
            }
        }
    }

    /// Whether the leader's oldest write has taken too long. Called once a tick: a leader whose disk has stopped would lead
    /// a group that can't rely on it.
    fn is_write_stuck(&mut self) -> bool {
        let (oldest, clock) = (self.log.unstable.oldest(), self.clock);
        let limit = u64::from(self.config.max_write_ticks);
        let watches = self.enforces(Rule::WatchDisk);
        let RoleState::Leader(leader_state) = &mut self.role else {
            return false;
        };
        let seen = leader_state.oldest_write.filter(|(mark, _)| Some(*mark) == oldest);
        leader_state.oldest_write = seen.or(oldest.map(|mark| (mark, clock)));
        watches && seen.is_some_and(|(_, since)| clock - since >= limit)
    }

    pub(crate) fn send_heartbeats(&mut self) {
        if self.is_basic {
            return self.append_to_all();
        }
        let RoleState::Leader(leader_state) = &self.role else {
            return;
        };
        let commit = self.log.commit();
        let beats: Vec<(PeerId, Index)> = leader_state
            .progress
            .iter()
            .map(|(&peer, progress)| (peer, commit.min(progress.matched)))
            .collect();
        let round = self.clock;
        for (peer, commit) in beats {
            self.send(peer, Body::Heartbeat { commit, round });
        }
    }

    /// The tick when the newest round acknowledged by a quorum was sent, if any.
    pub(crate) fn quorum_round(&self, leader_state: &LeaderState) -> Option<u64> {
        self.membership()
            .reached_by_quorum(|voter| {
                if voter == self.config.id {
                    Some(self.clock)
                } else {
                    leader_state.progress.get(&voter).and_then(|progress| progress.answered)
                }
            })
            .flatten()
    }

    /// See [`Status::quorum_contact`](crate::Status::quorum_contact).
    #[must_use]
    pub fn quorum_contact(&self) -> Option<u32> {
        let RoleState::Leader(leader_state) = &self.role else {
            return None;
        };
        if self.membership().is_alone(self.config.id) {
            return Some(0);
        }
        if leader_state.transfer.ends_lease(self.log.commit()) && self.enforces(Rule::TransferEndsLease) {
            return None;
        }
        let age = self.clock - self.quorum_round(leader_state)?;
        Some(u32::try_from(age).unwrap_or(u32::MAX).saturating_add(1))
    }

    /// Whether this replica can act as the leader without asking a quorum. That requires a lease that is valid even if tick
    /// lengths differ by [`Config::max_drift`](crate::Config::max_drift).
    #[must_use]
    pub fn holds_lease(&self) -> bool {
        let sticky_ticks = u64::from(self.config.election_ticks - 1);
        let slowness = 1000 + u64::from(self.config.max_drift);
        self.quorum_contact().is_some_and(|age| u64::from(age) * slowness <= sticky_ticks * 1000)
    }

    /// Ticks since the last contact with a quorum.
    pub(crate) fn quorum_silence(&self, leader_state: &LeaderState) -> u64 {
        self.clock - self.quorum_round(leader_state).unwrap_or(leader_state.config_changed_at)
    }

    /// Records that `from` replied to `round`. Returns `None` if this replica isn't the leader, if it doesn't
    /// track `from`, or if the reply rejects a message from one of its earlier terms.
    fn record_reply(
        &mut self,
        from: PeerId,
        round: u64,
        kind: &'static str,
    ) -> Result<Option<&mut Progress>, StepError> {
        let counts_from_sending = self.enforces(Rule::LeaseFromSending);
        let RoleState::Leader(leader_state) = &mut self.role else {
            return Ok(None);
        };
        if round < leader_state.since {
            return Ok(None);
        }
        if round > self.clock {
            return Err(StepError::UnaskedAnswer { from, kind });
        }
        let mut progress = leader_state.progress.get_mut(&from);
        if let Some(progress) = &mut progress {
            let since = if counts_from_sending { round } else { self.clock };
            progress.answered = progress.answered.max(Some(since));
        }
        Ok(progress)
    }

    pub(crate) fn on_heartbeat_reply(&mut self, from: PeerId, round: u64) -> Result<(), StepError> {
        let (last, now, timeout_ticks) = (self.log.last_index(), self.clock, self.config.election_ticks);
        if let Some(progress) = self.record_reply(from, round, "heartbeat reply")? {
            progress.on_heartbeat_reply(last, now, timeout_ticks);
        }
        Ok(())
    }

    pub(crate) fn on_append_reply(
        &mut self,
        from: PeerId,
        outcome: AppendOutcome,
        round: u64,
    ) -> Result<(), StepError> {
        let (kind, is_basic) = ("append reply", self.is_basic);
        match outcome {
            AppendOutcome::Accepted { index } => {
                if matches!(self.role, RoleState::Leader(_)) && index > self.log.last_index() {
                    return Err(StepError::UnaskedAnswer { from, kind });
                }
                let first = self.log.first_index();
                if let Some(progress) = self.record_reply(from, round, kind)? {
                    if is_basic {
                        progress.on_basic_accepted(index);
                    } else {
                        progress.on_accepted(index, first);
                    }
                    debug_assert!(progress.matched < progress.next);
                    self.advance_commit();
                    self.hand_over();
                }
            }
            AppendOutcome::Rejected { prev_index, hint_index, hint_term } => {
                let hint = if is_basic { prev_index } else { self.log.conflict_hint(hint_index, hint_term) };
                let believes_all = !self.enforces(Rule::IgnoreOldRejections);
                if let Some(progress) = self.record_reply(from, round, kind)? {
                    if believes_all {
                        progress.matched = progress.matched.min(hint);
                    }
                    progress.on_rejected(prev_index, hint);
                    debug_assert!(progress.matched < progress.next);
                }
            }
        }
        Ok(())
    }

    /// Commits what a majority has on disk, if it is of this leader's own term (Raft paper, section 5.4.2).
    pub(crate) fn advance_commit(&mut self) {
        let RoleState::Leader(leader_state) = &self.role else {
            return;
        };
        let durable =
            if self.enforces(Rule::DurableAcks) { self.log.durable() } else { self.log.last_index() };
        let reached = self.membership().reached_by_quorum(|voter| {
            if voter == self.config.id {
                durable
            } else {
                leader_state.progress.get(&voter).map_or(0, |progress| progress.matched)
            }
        });
        let reached = if self.enforces(Rule::CommitMajority) { reached } else { Some(durable) };
        if let Some(index) = reached
            && (self.log.term_at(index) == Some(self.term_and_vote.term)
                || !self.enforces(Rule::OwnTermCommits))
            && self.log.commit_to(index)
        {
            self.settle_members();
        }
    }
}
