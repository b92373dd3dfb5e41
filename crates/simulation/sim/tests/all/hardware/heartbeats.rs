//! Skipping heartbeats on a large cluster changes the cost of a run, and not what happens in it.

use serde_json::{Value, json};
use switchyard_model::{NodeId, SimTime};
use switchyard_sim::{Event, World};

use crate::hardware::{apply, world_at};
use crate::harness::{assert_sound, pass};

/// The same cluster with hardware, where heartbeats are skipped, and without.
fn twins() -> [World; 2] {
    let workload = json!({"jobs": [{"nodes": 8, "runs": "1 h", "limit": "1 h"}]});
    let skipping = json!({"hardware": "dgx-h100", "nodes": 66, "instant": true, "workload": workload});
    let fleet = crate::hardware::scenario(skipping.clone()).unwrap().fleet;
    [skipping, json!({"fleet": fleet, "instant": true, "workload": workload})].map(|keys| world_at(123, keys))
}

/// What became of the nodes since the first intervention, and when.
fn story(world: &World) -> Vec<(String, SimTime)> {
    let records = world.events().iter().skip_while(|record| !matches!(record.event, Event::Intervened(_)));
    let told = records.filter(|record| {
        matches!(record.event, Event::NodeSuspect(_) | Event::NodeDown(_) | Event::NodeFencedItself { .. })
    });
    let mut story: Vec<_> = told.map(|record| (format!("{:?}", record.event), record.at)).collect();
    story.sort();
    story
}

#[test]
fn a_calm_cluster_costs_no_events_for_its_nodes() {
    let [mut skipping, mut plain] = twins();
    let before = [skipping.steps(), plain.steps()];
    pass(&mut skipping, 100);
    pass(&mut plain, 100);
    assert!((0..66).all(|node| skipping.skips_heartbeats(NodeId(node))));
    let saved = (plain.steps() - before[1]) - (skipping.steps() - before[0]);
    assert!(saved >= 66 * 20 * 3, "each heartbeat is three events, and {saved} were saved");
    assert!((0..66).map(NodeId).all(|node| skipping.lease_until(node) > Some(skipping.now())));
    assert_eq!(skipping.lease_until(NodeId(5)), plain.lease_until(NodeId(5)));
}

#[test]
fn leases_end_at_the_same_times() {
    let cases: [Vec<Value>; 6] = [
        vec![json!({"crash_node": "n3"})],
        vec![json!({"partition": ["n3", "n40"]})],
        vec![json!({"pause": "n3"})],
        vec![json!({"crash_replica": "B"}), json!({"crash_replica": "C"})],
        vec![json!({"crash_replica": "A"}), json!({"crash_replica": "B"})],
        vec![json!({"inject": {"fault": "stale_keys"}})],
    ];
    for commands in cases {
        let [skipping, plain] = twins().map(|mut world| {
            commands.iter().for_each(|command| apply(&mut world, command.clone()).unwrap());
            pass(&mut world, 40);
            assert_sound(&world);
            story(&world)
        });
        assert!(!plain.is_empty() && skipping.len() == plain.len(), "{commands:?}");
        for ((what, at), (expected, expected_at)) in skipping.iter().zip(&plain) {
            // The leader looks for silence once per tick, so jitter can move that by one tick.
            let difference = (at.as_secs_f64() - expected_at.as_secs_f64()).abs();
            assert!(
                what == expected && difference <= 0.26,
                "{commands:?}: {what} at {at}, not {expected_at}"
            );
        }
    }
}

#[test]
fn a_failover_costs_no_job_and_the_skipping_resumes() {
    let [mut world, _] = twins();
    apply(&mut world, json!({"crash_replica": "A"})).unwrap();
    pass(&mut world, 60);
    assert_eq!((story(&world), world.counts().requeued), (vec![], 0));
    assert!((0..66).all(|node| world.skips_heartbeats(NodeId(node))));
    assert_sound(&world);
}

#[test]
fn a_refused_command_leaves_no_trace() {
    let [mut world, _] = twins();
    let mut untouched = world.clone();
    apply(&mut world, json!({"restart_node": "n3"})).unwrap_err();
    pass(&mut world, 30);
    pass(&mut untouched, 30);
    assert_eq!(world.digest(), untouched.digest());
}
