//! Laws of the scheduler's state, on random workloads under every policy that can run live.
//!
//! Jobs arrive and end at the same second of a minute, and the tests interfere in between. The runs are instant, so two schedules can
//! be compared exactly. Slurm's timers start over after a failover, but fall on the same seconds here.
//!
//! Schedulers that bind pods also lose their retry queues and their random tie-breaking. They get a workload on which those
//! can't change the order of jobs, and their schedules are compared to the minute.

use rand::RngExt as _;
use rand::seq::SliceRandom as _;
use serde_json::{Value, json};
use switchyard_model::{JobId, ReplicaId, SimDuration, SimTime, stream};
use switchyard_scheduler::{NamedPolicy, Policy};
use switchyard_sim::{AccountingRecord, Command, Scenario, World};
use switchyard_test_data::seeds;

use super::{finish, has_finished, world_of};
use crate::harness::pass;

const EXACT: SimDuration = SimDuration::from_micros(1);
const MINUTE: SimDuration = SimDuration::from_secs(60);

/// Variants that remember more than the catalog's policies do on such a short run.
fn own_policies() -> Value {
    let priorities = Policy::named("multifactor-strict").unwrap().order;
    json!([
        {"name": "short-turns", "order": {"script": {"built_in": "rr+quantum=2min"}}, "discipline": "custom"},
        {"name": "fair-conservative", "order": priorities, "discipline": "conservative"},
    ])
}

fn live_policies() -> Vec<&'static str> {
    let is_live = |named: &&NamedPolicy| !named.policy().discipline.with_whole_jobs().is_per_pod();
    NamedPolicy::all()
        .filter(is_live)
        .map(|named| named.name)
        .chain(["short-turns", "fair-conservative"])
        .collect()
}

fn binds_pods(policy: &str) -> bool {
    Policy::named(policy).is_ok_and(|policy| policy.discipline.binds_pods())
}

/// Ten jobs of three teams on three nodes. A third of the seeds has jobs that share nodes, and a third has single GPUs.
fn scenario(policy: &str, seed: u64) -> Scenario {
    let mut chance = stream(seed, "jobs");
    let mut job = |_| {
        let runs = chance.random_range(1..8);
        let minutes = [chance.random_range(0..12), runs, runs + chance.random_range(0..10)];
        let [at, runs, limit] = minutes.map(|minutes: u32| format!("{minutes} min"));
        let account = ["a", "b", "c"][chance.random_range(0..3)];
        let mut job = json!({"at": at, "runs": runs, "limit": limit, "account": account, "user": account});
        match seed % 3 {
            0 => job["nodes"] = chance.random_range(1..=3).into(),
            1 => {
                (job["nodes"], job["gpus"]) =
                    (chance.random_range(1..=3).into(), chance.random_range(2..=8).into());
            }
            _ => {
                (job["tasks"], job["gpus"], job["cpus"]) =
                    (chance.random_range(4..=24).into(), 0.into(), 1.into());
            }
        }
        job
    };
    scenario_with(policy, seed, &(0..10).map(&mut job).collect::<Vec<_>>())
}

/// Jobs on whole nodes, so that the choice of a node doesn't matter. Each has its own priority, which fixes the
/// queue order. Each arrives in its own minute of a cycle and runs for whole cycles, so none arrives as another ends.
fn scenario_without_ties(policy: &str, seed: u64) -> Scenario {
    const JOBS: u32 = 8;
    let mut chance = stream(seed, "jobs");
    let mut priorities: Vec<u32> = (0..JOBS).collect();
    priorities.shuffle(&mut chance);
    let job = |(index, priority): (u32, u32)| {
        // kube-scheduler retries unschedulable pods every 30 s, and one that is then backing off loses its turn.
        let at = format!("{}s", 15 + 60 * (index + JOBS * chance.random_range(0..3)));
        let runs = format!("{} min", JOBS * chance.random_range(1..3));
        let (account, nodes) = (["a", "b", "c"][chance.random_range(0..3)], chance.random_range(1..=2));
        // A gang that stays incomplete for three time limits is suspended, and a new scheduler loses that count.
        json!({"at": at, "runs": runs, "limit": "1 h", "account": account, "nodes": nodes, "priority": priority})
    };
    scenario_with(policy, seed, &(0..).zip(priorities).map(job).collect::<Vec<_>>())
}

fn scenario_with(policy: &str, seed: u64, jobs: &[Value]) -> Scenario {
    let class = json!({"name": "n", "count": 3, "nodes_per_rack": 3, "node": {"cpus": 8, "gpus": 8}});
    let teams = ["a", "b", "c"].map(|name| json!({"name": name, "quota": 8}));
    let file = json!({
        "version": 1, "name": "laws", "seed": seed, "policy": policy, "policies": own_policies(), "instant": true,
        "replicas": 3, "timing": {"snapshot_entries": 5}, "fleet": {"name": "small", "classes": [class]},
        "queues": {"teams": teams}, "workload": {"jobs": jobs},
    });
    Scenario::from_json(&file.to_string()).unwrap()
}

/// Every start and end, in order of time and job. Times are in microseconds, rounded down to a multiple of `resolution`.
fn schedule(world: World, resolution: SimDuration) -> Vec<(u64, JobId, u32, String)> {
    let world = finish(world);
    let row = |record: &AccountingRecord| {
        let at = record.at.as_micros();
        (at - at % resolution.as_micros(), record.job, record.attempt, format!("{:?}", record.change))
    };
    let mut rows: Vec<_> = world.cluster_state().accounting().iter().map(row).collect();
    rows.sort();
    rows
}

/// Asserts that `disturb`, which replaces the policy's scheduler again and again, leaves the schedule as it is.
fn assert_same_schedules(policy: &str, disturb: impl Fn(&Scenario) -> World) {
    for seed in seeds(20) {
        let (scenario, resolution) = match binds_pods(policy) {
            true => (scenario_without_ties(policy, seed), MINUTE),
            false => (scenario(policy, seed), EXACT),
        };
        let [disturbed, calm] =
            [disturb(&scenario), world_of(&scenario)].map(|world| schedule(world, resolution));
        assert_eq!(disturbed, calm, "{policy}, seed {seed}");
    }
}

/// Calls `interfere` at `second` of every minute until all jobs have ended.
fn every_minute(scenario: &Scenario, second: u64, mut interfere: impl FnMut(&mut World)) -> World {
    let mut world = world_of(scenario);
    for minute in 0..1_000 {
        world.run_until(SimTime::from_secs(60 * minute + second), u64::MAX);
        if has_finished(&world) {
            assert!(minute > 5, "there was hardly anything to interfere with");
            break;
        }
        interfere(&mut world);
    }
    world
}

/// Restarts all replicas, so that the next leader has nothing but the snapshot and the log on its disk.
fn fail_over(world: &mut World) {
    for command in [Command::CrashReplica, Command::RestartReplica] {
        (0..3).for_each(|replica| world.apply(command(ReplicaId(replica))).unwrap());
    }
    pass(world, 20);
    // The login host asks replica A first, and a redirect would delay the next submission.
    let leader = |world: &World| world.leader().map(|(leader, _)| leader.id());
    if leader(world) != Some(ReplicaId(0)) {
        world.apply(Command::Transfer(ReplicaId(0))).unwrap();
    }
    pass(world, 5);
    assert_eq!(leader(world), Some(ReplicaId(0)), "seed {} at {}", world.seed(), world.now());
}

#[test]
fn a_failover_at_a_quiet_moment_changes_no_decision() {
    // A new leader repeats the last pass with the current priorities, which matters if they decide lasting reservations.
    for policy in live_policies().into_iter().filter(|policy| *policy != "fair-conservative") {
        // Under Kueue, starts drift by a few seconds, so fail over after they have happened.
        let second = if binds_pods(policy) { 30 } else { 2 };
        assert_same_schedules(policy, |scenario| every_minute(scenario, second, fail_over));
    }
}

#[test]
fn a_failover_keeps_bound_pods_and_admissions() {
    let held = |world: &World| {
        let scheduler = world.leader().unwrap().0.controller().unwrap().scheduler();
        let pods = scheduler.bound_pods().map(|(job, pods)| (job, pods.to_vec()));
        (pods.collect::<Vec<_>>(), scheduler.admissions().map(|(job, _)| job).collect::<Vec<_>>())
    };
    for policy in live_policies().into_iter().filter(|policy| binds_pods(policy)) {
        for seed in seeds(20) {
            let mut world = world_of(&scenario(policy, seed));
            world.run_until(SimTime::from_secs(60 * (5 + seed % 8) + 12), u64::MAX);
            let (pods, admitted) = held(&world);
            fail_over(&mut world);
            let (new_pods, newly_admitted) = held(&world);
            assert!(pods.iter().all(|job| new_pods.contains(job)), "{policy}, seed {seed}");
            assert!(admitted.iter().all(|job| newly_admitted.contains(job)), "{policy}, seed {seed}");
            finish(world);
        }
    }
}

#[test]
fn discarding_the_caches_before_every_pass_changes_nothing() {
    for policy in live_policies() {
        assert_same_schedules(policy, |scenario| {
            let mut world = world_of(scenario);
            world.discard_scheduler_caches();
            world
        });
    }
}

#[test]
fn a_request_that_changes_nothing_moves_no_job() {
    for policy in live_policies() {
        for seed in seeds(20) {
            let scenario = scenario(policy, seed);
            let disturbed = every_minute(&scenario, 2, |world| {
                let backfill = world.cluster_state().setting().backfill;
                world.apply(Command::SetPolicy(policy.into())).unwrap();
                world.apply(Command::SetBackfill(backfill)).unwrap();
            });
            let [disturbed, calm] = [disturbed, world_of(&scenario)].map(|world| schedule(world, EXACT));
            assert_eq!(disturbed, calm, "{policy}, seed {seed}");
        }
    }
}

#[test]
fn switching_between_any_two_policies_keeps_the_invariants() {
    let policies = live_policies();
    let pairs = policies.iter().flat_map(|first| policies.iter().map(move |second| (*first, *second)));
    // The release check tries every pair.
    let step = 100_usize.div_ceil(seeds(100).count());
    for (seed, (first, second)) in (0..).zip(pairs).step_by(step) {
        let mut turns = [first, second].into_iter().cycle().skip(1);
        finish(every_minute(&scenario(first, seed), 2, |world| {
            if world.now().as_micros() / 60_000_000 % 3 == 2 {
                world.apply(Command::SetPolicy(turns.next().unwrap().into())).unwrap();
            }
        }));
    }
}
