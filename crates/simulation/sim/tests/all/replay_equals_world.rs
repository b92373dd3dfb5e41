//! Without faults and latency, the world gives the schedule that `replay` gives: the same jobs in the same order, at the same
//! microsecond, on the same GPUs.
//!
//! The match is exact. When messages and writes take no time, every consequence of an end or a submission
//! happens in the same instant, and the scheduler runs last. So it sees what a replay sees: all ends, all
//! submissions, then one pass. With real latencies, those events are milliseconds apart, and a pass can run
//! between them.
//!
//! One intended difference is removed here. The world doesn't know runtimes in advance, so it charges usage
//! when a job ends, while a replay can charge it at dispatch ([`Policy::without_foresight`]).

mod hardware;

use std::sync::Arc;

use crate::harness::assert_sound;
use rand::RngExt as _;
use switchyard_model::{
    Fleet, FleetSpec, Job, JobConstraints, JobId, JobSpec, PerMille, Placement, Resources, Shape,
    SimDuration, SimTime, Stream, Truth, stream,
};
use switchyard_scheduler::{Family, Policy, ReplayOptions, Script, replay};
use switchyard_sim::{Change, Command, Event, Intervention, Scenario, Timing, World};
use switchyard_workload::{LimitModel, Workload};

/// The leader is elected and every node has reported by then.
const BEGIN: u64 = 600;

/// Messages, writes and the pass delay take no time. Periodic events are rare, to keep the test fast.
fn instant() -> Timing {
    Timing {
        tick_micros: 5_000_000,
        latency_micros: 0,
        jitter_micros: 0,
        fsync_micros: 0,
        fsync_jitter_micros: 0,
        report_micros: 60_000_000,
        suspect_micros: 200_000_000,
        lease_micros: 600_000_000,
        pass_delay_micros: 0,
        ..Timing::default()
    }
}

/// Two racks of two nodes and two nodes without GPUs.
fn fleet() -> Fleet {
    let mut spec = FleetSpec::uniform("test", 4, Resources { cpus: 16, gpus: 4, memory_mib: 64 });
    spec.classes[0].nodes_per_rack = 2;
    let mut plain = spec.classes[0].clone();
    (plain.name, plain.count, plain.node.gpus) = ("plain".into(), 2, 0);
    spec.classes.push(plain);
    spec.build().unwrap()
}

fn shape(chance: &mut Stream) -> Shape {
    match chance.random_range(0..10) {
        0..=2 => {
            let per_node = Resources { cpus: 16, gpus: 4, memory_mib: 0 };
            Shape::Nodes { nodes: chance.random_range(1..=4), per_node }
        }
        3..=6 => {
            let gpus = chance.random_range(1..=4);
            Shape::Tasks { tasks: 1, per_task: Resources { cpus: gpus * 2, gpus, memory_mib: 0 } }
        }
        7 => Shape::Tasks { tasks: 3, per_task: Resources { cpus: 5, gpus: 0, memory_mib: 20 } },
        _ => Shape::Tasks { tasks: chance.random_range(1..24), per_task: Resources::cpus(1) },
    }
}

/// A heavy workload. With `coarse`, all times are whole minutes, so that many events coincide.
fn jobs(seed: u64, count: u64, coarse: bool) -> Vec<Job> {
    let mut chance = stream(seed, "replay equals world");
    let unit = if coarse { 60_000_000 } else { 1 };
    let mut submit = BEGIN * 1_000_000;
    let one = |id| {
        let mut span = |max_secs: u64| chance.random_range(0..=max_secs * 1_000_000 / unit) * unit;
        submit += if id % 5 == 0 { span(900) } else { span(60) };
        let runtime = span(3_600);
        let limit = match id % 7 {
            0 => (runtime / 2 / unit).max(1) * unit,
            1 => runtime.max(unit),
            _ => runtime.max(unit) * 2,
        };
        let account = ["research", "trading", "infra"][(id % 3) as usize];
        let spec = JobSpec {
            id: JobId(id),
            user: format!("u{}", id % 4).into(),
            account: account.into(),
            submit: SimTime::from_micros(submit),
            limit: SimDuration::from_micros(limit),
            shape: shape(&mut chance),
            qos: PerMille((id % 4 * 250) as u16),
            terms: JobConstraints::default(),
        };
        Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::from_micros(runtime)) }
    };
    (1..=count).map(one).collect()
}

/// Each start's job, time, placement and whether it was backfilled.
type Starts = Vec<(JobId, SimTime, Placement, bool)>;

fn replayed(policy: &Policy, jobs: &[Job]) -> Starts {
    let run = replay(Arc::new(fleet()), jobs, &policy.clone().without_foresight(), ReplayOptions::default())
        .unwrap();
    run.spans
        .into_iter()
        .map(|span| (span.job, span.start, span.placement.unpack(), span.backfilled))
        .collect()
}

fn lived(seed: u64, policy: &Policy, jobs: &[Job]) -> Starts {
    let mut scenario =
        Scenario { policy: Arc::clone(&policy.name), timing: instant(), ..Scenario::yard(seed) };
    scenario.replicas = 3;
    if Policy::named(&policy.name).is_err() {
        scenario.policies = vec![policy.clone()];
    }
    starts_of(World::new(&scenario, fleet(), jobs.to_vec()).unwrap())
}

fn starts_of(mut world: World) -> Starts {
    while !world.is_done() {
        assert!(world.now() < SimTime::from_secs(30 * 86_400), "{} never ends", world.policy().name);
        crate::harness::pass(&mut world, 3_600);
    }
    assert_sound(&world);
    assert_eq!((world.events_dropped(), world.counts().requeued), (0, 0));
    let placed = world.events().iter().filter_map(|record| match record.event {
        Event::JobPlaced { job, backfilled, .. } => Some((job, backfilled)),
        _ => None,
    });
    placed
        .map(|(job, backfilled)| {
            let record = world.cluster_state().job(job).unwrap();
            (job, record.started_at, record.placement.clone(), backfilled)
        })
        .collect()
}

/// Report the first differing start, which is easier to read than two long lists.
fn assert_equal(policy: &Policy, seed: u64, jobs: &[Job]) {
    let (replayed, lived) = (replayed(policy, jobs), lived(seed, policy, jobs));
    let differs = replayed.iter().zip(&lived).find(|(replayed, lived)| replayed != lived);
    assert_eq!(differs, None, "{}, seed {seed}: in the replay, then in the world", policy.name);
    assert_eq!(replayed.len(), lived.len(), "{}, seed {seed}", policy.name);
    assert_eq!(replayed.len(), jobs.len());
}

fn named() -> impl Iterator<Item = Policy> {
    Family::WholeJobs.names().into_iter().map(|name| Policy::named(name).unwrap())
}

#[test]
fn every_named_policy_gives_one_schedule_with_simultaneous_events() {
    for policy in named() {
        for seed in switchyard_test_data::seeds(4) {
            assert_equal(&policy, seed, &jobs(seed, 150, true));
        }
    }
}

#[test]
fn every_named_policy_gives_one_schedule_without_simultaneous_events() {
    for policy in named() {
        for seed in switchyard_test_data::seeds(3).map(|seed| 4 + seed) {
            assert_equal(&policy, seed, &jobs(seed, 150, false));
        }
    }
}

#[test]
fn preemptive_scripts_give_one_schedule() {
    for (seed, example) in (0..).zip(Script::PREEMPTIVE_EXAMPLES) {
        let script = Script::compile(&example.text.replace("30.0", "5.0").replace("240.0", "40.0")).unwrap();
        let (policy, jobs) = (Policy::named("fcfs").unwrap().with_script(script), jobs(seed, 60, false));
        let mut scenario =
            Scenario { policy: Arc::clone(&policy.name), timing: instant(), ..Scenario::yard(seed) };
        scenario.policies = vec![policy.clone()];
        let mut world = World::new(&scenario, fleet(), jobs.clone()).unwrap();
        crate::harness::pass(&mut world, 86_400);
        assert_sound(&world);
        assert!(world.is_done() && world.counts().requeued > 10, "{}", example.name);
        let started =
            world.cluster_state().accounting().iter().filter(|record| record.change == Change::Started);
        let lived: Vec<_> = started.map(|record| (record.job, record.at)).collect();
        let replayed: Vec<_> = replayed(&policy, &jobs).into_iter().map(|(job, at, ..)| (job, at)).collect();
        assert_eq!(
            replayed.iter().zip(&lived).find(|(replayed, lived)| replayed != lived),
            None,
            "{}",
            example.name
        );
        assert_eq!(replayed.len(), lived.len());
    }
}

#[test]
fn kubernetes_gives_one_schedule() {
    for name in Family::Gangs.names() {
        for seed in 0..6 {
            assert_equal(&Policy::named(name).unwrap(), seed, &jobs(seed, 150, seed < 3));
        }
    }
}

#[test]
fn kube_scheduler_runs_in_the_world_with_pods_that_wait_for_each_other() {
    let (name, jobs) = ("kube-scheduler".into(), jobs(0, 150, true));
    let policy = switchyard_sim::Policies::new(&[], &name).unwrap().get(&name).unwrap();
    assert_eq!(policy.discipline, Policy::named("kubernetes").unwrap().discipline);
    assert_equal(&policy, 0, &jobs);
}

#[test]
fn the_workload_is_one_that_tells_policies_apart() {
    let jobs = jobs(0, 150, true);
    let starts: Vec<Starts> = named().map(|policy| replayed(&policy, &jobs)).collect();
    for (place, starts_of) in starts.iter().enumerate() {
        if Family::WholeJobs.names()[place] == "conservative-machine" {
            // It behaves like `conservative` whenever a pending job requests more than single CPUs.
            continue;
        }
        let twin = starts.iter().take(place).position(|other| other == starts_of);
        assert_eq!(twin, None, "{} decides like another one", Family::WholeJobs.names()[place]);
    }
}

#[test]
fn a_late_start_matches_the_replay_at_any_time_with_any_limits() {
    let given = jobs(1, 60, true);
    for (name, model) in [("fcfs", "as-given"), ("easy", "exact"), ("easy-machine", "padded:3")] {
        let mut workload = Workload::new("", given.clone());
        model.parse::<LimitModel>().unwrap().apply(&mut workload);
        let expected = replayed(&Policy::named(name).unwrap(), &workload.jobs);
        let interventions =
            vec![Intervention { at: SimTime::ZERO, command: Command::SetLimits(model.into()) }];
        let scenario =
            Scenario { policy: name.into(), timing: instant(), interventions, ..Scenario::yard(1) };
        for moment in [SimTime::ZERO, expected[15].1, expected[40].1 + SimDuration::from_secs(7)] {
            let world = World::starting_at(&scenario, fleet(), given.clone(), moment).unwrap();
            assert_eq!((world.now(), world.began()), (moment, moment));
            assert_eq!(world.attempts().len(), expected.iter().filter(|start| start.1 <= moment).count());
            assert_eq!(starts_of(world), expected, "{name} from {moment}");
        }
    }
}

#[test]
fn a_world_that_begins_late_has_a_leader_and_a_past_and_survives_faults() {
    let (mut scenario, moment) = (Scenario::yard(1), SimTime::from_secs(3_000));
    let mut world = World::starting_at(&scenario, fleet(), jobs(4, 30, false), moment).unwrap();
    assert!(world.plan().is_some_and(|plan| !plan.waiting.is_empty()) && world.steps() < 5_000);
    assert!(world.busy_units() > 0 && world.events().iter().is_sorted_by_key(|record| record.at));
    assert_eq!(world.samples().back().unwrap().busy, world.busy_units());
    let leader = world.leader().unwrap().0.id();
    let busy = world.agents().iter().find_map(|agent| agent.running().next()).unwrap().share.node;
    for command in [Command::CrashReplica(leader), Command::RestartReplica(leader), Command::CrashNode(busy)]
    {
        world.apply(command).unwrap();
    }
    crate::harness::pass(&mut world, 60);
    assert_sound(&world);
    assert!(world.counts().requeued > 0);
    assert!(world.replicas().iter().all(|replica| replica.cluster_state() == Some(world.cluster_state())));
    scenario.interventions.push(Intervention { at: SimTime::from_secs(9), command: Command::Heal });
    assert!(World::starting_at(&scenario, fleet(), Vec::new(), moment).is_err());
}
