//! Tracks contact between replicas, to check that isolated leaders step down and healthy ones aren't
//! disrupted.
//!
//! Time is counted in each replica's own ticks, as in Raft, so a pause or slow clock isn't a violation.

use switchyard_model::{ReplicaId, SimDuration, SimTime};
use switchyard_raft::{Body, Index, Membership, Message, Term};

use super::Findings;
use super::consensus::Consensus;
use super::invariant::Invariant;
use crate::cluster_state::replica_of;

/// A leader must emerge within this many maximum election timeouts without faults. This allows for split
/// votes.
const PATIENCE: u64 = 20;
/// After following a leader for this many minimum election timeouts, a replica has no other vote in flight.
const SETTLED: u64 = 4;
/// A leader must step down before one write has been pending for this many ticks.
const STUCK: u64 = 60;

/// A replica's contact with its leader: the term, the leader, and the first and last tick of unbroken
/// contact.
#[derive(Clone, Copy, Debug)]
struct Heard {
    term: Term,
    from: u64,
    since: u64,
    last: u64,
}

#[derive(Clone, Debug, Default)]
struct Reception {
    up: bool,
    disk_fails: bool,
    ticks: u64,
    leader: Option<Heard>,
    /// For a leader: when it last heard each replica.
    peers: Vec<u64>,
    /// For a leader: the write that its disk is busy with, and since when.
    write: Option<(u64, u64)>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Contact {
    receptions: Vec<Reception>,
    election_ticks: u64,
    patience: SimDuration,
    highest: Term,
    /// The start of the current fault-free period, in which an election could have succeeded.
    quiet_since: SimTime,
}

impl Contact {
    pub(super) fn new(replicas: u32, election_ticks: u32, timeout: SimDuration) -> Self {
        Contact {
            receptions: vec![Reception::default(); replicas as usize],
            election_ticks: election_ticks.into(),
            patience: timeout.saturating_mul(PATIENCE),
            highest: 0,
            quiet_since: SimTime::ZERO,
        }
    }

    pub(super) fn starts(&mut self, replica: ReplicaId) {
        if let Some(reception) = self.receptions.get_mut(replica.index()) {
            *reception = Reception {
                up: true,
                disk_fails: reception.disk_fails,
                ticks: reception.ticks,
                ..Reception::default()
            };
        }
    }

    pub(super) fn stops(&mut self, replica: ReplicaId, now: SimTime) {
        self.disturbed(now);
        if let Some(reception) = self.receptions.get_mut(replica.index()) {
            reception.up = false;
            reception.leader = None;
        }
    }

    pub(super) fn disk(&mut self, replica: ReplicaId, fails: bool) {
        if let Some(reception) = self.receptions.get_mut(replica.index()) {
            reception.disk_fails = fails;
        }
    }

    /// Records an intervention or fault that lasts until `until`.
    pub(super) fn disturbed(&mut self, until: SimTime) {
        self.quiet_since = self.quiet_since.max(until);
    }

    pub(super) fn leader_elected(&mut self, replica: ReplicaId) {
        let replicas = self.receptions.len();
        if let Some(reception) = self.receptions.get_mut(replica.index()) {
            reception.peers = vec![reception.ticks; replicas];
        }
    }

    /// Records a received message. `own_term` and `last` are the recipient's term and last log index.
    pub(super) fn hears(&mut self, message: &Message, own_term: Term, last: Index) {
        if let Body::TimeoutNow { last_index } = message.body
            && (message.term, last_index) == (own_term, last)
        {
            // A leadership transfer ends stickiness, unless the request is stale.
            self.receptions.iter_mut().for_each(|reception| reception.leader = None);
        }
        let Some(reception) = self.receptions.get_mut(replica_of(message.to).index()) else { return };
        let leads = matches!(message.body, Body::Append { .. } | Body::Heartbeat { .. });
        if leads && message.term >= own_term {
            let now = reception.ticks;
            let unbroken =
                |heard: &Heard| heard.term == message.term && now - heard.last < self.election_ticks;
            let since = reception.leader.filter(unbroken).map_or(now, |heard| heard.since);
            reception.leader = Some(Heard { term: message.term, from: message.from, since, last: now });
        }
        let from = replica_of(message.from);
        if let Some(heard) = reception.peers.get_mut(from.index()).filter(|_| message.term == own_term) {
            *heard = reception.ticks;
        }
    }

    /// The replica's contact with its leader, if that has lasted at least `timeouts` election timeouts and
    /// continues.
    fn settled(&self, reception: &Reception, timeouts: u64) -> Option<Heard> {
        let heard = reception.leader.filter(|_| reception.up)?;
        let hears = reception.ticks - heard.last < self.election_ticks;
        (hears && heard.last - heard.since >= timeouts * self.election_ticks).then_some(heard)
    }

    /// Checks that a replica in contact with a leader grants no pre-vote to another replica.
    pub(super) fn decides(&self, message: &Message, findings: &mut Findings) {
        let Body::PreVoteReply { granted: true, campaign_term } = message.body else { return };
        let reception = self.receptions.get(replica_of(message.from).index());
        // A restarted leader may request votes from its own followers.
        let hears = reception.and_then(|reception| self.settled(reception, 1));
        let hears = hears.filter(|heard| heard.term < campaign_term && heard.from != message.to);
        if let Some(Heard { term, .. }) = hears {
            findings.broken(Invariant::NoDisruption, || {
                let (from, to) = (replica_of(message.from).letter(), replica_of(message.to).letter());
                format!("{from} still hears from the leader of term {term}, but votes for {to}")
            });
        }
    }

    /// Checks that a replica's move to a new term doesn't disrupt a healthy leader.
    pub(super) fn check_state(
        &mut self,
        replica: ReplicaId,
        term: Term,
        consensus: &Consensus,
        findings: &mut Findings,
    ) {
        if term <= self.highest {
            return;
        }
        self.highest = term;
        // The highest term may have no leader: a replica that is cut off can raise it alone.
        let others = (0..self.receptions.len() as u32).map(ReplicaId).filter(|other| *other != replica);
        let leader = others.filter_map(|other| consensus.leads(other)).filter(|led| *led < term).max();
        let leader = leader.and_then(|led| Some((consensus.leader_of(led)?, led)));
        let (Some((leader, before)), Some(group)) = (leader, consensus.settled_group()) else { return };
        let follows = |peer| {
            let reception =
                self.receptions.get(replica_of(peer).index()).filter(|_| replica_of(peer) != replica);
            replica_of(peer) == leader
                || reception
                    .and_then(|reception| self.settled(reception, SETTLED))
                    .is_some_and(|heard| heard.term == before)
        };
        if group.has_quorum(follows) {
            findings.broken(Invariant::NoDisruption, || {
                format!(
                    "{} starts term {term} although a quorum still hears from the leader of term {before}",
                    replica.letter()
                )
            });
        }
    }

    /// Runs the checks for one tick of a replica. `linked` tells whether one replica can reach another.
    pub(super) fn ticks(
        &mut self,
        replica: ReplicaId,
        consensus: &Consensus,
        linked: impl Fn(ReplicaId, ReplicaId) -> bool,
        findings: &mut Findings,
    ) {
        let Some(reception) = self.receptions.get_mut(replica.index()) else { return };
        reception.ticks += 1;
        let write = consensus.leads(replica).and_then(|_| consensus.write_under_way(replica));
        reception.write = reception
            .write
            .filter(|(known, _)| Some(*known) == write)
            .or(write.map(|new| (new, reception.ticks)));
        if let Some(term) = consensus.leads(replica) {
            self.quiet_since = self.quiet_since.max(findings.now);
            let recent = |heard: u64| reception.ticks - heard <= 2 * self.election_ticks + 1;
            if let Some((_, since)) = reception.write.filter(|(_, since)| reception.ticks - since > STUCK) {
                findings.broken(Invariant::LeaderStepsDown, || {
                    let waits = reception.ticks - since;
                    format!(
                        "{} is still the leader of term {term} after its disk has hung for {waits} ticks",
                        replica.letter()
                    )
                });
            }
            let hears = |peer| {
                let other = replica_of(peer);
                other == replica || reception.peers.get(other.index()).is_some_and(|heard| recent(*heard))
            };
            // Use the membership in its own log, the only one that it can know.
            if consensus.settled_group().is_some() && !consensus.group_of(replica).has_quorum(hears) {
                findings.broken(Invariant::LeaderStepsDown, || {
                    format!(
                        "{} is still the leader of term {term} but cannot reach a quorum",
                        replica.letter()
                    )
                });
            }
        } else if findings.now.since(self.quiet_since) > self.patience {
            // Restart the timer, so that this isn't reported on every tick.
            self.quiet_since = findings.now;
            if consensus.settled_group().is_some_and(|group| self.connected_quorum(group, linked)) {
                findings.broken(Invariant::Progress, || {
                    "there is no leader, although a majority is running and connected".to_owned()
                });
            }
        }
    }

    /// Whether a quorum of the group is running and fully connected.
    fn connected_quorum(&self, group: &Membership, linked: impl Fn(ReplicaId, ReplicaId) -> bool) -> bool {
        let all = self.receptions.len();
        let hears = |one: usize| {
            let both = |other: usize| {
                let (a, b) = (ReplicaId(one as u32), ReplicaId(other as u32));
                one == other || linked(a, b) && linked(b, a)
            };
            (0..all).filter(|other| both(*other)).fold(0_u32, |set, other| set | 1 << other)
        };
        let hears: Vec<u32> = (0..all).map(hears).collect();
        let up = self
            .receptions
            .iter()
            .enumerate()
            .filter(|(_, reception)| reception.up && !reception.disk_fails)
            .fold(0_u32, |set, (place, _)| set | 1 << place);
        let connected = |set: u32| {
            let mut members = hears.iter().enumerate().filter(|(place, _)| set & 1 << place != 0);
            members.all(|(_, hears)| hears & set == set)
        };
        let decides = |set: u32| group.has_quorum(|peer| set & 1 << replica_of(peer).0 != 0);
        (1..1_u32 << all).any(|set| set & up == set && decides(set) && connected(set))
    }
}
