//! Preemption while leaders change, nodes are lost and the operator interferes.

use rand::RngExt as _;
use switchyard_model::{
    JobId, NodeId, Outcome, PerMille, PreemptMode, ReplicaId, SimDuration, Stream, stream,
};
use switchyard_scheduler::{Policy, PreemptBy};
use switchyard_sim::{Command, Endpoint, Event, JobState, Order, Progress, World};
use switchyard_test_data::{is_short, seeds};

use crate::harness::{job, pass};
use crate::sites::case::{Case, at, finish, secs};

const VICTIM: JobId = JobId(1);

/// Job 2 arrives at 100 s and preempts job 1, which gets 40 s of grace time.
fn contest(mode: PreemptMode) -> Case {
    let mut case = Case::of(2, vec![job(1, 0, 300, 400, 2), job(2, 100, 20, 20, 1)]);
    let rules = case.preempt();
    (rules.mode, rules.grace, rules.checkpoint) = (mode, secs(40), PerMille(500));
    case.every(2, |job| job.terms.partition = Some("high".into()));
    case
}

fn change_leader(world: &mut World, moment: u64) {
    world.run_until(at(moment), u64::MAX);
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    world.apply(Command::RestartReplica(leader)).unwrap();
}

/// Job, start and end in whole seconds.
fn attempts(world: &World) -> Vec<[u64; 3]> {
    let all = (0..).map_while(|place| world.attempts().get(place));
    all.map(|one| [one.job.0, one.from.as_micros() / 1_000_000, one.until.unwrap().as_micros() / 1_000_000])
        .collect()
}

#[test]
fn grace_time_requeue_delay_and_checkpoint_outlast_their_leaders() {
    let mut world = contest(PreemptMode::Requeue).world();
    for moment in [110, 200, 300] {
        change_leader(&mut world, moment);
    }
    finish(&mut world);
    assert_eq!(attempts(&world), [[1, 0, 140], [2, 140, 160], [1, 261, 511]]);
}

#[test]
fn nodes_enforce_the_grace_time_without_a_leader() {
    let mut world = contest(PreemptMode::Cancel).world();
    change_leader(&mut world, 139);
    pass(&mut world, 1);
    assert!(world.leader().is_none() && world.busy_units() == 0);
    finish(&mut world);
    assert_eq!(world.cluster_state().job(VICTIM).unwrap().state, JobState::Finished(Outcome::Preempted));
}

#[test]
fn a_victim_can_be_disrupted_during_its_grace_time() {
    for (mode, command, outcome, attempt) in [
        (PreemptMode::Cancel, Command::CrashNode(NodeId(1)), Outcome::Preempted, 1),
        (PreemptMode::Requeue, Command::CrashNode(NodeId(1)), Outcome::Completed, 2),
        (PreemptMode::Requeue, Command::Order(Order::Cancel(VICTIM)), Outcome::Cancelled, 1),
        (
            PreemptMode::Cancel,
            Command::Order(Order::SetLimit { job: VICTIM, limit: secs(900) }),
            Outcome::Preempted,
            1,
        ),
    ] {
        let mut world = contest(mode).world();
        pass(&mut world, 105);
        world.apply(command).unwrap();
        pass(&mut world, 60);
        drop(world.apply(Command::RestartNode(NodeId(1))));
        finish(&mut world);
        let record = world.cluster_state().job(VICTIM).unwrap();
        assert_eq!((record.state, record.attempt), (JobState::Finished(outcome), attempt));
        assert!(attempts(&world)[1][1] <= 140);
    }
}

#[test]
fn a_new_leader_does_not_preempt_a_job_that_ranked_higher() {
    let mut case = Case::of(1, vec![job(1, 0, 90, 90, 1), job(2, 5, 10, 10, 1)]);
    let rules = case.preempt();
    (rules.by, rules.within) = (PreemptBy::Qos, true);
    case.qos();
    case.every(1, |job| job.terms.qos = Some("low".into()));
    let mut world = case.world();
    change_leader(&mut world, 20);
    finish(&mut world);
    assert_eq!(attempts(&world), [[1, 0, 90], [2, 90, 100]]);
}

/// A random fault or operator request, and the command that undoes it.
fn disturbance(world: &World, chance: &mut Stream) -> (Command, Command) {
    let leader = world.leader().map_or(ReplicaId(0), |(leader, _)| leader.id());
    let node = NodeId(chance.random_range(0..6));
    let host = if chance.random() { Endpoint::Node(node) } else { Endpoint::Replica(leader) };
    let job = world.agents()[node.index()].running().next().map_or(VICTIM, |part| part.job);
    match chance.random_range(0..10) {
        0 | 1 => (Command::CrashReplica(leader), Command::RestartReplica(leader)),
        2 => (Command::CrashNode(node), Command::RestartNode(node)),
        3 => (Command::Partition([host].into()), Command::Heal),
        4 => (Command::Mute([host].into()), Command::Heal),
        5 => (Command::Pause(host), Command::Resume(host)),
        6 => {
            (Command::Drain { node, reason: "test".into(), down: true }, Command::Order(Order::Resume(node)))
        }
        7 => (Command::SetPolicy("easy-machine".into()), Command::SetPolicy("own".into())),
        8 => (Command::Transfer(ReplicaId(chance.random_range(0..3))), Command::Order(Order::Cancel(job))),
        _ => (Command::Order(Order::SetLimit { job, limit: secs(60) }), Command::Order(Order::Requeue(job))),
    }
}

#[test]
fn random_faults_around_preemptions_break_no_invariant_and_lose_no_job() {
    let mut preemptions = 0;
    for seed in seeds(60) {
        let (mut case, mut chance) = (Case::mixed(seed * 3), stream(seed, "faults"));
        case.preempt();
        case.environment.instant = seed % 2 == 0;
        let mut scenario = case.scenario();
        (scenario.timing.loss_ppm, scenario.timing.duplicate_ppm) = (seed as u32 % 3 * 10_000, 20_000);
        let mut world = match seed % 5 {
            0 => case.world_from(at(150)),
            _ => World::new(&scenario, case.fleet, case.jobs).unwrap(),
        };
        while world.now() < at(600) {
            // Faults strike while a preemption is on its way through the log.
            let latest = world.now() + secs(40);
            while world.now() < latest && world.plan().is_none_or(|plan| plan.preemptions.is_empty()) {
                world.step();
            }
            let faults = [(); 2].map(|()| disturbance(&world, &mut chance));
            for (command, micros) in [
                (&faults[0].0, 20_000),
                (&faults[1].0, 20_000),
                (&faults[0].1, 30_000_000),
                (&faults[1].1, 9_000_000),
            ] {
                let until = world.now() + SimDuration::from_micros(chance.random_range(0..micros));
                assert_eq!(world.run_until(until, 100_000), Progress::Reached, "seed {seed}");
                drop(world.apply(command.clone()));
            }
        }
        finish(&mut world);
        assert_eq!(world.counts().finished as usize + world.never_starting().len(), 30, "seed {seed}");
        for replica in world.replicas().iter().filter(|replica| replica.applied() == world.highest_applied())
        {
            assert!(replica.cluster_state() == Some(world.cluster_state()), "seed {seed}");
        }
        preemptions +=
            world.events().iter().filter(|record| matches!(record.event, Event::JobPreempted { .. })).count();
    }
    assert!(is_short() || preemptions > 100, "{preemptions}");
}

#[test]
fn a_new_leader_charges_for_preempted_attempts() {
    let mut case = contest(PreemptMode::Requeue);
    case.policy.order = Policy::named("seed-lab-v01").unwrap().order;
    case.every(2, |job| job.account = "other".into());
    let mut world = case.world();
    let priority = |world: &World| {
        world.leader().unwrap().0.controller().unwrap().priority_of(VICTIM, at(220)).unwrap().priority
    };
    world.run_until(at(200), u64::MAX);
    let before = priority(&world);
    change_leader(&mut world, 200);
    pass(&mut world, 20);
    assert!((priority(&world) - before).abs() < 0.01, "{before}, then {}", priority(&world));
}
