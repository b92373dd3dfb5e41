//! Operator requests for jobs and nodes, which must survive a leader change.

use std::assert_matches;

use switchyard_model::{JobId, NodeId, Outcome, SimTime};
use switchyard_sim::{Command, CommandError, JobRecord, JobState, Order, OrderError, World};

use crate::harness::{assert_sound, job, pass, world};

fn order(world: &mut World, order: Order) {
    world.apply(Command::Order(order)).unwrap();
    pass(world, 2);
}

fn record(world: &World, job: u64) -> &JobRecord {
    world.cluster_state().job(JobId(job)).unwrap()
}

fn state(world: &World, job: u64) -> JobState {
    record(world, job).state
}

fn kill_the_leader(world: &mut World) {
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    pass(world, 20);
}

#[test]
fn a_drained_node_keeps_its_jobs_but_starts_no_new_ones() {
    let jobs = vec![job(1, 5, 60, 60, 1), job(2, 20, 30, 30, 2)];
    let mut world = world(1, 3, 2, jobs);
    pass(&mut world, 10);
    let busy = record(&world, 1).placement.nodes().next().unwrap();
    order(&mut world, Order::Drain(busy));
    assert!(!world.cluster_state().node(busy).unwrap().is_idle());
    kill_the_leader(&mut world);
    pass(&mut world, 60);
    assert_eq!(
        (state(&world, 1), state(&world, 2)),
        (JobState::Finished(Outcome::Completed), JobState::Pending)
    );
    assert!(world.cluster_state().node(busy).unwrap().is_idle());
    order(&mut world, Order::Resume(busy));
    assert_eq!(state(&world, 2), JobState::Running);
    pass(&mut world, 60);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_held_job_keeps_its_place_and_others_pass_it() {
    let jobs = vec![job(1, 5, 40, 40, 2), job(2, 6, 10, 10, 2), job(3, 7, 10, 10, 2)];
    let mut world = world(2, 3, 2, jobs);
    pass(&mut world, 10);
    order(&mut world, Order::Hold(JobId(2)));
    let waiting = &world.plan().unwrap().waiting;
    let held = waiting.iter().find(|waiting| waiting.job == JobId(2)).unwrap();
    assert_eq!(
        (held.reason.to_string().as_str(), held.reason.slurm_code()),
        ("Held by an operator.", "JobHeldAdmin")
    );
    kill_the_leader(&mut world);
    pass(&mut world, 40);
    assert_eq!(
        (state(&world, 2), state(&world, 3)),
        (JobState::Pending, JobState::Finished(Outcome::Completed))
    );
    order(&mut world, Order::Release(JobId(2)));
    assert_eq!(state(&world, 2), JobState::Running);
    pass(&mut world, 20);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_canceled_job_ends_when_all_its_nodes_have_stopped_it() {
    let jobs = vec![job(1, 5, 600, 600, 3), job(2, 6, 600, 600, 3), job(3, 7, 30, 30, 3)];
    let mut world = world(3, 3, 3, jobs);
    pass(&mut world, 10);
    order(&mut world, Order::Cancel(JobId(2)));
    assert_eq!(state(&world, 2), JobState::Finished(Outcome::Cancelled));
    // One node is unreachable, so the job only ends once that node's lease has expired.
    world.apply(Command::Partition([switchyard_sim::Endpoint::Node(NodeId(1))].into())).unwrap();
    order(&mut world, Order::Cancel(JobId(1)));
    assert_eq!(state(&world, 1), JobState::Running);
    kill_the_leader(&mut world);
    pass(&mut world, 40);
    assert_eq!(state(&world, 1), JobState::Finished(Outcome::Cancelled));
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 120);
    assert_eq!(state(&world, 3), JobState::Finished(Outcome::Completed));
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_requeued_job_runs_again() {
    let mut world = world(4, 3, 2, vec![job(1, 5, 30, 60, 2)]);
    pass(&mut world, 15);
    order(&mut world, Order::Requeue(JobId(1)));
    let again = record(&world, 1);
    assert_eq!((again.state, again.attempt), (JobState::Running, 2));
    assert!(again.started_at >= SimTime::from_secs(15));
    pass(&mut world, 60);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_requeue_that_is_under_way_does_not_undo_a_cancellation() {
    // The seed decides the network's latencies, and so which of the two reaches the log first.
    for seed in 0..20 {
        let mut world = world(seed, 3, 2, vec![job(1, 5, 600, 600, 2)]);
        pass(&mut world, 15);
        world.apply(Command::Order(Order::Requeue(JobId(1)))).unwrap();
        order(&mut world, Order::Cancel(JobId(1)));
        assert_eq!(state(&world, 1), JobState::Finished(Outcome::Cancelled), "seed {seed}");
        assert_sound(&world);
    }
}

#[test]
fn invalid_orders_are_rejected_with_a_message() {
    let mut world = world(5, 3, 2, vec![job(1, 5, 10, 60, 1), job(2, 6, 100, 100, 1)]);
    pass(&mut world, 30);
    let refused = |world: &mut World, order| world.apply(Command::Order(order)).unwrap_err();
    assert_eq!(
        refused(&mut world, Order::Cancel(JobId(9))),
        CommandError::Order(OrderError::NoSuchJob(JobId(9)))
    );
    insta::assert_snapshot!(refused(&mut world, Order::Hold(JobId(1))).to_string(), @"Job 1 has already ended.");
    insta::assert_snapshot!(refused(&mut world, Order::Hold(JobId(2))).to_string(), @"Job 2 is running; cancel or requeue it instead.");
    insta::assert_snapshot!(refused(&mut world, Order::Resume(NodeId(0))).to_string(), @"It is already in that state.");
    assert_matches!(refused(&mut world, Order::Drain(NodeId(7))), CommandError::NoSuchNode { .. });
}

/// Found by fault injection: a job ends while a leadership transfer blocks proposals, and its node dies
/// before it can report the end again.
#[test]
fn a_job_end_that_cannot_be_committed_at_once_is_not_lost() {
    let mut world = world(8, 3, 1, vec![job(1, 5, 12, 60, 1), job(2, 6, 5, 60, 1)]);
    pass(&mut world, 10);
    let leader = world.leader().unwrap().0.id();
    let other = (0..3).map(switchyard_model::ReplicaId).find(|id| *id != leader).unwrap();
    let silent = switchyard_sim::Link::one_way(
        switchyard_sim::Endpoint::Replica(leader),
        switchyard_sim::Endpoint::Replica(other),
    );
    while world.agents()[0].running().next().unwrap().since
        + switchyard_model::SimDuration::from_millis(11_900)
        > world.now()
    {
        world.step();
    }
    let letters = switchyard_sim::MessageFilter { on: silent, only: None };
    world.apply(Command::Hold(letters)).unwrap();
    world.apply(Command::Transfer(other)).unwrap();
    while world.agents()[0].running().next().is_some() {
        world.step();
    }
    let soon = world.now() + switchyard_model::SimDuration::from_millis(50);
    world.run_until(soon, u64::MAX);
    assert_eq!(state(&world, 1), JobState::Running, "its end can't be entered yet");
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    world.apply(Command::RestartNode(NodeId(0))).unwrap();
    world.apply(Command::Heal).unwrap();
    pass(&mut world, 60);
    assert_eq!(state(&world, 1), JobState::Finished(Outcome::Completed));
    assert!(world.is_done());
    assert_sound(&world);
}
