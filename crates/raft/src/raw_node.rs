//! The public interface of a replica; each call goes straight to the state machine.

use std::sync::Arc;

use rand::Rng;

use crate::config::Config;
use crate::error::{ChangeError, CompactError, NewError, ProposeError, ReadError, StepError, TransferError};
use crate::log::Log;
use crate::machine::{Machine, RoleState};
use crate::membership::{MemberChange, Membership};
use crate::message::{Index, Message, PeerId, Term};
use crate::reads::ReadMode;
use crate::ready::{PersistMark, Ready, Restored};
use crate::rule::Rules;
use crate::status::{PeerStatus, Role, Status};

/// One replica. A clone is a replica in the same state, down to its future random timeouts.
#[derive(Debug, Clone)]
pub struct RawNode<R> {
    machine: Machine<R>,
}

impl<R: Rng> RawNode<R> {
    /// Starts a replica with what its disk gave back. The state machine it drives starts empty: it is handed the snapshot, if
    /// there is one, and then the log again. `rng` must not repeat what an earlier life of the replica drew: the numbers of its
    /// questions about reads begin with it.
    ///
    /// # Errors
    /// If the configuration makes no sense or the disk has lost data.
    pub fn new(config: Config, restored: Restored, rng: R) -> Result<Self, NewError> {
        let machine = Machine::new(config, restored, rng)?;
        Ok(Self { machine })
    }

    /// A tick has passed.
    pub fn tick(&mut self) {
        self.machine.tick();
    }

    /// Lets the election timer fire now: the replica stands for election, under the same rules as ever. A leader stays what it is.
    pub fn campaign(&mut self) {
        self.machine.start_campaign();
    }

    /// A message came in.
    ///
    /// # Errors
    /// If the message can't come from a replica that keeps the rules, or isn't for this one. Log and vote
    /// are then untouched; the sender's higher term may have been adopted.
    pub fn step(&mut self, message: Message) -> Result<(), StepError> {
        self.machine.step(message)
    }

    /// Appends a command to the leader's log. Returns its term and index: it is committed when [`Ready::committed`] brings
    /// an entry with both, and lost when it brings one with that index and another term.
    ///
    /// # Errors
    /// If this replica doesn't lead or is handing over, or `data` is empty.
    pub fn propose(&mut self, data: Arc<[u8]>) -> Result<(Term, Index), ProposeError> {
        self.machine.propose(data)
    }

    /// Asks from which index on the state machine may answer a read that begins now. [`Ready::reads`] brings `context` back when it
    /// may. Questions and answers can get lost, and are forgotten after two election timeouts: ask again then, with
    /// a `context` that tells the attempts apart if that matters.
    ///
    /// # Errors
    /// If no leader is known.
    pub fn read(&mut self, context: u64, mode: ReadMode) -> Result<(), ReadError> {
        self.machine.read(context, mode)
    }

    /// Hands the leadership over to `target`: catches it up, then lets it stand for election at once. Until it leads, or an
    /// election timeout has passed in vain, proposals are refused.
    ///
    /// # Errors
    /// If this replica doesn't lead, or `target` can't: it has no vote, or is about to lose it.
    pub fn transfer(&mut self, target: PeerId) -> Result<(), TransferError> {
        self.machine.transfer(target)
    }

    /// Begins a change of the group and returns where it stands in the log. The new configuration counts as soon as it is in a
    /// replica's log. If voters change, it is a joint one first (Raft thesis, section 4.3), which the leader ends by itself.
    /// A leader that isn't a voter afterwards steps down when the change is committed.
    ///
    /// # Errors
    /// If this replica doesn't lead, has committed nothing in its term yet, if another change is under way, or if the new
    /// group makes no sense. A leader that has told the target of a transfer to stand answers [`ChangeError::NotLeader`] and
    /// names the target. Before that, a change that takes the target's vote aborts the transfer.
    pub fn change_members(&mut self, changes: &[MemberChange]) -> Result<(Term, Index), ChangeError> {
        self.machine.change_members(changes)
    }

    /// Takes the state machine's image after the entry `index` in place of the log up to there, except for the last
    /// [`Config::keep_entries`]. Any replica may do this at any time, on its own account.
    ///
    /// # Errors
    /// If the entry wasn't handed out yet, or there is a snapshot at least as new. Nothing changes then.
    pub fn compact(&mut self, index: Index, state: Arc<[u8]>) -> Result<(), CompactError> {
        self.machine.compact(index, state)
    }

    /// Whether [`RawNode::ready`] has something to do for the driver.
    #[must_use]
    pub fn has_ready(&self) -> bool {
        self.machine.has_ready()
    }

    /// What the driver has to do now; each thing is handed out once.
    pub fn ready(&mut self) -> Ready {
        self.machine.ready()
    }

    /// The write with this mark is durable, and with it all earlier ones. Unknown marks are ignored.
    pub fn on_persisted(&mut self, mark: PersistMark) {
        self.machine.on_persisted(mark);
    }

    /// From now on the replica breaks these rules, and keeps all others: see [`Config::broken`].
    pub const fn set_broken(&mut self, rules: Rules) {
        self.machine.config.broken = rules;
    }

    /// The replica's log.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.machine.log
    }

    /// The group as this replica knows it: by the newest configuration in its log, committed or not.
    #[must_use]
    pub fn membership(&self) -> &Membership {
        self.machine.membership()
    }

    /// The options it was started with; the voters ascending.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.machine.config
    }

    /// Its own id.
    #[must_use]
    pub fn id(&self) -> PeerId {
        self.machine.config.id
    }

    /// What it is at the moment.
    #[must_use]
    pub fn role(&self) -> Role {
        self.machine.role()
    }

    /// Its term.
    #[must_use]
    pub fn term(&self) -> Term {
        self.machine.term_and_vote.term
    }

    /// The leader of its term, if known.
    #[must_use]
    pub fn leader(&self) -> Option<PeerId> {
        self.machine.leader
    }

    /// See [`Status::quorum_contact`].
    #[must_use]
    pub fn quorum_contact(&self) -> Option<u32> {
        self.machine.quorum_contact()
    }

    /// Whether this replica may act as the leader without asking anybody: its lease is valid even if ticks differ by
    /// [`Config::max_drift`].
    #[must_use]
    pub fn holds_lease(&self) -> bool {
        self.machine.holds_lease()
    }

    /// Everything an onlooker may want to know.
    #[must_use]
    pub fn status(&self) -> Status {
        let machine = &self.machine;
        let (granted, rejected) = match &machine.role {
            RoleState::PreCandidate(tally) | RoleState::Candidate(tally) => {
                (tally.who(true), tally.who(false))
            }
            RoleState::Follower { .. } | RoleState::Leader(_) => (Vec::new(), Vec::new()),
        };
        let (heartbeat_elapsed, peers) = match &machine.role {
            RoleState::Leader(leader_state) => (leader_state.heartbeat_elapsed, self.peers()),
            _ => (0, Vec::new()),
        };
        Status {
            id: machine.config.id,
            role: machine.role(),
            term: machine.term_and_vote.term,
            vote: machine.term_and_vote.vote,
            leader: machine.leader,
            membership: machine.membership().clone(),
            commit: machine.log.commit(),
            applied: machine.log.applied(),
            first_index: machine.log.first_index(),
            last_index: machine.log.last_index(),
            durable_index: machine.log.durable(),
            election_elapsed: machine.timer.elapsed,
            election_timeout: machine.timer.timeout,
            heartbeat_elapsed,
            granted,
            rejected,
            peers,
            quorum_contact: self.quorum_contact(),
        }
    }

    fn peers(&self) -> Vec<PeerStatus> {
        let RoleState::Leader(leader_state) = &self.machine.role else {
            return Vec::new();
        };
        leader_state
            .progress
            .iter()
            .map(|(&id, progress)| PeerStatus {
                id,
                match_index: progress.matched,
                next_index: progress.next,
                pace: progress.pace,
                inflight: u32::try_from(progress.inflight.len()).unwrap_or(u32::MAX),
                contact: progress.answered.map(|round| ticks(self.machine.clock - round)),
            })
            .collect()
    }
}

fn ticks(count: u64) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
