//! The world also matches a replay on modeled hardware, where neighbors, part faults and checkpoints decide when jobs end.

use std::sync::Arc;

use rand::RngExt as _;
use serde_json::json;
use switchyard_fabric::{Hardware, Health, Part, Profiles};
use switchyard_model::{
    Job, JobId, JobSpec, NodeId, Outcome, RecordedFault, Reliability, Resources, Shape, SimDuration, SimTime,
    Stream, Truth, stream,
};
use switchyard_scheduler::{Conditions, PartFault, Policy, ReplayOptions, StepwiseReplay};
use switchyard_sim::faults::{Fault, FaultKind, Phase};
use switchyard_sim::{Goodput, Intervention, JobState, Scenario, World};

use super::{BEGIN, instant};
use crate::harness::{assert_sound, pass};

const NODES: u32 = 12;

/// Each attempt's job, number, start and end, and how each job ended.
type Schedule = (Vec<(JobId, u32, SimTime, SimTime)>, Vec<(JobId, Outcome)>);

fn moment(chance: &mut Stream) -> SimTime {
    SimTime::from_micros(chance.random_range(BEGIN * 1_000_000..4_000_000_000))
}

fn jobs(chance: &mut Stream, gpus_per_node: u32) -> Vec<Job> {
    let job = |id| {
        let gpus = gpus_per_node >> chance.random_range(0..3);
        let shape = Shape::Nodes {
            nodes: chance.random_range(1..=6),
            per_node: Resources { cpus: 1, gpus, memory_mib: 0 },
        };
        let runtime = SimDuration::from_micros(chance.random_range(1..900_000_000));
        let limit = SimDuration::from_secs(chance.random_range(300..1_500));
        Job {
            spec: Arc::new(JobSpec::new(JobId(id), moment(chance), limit, shape)),
            truth: Truth::new(runtime),
        }
    };
    (1..=30).map(job).collect()
}

/// Faults of different parts, each with its repair.
fn faults(chance: &mut Stream, may_abort: bool) -> Vec<(SimTime, Fault, Phase)> {
    let mut node = || NodeId(chance.random_range(0..NODES));
    let mut faults = vec![
        (FaultKind::GpuSlow, Part::Gpu(node(), 0)),
        (FaultKind::NvLinkReplays, Part::NvLink(node(), 1)),
        (FaultKind::NicSlow, Part::Nic(node(), 0)),
        (FaultKind::NicFailed, Part::Nic(node(), 1)),
        (FaultKind::RailLeafFailed, Part::Leaf(2)),
        (FaultKind::SpineFailed, Part::Spine(0)),
    ];
    if may_abort {
        faults.extend([
            (FaultKind::GpuFailed, Part::Gpu(node(), 2)),
            (FaultKind::NvLinkFailed, Part::NvLink(node(), 3)),
            (FaultKind::NvSwitchFailed, Part::NvSwitch(node(), 1)),
        ]);
    }
    let outage = |(kind, part)| {
        let (at, fault) = (moment(chance), Fault::on_part(kind, part));
        [(at, fault.clone(), Phase::Begin), (at + SimDuration::from_secs(700), fault, Phase::End)]
    };
    faults.into_iter().flat_map(outage).collect()
}

fn conditions(seed: u64) -> Conditions {
    let preset = Hardware::preset(["dgx-h100", "gb200-nvl72", "dgx-a100"][seed as usize % 3]).unwrap();
    // Small, oversubscribed leaves and NVLink domains make neighbors matter on a dozen nodes.
    let mut changes = json!({"network": {"nodes_per_leaf": 4, "oversubscription": 4}});
    if preset.interconnect.nodes > 1 {
        (changes["interconnect"], changes["node"]) = (json!({"nodes": 4}), json!({"per_rack": 4}));
    }
    let mut conditions = Conditions::default();
    (conditions.hardware, conditions.profiles) = (Some(preset.with(&changes).unwrap()), Profiles::mixed());
    conditions.seed = seed;
    if seed % 2 == 1 {
        conditions.reliability = checkpoints();
    }
    conditions
}

fn checkpoints() -> Reliability {
    serde_json::from_value(
        json!({"checkpoint_secs": 120, "checkpoint_write_secs": 7, "restart_secs": 31, "spares": 1}),
    )
    .unwrap()
}

/// Asserts that the replay and the world give the same schedule and goodput, and returns the goodput.
fn assert_equal(mut conditions: Conditions, policy: &str, may_abort: bool) -> Goodput {
    let (seed, hardware) = (conditions.seed, conditions.hardware.clone().unwrap());
    let mut chance = stream(seed, "replay equals world on hardware");
    let (jobs, faults) = (jobs(&mut chance, hardware.node.gpus), faults(&mut chance, may_abort));
    let mut scenario =
        Scenario { policy: policy.into(), timing: instant(), replicas: 3, ..Scenario::yard(seed) };
    for (at, fault, phase) in faults {
        let health = if phase == Phase::Begin { fault.kind.entry().health.unwrap() } else { Health::Healthy };
        conditions.part_faults.push(PartFault::new(at, fault.part().unwrap(), health));
        scenario.interventions.push(Intervention { at, command: fault.command(phase).unwrap() });
    }
    let scenario = scenario.with_hardware(hardware, NODES).unwrap();
    let scenario = Scenario { profiles: conditions.profiles.clone(), ..scenario }
        .with_reliability(conditions.reliability.clone());
    let scenario = Scenario { nic_failover: !conditions.aborts_on_nic_failure, ..scenario };
    let fleet = scenario.fleet.as_ref().unwrap().build().unwrap();

    let (policy, options) = (Policy::named(policy).unwrap(), ReplayOptions::default());
    let mut replay =
        StepwiseReplay::under(Arc::new(fleet.clone()), &jobs, &policy, options, &conditions).unwrap();
    while replay.advance(SimTime::MAX).unwrap() {}
    let spans = replay.spans();
    let ended = spans.iter().filter(|span| span.outcome != Outcome::NodeFail);
    let mut expected: Schedule = (
        spans.iter().map(|span| (span.job, span.attempt, span.start, span.end)).collect(),
        ended.map(|span| (span.job, span.outcome)).collect(),
    );
    expected.1.sort();

    let mut world = World::new(&scenario, fleet, jobs).unwrap();
    while !world.is_done() {
        assert!(world.now() < SimTime::from_secs(86_400), "seed {seed} never ends");
        pass(&mut world, 600);
    }
    assert_sound(&world);
    let (attempts, outcomes) = schedule_of(&world);
    let first_difference = expected.0.iter().zip(&attempts).find(|(replayed, lived)| replayed != lived);
    assert_eq!(first_difference, None, "seed {seed} under {}", policy.name);
    assert_eq!((attempts, outcomes), expected, "seed {seed}");
    let (lived, replayed) = (world.goodput().unwrap(), replay.goodput().unwrap());
    assert_eq!(lived.tally, replayed.tally, "seed {seed}");
    assert_eq!(world.ledger().lost(), replay.ledger().lost(), "seed {seed}");
    lived
}

fn schedule_of(world: &World) -> Schedule {
    let attempts = (0..world.attempts().len()).map(|place| world.attempts().get(place).unwrap());
    let outcomes = world.cluster_state().jobs().iter().filter_map(|(job, record)| match record.state {
        JobState::Finished(outcome) => Some((*job, outcome)),
        _ => None,
    });
    (attempts.map(|one| (one.job, one.number, one.from, one.until.unwrap())).collect(), outcomes.collect())
}

#[test]
fn placements_neighbors_and_degraded_parts_give_the_same_speeds() {
    for seed in 0..12 {
        let goodput = assert_equal(conditions(seed), ["fcfs", "easy-machine"][seed as usize / 6], false);
        assert!(goodput.time().slowdown_factor() > Some(1.01), "seed {seed} slows nothing down");
    }
}

#[test]
fn every_kind_of_backfill_agrees_when_slowed_jobs_are_overdue() {
    for policy in ["easy", "conservative", "conservative-replan", "slurm", "multifactor-slurm"] {
        for seed in 9..13 {
            assert_equal(conditions(seed), policy, false);
        }
    }
}

#[test]
fn failed_parts_abort_the_same_jobs() {
    let interruptions =
        (12..24).map(|seed| assert_equal(conditions(seed), "easy-machine", true).interruptions());
    assert!(interruptions.sum::<u64>() > 12);
}

#[test]
fn without_failover_failed_nics_and_leaves_abort_the_same_jobs() {
    let interruptions = (12..18).map(|seed| {
        let mut conditions = conditions(seed);
        conditions.aborts_on_nic_failure = true;
        assert_equal(conditions, "easy-machine", false).interruptions()
    });
    // Each run has two faults that can abort jobs, and no job starts behind a failed part again.
    assert!((3..=40).contains(&interruptions.sum::<u64>()));
}

/// A node that is replaced at once reports its reboot, so the leader doesn't have to wait for its lease.
#[test]
fn nodes_that_reboot_at_once_lose_the_same_work() {
    for seed in 24..30 {
        let (mut conditions, mut chance) = (conditions(seed), stream(seed, "failures"));
        conditions.reliability = checkpoints();
        conditions.reliability.spares = 0;
        for node in 0..NODES {
            let at = moment(&mut chance);
            conditions.reliability.fault_trace.push(RecordedFault::new(
                NodeId(node),
                at,
                at,
                Default::default(),
            ));
        }
        assert!(assert_equal(conditions, "fcfs", false).interruptions() > 0, "seed {seed}");
    }
}
