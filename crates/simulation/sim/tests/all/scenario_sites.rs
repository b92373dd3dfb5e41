//! A scenario file with a site, a date and an initial state.

use std::assert_matches;

use serde_json::{Value, json};
use switchyard_model::{JobId, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World};

use crate::harness::{assert_sound, pass};

/// At 60 s, job 1 has been running on node 0 for 50 s, node 1 is drained, and job 2 is pending.
fn file() -> Value {
    json!({
        "version": 1, "name": "busy", "unix_start": 1_767_225_600, "policies": [],
        "fleet": {"name": "f", "classes": [{"name": "n", "count": 2, "node": {"cpus": 8, "gpus": 8}, "nodes_per_rack": 2}]},
        "site": {"partitions": [{"name": "batch"}], "qos": [{"name": "low"}]},
        "workload": {"jobs": [
            {"at": 0, "nodes": 1, "runs": "100 s", "limit": "5 min"},
            {"at": "20 s", "nodes": 1, "runs": "30 s", "limit": "5 min", "user": "u", "account": "a", "partition": "batch", "qos": "low"}
        ]},
        "initial": {
            "at": 60_000_000,
            "running": [{"job": 1, "start": 10_000_000, "placement": [{"node": 0, "cpus": 8, "memory_mib": 0, "gpus": 255}]}],
            "held": [],
            "unavailable": [{"node": 1, "down": false, "reason": "bad fan"}]
        }
    })
}

fn read(file: &Value) -> Scenario {
    Scenario::from_json(&file.to_string()).unwrap()
}

#[test]
fn a_job_can_name_any_partition_if_the_site_lists_none() {
    let mut file = file();
    file["site"]["partitions"] = json!([]);
    let (mut world, _) = World::from_scenario(&read(&file), None).unwrap();
    pass(&mut world, 100);
    assert_eq!(world.counts().finished, 2);
}

#[test]
fn the_run_starts_in_the_initial_state() {
    let (mut world, _) = World::from_scenario(&read(&file()), None).unwrap();
    assert_eq!((world.now(), world.environment().unix_start), (SimTime::from_secs(60), Some(1_767_225_600)));
    assert_eq!((world.counts().running, world.counts().pending), (1, 1));
    pass(&mut world, 100);
    let second = world.cluster_state().job(JobId(2)).unwrap();
    assert_eq!(
        second.started_at,
        SimTime::from_secs(110),
        "it waits for job 1, because the other node is drained"
    );
    assert_eq!(
        (&*second.spec.user, &*second.spec.account, second.spec.terms.qos.as_deref()),
        ("u", "a", Some("low"))
    );
    assert_sound(&world);
}

#[test]
fn a_scenario_keeps_its_environment_when_it_is_written_and_read() {
    let scenario = read(&file());
    assert_eq!(Scenario::from_json(&scenario.to_json()).unwrap(), scenario);
    assert_eq!(read(&serde_json::to_value(&scenario).unwrap()), scenario);
}

#[test]
fn a_written_scenario_leaves_out_the_keys_that_it_does_not_use() {
    let text = r#"{"version":2,"name":"x","seed":0,"workload":{"jobs":[{"at":"0 s","nodes":1,"runs":"1 s","limit":"2 s"}]},"policy":"fcfs","replicas":3,"#;
    let scenario = Scenario::from_json(&format!(r#"{text}"site":{{}}}}"#)).unwrap();
    assert_matches!(scenario.workload, WorkloadSource::Jobs(_));
    assert!(serde_json::to_string(&scenario).unwrap().starts_with(&format!(r#"{text}"timing":"#)));
}

#[test]
fn errors_name_the_field() {
    for (pointer, value, expected) in [
        (
            "/site/partitions/0",
            json!({"name": "batch", "nodes": [2]}),
            "site: partitions, entry 1 (\"batch\"): node 2",
        ),
        ("/site/qos/0", json!({"name": "low", "preempt": ["low"]}), "site.qos: "),
        (
            "/workload/jobs/1/partition",
            json!("gpu"),
            "workload.jobs[1].partition: the site has no partition \"gpu\"; it has batch",
        ),
        ("/site/qos", json!([]), "workload.jobs[1].qos: the site has no qos \"low\"; it has none"),
        (
            "/policies",
            json!([{"name": "p", "order": "fifo", "discipline": "strict", "preempt": {}}]),
            "policies[0].preempt: ",
        ),
        ("/initial/running/0/start", json!(60_000_001), "initial.running[0].start: "),
        ("/initial/running/0/placement", json!([]), "initial.running[0].placement: "),
        ("/initial/unavailable/0/node", json!(2), "initial.unavailable[0].node: "),
        (
            "/initial/held",
            json!([9]),
            "initial: the initial state is inconsistent with the jobs and the cluster: job 9",
        ),
    ] {
        let mut file = file();
        *file.pointer_mut(pointer).unwrap() = value;
        let error = World::from_scenario(&read(&file), None).unwrap_err().to_string();
        assert!(error.starts_with(&format!("scenario: {expected}")), "{error}");
    }
}
