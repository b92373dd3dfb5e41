//! Node failures, hot spares, checkpoints and the progress strip.

use serde_json::{Value, json};
use switchyard_model::{FailureCause, JobId, NodeId, Outcome, SimDuration};
use switchyard_sim::StretchKind::{self, Checkpoint, Expected, Lost, Restart, Saved, Unsaved};
use switchyard_sim::{JobState, ResourceTime, World};

use crate::hardware::{apply, nodes_of, record, world_at};
use crate::harness::{assert_sound, pass};

/// A 1,000 s job on two of three nodes, which computes for 100 s, writes for 10 s, and takes 30 s to restart.
fn checkpointing(secs: u64, mut reliability: Value) -> World {
    for (key, secs) in [("checkpoint_secs", 100), ("checkpoint_write_secs", 10), ("restart_secs", 30)] {
        reliability[key] = json!(secs);
    }
    let workload = json!({"jobs": [{"nodes": 2, "runs": "1000 s", "limit": "1000 s"}]});
    world_at(
        secs,
        json!({"hardware": "dgx-h100", "nodes": 3, "instant": true, "reliability": reliability, "workload": workload}),
    )
}

fn outage(node: u32, from: u64, to: u64) -> Value {
    json!({"node": node, "start_micros": from * 1_000_000, "end_micros": to * 1_000_000, "cause": "hbm"})
}

/// The stretches of at least half a second, with their ends in whole seconds.
fn strip(world: &World, job: u64) -> Vec<(StretchKind, u64)> {
    let stretches = world.progress_strip(JobId(job)).unwrap().stretches;
    assert!(stretches.windows(2).all(|pair| pair[0].until == pair[1].from), "{stretches:?}");
    let visible =
        stretches.into_iter().filter(|stretch| stretch.until.since(stretch.from).as_secs_f64() >= 0.5);
    visible.map(|stretch| (stretch.kind, stretch.until.as_secs_f64().round() as u64)).collect()
}

#[test]
fn a_job_resumes_from_its_last_checkpoint_and_loses_only_the_rest() {
    let mut world = checkpointing(260, json!({}));
    let saved = [(Saved, 100), (Checkpoint, 110), (Saved, 210), (Checkpoint, 220)];
    assert_eq!(strip(&world, 1), [&saved[..], &[(Unsaved, 260), (Expected, 1_090)]].concat());
    apply(&mut world, json!({"order": {"requeue": 1}})).unwrap();
    pass(&mut world, 10);
    // 800 s of work are left, with seven writes in between.
    assert_eq!(strip(&world, 1), [&saved[..], &[(Lost, 260), (Restart, 290), (Expected, 1_160)]].concat());
    let progress = world.progress_strip(JobId(1)).unwrap();
    assert_eq!(
        (progress.units, progress.interruptions, progress.checkpoints, progress.done),
        (16, 1, 2, 0.2)
    );
    assert_eq!(progress.lost, world.lost_by(JobId(1)));
    assert!((progress.lost.as_hours_f64() * 3_600.0 / 16.0 - 40.0).abs() < 0.1);
    assert_eq!(world.ledger().saved, ResourceTime::of(16, SimDuration::from_secs(200)));
    pass(&mut world, 1_000);
    assert_eq!(record(&world, 1).state, JobState::Finished(Outcome::Completed));
    let (goodput, ettr) = (world.goodput().unwrap(), world.progress_strip(JobId(1)).unwrap().ettr);
    assert!((goodput.ettr.unwrap() - 1_000.0 / 1_160.0).abs() < 1e-4, "{goodput:?}");
    assert!((goodput.ettr.unwrap() - ettr.unwrap()).abs() < 1e-9);
    assert_eq!(goodput.time().total(), world.ledger().allocated());
    assert_sound(&world);
}

#[test]
fn a_checkpoint_does_not_count_if_a_node_was_dead_before_the_leader_noticed() {
    let world = checkpointing(240, json!({"fault_trace": [outage(1, 216, 900)]}));
    let kinds: Vec<_> = strip(&world, 1).into_iter().map(|(kind, _)| kind).collect();
    assert_eq!(kinds, [Saved, Checkpoint, Lost, Restart, Expected]);
    let progress = world.progress_strip(JobId(1)).unwrap();
    assert_eq!((progress.checkpoints, progress.done), (1, 0.1));
    assert_eq!(world.goodput().unwrap().tally.causes, [(FailureCause::Hbm, 1)].into());
    assert_sound(&world);
}

#[test]
fn a_spare_replaces_a_failed_node_which_becomes_the_spare_after_its_repair() {
    let mut world = checkpointing(40, json!({"spares": 1, "fault_trace": [outage(0, 50, 300)]}));
    apply(&mut world, json!({"submit": {"nodes": 1, "runs": "1 min", "limit": "1 min"}})).unwrap();
    pass(&mut world, 5);
    assert_eq!(world.spares().collect::<Vec<_>>(), [NodeId(2)]);
    assert_eq!(record(&world, 2).state, JobState::Pending, "a spare takes no jobs");
    apply(&mut world, json!({"order": {"hold": 2}})).unwrap();
    pass(&mut world, 55);
    assert_eq!((nodes_of(&world, 1), world.spares().count()), (vec![1, 2], 0));
    assert_eq!(world.node_failure(NodeId(0)).unwrap().cause, FailureCause::Hbm);
    apply(&mut world, json!({"order": {"release": 2}})).unwrap();
    pass(&mut world, 300);
    assert!(world.agents()[0].is_up() && world.node_failure(NodeId(0)).is_none());
    assert_eq!(
        (world.spares().collect::<Vec<_>>(), record(&world, 2).state),
        (vec![NodeId(0)], JobState::Pending)
    );
    assert_sound(&world);
}

#[test]
fn restarting_a_failed_node_ends_its_repair_early() {
    let mut world = checkpointing(60, json!({"fault_trace": [outage(0, 50, 300)]}));
    apply(&mut world, json!({"restart_node": "n0"})).unwrap();
    assert_eq!(world.node_failure(NodeId(0)), None);
    apply(&mut world, json!({"crash_node": "n0"})).unwrap();
    pass(&mut world, 300);
    assert!(!world.agents()[0].is_up(), "only the visitor restarts a node that the visitor killed");
}

#[test]
fn a_job_can_have_its_own_checkpoint_interval() {
    let job = |interval| json!({"nodes": 1, "runs": "100 s", "limit": "60 s", "checkpoint": interval});
    let reliability = json!({"checkpoint_secs": 100, "checkpoint_write_secs": 10});
    let workload = json!({"jobs": [job("25 s"), job("0 s")]});
    let world = world_at(
        200,
        json!({"hardware": "pcie", "nodes": 2, "instant": true, "reliability": reliability, "workload": workload}),
    );
    let ending = |job| (record(&world, job).state, record(&world, job).ended_at.as_secs_f64());
    let timed_out = JobState::Finished(Outcome::TimeLimit);
    assert_eq!([ending(1), ending(2)], [(timed_out, 80.0), (timed_out, 60.0)]);
}

#[test]
fn without_checkpoints_an_interrupted_attempt_is_lost_whole() {
    let workload = json!({"jobs": [{"nodes": 1, "runs": "100 s", "limit": "200 s"}]});
    let mut world = world_at(40, json!({"instant": true, "workload": workload}));
    apply(&mut world, json!({"order": {"requeue": 1}})).unwrap();
    pass(&mut world, 200);
    assert_eq!(strip(&world, 1), [(Lost, 40), (Saved, 140)]);
    assert_eq!(world.progress_strip(JobId(1)).unwrap().lost, world.ledger().interrupted);
    assert_eq!(world.goodput(), None);
}
