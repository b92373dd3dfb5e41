//! Randomized fault injection. The seed determines the fault rates and the faults. At the end everything
//! heals and the cluster must make progress. Invariants are checked at every step.

use proptest::prelude::*;
use rand::{RngExt, SeedableRng};
use rand_chacha::ChaCha8Rng;
use switchyard_raft::{Config, MemberChange, PeerId, ReadMode, Restored, Role};
use switchyard_test_data::{is_short, scaled, seeds};

use crate::harness::{Cluster, ELECTION_TICKS, all_rules, plain};

/// The parameters of a run. Probabilities are in thousandths.
#[derive(Debug)]
struct Rates {
    replicas: PeerId,
    /// Additional replicas that start outside the group.
    spares: PeerId,
    all_rules: bool,
    deliver: u32,
    lose: u32,
    duplicate: u32,
    lazy: u32,
    write: u32,
    crash: u32,
    restart: u32,
    cut: u32,
    heal: u32,
    propose: u32,
    compact: u32,
    change: u32,
}

impl Rates {
    fn draw(rng: &mut ChaCha8Rng) -> Self {
        let mut upto = |most: u32| rng.random_range(0..=most);
        Self {
            replicas: PeerId::from(1 + upto(5)),
            spares: PeerId::from(upto(2)),
            all_rules: upto(2) > 0,
            deliver: 300 + upto(700),
            lose: upto(200),
            duplicate: upto(200),
            lazy: upto(300),
            write: 20 + upto(600),
            crash: upto(20),
            restart: 20 + upto(200),
            cut: upto(30),
            heal: 2 + upto(30),
            propose: 50 + upto(500),
            compact: upto(100),
            change: upto(60),
        }
    }
}

struct Search {
    rng: ChaCha8Rng,
    rates: Rates,
    cluster: Cluster,
    proposed: u32,
}

impl Search {
    fn new(seed: u64) -> Self {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        let rates = Rates::draw(&mut rng);
        let config: fn(PeerId, PeerId) -> Config = if rates.all_rules { all_rules } else { plain };
        let all = rates.replicas + rates.spares;
        let mut cluster = Cluster::with_spares(rates.replicas, all, config, seed);
        for id in cluster.ids() {
            cluster.member(id).fast_disk = false;
        }
        Self { rng, rates, cluster, proposed: 0 }
    }

    fn happens(&mut self, thousandths: u32) -> bool {
        self.rng.random_range(0..1000) < thousandths
    }

    /// One tick of each replica, in a fixed order, with everything else in between: so ticks are equally long everywhere, as
    /// the lease requires.
    fn round(&mut self) {
        for id in self.cluster.ids() {
            self.cluster.tick(id);
            self.network();
            self.disks();
            self.faults(id);
            if self.happens(self.rates.propose) {
                self.proposed += 1;
                self.cluster.propose(id, &format!("command {}", self.proposed));
            }
            if self.happens(300) {
                let mode = if self.rates.all_rules { ReadMode::Lease } else { ReadMode::Quorum };
                self.cluster.read(id, mode);
                self.cluster.read(id, ReadMode::Quorum);
            }
            if self.happens(10) {
                let target = self.rng.random_range(1..=self.rates.replicas);
                self.cluster.transfer(id, target);
            }
            if self.happens(self.rates.compact) {
                self.cluster.compact(id);
            }
            if self.happens(self.rates.change) && self.cluster.is_up(id) {
                let change = draw_change(&mut self.rng, &self.cluster);
                let _refusal = self.cluster.change(id, &change);
            }
            if self.rates.all_rules {
                let nodes = self.cluster.members.values().filter_map(|member| member.node.as_ref());
                self.cluster.checker.observe_leases(nodes);
            }
        }
    }

    fn network(&mut self) {
        let crossing = self.cluster.wire.len() * 2 / 3 + 1;
        for _ in 0..crossing {
            if self.cluster.wire.is_empty() || !self.happens(self.rates.deliver) {
                continue;
            }
            let at = self.rng.random_range(0..self.cluster.wire.len() as u64);
            let at = usize::try_from(at).unwrap();
            let message = if self.happens(self.rates.duplicate) {
                self.cluster.wire[at].clone()
            } else {
                self.cluster.wire.remove(at)
            };
            if self.happens(self.rates.lose) {
                continue;
            }
            if self.happens(self.rates.lazy) {
                self.cluster.deliver_lazily(message);
            } else {
                self.cluster.deliver(message);
            }
        }
        if self.cluster.wire.len() > 300 {
            self.cluster.wire.drain(..100);
        }
    }

    fn disks(&mut self) {
        for id in self.cluster.ids() {
            while self.happens(self.rates.write) && self.cluster.complete_write(id) {}
        }
    }

    fn faults(&mut self, id: PeerId) {
        if self.cluster.is_up(id) {
            if self.happens(self.rates.crash) {
                let pending = self.cluster.members[&id].disk.pending() as u64;
                let reached = self.rng.random_range(0..=pending);
                self.cluster.crash(id, usize::try_from(reached).unwrap());
            }
        } else if self.happens(self.rates.restart) {
            self.cluster.restart(id);
        }
        if self.happens(self.rates.cut) {
            let other = self.rng.random_range(1..=self.cluster.ids().len() as PeerId);
            match self.rng.random_range(0..4u32) {
                0 => drop(self.cluster.cut.insert((id, other))),
                1 => self.cluster.partition(&[id], &[other]),
                2 => self.cluster.isolate(id),
                _ => {
                    let (left, right): (Vec<PeerId>, Vec<PeerId>) =
                        self.cluster.ids().into_iter().partition(|&peer| peer <= other);
                    self.cluster.partition(&left, &right);
                }
            }
        }
        if self.happens(self.rates.heal) {
            self.cluster.heal();
        }
    }

    /// Stops the faults, then requires one leader, one more commit, and identical logs.
    fn heal_and_converge(&mut self) {
        self.cluster.heal();
        for id in self.cluster.ids() {
            if !self.cluster.is_up(id) {
                self.cluster.restart(id);
            }
            self.cluster.member(id).fast_disk = true;
            self.cluster.complete_writes(id);
        }
        let before = self.cluster.checker.chosen().len();
        for _ in 0..20 {
            self.cluster.run_ticks(2 * ELECTION_TICKS);
            if let Some(group) = self.settle() {
                let chosen = self.cluster.checker.chosen();
                assert!(chosen.len() > before);
                assert!(group.iter().all(|id| self.cluster.members[id].applied == chosen));
                return;
            }
        }
        let statuses: Vec<_> = self.cluster.live().map(switchyard_raft::RawNode::status).collect();
        panic!("no progress although all is well: {statuses:#?}");
    }

    /// Returns the group's members if they have converged.
    fn settle(&mut self) -> Option<Vec<PeerId>> {
        let leader = self.cluster.leader()?;
        let (_, index) = self.cluster.propose(leader, "the last")?;
        self.cluster.run_ticks(ELECTION_TICKS - 1);
        let membership = self.cluster.node(leader).membership();
        let group = membership.everyone();
        if membership.is_joint() || self.cluster.commit(leader) < index {
            return None;
        }
        // Stop removed replicas, as an operator would. Without the guards they disrupt the group.
        for id in self.cluster.ids() {
            if !group.contains(&id) && self.cluster.is_up(id) {
                self.cluster.crash(id, 0);
            }
        }
        let leaders = self.cluster.live().filter(|node| node.role() == Role::Leader).count();
        let agrees = |log: &switchyard_raft::Log| log.applied() == index && log.last_index() == index;
        (leaders == 1 && self.cluster.live().all(|node| agrees(node.log()))).then_some(group)
    }
}

/// Draws one or two membership changes, which may be invalid.
fn draw_change(rng: &mut ChaCha8Rng, cluster: &Cluster) -> Vec<MemberChange> {
    let all = cluster.ids().len() as PeerId;
    let steps = rng.random_range(1..=2u32);
    let mut step = || {
        let id = rng.random_range(1..=all);
        match rng.random_range(0..5u32) {
            0 | 1 => MemberChange::Voter(id),
            2 => MemberChange::Learner(id),
            _ => MemberChange::Remove(id),
        }
    };
    (0..steps).map(|_| step()).collect()
}

#[test]
fn random_faults_break_nothing() {
    let mut sum = crate::harness::Sightings::default();
    let mut chosen = 0;
    for seed in seeds(300) {
        let mut search = Search::new(seed);
        let rates = format!("seed {seed}: {:?}", search.rates);
        let run = std::panic::AssertUnwindSafe(|| {
            for _ in 0..250 {
                search.round();
            }
            search.heal_and_converge();
            (search.cluster.checker.seen.clone(), search.cluster.checker.chosen().len())
        });
        let (seen, length) = std::panic::catch_unwind(run).unwrap_or_else(|_| panic!("{rates}"));
        sum.add(&seen);
        chosen += length;
    }
    assert!(chosen > 0);
    if is_short() {
        return;
    }
    // Check that the full search reached the risky cases.
    assert!(sum.elections > 500, "{sum:?}");
    assert!(sum.overwritten > 100, "{sum:?}");
    assert!(sum.lost_writes > 200, "{sum:?}");
    assert!(sum.stale_leaders > 100, "{sum:?}");
    assert!(sum.leases > 10_000, "{sum:?}");
    assert!(sum.reads > 10_000, "{sum:?}");
    assert!(sum.installs > 500, "{sum:?}");
    assert!(sum.memberships > 500, "{sum:?}");
    assert!(sum.joint_elections > 20, "{sum:?}");
    assert!(chosen > 5_000, "{chosen}");
}

/// Leases can only overlap if a new leader gets one before the old leader notices. To provoke that, links
/// change often, everything else is fast, and replicas restart.
#[test]
fn changing_links_never_give_two_leases() {
    let mut sum = crate::harness::Sightings::default();
    for seed in seeds(400) {
        let mut rng = ChaCha8Rng::seed_from_u64(seed);
        let mut cluster = Cluster::restored(vec![Restored::default(); 3], all_rules, seed);
        for round in 0..200 {
            if round % 3 == 0 {
                change_links(&mut cluster, &mut rng);
            }
            for id in cluster.ids() {
                cluster.tick(id);
                cluster.deliver_all();
                let nodes = cluster.members.values().filter_map(|member| member.node.as_ref());
                cluster.checker.observe_leases(nodes);
            }
            if rng.random_range(0..30u32) == 0 {
                let id = rng.random_range(1..=3);
                cluster.crash(id, 0);
                cluster.restart(id);
            }
        }
        sum.add(&cluster.checker.seen);
    }
    assert!(sum.elections > scaled(1_000) as usize, "{sum:?}");
    assert!(sum.stale_leaders > scaled(10) as usize, "{sum:?}");
    assert!(sum.leases > scaled(50_000) as usize, "{sum:?}");
}

/// Randomly cuts or heals a few links.
fn change_links(cluster: &mut Cluster, rng: &mut ChaCha8Rng) {
    let ids = cluster.ids();
    for &from in &ids {
        for &to in &ids {
            match rng.random_range(0..10u32) {
                0 => drop(cluster.cut.insert((from, to))),
                1 => drop(cluster.cut.remove(&(from, to))),
                _ => {}
            }
        }
    }
}

/// One step of a generated schedule. Numbers wrap around to the valid range.
#[derive(Debug, Clone)]
enum Operation {
    Tick(u8),
    TimeOut(u8),
    Deliver(u8),
    DeliverTo(u8),
    Duplicate(u8),
    Lose(u8),
    Write(u8),
    Propose(u8),
    CrashAndRestart(u8, u8),
    Compact(u8),
    Change(u8, Vec<MemberChange>),
}

/// Replicas in a short schedule, in the group or not.
const ALL: PeerId = 5;

fn member_change() -> impl Strategy<Value = MemberChange> {
    let id = 1..=ALL;
    prop_oneof![
        id.clone().prop_map(MemberChange::Voter),
        id.clone().prop_map(MemberChange::Learner),
        id.prop_map(MemberChange::Remove),
    ]
}

fn operation() -> impl Strategy<Value = Operation> {
    let at = any::<u8>();
    prop_oneof![
        2 => at.prop_map(Operation::Tick),
        2 => at.prop_map(Operation::TimeOut),
        6 => at.prop_map(Operation::Deliver),
        6 => at.prop_map(Operation::DeliverTo),
        1 => at.prop_map(Operation::Duplicate),
        1 => at.prop_map(Operation::Lose),
        6 => at.prop_map(Operation::Write),
        3 => at.prop_map(Operation::Propose),
        1 => (at, 0u8..3).prop_map(|(at, reached)| Operation::CrashAndRestart(at, reached)),
        2 => at.prop_map(Operation::Compact),
        2 => (at, prop::collection::vec(member_change(), 1..3))
            .prop_map(|(at, changes)| Operation::Change(at, changes)),
    ]
}

fn execute(cluster: &mut Cluster, operation: &Operation) {
    let ids = cluster.ids();
    let id = |at: u8| ids[usize::from(at) % ids.len()];
    let place = |cluster: &Cluster, at: u8| match cluster.wire.len() {
        0 => None,
        length => Some(usize::from(at) % length),
    };
    match *operation {
        Operation::Tick(at) => cluster.tick(id(at)),
        Operation::TimeOut(at) if cluster.role(id(at)) != Role::Leader => cluster.time_out(id(at)),
        Operation::TimeOut(_) => {}
        Operation::Deliver(at) => {
            if let Some(at) = place(cluster, at) {
                let message = cluster.wire.remove(at);
                cluster.deliver(message);
            }
        }
        Operation::DeliverTo(at) => {
            let waiting = cluster.take_where(|message| message.to == id(at));
            for message in waiting {
                cluster.deliver(message);
            }
        }
        Operation::Duplicate(at) => {
            if let Some(at) = place(cluster, at) {
                let message = cluster.wire[at].clone();
                cluster.deliver(message);
            }
        }
        Operation::Lose(at) => {
            if let Some(at) = place(cluster, at) {
                cluster.wire.remove(at);
            }
        }
        Operation::Write(at) => cluster.complete_writes(id(at)),
        Operation::Propose(at) => drop(cluster.propose(id(at), "command")),
        Operation::Compact(at) => drop(cluster.compact(id(at))),
        Operation::Change(at, ref changes) => drop(cluster.change(id(at), changes)),
        Operation::CrashAndRestart(at, reached) => {
            let pending = cluster.members[&id(at)].disk.pending();
            cluster.crash(id(at), usize::from(reached).min(pending));
            cluster.restart(id(at));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: scaled(400), ..ProptestConfig::default() })]

    /// Runs the checker on short schedules, which proptest can shrink to a minimal failure.
    #[test]
    fn no_schedule_breaks_a_rule(
        replicas in 1..=ALL,
        guards in any::<bool>(),
        operations in prop::collection::vec(operation(), 1..200),
    ) {
        let config: fn(PeerId, PeerId) -> Config = if guards { all_rules } else { plain };
        let mut cluster = Cluster::with_spares(replicas, ALL, config, 7);
        for id in cluster.ids() {
            cluster.member(id).fast_disk = false;
        }
        for operation in &operations {
            execute(&mut cluster, operation);
        }
    }
}
