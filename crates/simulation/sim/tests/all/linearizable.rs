//! Checks histories of submissions and reads with an independent linearizability checker that knows nothing
//! of logs, leaders or leases.
//!
//! The invariant checker already checks each reply during a run. This general search is slow, so it only runs
//! on a sample.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::harness::{job, scenario};
use porcupine::{CheckResult, Model, Operation, check_operations_timeout};
use rand::RngExt as _;
use switchyard_model::{ReplicaId, SimDuration, SimTime, stream};
use switchyard_sim::{Command, Endpoint, Event, Link, ReadConsistency, Sabotage, Scenario, World};

const JOBS: u64 = 30;

/// The control plane as a client sees it: it counts accepted jobs.
#[derive(Clone, Debug)]
struct Counter;

#[derive(Clone, Debug)]
enum Call {
    Submit,
    Ask { answer: u32 },
}

impl Model for Counter {
    type State = u32;
    type Op = Call;
    type Metadata = ();

    fn init() -> u32 {
        0
    }

    fn step(state: &u32, call: &Call) -> (bool, u32) {
        match call {
            Call::Submit => (true, state + 1),
            Call::Ask { answer } => (answer == state, *state),
        }
    }
}

/// Records when each call starts and returns. Time is the event count, so that timestamps are distinct.
#[derive(Default)]
struct Clerk {
    history: Vec<Operation<Counter>>,
    /// When the submissions were made that are not answered yet.
    submitted: Vec<i64>,
    seen: u32,
    told: usize,
    asked: BTreeMap<ReplicaId, i64>,
}

impl Clerk {
    fn note(&mut self, client: u32, call_time: i64, return_time: i64, op: Call) {
        self.history.push(Operation { client_id: Some(client), call_time, return_time, op, metadata: None });
    }

    fn look(&mut self, world: &World) {
        let now = world.steps() as i64 * 2;
        self.submitted.extend((self.seen..world.submitted()).map(|_| now));
        self.seen = world.submitted();
        while self.submitted.len() > world.login().unanswered() {
            let call = self.submitted.remove(0);
            self.note(0, call, now + 1, Call::Submit);
        }
        for record in world.events().iter().skip(self.told) {
            if let Event::Answered { replica, accepted, .. } = record.event
                && let Some(call) = self.asked.remove(&replica)
            {
                self.note(1 + replica.0, call, now + 1, Call::Ask { answer: accepted });
            }
        }
        self.told = world.events().len();
    }

    fn ask(&mut self, world: &mut World, at: ReplicaId, by: ReadConsistency) {
        // One question at a time; after one that got lost, that replica is asked no more.
        if !self.asked.contains_key(&at) && world.apply(Command::Ask { at, by }).is_ok() {
            self.asked.insert(at, world.steps() as i64 * 2);
        }
    }

    /// Checks the history. An unanswered submission may have taken effect at any later time, or never.
    fn verdict(mut self) -> CheckResult {
        for call in std::mem::take(&mut self.submitted) {
            self.note(0, call, i64::MAX, Call::Submit);
        }
        check_operations_timeout(&self.history, Duration::from_secs(20))
    }
}

fn world(seed: u64, broken: &[Sabotage]) -> World {
    let scenario = Scenario { broken: broken.to_vec(), ..scenario(seed, 3, 2) };
    let jobs = (1..=JOBS).map(|id| job(id, 5 + 2 * id, 5, 10, 1)).collect();
    World::new(&scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs).unwrap()
}

#[test]
fn client_histories_are_linearizable() {
    let (mut answers, mut elections) = (0, 0);
    for seed in 0..80 {
        let mut chance = stream(seed, "linearizable");
        let (mut world, mut clerk) = (world(seed, &[]), Clerk::default());
        while world.now() < SimTime::from_secs(90) {
            let until = world.now() + SimDuration::from_millis(chance.random_range(1..1_500));
            while world.next_at().is_some_and(|at| at <= until) {
                world.step();
                clerk.look(&world);
            }
            world.run_until(until, u64::MAX);
            let replica = ReplicaId(chance.random_range(0..3));
            match chance.random_range(0..12) {
                0 => drop(world.apply(Command::CrashReplica(replica))),
                1 | 2 => drop(world.apply(Command::RestartReplica(replica))),
                3 => drop(world.apply(Command::Partition([Endpoint::Replica(replica)].into()))),
                4 => drop(world.apply(Command::Heal)),
                kind => {
                    let by = if kind < 8 { ReadConsistency::Quorum } else { ReadConsistency::Lease };
                    clerk.ask(&mut world, replica, by);
                }
            }
            clerk.look(&world);
        }
        answers += clerk.history.iter().filter(|one| matches!(one.op, Call::Ask { .. })).count();
        elections +=
            world.events().iter().filter(|one| matches!(one.event, Event::LeaderElected { .. })).count();
        assert_eq!(clerk.verdict(), CheckResult::Ok, "seed {seed}");
        assert_eq!(world.violations(), [], "seed {seed}");
    }
    assert!(answers > 200 && elections > 80, "{answers} {elections}");
}

/// A leader that is partitioned from its followers serves stale reads if it doesn't confirm with a quorum.
#[test]
fn a_stale_answer_is_detected() {
    let stale = [Sabotage::ReadsAskQuorum, Sabotage::CheckQuorum];
    for (broken, expected) in [(&[][..], CheckResult::Ok), (&stale, CheckResult::Illegal)] {
        let (mut world, mut clerk) = (world(7, broken), Clerk::default());
        let run = |world: &mut World, clerk: &mut Clerk, secs| {
            let until = SimTime::from_secs(secs);
            while world.next_at().is_some_and(|at| at <= until) {
                world.step();
                clerk.look(world);
            }
            world.run_until(until, u64::MAX);
        };
        run(&mut world, &mut clerk, 15);
        let old = world.leader().unwrap().0.id();
        for other in (0..3).map(ReplicaId).filter(|other| *other != old) {
            let link = Link { both: true, ..Link::one_way(Endpoint::Replica(old), Endpoint::Replica(other)) };
            world.apply(Command::CutLink(link)).unwrap();
        }
        run(&mut world, &mut clerk, 45);
        clerk.ask(&mut world, old, ReadConsistency::Quorum);
        run(&mut world, &mut clerk, 50);
        assert_eq!(clerk.verdict(), expected, "{broken:?}");
    }
}
