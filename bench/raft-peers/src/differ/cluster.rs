//! Replicas of one core and the network between them. Messages travel in rounds until none is left.

use super::core::{Core, View};
use super::schedule::{Conditions, Operation, Step};
use super::{ELECTION_TICKS, switches};

/// An upper bound on the message rounds of one operation.
const MOST_ROUNDS: usize = 1000;
/// By how many rounds a late message is late.
const DELAY: usize = 3;

pub struct Cluster<C: Core> {
    replicas: Vec<C>,
    down: Vec<bool>,
    cut: Vec<(u64, u64)>,
    /// A counter that numbers commands and reads.
    given: u64,
}

impl<C: Core> Cluster<C> {
    pub fn new(replicas: u64) -> Self {
        Self {
            replicas: (1..=replicas).map(|id| C::new(id, replicas)).collect(),
            down: vec![false; replicas as usize],
            cut: Vec::new(),
            given: 0,
        }
    }

    /// The current state of each replica, or `None` if it is down.
    pub fn views(&mut self) -> Vec<Option<View>> {
        let pairs = self.replicas.iter_mut().zip(&self.down);
        pairs.map(|(replica, &is_down)| (!is_down).then(|| replica.view())).collect()
    }

    fn is_up(&self, id: u64) -> bool {
        !self.down[id as usize - 1]
    }

    fn replica(&mut self, id: u64) -> &mut C {
        &mut self.replicas[id as usize - 1]
    }

    fn up(&self) -> Vec<u64> {
        (1..=self.replicas.len() as u64).filter(|&id| self.is_up(id)).collect()
    }

    fn nth_leader(&self, nth: usize) -> Option<u64> {
        let leaders: Vec<u64> =
            self.up().into_iter().filter(|&id| self.replicas[id as usize - 1].leads()).collect();
        (!leaders.is_empty()).then(|| leaders[nth % leaders.len()])
    }

    /// Runs the operation and delivers messages until none is left.
    pub fn play(&mut self, step: &Step) -> Result<(), String> {
        let conditions = &step.conditions;
        match step.operation {
            Operation::Beat => return self.beat(conditions),
            Operation::Propose { leader, commands } => {
                let Some(leader) = self.nth_leader(leader) else { return Ok(()) };
                for _ in 0..commands {
                    self.given += 1;
                    let command = self.given.to_le_bytes();
                    self.replica(leader).propose(&command);
                }
            }
            Operation::Campaign { who, ref silent } => {
                if !self.is_up(who) || self.has_late_pre_voters(who) {
                    return Ok(());
                }
                for id in self.up() {
                    let leader = self.replica(id).leader();
                    if id == who || silent.contains(&id) || leader.is_none() || leader == Some(who) {
                        self.silence(id);
                    }
                }
                self.replica(who).campaign();
            }
            Operation::Transfer { leader, to } => {
                let Some(leader) = self.nth_leader(leader).filter(|&leader| leader != to) else {
                    return Ok(());
                };
                self.beat(conditions)?;
                // As a candidate, the `raft` crate wouldn't take over.
                let follows = self.replica(to).leader() == Some(leader);
                if follows && self.replica(leader).leads() {
                    self.replica(leader).transfer(to);
                    self.settle(conditions)?;
                }
                if self.replica(leader).leads() {
                    self.silence(leader);
                }
            }
            Operation::Read { at } => {
                self.given += 1;
                let context = self.given;
                if self.can_read(at) {
                    self.replica(at).read(context);
                    self.settle(conditions)?;
                }
                return self.beat(conditions);
            }
            Operation::Cut(ref links) => self.cut.extend(links),
            Operation::Heal => self.cut.clear(),
            Operation::Crash(id) => self.down[id as usize - 1] = true,
            Operation::Restart(id) => {
                self.down[id as usize - 1] = false;
                self.replica(id).restart();
            }
        }
        self.settle(conditions)
    }

    /// Whether a replica is already in the candidate's next term and free to vote. The `raft` crate then grants a
    /// pre-vote for that term; our core refuses, and the next attempt asks for the term after.
    fn has_late_pre_voters(&self, candidate: u64) -> bool {
        let next = self.replicas[candidate as usize - 1].term() + 1;
        self.up()
            .into_iter()
            .map(|id| &self.replicas[id as usize - 1])
            .any(|replica| replica.term() == next && replica.vote().is_none() && replica.leader().is_none())
    }

    /// Whether the reader's leader can answer. The `raft` crate drops reads before the leader has committed in its term, and
    /// hands them on if it was deposed; our core does the opposite.
    fn can_read(&self, at: u64) -> bool {
        let reader = &self.replicas[at as usize - 1];
        let leader = reader.leader().filter(|&leader| self.is_up(at) && self.is_up(leader));
        leader
            .map(|id| &self.replicas[id as usize - 1])
            .is_some_and(|leader| leader.leads() && leader.has_opened_its_term())
    }

    fn beat(&mut self, conditions: &Conditions) -> Result<(), String> {
        for id in self.up() {
            self.replica(id).tick();
        }
        self.settle(conditions)
    }

    /// Ticks only this replica, until it has stepped down and leader stickiness has expired.
    fn silence(&mut self, id: u64) {
        let replica = self.replica(id);
        let mut unheard = Vec::new();
        let mut tick = |replica: &mut C| {
            replica.tick();
            replica.carry_out(&mut unheard);
        };
        for _ in 0..2 * ELECTION_TICKS {
            if !replica.leads() {
                break;
            }
            tick(replica);
        }
        for _ in 0..ELECTION_TICKS {
            tick(replica);
        }
    }

    fn settle(&mut self, conditions: &Conditions) -> Result<(), String> {
        let mut wire = Vec::new();
        // Messages are paired with the round in which they arrive.
        let mut underway: Vec<(usize, C::Message)> = Vec::new();
        for round in 0..MOST_ROUNDS {
            for id in self.up() {
                self.replica(id).carry_out(&mut wire);
            }
            for message in wire.drain(..).filter(|message| self.passes(message, conditions)) {
                let is_late = conditions.late.contains(&C::envelope(&message));
                let arrival = if is_late { round + DELAY } else { round };
                if conditions.twice {
                    underway.push((arrival + 1, message.clone()));
                }
                underway.push((arrival, message));
            }
            if underway.is_empty() {
                return Ok(());
            }
            let mut arriving: Vec<C::Message> = underway
                .extract_if(.., |(arrival, _)| *arrival == round)
                .map(|(_, message)| message)
                .collect();
            arriving.sort_by_key(|message| rank(C::envelope(message), conditions.order));
            for message in arriving {
                let (_, to, _) = C::envelope(&message);
                self.replica(to).step(message)?;
                // Collect output immediately, because the next message may cancel what a leader is about to send.
                if !switches().batch {
                    self.replica(to).carry_out(&mut wire);
                }
            }
        }
        Err("the messages never end".into())
    }

    fn passes(&self, message: &C::Message, conditions: &Conditions) -> bool {
        let (from, to, kind) = C::envelope(message);
        self.is_up(to) && !self.cut.contains(&(from, to)) && !conditions.lost.contains(&(from, to, kind))
    }
}

/// The position of a link in the delivery order. Messages on one link keep their order.
fn rank<K>((from, to, _): (u64, u64, K), order: u64) -> u64 {
    (order ^ (from * 8 + to)).wrapping_mul(0x9E37_79B9_7F4A_7C15).rotate_left(29) ^ order
}
