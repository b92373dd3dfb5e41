//! Past states are restored exactly, and an action in the past keeps the original branch.

use crate::harness::{job, scenario};
use proptest::prelude::*;
use switchyard_model::{Job, JobId, NodeId, ReplicaId, RunDigest, SimDuration, SimTime};
use switchyard_sim::{Command, Endpoint, History, Intervention, Order, Progress, Scenario, World};

const END: u64 = 240;

fn jobs() -> Vec<Job> {
    (1..=30).map(|id| job(id, 5 * id, 20 + 7 * (id % 5), 70, 1 + (id % 3) as u32)).collect()
}

fn start(scenario: &Scenario) -> World {
    World::new(scenario, scenario.fleet.clone().unwrap().build().unwrap(), jobs()).unwrap()
}

/// Faults and requests. Those at odd positions go into the scenario, and the others are applied manually.
fn interventions() -> Vec<Intervention> {
    let at = |millis: u64, command| Intervention { at: SimTime::from_micros(millis * 1_000), command };
    let clock = Command::SetClock { of: Endpoint::Node(NodeId(2)), drift_ppm: 50, ahead: SimDuration::ZERO };
    vec![
        at(20_000, clock),
        at(31_000, Command::CrashReplica(ReplicaId(0))),
        at(31_000, Command::SetBackfill(false)),
        at(41_234, Command::CrashNode(NodeId(1))),
        at(47_500, Command::Partition([Endpoint::Replica(ReplicaId(1))].into())),
        at(55_555, Command::RestartReplica(ReplicaId(0))),
        at(60_000, Command::RestartNode(NodeId(1))),
        at(61_000, Command::FreezeDatabase),
        at(70_001, Command::Heal),
        at(90_000, Command::ThawDatabase),
        at(105_000, Command::Order(Order::Hold(JobId(20)))),
        at(105_000, Command::SetBackfill(true)),
        at(121_000, Command::CrashNode(NodeId(0))),
        at(131_000, Command::MakeStorageReadOnly),
        at(137_000, Command::MakeStorageWritable),
        at(150_000, Command::RestartNode(NodeId(0))),
        at(160_000, Command::Order(Order::Release(JobId(20)))),
        at(200_000, Command::SetPolicy("easy".into())),
    ]
}

/// Runs with up to `most` saved copies, one every `interval` seconds. Also returns the digests at `moments`.
fn run(policy: &str, interval: u64, most: usize, moments: &[u64]) -> (History, Vec<RunDigest>) {
    let mut scenario = Scenario { policy: policy.into(), ..scenario(11, 3, 4) };
    let (planned, mut by_hand): (Vec<_>, Vec<_>) =
        interventions().into_iter().enumerate().partition(|(place, _)| place % 2 == 1);
    scenario.interventions = planned.into_iter().map(|(_, intervention)| intervention).collect();
    let mut history = History::new("first", start(&scenario), SimDuration::from_secs(interval), most);
    let mut digests = Vec::new();
    by_hand.reverse();
    for moment in moments {
        let moment = SimTime::from_micros(*moment);
        while let Some((_, intervention)) = by_hand.pop_if(|(_, intervention)| intervention.at <= moment) {
            history.run_until(intervention.at, u64::MAX);
            drop(history.apply(intervention.command));
        }
        history.run_until(moment, u64::MAX);
        digests.push(history.world().digest());
    }
    (history, digests)
}

fn moments() -> impl Strategy<Value = Vec<u64>> {
    let moment = prop_oneof![0..END * 1_000_000, (0..END).prop_map(|secs| secs * 1_000_000)];
    prop::collection::btree_set(moment, 1..8)
        .prop_map(|moments| moments.into_iter().chain([END * 1_000_000]).collect())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(switchyard_test_data::scaled(60)))]
    #[test]
    fn a_past_state_is_restored_exactly(
        moments in moments(),
        interval in 1..100u64,
        most in 1..30usize,
        policy in prop::sample::select(vec!["easy-machine", "conservative", "slurm", "seed-lab"]),
    ) {
        let (history, digests) = run(policy, interval, most, &moments);
        prop_assert!(history.branches()[0].copies().len() <= most.max(2));
        for (moment, digest) in moments.iter().zip(digests) {
            let mut past = history.at(SimTime::from_micros(*moment));
            prop_assert_eq!(past.now().as_micros(), *moment);
            prop_assert_eq!(past.digest(), digest);
            // The restored world can keep running, with the scenario's remaining interventions.
            past.run_until(SimTime::from_secs(END + 1), u64::MAX);
            prop_assert!(past.interventions().len() <= history.world().interventions().len());
        }
    }
}

#[test]
fn acting_in_the_past_begins_a_branch_and_leaves_the_old_future() {
    let at = [100, END].map(|secs| secs * 1_000_000);
    let (mut history, digests) = run("easy-machine", 10, 100, &at);
    let middle = SimTime::from_secs(100);
    let copies = history.branches()[0].copies().len();
    assert!(history.branch("no", middle, Command::RestartNode(NodeId(2))).is_err());
    assert_eq!((history.branches().len(), history.current()), (1, 0), "what is refused begins nothing");

    history.branch("without C", middle, Command::CrashReplica(ReplicaId(2))).unwrap();
    assert_eq!(history.world().now(), middle);
    assert_eq!(history.run_until(SimTime::from_secs(130), u64::MAX), Progress::Reached);
    let left = history.branches()[1].left().unwrap();
    assert_eq!((history.current(), left.branch, left.at), (1, 0, middle));
    assert_ne!(history.at(middle).digest(), digests[0], "the command belongs to the branch");
    assert_eq!(history.at(SimTime::from_secs(90)).digest(), {
        history.switch_to(0);
        history.at(SimTime::from_secs(90)).digest()
    });
    assert_eq!(history.at(middle).digest(), digests[0]);
    assert_eq!(history.world().digest(), digests[1]);
    assert_eq!(history.branches()[0].copies().len(), copies);
    // The scenario's interventions happen in both branches, and manual ones only in the first.
    let later = |branch: usize| {
        let done = history.branches()[branch].world().interventions().iter();
        done.filter(|intervention| intervention.at > middle && intervention.at < SimTime::from_secs(130))
            .count()
    };
    assert_eq!((later(0), later(1)), (3, 1));
    assert!(!history.switch_to(2));
}

#[test]
fn replaying_the_past_reaches_the_same_present() {
    let at = [100, END].map(|secs| secs * 1_000_000);
    let (mut history, digests) = run("easy-machine", 10, 100, &at);
    for start in [0, 30, 100, 200] {
        let mut again = history.again(SimTime::from_secs(start));
        again.run_until(SimTime::from_secs(END), u64::MAX);
        assert_eq!(again.digest(), digests[1], "from second {start}");
    }
    // Replaying also works across the start of a branch.
    history.branch("without C", SimTime::from_secs(100), Command::CrashReplica(ReplicaId(2))).unwrap();
    history.run_until(SimTime::from_secs(150), u64::MAX);
    let mut again = history.again(SimTime::from_secs(50));
    again.run_until(SimTime::from_secs(150), u64::MAX);
    assert_eq!(again.digest(), history.world().digest());
}

#[test]
fn older_copies_are_thinned_out_first() {
    let (mut history, _) = run("easy-machine", 1, 40, &[END * 1_000_000]);
    let secs = |history: &History| -> Vec<u64> {
        history.branches()[0].copies().map(|at| at.as_micros() / 1_000_000).collect()
    };
    let kept = secs(&history);
    assert_eq!((kept.len(), kept[0], kept[39]), (40, 0, END));
    let gaps: Vec<u64> = kept.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert_eq!(gaps[35..], [1; 4], "the last seconds are all there: {kept:?}");
    assert!(gaps[..10].iter().all(|gap| *gap > 4), "{kept:?}");
    history.keep(5);
    assert_eq!(secs(&history).len(), 5);
}

#[test]
fn a_restarted_replica_ends_up_sharing_its_snapshot_and_finished_jobs_with_the_others() {
    let mut scenario = scenario(11, 3, 4);
    scenario.timing.snapshot_entries = 16;
    let mut world = start(&scenario);
    for command in [Command::CrashReplica, Command::RestartReplica] {
        world.run_until(world.now() + SimDuration::from_secs(90), u64::MAX);
        world.apply(command(ReplicaId(0))).unwrap();
    }
    world.run_until(SimTime::from_secs(1_200), u64::MAX);
    assert_eq!(world.counts().finished, 30);

    let snapshot =
        |replica: usize| &*world.replicas()[replica].raft().unwrap().log().snapshot().unwrap().data;
    for (index, replica) in world.replicas().iter().enumerate() {
        assert!(std::ptr::eq(snapshot(index), snapshot(0)));
        for (&job, record) in world.cluster_state().jobs().iter() {
            assert!(std::ptr::eq(replica.cluster_state().unwrap().job(job).unwrap(), record), "job {job}");
        }
    }
}

fn limited(bytes: usize) -> History {
    let mut history =
        History::new("first", start(&scenario(11, 3, 4)), SimDuration::from_secs(1), usize::MAX);
    history.keep_within(bytes);
    history
}

#[test]
fn a_memory_limit_spaces_copies_evenly_and_counts_what_they_no_longer_share() {
    let mut history = limited(usize::MAX);
    history.run_until(SimTime::from_secs(END), u64::MAX);
    let dense = history.weight() / history.copies();
    history.keep_within(3_000_000);
    assert!((2_500_000..=3_000_000).contains(&history.weight()), "{}", history.weight());
    assert!(history.weight() / history.copies() > dense + dense / 20);
    assert!(history.widest_gap() <= SimDuration::from_secs(2 * END / (history.copies() as u64 - 2)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(switchyard_test_data::scaled(6)))]

    #[test]
    fn a_memory_limit_keeps_the_past_of_every_branch(
        moves in prop::collection::vec((0..8_usize, 0..4_u64, any::<bool>()), 40),
    ) {
        let mut history = limited(4_000_000);
        let start = history.world().clone();
        for (step, (branch, secs_back, undoes)) in moves.into_iter().enumerate() {
            history.switch_to(branch);
            history.run_until(history.world().now() + SimDuration::from_secs(3), u64::MAX);
            let (done, name) = (history.world().interventions().to_vec(), step.to_string());
            if undoes && let Some((_, kept)) = done.split_last() {
                prop_assert!(history.branch_before(&name, kept.len()));
                prop_assert_eq!(history.world().interventions(), kept);
            } else {
                let at = SimTime::from_micros(history.world().now().as_micros() - secs_back * 1_000_000);
                history.branch(&name, at, Command::SetBackfill(step % 2 == 0)).unwrap();
            }
            prop_assert_eq!(history.branches()[history.current()].name(), name);
        }
        prop_assert_eq!((history.branches().len(), history.branches()[0].name()), (41, "first"));
        for branch in (0..41).step_by(5) {
            history.switch_to(branch);
            let (mut expected, mut done) = (start.clone(), history.world().interventions().iter().peekable());
            for at in (0..).map(SimTime::from_secs).take_while(|at| *at <= history.world().now()) {
                expected.run_until(at, u64::MAX);
                while let Some(action) = done.next_if(|action| action.at == at) {
                    expected.apply(action.command.clone()).unwrap();
                }
                prop_assert_eq!(history.at(at).digest(), expected.digest(), "branch {} at {:?}", branch, at);
            }
        }
    }
}

#[test]
fn each_sample_has_the_allocation_of_its_time() {
    let mut scenario = scenario(11, 3, 4);
    scenario.interventions = interventions();
    let mut world = start(&scenario);
    for at in (0..END).step_by(10).map(SimTime::from_secs) {
        world.run_until(at, u64::MAX);
        let usage = world.usage();
        world.run_until(at + SimDuration::from_secs(1), u64::MAX);
        let sample = world.samples().back().unwrap();
        assert_eq!((sample.at, sample.busy, sample.carved), (at, usage.busy, usage.carved));
    }
}
