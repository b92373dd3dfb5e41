//! Drives the replicas. Writes are durable at once, and a message stays in the network until it is delivered or dropped.
//!
//! Links replay their moves here, so the timers and the order of messages are part of the link format.

use switchyard_model::{Stream, stream};
use switchyard_raft::{
    Body, Config, Decision, Entry, HardState, Index, Message, Payload, PeerId, RawNode, Restored, Role, Rule,
    Rules, StepError, Term,
};
use switchyard_sim::{Invariant, RaftChecker, Violation};

use super::logs::{Logs, MOST_ENTRIES, recency};
use super::moves::{Move, Slot};
use crate::names::Names;
use switchyard_actions::events::decisions::letter;

/// A tick is a millisecond, so timeouts take the paper's 150 to 300 ms.
const ELECTION_TICKS: u32 = 150;
const HEARTBEAT_TICKS: u32 = 75;
const MOST_IN_FLIGHT: usize = 60;
const JOB: &[u8] = b"job";

#[derive(Clone, Debug)]
pub struct Member {
    /// The Raft state machine, or `None` while the replica is down.
    pub node: Option<RawNode<Stream>>,
    pub disk: Restored,
    /// The replicas that it can't reach, as a bit set.
    cuts: u8,
    starts: u32,
    pub(super) election: Election,
}

/// How the others answered a replica's latest request for votes, whether or not their replies have arrived.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Election {
    pub(super) term: Term,
    /// The voters, as bit sets.
    pub(super) granted: u8,
    pub(super) refused: u8,
}

impl Election {
    fn record(&mut self, term: Term, voter: PeerId, is_granted: bool) {
        if term > self.term {
            *self = Election { term, ..Election::default() };
        }
        if term == self.term {
            self.granted |= u8::from(is_granted) << voter;
            self.refused = (self.refused | 1 << voter) & !self.granted;
        }
    }
}

impl Member {
    pub fn role(&self) -> Option<Role> {
        self.node.as_ref().map(RawNode::role)
    }

    pub const fn term(&self) -> Term {
        self.disk.hard_state.term
    }

    pub fn commit(&self) -> Index {
        self.node.as_ref().map_or(0, |node| node.log().commit())
    }

    /// The terms of its log's entries.
    pub fn terms(&self) -> Vec<Term> {
        self.disk.entries.iter().map(|entry| entry.term).collect()
    }

    /// How many entries its log shares with another.
    pub fn shared_with(&self, other: &Member) -> usize {
        self.disk.entries.iter().zip(&other.disk.entries).take_while(|(a, b)| a.term == b.term).count()
    }

    /// What is left of its election timer, as a fraction of the longest timeout.
    pub fn timer(&self) -> Option<f64> {
        let status = self.node.as_ref().filter(|node| node.role() != Role::Leader)?.status();
        Some(
            f64::from(status.election_timeout.saturating_sub(status.election_elapsed))
                / f64::from(2 * ELECTION_TICKS),
        )
    }
}

/// What a move led to, apart from the new state.
#[derive(Clone, Debug, Default)]
pub(super) struct Report {
    pub(super) decisions: Vec<Decision>,
    /// The most serious invariant violation that the move caused, if any.
    pub(super) violation: Option<Violation>,
    pub(super) error: Option<StepError>,
    /// The replica whose timer fired.
    pub(super) fired: PeerId,
    /// The replicas that messages couldn't reach, as a bit set.
    pub(super) unreached: u8,
}

#[derive(Clone, Debug)]
pub struct Group {
    pub members: Vec<Member>,
    /// The undelivered messages, oldest first.
    pub in_flight: Vec<Message>,
    pub checker: RaftChecker,
    pub names: Names,
    worst: Option<Violation>,
    broken: Rules,
    pub(super) report: Report,
}

/// Orders violations from most to least serious. Losing a committed entry ranks ahead of the violations that cause it.
const fn rank(violation: &Violation) -> u8 {
    match violation.invariant {
        Invariant::CommittedStays => 0,
        Invariant::LeaderCompleteness => 1,
        Invariant::ElectionSafety => 2,
        _ => 3,
    }
}

impl Group {
    /// Every replica starts in the highest term of any log, so that no term can be used twice.
    pub fn new(logs: &Logs) -> Self {
        let term = logs.highest_term();
        let member = |terms: &Vec<Term>| {
            let entries = terms.iter().zip(1..).map(|(&term, index)| Entry {
                term,
                index,
                payload: Payload::Command(JOB.into()),
            });
            let disk = Restored {
                hard_state: HardState { term, vote: None, commit: 0 },
                snapshot: None,
                entries: entries.collect(),
            };
            Member { node: None, disk, cuts: 0, starts: 0, election: Election::default() }
        };
        let mut group = Group {
            members: logs.rows().iter().map(member).collect(),
            in_flight: Vec::new(),
            checker: RaftChecker::new(logs.rows().len() as u32),
            broken: Rules::NONE.with(Rule::PreVote).with(Rule::LeaderStickiness).with(Rule::CheckQuorum),
            names: logs.names.clone(),
            worst: None,
            report: Report::default(),
        };
        group.peers().for_each(|peer| group.start(peer));
        group
    }

    pub const fn peers(&self) -> std::ops::Range<PeerId> {
        0..self.members.len() as PeerId
    }

    pub fn member(&self, peer: PeerId) -> &Member {
        &self.members[peer as usize]
    }

    pub fn name(&self, peer: PeerId) -> String {
        self.names.get(peer as usize)
    }

    /// The names of the replicas in a bit set, as in "A, B and C".
    pub fn listed(&self, set: u8, conjunction: &str) -> String {
        let names = self.peers().filter(|peer| set >> peer & 1 == 1).map(|peer| self.name(peer));
        switchyard_format::listed_up_to(8, names.collect(), conjunction)
    }

    /// The replicas that meet a condition, as a bit set.
    pub fn those(&self, condition: &dyn Fn(PeerId) -> bool) -> u8 {
        self.peers().filter(|peer| condition(*peer)).fold(0, |set, peer| set | 1 << peer)
    }

    /// The replicas that would vote for this one in a new term, including itself, and whether they are enough.
    pub fn possible_votes(&self, candidate: PeerId) -> (u8, bool) {
        let voters = self.those(&|voter| {
            let [own, other] = [voter, candidate].map(|peer| self.member(peer));
            let is_behind =
                recency(&other.terms()) < recency(&own.terms()) && self.enforces(Rule::UpToDateVotes);
            own.node.is_some() && other.node.is_some() && !self.is_cut(voter, candidate) && !is_behind
        });
        let needed = if self.enforces(Rule::ElectionMajority) { self.majority() } else { 1 };
        (voters, voters.count_ones() as usize >= needed)
    }

    pub const fn majority(&self) -> usize {
        self.members.len() / 2 + 1
    }

    /// The running leader with the latest term.
    pub fn leader(&self) -> Option<PeerId> {
        self.peers()
            .filter(|peer| self.member(*peer).role() == Some(Role::Leader))
            .max_by_key(|peer| self.member(*peer).term())
    }

    /// The violation that matters most so far.
    pub const fn worst_violation(&self) -> Option<&Violation> {
        self.worst.as_ref()
    }

    pub const fn enforces(&self, rule: Rule) -> bool {
        !self.broken.contains(rule)
    }

    pub fn is_cut(&self, one: PeerId, other: PeerId) -> bool {
        self.member(one).cuts >> other & 1 == 1
    }

    pub fn has_cuts(&self) -> bool {
        self.members.iter().any(|member| member.cuts != 0)
    }

    pub(super) fn can_deliver(&self, message: &Message) -> bool {
        self.member(message.to).node.is_some() && !self.is_cut(message.from, message.to)
    }

    /// The name of the message at this position.
    pub fn slot(&self, position: usize) -> Option<Slot> {
        let Message { from, to, .. } = *self.in_flight.get(position)?;
        let older =
            self.in_flight[..position].iter().filter(|other| (other.from, other.to) == (from, to)).count();
        Some(Slot { from, to, older })
    }

    pub(super) fn position(&self, slot: Slot) -> Result<usize, String> {
        (0..self.in_flight.len())
            .find(|position| self.slot(*position) == Some(slot))
            .ok_or_else(|| "That message isn't in flight.".to_owned())
    }

    /// The group after a move.
    ///
    /// # Errors
    /// A sentence that says why the move isn't possible.
    pub fn after(&self, step: Move) -> Result<Group, String> {
        let mut next = Group { report: Report::default(), ..self.clone() };
        next.apply(step)?;
        next.report.violation = next.checker.take_violations().into_iter().min_by_key(rank);
        if let Some(violation) = &mut next.report.violation {
            violation.seen = self.names.substitute(&violation.seen);
        }
        next.worst = next.worst.into_iter().chain(next.report.violation.clone()).min_by_key(rank);
        if next.in_flight.len() > MOST_IN_FLIGHT.max(self.in_flight.len())
            && !matches!(step, Move::Deliver(_) | Move::Wave)
        {
            return Err(format!(
                "At most {MOST_IN_FLIGHT} messages can be in flight. Deliver or drop some first."
            ));
        }
        Ok(next)
    }

    fn apply(&mut self, step: Move) -> Result<(), String> {
        match step {
            Move::TimeOut(peer) => {
                let node = self.running(peer)?;
                // Advance the replica's clock too, or it would still treat its leader as alive.
                let role = node.role();
                while node.role() == role && !node.has_ready() {
                    node.tick();
                }
                self.report.fired = peer;
                self.carry_out(peer);
            }
            Move::Kill(peer) => {
                self.running(peer)?;
                self.members[peer as usize].node = None;
                self.checker.stopped(peer);
            }
            Move::Restart(peer) if self.member(peer).node.is_some() => {
                return Err(format!("{} is already running.", self.name(peer)));
            }
            Move::Restart(peer) => self.start(peer),
            Move::Request(peer) => {
                if self
                    .running(peer)?
                    .propose(JOB.into())
                    .is_ok_and(|(_, index)| index > MOST_ENTRIES as Index)
                {
                    return Err(format!("A log can have at most {MOST_ENTRIES} entries here."));
                }
                self.carry_out(peer);
            }
            Move::Deliver(slot) => self.deliver(self.position(slot)?),
            Move::Drop(slot) => drop(self.in_flight.remove(self.position(slot)?)),
            Move::Duplicate(slot) => self.in_flight.push(self.in_flight[self.position(slot)?].clone()),
            Move::DeliverAll => {
                // This ends, because no timer fires, and each retry lowers a next index.
                while !self.in_flight.is_empty() {
                    self.deliver(0);
                }
            }
            Move::Wave => (0..self.in_flight.len()).for_each(|_| self.deliver(0)),
            Move::DropAll => self.in_flight.clear(),
            Move::Wait => self.wait()?,
            Move::Cut(one, other) | Move::Join(one, other) => {
                let is_cut = u8::from(matches!(step, Move::Cut(..)));
                for (from, to) in [(one, other), (other, one)] {
                    let cuts = &mut self.members[from as usize].cuts;
                    *cuts = *cuts & !(1 << to) | is_cut << to;
                }
            }
            Move::Partition(side) => {
                let rest = !side & ((1 << self.members.len()) - 1);
                for (peer, member) in self.members.iter_mut().enumerate() {
                    member.cuts |= if side >> peer & 1 == 1 { rest } else { side };
                }
            }
            Move::Heal => self.members.iter_mut().for_each(|member| member.cuts = 0),
            Move::Set(switch, is_on) => {
                // Pre-vote only protects a leader if its followers refuse votes while they still hear from it.
                let is_switched = |rule| {
                    rule == switch.rule || (rule, switch.rule) == (Rule::LeaderStickiness, Rule::PreVote)
                };
                self.broken = Rule::ALL
                    .into_iter()
                    .filter(|rule| if is_switched(*rule) { !is_on } else { !self.enforces(*rule) })
                    .collect();
                self.members
                    .iter_mut()
                    .flat_map(|member| &mut member.node)
                    .for_each(|node| node.set_broken(self.broken));
            }
        }
        Ok(())
    }

    fn running(&mut self, peer: PeerId) -> Result<&mut RawNode<Stream>, String> {
        self.members[peer as usize]
            .node
            .as_mut()
            .ok_or_else(|| format!("{} is down.", self.names.get(peer as usize)))
    }

    fn start(&mut self, peer: PeerId) {
        let config = Config {
            election_ticks: ELECTION_TICKS,
            heartbeat_ticks: HEARTBEAT_TICKS,
            broken: self.broken,
            ..Config::new(peer, self.peers().collect())
        };
        let member = &mut self.members[peer as usize];
        member.starts += 1;
        self.checker.started(peer, &member.disk);
        let timers = stream(0, &format!("timers {} {}", letter(peer), member.starts));
        let Ok(mut node) = RawNode::new(config, member.disk.clone(), timers) else {
            return debug_assert!(false, "the logs were validated");
        };
        node.use_basic_protocol();
        node.record_decisions();
        member.node = Some(node);
    }

    fn deliver(&mut self, position: usize) {
        let message = self.in_flight.remove(position);
        let Message { from, to, term, .. } = message;
        let asks_for_vote = matches!(message.body, Body::Vote { .. });
        if self.can_deliver(&message)
            && let Ok(node) = self.running(to)
        {
            self.report.error = node.step(message).err().or(self.report.error.take());
            self.carry_out(to);
            if asks_for_vote {
                let voter = self.member(to);
                let is_granted = (voter.term(), voter.disk.hard_state.vote) == (term, Some(from));
                self.members[from as usize].election.record(term, to, is_granted);
            }
        }
    }

    /// Stops at the first timer, even if another is due in the same tick, so that a move has one effect.
    fn wait(&mut self) -> Result<(), String> {
        for _ in 0..2 * ELECTION_TICKS {
            for peer in self.peers() {
                let Some(node) = &mut self.members[peer as usize].node else { continue };
                let role = node.role();
                node.tick();
                if node.has_ready() || node.role() != role {
                    self.report.fired = peer;
                    self.carry_out(peer);
                    return Ok(());
                }
            }
        }
        Err("Every replica is down. Select one and restart it.".to_owned())
    }

    fn carry_out(&mut self, peer: PeerId) {
        let Member { node: Some(node), disk, .. } = &mut self.members[peer as usize] else { return };
        let mut sent = Vec::new();
        loop {
            let ready = node.ready();
            self.checker.observe(node, &ready);
            sent.extend(ready.messages);
            let Some(write) = ready.persist else { break };
            // The commit index is volatile in the paper.
            disk.hard_state = HardState { commit: 0, ..write.hard_state };
            if let Some(first) = write.entries.first() {
                disk.entries.truncate(first.index as usize - 1);
            }
            disk.entries.extend(write.entries);
            sent.extend(write.messages);
            node.on_persisted(write.mark);
        }
        self.report.decisions.extend(node.take_decisions());
        for message in sent {
            if self.can_deliver(&message) {
                self.in_flight.push(message);
            } else {
                self.report.unreached |= 1 << message.to;
            }
        }
    }
}
