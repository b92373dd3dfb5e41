//! Breaking and restoring a rule during a run: the checker notices, and the replicas still agree.

use crate::harness::{assert_sound, job, pass, world};
use switchyard_model::{NodeId, RunDigest, SimDuration, SimTime};
use switchyard_sim::{Command, CommandError, History, Invariant, Replica, Sabotage, World};

/// Jobs run on the only node that can take them, and some rule is broken after 60 s.
fn sabotaged(rule: Sabotage) -> World {
    let jobs = (1..=40).map(|id| job(id, 5 * id, 30, 40, 1)).collect();
    let mut world = world(7, 3, 3, jobs);
    pass(&mut world, 60);
    world.apply(Command::BreakRule(rule)).unwrap();
    world
}

#[test]
fn violations_begin_when_a_rule_is_broken_and_stop_when_it_is_restored() {
    // One rule of the consensus core, one of the disks.
    for rule in [Sabotage::DurableAcks, Sabotage::AcknowledgeAfterFsync] {
        let mut world = sabotaged(rule);
        assert_sound(&world);
        assert_eq!(world.broken_rules().collect::<Vec<_>>(), [rule]);
        world.step();
        while world.violations().is_empty() && world.now() < SimTime::from_secs(90) {
            world.step();
        }
        let first = world.violations().first().unwrap();
        assert_eq!(first.invariant, rule.caught_by(), "{rule:?}");
        world.apply(Command::MendRule(rule)).unwrap();
        pass(&mut world, 1);
        let told = world.violations().len();
        pass(&mut world, 60);
        assert_eq!((world.violations().len(), world.broken_rules().count()), (told, 0), "{rule:?}");
    }
}

#[test]
fn entries_are_applied_with_the_rules_in_force_at_their_index() {
    let mut world = sabotaged(Sabotage::RequeuedJobsHoldNothing);
    // What ran there goes back to the queue, and the cluster state keeps its resources forever.
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    pass(&mut world, 60);
    assert!(world.violations().iter().any(|seen| seen.invariant == Invariant::Conserved));
    world.apply(Command::MendRule(Sabotage::RequeuedJobsHoldNothing)).unwrap();
    let follower = world.replicas().iter().find(|replica| replica.controller().is_none()).unwrap().id();
    world.apply(Command::CrashReplica(follower)).unwrap();
    world.apply(Command::RestartReplica(follower)).unwrap();
    pass(&mut world, 400);
    let cluster_state = |replica: &Replica| {
        let mut digest = RunDigest::default();
        replica.cluster_state().unwrap().add_to(&mut digest);
        digest
    };
    let states: Vec<RunDigest> = world.replicas().iter().map(cluster_state).collect();
    assert!(states.windows(2).all(|pair| pair[0] == pair[1]), "the states differ: {states:?}");
}

#[test]
fn breaking_and_restoring_rules_is_recorded_in_history() {
    let rule = Sabotage::RequeueWaitsForTheLease;
    let mut history = History::new("first", sabotaged(rule), SimDuration::from_secs(1_000), 2);
    history.run_until(SimTime::from_secs(80), u64::MAX);
    history.apply(Command::MendRule(rule)).unwrap();
    history.run_until(SimTime::from_secs(90), u64::MAX);
    let digest = history.world().digest();
    history.run_until(SimTime::from_secs(120), u64::MAX);
    let past = history.at(SimTime::from_secs(90));
    assert_eq!((past.digest(), past.broken_rules().count()), (digest, 0));
    assert_eq!(history.at(SimTime::from_secs(70)).broken_rules().collect::<Vec<_>>(), [rule]);
}

#[test]
fn a_rule_cannot_be_broken_or_restored_twice() {
    let rule = Sabotage::PreVote;
    let mut world = sabotaged(rule);
    assert_eq!(world.apply(Command::BreakRule(rule)), Err(CommandError::RuleIsBroken));
    world.apply(Command::MendRule(rule)).unwrap();
    assert_eq!(world.apply(Command::MendRule(rule)), Err(CommandError::RuleIsKept));
    let written = serde_json::to_string(&Command::BreakRule(rule)).unwrap();
    assert_eq!(written, r#"{"break_rule":"pre_vote"}"#);
}
