//! The world on modeled hardware: part faults, node failures, checkpoints, requests, and skipped heartbeats.

mod failures;
mod heartbeats;
mod parts;
mod requests;

use serde_json::{Value, json};
use switchyard_model::{JobId, SimTime};
use switchyard_sim::{CommandError, JobRecord, Scenario, World};

/// A scenario with these keys.
fn scenario(mut keys: Value) -> Result<Scenario, String> {
    (keys["version"], keys["name"], keys["replicas"]) = (json!(1), json!("test"), json!(3));
    Scenario::from_json(&keys.to_string()).map_err(|error| error.to_string())
}

fn try_world(keys: Value) -> Result<World, String> {
    let built = World::from_scenario(&scenario(keys)?, None);
    built.map(|(world, _)| world).map_err(|error| error.to_string())
}

/// A world with these keys, at `secs`.
fn world_at(secs: u64, keys: Value) -> World {
    let mut world = try_world(keys).unwrap();
    world.run_until(SimTime::from_secs(secs), u64::MAX);
    world
}

fn apply(world: &mut World, command: Value) -> Result<(), CommandError> {
    world.apply(serde_json::from_value(command).unwrap())
}

fn record(world: &World, job: u64) -> &JobRecord {
    world.cluster_state().job(JobId(job)).unwrap()
}

fn nodes_of(world: &World, job: u64) -> Vec<u32> {
    record(world, job).placement.nodes().map(|node| node.0).collect()
}

#[test]
fn a_scenario_keeps_its_hardware_when_it_is_written_or_its_jobs_change() {
    let text = include_str!("../../../../../../traces/scenarios/hardware-failures.json");
    let mut scenario = Scenario::from_json(text).unwrap();
    assert!(!scenario.has_environment());
    let written = scenario.to_json();
    assert!(written.contains("\"nodes\": 20,") && !written.contains("fleet"), "{written}");
    assert_eq!(Scenario::from_json(&written).unwrap(), scenario);
    let instant = switchyard_sim::Environment { instant: true, ..scenario.environment.clone() };
    scenario.environment = instant;
    scenario.workload = Scenario::yard(1).workload;
    assert!(scenario.hardware.is_some() && !scenario.profiles.is_default() && scenario.environment.instant);
    assert_eq!(scenario.reliability.as_ref().unwrap().spares, 2);
    assert_eq!(Scenario::from_json(&scenario.to_json()).unwrap(), scenario);
}

#[test]
fn invalid_settings_name_their_key() {
    let job = |job: Value| json!({"hardware": "dgx-h100", "nodes": 4, "workload": {"jobs": [job]}});
    for (keys, expected) in [
        (json!({"nodes": 4}), "`nodes` needs `hardware`"),
        (json!({"profiles": "mixed"}), "`profiles` needs `hardware`"),
        (json!({"hardware": "dgx-h100"}), "specify the number of `nodes`"),
        (json!({"hardware": "dgx-h1000", "nodes": 4}), "dgx-h1000"),
        (json!({"hardware": "dgx-h100", "nodes": 4, "reliability": {"spares": 4}}), "reliability.spares"),
        (job(json!({"nodes": 1, "runs": 1, "limit": 1, "profile": "fast"})), "workload.jobs[0].profile"),
        (job(json!({"nodes": 3, "runs": 1, "limit": 1, "segment": 2})), "workload.jobs[0].segment"),
        (job(json!({"runs": 1, "limit": 1})), "workload.jobs[0].nodes"),
    ] {
        let error = try_world(keys).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}
