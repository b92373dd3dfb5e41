//! The usage ledger adds up to the capacity, and each part matches a count that is made without it.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{
    GpuFault, GpuSet, InitialState, JobId, NodeId, Outcome, Partition, SimTime, UnavailableNode, stream,
};
use switchyard_scheduler::metrics::{CutOff, Resource, ResourceTime, UsageLedger};
use switchyard_scheduler::{Policy, Summary, SummaryOptions, UtilisationOf};
use switchyard_sim::{Command, JobState, NodeState, Order, World};
use switchyard_test_data::{is_short, seeds};

use crate::harness::job;
use crate::sites::case::{Case, at, finish, secs};

/// Random features. Some jobs fail, some clusters run Kubernetes, and one in five has no GPUs.
fn case(seed: u64) -> Case {
    let mut case = Case::mixed(seed);
    if seed % 4 == 1 {
        case.policy = Policy::named("kubernetes").unwrap();
    }
    if seed.is_multiple_of(5) {
        let mut fleet = crate::harness::fleet(6);
        fleet.classes[0].node.gpus = 0;
        case.fleet = fleet.build().unwrap();
    } else {
        case.every(1, |job| {
            if let switchyard_model::Shape::Nodes { per_node, .. } = &mut job.shape {
                per_node.gpus = per_node.cpus - 1;
            }
        });
    }
    for job in case.jobs.iter_mut().step_by(7) {
        job.truth = job.truth.with_outcome(Outcome::Failed);
    }
    case
}

fn assert_adds_up(ledger: &UsageLedger, seed: u64) {
    let sum: ResourceTime = ledger.parts().into_iter().map(|(_, time)| time).sum();
    assert_eq!(sum, ledger.capacity, "seed {seed}: {ledger:?}");
}

fn gpu_secs(time: ResourceTime) -> u128 {
    time.as_micros() / 1_000_000
}

#[test]
fn a_replay_adds_up_at_every_instant_and_agrees_with_its_summary() {
    for case in seeds(60).map(case) {
        let mut replay = case.replay_until(SimTime::ZERO);
        while replay.advance(SimTime::MAX).unwrap() {
            assert_adds_up(&replay.ledger(), case.seed);
        }
        let (ledger, run) = (replay.ledger(), replay.finish());
        let utilisation = if case.fleet.has_gpus() { UtilisationOf::Gpus } else { UtilisationOf::Cpus };
        let summary = Summary::of(&run, SummaryOptions { utilisation, ..SummaryOptions::default() });
        assert_eq!(ledger.utilization().to_bits(), summary.utilisation.to_bits(), "seed {}", case.seed);
        assert_eq!(ledger.jobs.ended() + run.never_started.len() as u64, 30, "seed {}", case.seed);
        assert_eq!(ledger.interrupted, (1..=30).map(|job| run.lost_by(JobId(job))).sum());
    }
}

#[test]
fn a_world_without_latency_has_the_ledger_of_the_replay() {
    for case in seeds(40).map(case) {
        let (replayed, mut world) = (case.replay_until(SimTime::MAX).ledger(), case.world());
        finish(&mut world);
        let ledger = world.ledger();
        // The periods differ at the edges, which only changes the unused parts.
        assert_eq!(ledger.parts()[..6], replayed.parts()[..6], "seed {}", case.seed);
        assert_eq!((ledger.jobs, ledger.cut_off), (replayed.jobs, replayed.cut_off), "seed {}", case.seed);
    }
}

/// The units that are stranded, idle and down now, counted node by node.
fn unused_units(world: &World) -> [u64; 3] {
    let (state, mut counts) = (world.cluster_state(), [0; 3]);
    for (node, record) in world.fleet().nodes().iter().zip(state.nodes()) {
        let here = |share: &&switchyard_model::NodeShare| share.node == node.id;
        let running = state.jobs().values().filter(|job| job.state == JobState::Running);
        let jobs: Vec<_> = running.flat_map(|job| &job.placement.0).filter(here).collect();
        let pods = state.half_started().flat_map(|(_, pods)| pods).map(|pod| &pod.share);
        let pods: Vec<_> = pods.filter(here).collect();
        let (stranded, free, broken) = if world.fleet().has_gpus() {
            let free = jobs.iter().chain(&pods).fold(GpuSet::first(8), |free, share| free.minus(share.gpus));
            let broken = free.intersection(state.gpu_faults(node.id).all());
            (pods.iter().map(|share| share.gpus.len()).sum(), free.len(), broken.len())
        } else {
            let held: u32 = jobs.iter().chain(&pods).map(|share| share.cpus).sum();
            (pods.iter().map(|share| share.cpus).sum(), 8_u32.saturating_sub(held), 0)
        };
        let is_out = record.drained || matches!(record.state, NodeState::Suspect | NodeState::Down);
        let down = if is_out { free } else { broken };
        for (count, units) in counts.iter_mut().zip([stranded, free - down, down]) {
            *count += u64::from(units);
        }
    }
    counts
}

/// The attempts as `sacct` would list them, added up.
fn from_attempts(world: &World) -> (UsageLedger, BTreeMap<JobId, ResourceTime>) {
    let resource = Resource::main(&world.fleet().capacity());
    let (mut ledger, mut lost) = (UsageLedger::default(), BTreeMap::new());
    for attempt in (0..world.attempts().len()).filter_map(|place| world.attempts().get(place)) {
        let record = world.cluster_state().job(attempt.job).unwrap();
        let units = resource.amount(&attempt.lost.as_deref().unwrap_or(&record.placement).total());
        let time = ResourceTime::of(units, attempt.until.unwrap_or(world.now()).since(attempt.from));
        *match record.state {
            _ if attempt.lost.is_some() => lost.entry(attempt.job).or_default(),
            JobState::Finished(Outcome::Completed) => &mut ledger.completed,
            JobState::Finished(Outcome::Failed) => &mut ledger.failed,
            JobState::Finished(Outcome::TimeLimit) => &mut ledger.timed_out,
            JobState::Finished(Outcome::Cancelled) => &mut ledger.canceled,
            JobState::Finished(_) => lost.entry(attempt.job).or_default(),
            JobState::Pending | JobState::Running => &mut ledger.running,
        } += time;
    }
    ledger.interrupted = lost.values().copied().sum();
    (ledger, lost)
}

#[test]
fn a_world_adds_up_under_faults_preemption_and_kubernetes() {
    let mut seen = BTreeMap::new();
    for mut case in seeds(40).map(case) {
        case.environment.instant = false;
        let (mut world, mut chance) = (case.world(), stream(case.seed, "ledger"));
        let mut unused = [ResourceTime::default(); 3];
        for round in 1..=30 {
            let (until, mut state, mut units) =
                (at(round * 25), world.cluster_state().clone(), unused_units(&world));
            while world.now() < until {
                let before = world.now();
                let next = world.next_at().unwrap_or(until).min(until);
                world.run_until(next, u64::MAX);
                unused.iter_mut().zip(units).for_each(|(time, units)| {
                    *time += ResourceTime::of(units, next.since(before));
                });
                if *world.cluster_state() != state {
                    (state, units) = (world.cluster_state().clone(), unused_units(&world));
                }
            }
            let (ledger, (expected, lost)) = (world.ledger(), from_attempts(&world));
            assert_adds_up(&ledger, case.seed);
            assert_eq!(ledger.capacity, ResourceTime::of(48, secs(round * 25)));
            assert_eq!(ledger.parts()[..6], expected.parts()[..6], "seed {}", case.seed);
            assert!(lost.iter().all(|(job, time)| world.lost_by(*job) == *time), "seed {}", case.seed);
            let counts = world.counts();
            assert_eq!(
                [ledger.jobs.ended(), ledger.jobs.requeued],
                [counts.finished, counts.requeued].map(u64::from)
            );
            // The ledger dates starts and ends exactly, and this count only sees them once they are committed.
            let slack = ResourceTime::of(48, secs(5));
            for (time, counted) in [ledger.stranded, ledger.idle].into_iter().zip(unused) {
                assert!(
                    time.max(counted) - time.min(counted) < slack,
                    "seed {}: {ledger:?}, {unused:?}",
                    case.seed
                );
            }
            assert_eq!(ledger.down, unused[2], "seed {}", case.seed);
            ledger
                .parts()
                .into_iter()
                .for_each(|(key, time)| *seen.entry(key).or_insert(0) += gpu_secs(time));
            let (node, job) = (NodeId(chance.random_range(0..6)), JobId(chance.random_range(1..=30)));
            // Many of these don't apply at this moment, and are refused.
            drop(world.apply(match chance.random_range(0..10) {
                0 => Command::CrashNode(node),
                1 | 2 => Command::RestartNode(node),
                3 => Command::Order(Order::Drain(node)),
                4 | 5 => Command::Order(Order::Resume(node)),
                6 => Command::BreakGpu { node, gpu: chance.random_range(0..8), fault: GpuFault::MemoryError },
                7 => Command::Order(Order::Requeue(job)),
                _ => Command::Order(Order::Cancel(job)),
            }));
        }
    }
    assert!(is_short() || seen.values().all(|time| *time > 0), "a part was never tested: {seen:?}");
}

#[test]
fn a_partially_scheduled_job_strands_gpus_in_a_replay() {
    let mut case = Case::of(3, vec![job(1, 10, 600, 700, 2), job(2, 20, 100, 3000, 2)]);
    case.policy = Policy::named("kubernetes").unwrap();
    // One pod of job 2 is bound from second 20 until job 1 ends at 610.
    assert_eq!(gpu_secs(case.replay_until(SimTime::MAX).ledger().stranded), 8 * 590);
}

#[test]
fn a_node_that_a_snapshot_shows_as_unavailable_is_down() {
    let (mut case, mut initial) = (Case::of(2, vec![job(1, 0, 99, 200, 1)]), InitialState::default());
    case.policy = Policy::named("fcfs").unwrap();
    initial.at = at(50);
    initial.unavailable.push(UnavailableNode { node: NodeId(0), down: true, reason: "".into() });
    case.environment.initial = Some(Arc::new(initial));
    let mut world = case.world_from(at(50));
    world.run_until(at(150), u64::MAX);
    for ledger in [case.replay_until(SimTime::MAX).ledger(), world.ledger()] {
        assert_eq!([ledger.completed, ledger.down].map(gpu_secs), [8 * 99, 8 * 100]);
    }
}

#[test]
fn work_beyond_max_time_is_counted_before_and_after_the_run() {
    let mut case = Case::of(2, vec![job(1, 0, 300, 0, 1), job(2, 10, 100, 0, 1)]);
    case.site().partitions =
        vec![Partition { max_time: Some(secs(100)), default: true, ..Partition::new("all", None) }];
    let before = CutOff::of(&case.jobs, &case.environment.site, Resource::Gpus);
    assert_eq!((before.jobs, gpu_secs(before.time), gpu_secs(before.demanded)), (1, 8 * 200, 8 * 400));
    let mut world = case.world();
    finish(&mut world);
    for ledger in [case.replay_until(SimTime::MAX).ledger(), world.ledger()] {
        assert_eq!((ledger.cut_off, ledger.jobs.timed_out, gpu_secs(ledger.timed_out)), (before, 1, 8 * 100));
    }
}
