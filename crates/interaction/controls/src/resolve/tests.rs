//! Tests how intents resolve into actions.

#![allow(clippy::unwrap_used, clippy::panic)]
use std::assert_matches;

use switchyard_actions::resolve::*;
use switchyard_actions::selection;
use switchyard_actions::testing::{job, pass, world};
use switchyard_actions::thing::Thing;
use switchyard_model::{JobId, NodeId, RackId, ReplicaId};
use switchyard_sim::{Command, Endpoint, World};

use super::*;

fn at<'a>(world: &'a World, selection: &'a [Thing]) -> IntentContext<'a> {
    IntentContext { world, selection }
}

fn resolve(intent: &Intent, now: &IntentContext<'_>) -> Result<Action, IntentError> {
    super::resolve(intent, now).map(Option::unwrap)
}

#[test]
fn killing_the_leader_names_the_replica_and_without_a_leader_says_so() {
    let mut world = world(4, vec![], 30);
    let leader = world.leader().unwrap().0.id();
    let action = resolve(&Intent::KillLeader, &at(&world, &[])).unwrap();
    assert_eq!(action, Action::Apply(vec![Command::CrashReplica(leader)]));
    world.apply(Command::CrashReplica(leader)).unwrap();
    let refusal = resolve(&Intent::KillLeader, &at(&world, &[])).unwrap_err();
    assert_eq!(refusal, IntentError::NoLeader);
    for id in (0..5).map(ReplicaId).filter(|id| *id != leader).take(2) {
        world.apply(Command::CrashReplica(id)).unwrap();
    }
    let refusal = resolve(&Intent::KillLeader, &at(&world, &[])).unwrap_err();
    let said = "There is no leader: 2 of 5 replicas are working, but a quorum needs 3.";
    assert_eq!(refusal.to_string(), said);
}

#[test]
fn one_key_toggles_between_kill_and_restart() {
    let mut world = world(4, vec![], 30);
    let node = Thing::Slot(NodeId(1), 3);
    let intent = Intent::KillOrRestartSelected;
    let first = resolve(&intent, &at(&world, &[node])).unwrap();
    assert_eq!(first, Action::Apply(vec![Command::CrashNode(NodeId(1))]));
    world.apply(Command::CrashNode(NodeId(1))).unwrap();
    let second = resolve(&intent, &at(&world, &[node])).unwrap();
    assert_eq!(second, Action::Apply(vec![Command::RestartNode(NodeId(1))]));
    // The rack's other node is still up, so the intent kills the rack, which affects only that node.
    let rack = resolve(&intent, &at(&world, &[Thing::Rack(RackId(0))])).unwrap();
    assert_eq!(rack, Action::Apply(vec![Command::CrashNode(NodeId(0))]));
    assert_eq!(resolve(&intent, &at(&world, &[])), Err(IntentError::NothingSelected));
    let said = resolve(&Intent::Kill(Thing::Signal), &at(&world, &[])).unwrap_err().to_string();
    assert!(
        said.contains("can't be killed or restarted") && said.to_lowercase().contains("scheduler"),
        "{said}"
    );
}

#[test]
fn a_multiple_selection_is_killed_or_partitioned_together() {
    let mut world = world(4, vec![], 30);
    let node = |id| Thing::Node(NodeId(id));
    let select = |with: &[Thing], thing| selection::toggled(&world, with, thing).unwrap();
    let three = select(&[node(0), node(3)], node(1));
    assert_eq!(three, [node(0), node(3), node(1)]);
    assert_eq!(select(&three, node(3)), [node(0), node(1)], "asked again it is taken out");
    let cut = resolve(&Intent::CutSelected, &at(&world, &three)).unwrap();
    let side = [0, 1, 3].map(|id| Endpoint::Node(NodeId(id))).into();
    assert_eq!(cut, Action::Apply(vec![Command::Partition(side)]));
    world.apply(Command::CrashNode(NodeId(3))).unwrap();
    let killed = resolve(&Intent::KillOrRestartSelected, &at(&world, &three)).unwrap();
    let commands = [0, 1].map(|id| Command::CrashNode(NodeId(id)));
    assert_eq!(killed, Action::Apply(commands.to_vec()), "those that have power");
    let overlapping = [Thing::Signal, Thing::Slot(NodeId(0), 2), Thing::Slot(NodeId(0), 5), node(0)];
    let once = resolve(&Intent::KillOrRestartSelected, &at(&world, &overlapping)).unwrap();
    assert_eq!(once, Action::Apply(vec![Command::CrashNode(NodeId(0))]));
}

#[test]
fn the_default_partition_puts_the_leader_in_a_minority_and_applies_once() {
    let mut world = world(4, vec![], 30);
    let leader = world.leader().unwrap().0.id();
    let Action::Apply(commands) = resolve(&Intent::CutSelected, &at(&world, &[])).unwrap() else { panic!() };
    let [Command::Partition(side)] = commands.as_slice() else { panic!("{commands:?}") };
    let replicas = side.iter().filter(|end| matches!(end, Endpoint::Replica(_))).count();
    assert_eq!((replicas, side.len()), (2, 4), "two of five replicas, and the two nodes of the first rack");
    assert!(side.contains(&Endpoint::Replica(leader)) && side.contains(&Endpoint::Node(NodeId(0))));
    world.apply(commands[0].clone()).unwrap();
    let others = everyone(&world).filter(|end| !side.contains(end)).collect();
    assert_eq!(resolve(&Intent::Partition(others), &at(&world, &[])), Err(IntentError::CutStands));
}

#[test]
fn the_default_partition_leaves_a_quorum_even_with_a_dead_replica() {
    let mut world = world(4, vec![], 30);
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
    let cut = usual_side(&world);
    let up_outside = world
        .replicas()
        .iter()
        .filter(|replica| replica.is_up() && !cut.contains(&Endpoint::Replica(replica.id())));
    assert_eq!(up_outside.count(), 3);
    assert!(cut.iter().any(|end| matches!(end, Endpoint::Replica(_))));
}

#[test]
fn a_job_is_cut_off_with_its_nodes_while_it_runs() {
    let mut world = world(4, vec![job(7, "a", 1, 600, 2)], 60);
    let intent = Intent::CutSelected;
    let Action::Apply(commands) = resolve(&intent, &at(&world, &[Thing::Job(JobId(7))])).unwrap() else {
        panic!()
    };
    assert_matches!(commands.as_slice(), [Command::Partition(side)] if side.len() == 2);
    pass(&mut world, 700);
    assert!(resolve(&intent, &at(&world, &[Thing::Job(JobId(7))])).is_err(), "it has ended");
    let said = selection::visible(&world, Thing::Job(JobId(7))).unwrap_err().to_string();
    insta::assert_snapshot!(said, @"Job 7 is not in the scene because it has ended or has not been submitted yet.");
}

#[test]
fn backfill_toggles_the_last_requested_value_even_before_it_is_committed() {
    let mut world = world(2, vec![], 30);
    for on in [false, true, false] {
        let action = resolve(&Intent::ToggleBackfill, &at(&world, &[])).unwrap();
        assert_eq!(action, Action::Apply(vec![Command::SetBackfill(on)]));
        world.apply(Command::SetBackfill(on)).unwrap();
    }
}

#[test]
fn a_policy_is_asked_for_once() {
    let mut world = world(2, vec![], 30);
    let intent = |name: &str| Intent::SetPolicy(name.into());
    insta::assert_snapshot!(resolve(&intent("easy-machine"), &at(&world, &[])).unwrap_err().to_string(), @"EASY backfill is already selected.");
    let action = resolve(&intent("fcfs"), &at(&world, &[])).unwrap();
    assert_eq!(action, Action::Apply(vec![Command::SetPolicy("fcfs".into())]));
    world.apply(Command::SetPolicy("fcfs".into())).unwrap();
    assert!(resolve(&intent("fcfs"), &at(&world, &[])).is_err(), "it is on its way");
    assert!(resolve(&intent("easy-machine"), &at(&world, &[])).is_ok(), "a mind can be changed");
}

#[test]
fn external_input_is_validated() {
    let world = world(2, vec![], 1);
    let refused = |intent| resolve(&intent, &at(&world, &[])).unwrap_err().to_string();
    insta::assert_snapshot!(refused(Intent::SetSpeed(f64::NAN)), @"The speed must be a number greater than 0, not NaN.");
    insta::assert_snapshot!(selection::only(&world, Some(Thing::Node(NodeId(99)))).unwrap_err().to_string(), @"There is no such node in this run.");
    insta::assert_snapshot!(refused(Intent::Kill(Thing::Rack(RackId(9)))), @"There is no such rack in this run.");
    assert_eq!(super::resolve(&Intent::ToggleHelp, &at(&world, &[])), Ok(None));
    assert_eq!(pace::checked(1e9), Ok(36_000.0));
}
