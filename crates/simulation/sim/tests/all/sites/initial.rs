//! A world that begins from a given state, and nodes that are out of service for a reason.

use std::sync::Arc;

use switchyard_model::{
    GpuSet, InitialState, JobId, NodeId, NodeShare, Placement, SimTime, StartedJob, UnavailableNode,
};
use switchyard_sim::{Command, CommandError, JobState, NodeState, Order, World};
use switchyard_test_data::seeds;

use crate::harness::{job, pass};
use crate::sites::case::{Case, at, finish, secs};

const NOW: u64 = 40 * 86_400;

/// Job 1 is beyond its limit, job 2 runs on a drained node, 3 is held, 4 could start, 5 needs all nodes. Both running jobs hold
/// less than they asked for.
fn snapshot() -> Case {
    let jobs = vec![
        job(1, 0, 200, 100, 1),
        job(2, NOW - 40, 90, 90, 1),
        job(3, 5, 9, 9, 1),
        job(4, NOW - 9, 30, 30, 1),
        job(5, NOW, 30, 30, 4),
    ];
    let started = |job, start, node| {
        let share = NodeShare { node: NodeId(node), cpus: 8, memory_mib: 0, gpus: GpuSet::first(4) };
        StartedJob { job: JobId(job), start: at(start), placement: Placement(vec![share]) }
    };
    let out = |node, down, reason: &str| UnavailableNode { node: NodeId(node), down, reason: reason.into() };
    let initial = InitialState {
        at: at(NOW),
        running: vec![started(1, 10, 0), started(2, NOW - 50, 1)],
        held: vec![JobId(3)],
        unavailable: vec![out(1, false, "fan"), out(2, true, "no power")],
        ..InitialState::default()
    };
    let mut case = Case::of(4, jobs);
    case.environment.initial = Some(Arc::new(initial));
    case
}

fn reason(world: &World, node: u32) -> Option<(&str, bool)> {
    world.cluster_state().node_reason(NodeId(node)).map(|reason| (&*reason.text, reason.down))
}

#[test]
fn the_run_starts_in_the_given_state() {
    let case = snapshot();
    let mut world = case.world();
    pass(&mut world, 0);
    assert_eq!((world.now(), world.began()), (at(NOW), at(NOW)));
    assert!(world.steps() < 200, "weeks cost nothing");
    let running =
        world.agents().iter().flat_map(|agent| agent.running().map(|part| (part.job.0, part.since)));
    assert_eq!(running.collect::<Vec<_>>(), [(1, at(10)), (2, at(NOW - 50))]);
    assert_eq!(
        (world.counts().pending, world.plan().unwrap().waiting.len(), world.accounting_queue()),
        (3, 3, 0)
    );
    assert!(world.cluster_state().job(JobId(3)).unwrap().held && world.cluster_state().nodes()[1].drained);
    assert_eq!(world.node_state(NodeId(2)), Some(NodeState::Down));
    assert_eq!(
        [0, 1, 2].map(|node| reason(&world, node)),
        [None, Some(("fan", false)), Some(("no power", true))]
    );
    case.assert_matches_replay(world, "from a snapshot");
}

#[test]
fn resumed_nodes_and_released_jobs_go_to_work_under_a_new_leader() {
    let mut world = snapshot().world();
    world.apply(Command::CrashReplica(world.leader().unwrap().0.id())).unwrap();
    for order in [Order::Resume(NodeId(1)), Order::Resume(NodeId(2)), Order::Release(JobId(3))] {
        world.apply(Command::Order(order)).unwrap();
    }
    finish(&mut world);
    assert_eq!((world.counts().finished, world.counts().requeued), (5, 0));
    assert_eq!([1, 2].map(|node| reason(&world, node)), [None, None]);
}

#[test]
fn any_snapshot_matches_the_resumed_replay() {
    for mut case in seeds(30).map(Case::mixed) {
        let moment = at(case.seed * 35 % 400);
        let replay = case.replay_until(moment);
        case.jobs.retain(|job| replay.cluster().outcome(job.spec.id).is_none());
        // Some jobs are overdue by then.
        let mut initial = InitialState { at: moment + secs(case.seed % 2 * 40), ..InitialState::default() };
        let running = replay.cluster().running();
        initial.running = running
            .map(|job| StartedJob { job: job.spec.id, start: job.start, placement: job.placement.clone() })
            .collect();
        initial.held = replay.cluster().pending().take(1).map(|job| job.spec.id).collect();
        initial.unavailable =
            vec![UnavailableNode { node: NodeId(5), down: case.seed % 4 < 2, reason: "".into() }];
        case.environment.initial = Some(Arc::new(initial));
        let from = if case.seed % 5 == 4 { moment + secs(100) } else { SimTime::ZERO };
        case.assert_matches_replay(case.world_from(from), "from a snapshot");
    }
}

#[test]
fn an_invalid_initial_state_is_rejected() {
    let spoilers: [fn(&mut InitialState); 4] = [
        |state| state.running[1].placement.0[0].node = NodeId(0),
        |state| state.running[1].start = at(NOW + 1),
        |state| state.held.push(JobId(99)),
        |state| state.unavailable[0].node = NodeId(99),
    ];
    for spoil in spoilers {
        let mut case = snapshot();
        spoil(Arc::make_mut(case.environment.initial.as_mut().unwrap()));
        let error = World::new(&case.scenario(), case.fleet, case.jobs).err().unwrap();
        assert!(error.to_string().contains("the initial state"), "{error}");
    }
}

#[test]
fn a_drained_node_keeps_its_job_and_one_that_is_taken_down_does_not() {
    let mut world = Case::of(1, vec![job(1, 0, 60, 60, 1)]).world();
    let drain = |reason: &str, down| Command::Drain { node: NodeId(0), reason: reason.into(), down };
    for (text, down, state) in [("fan", false, JobState::Running), ("smoke", true, JobState::Pending)] {
        world.apply(drain(text, down)).unwrap();
        pass(&mut world, 1);
        assert_eq!(
            (reason(&world, 0), world.cluster_state().job(JobId(1)).unwrap().state),
            (Some((text, down)), state)
        );
    }
    for text in ["\u{1b}[2J", &"x".repeat(1_001)] {
        assert_eq!(world.apply(drain(text, false)), Err(CommandError::Reason));
    }
    world.apply(Command::Order(Order::Resume(NodeId(0)))).unwrap();
    finish(&mut world);
    assert_eq!((reason(&world, 0), world.counts().finished), (None, 1));
}
