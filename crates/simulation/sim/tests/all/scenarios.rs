//! The scenarios that ship with the project run, and break nothing.

use std::assert_matches;

use switchyard_sim::{Scenario, ScenarioError, WorkloadSource, World};

use crate::harness::{assert_sound, pass};

#[test]
fn the_first_screen_is_busy_within_minutes() {
    let (mut world, report) = World::from_scenario(&Scenario::yard(5), None).unwrap();
    assert!(report.changed.is_empty());
    pass(&mut world, 600);
    assert!(world.busy_units() > world.units() * 9 / 10, "{} GPUs busy", world.busy_units());
    assert!(world.counts().pending > 0);
    pass(&mut world, 3_000);
    assert!(world.counts().finished > 10 && world.counts().backfilled > 0);
    assert_sound(&world);
}

#[test]
fn the_example_scenario_plays_to_its_end() {
    let text = include_str!("../../../../../traces/scenarios/leader-lost.json");
    let scenario = Scenario::from_json(text).unwrap();
    let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
    while !world.is_done() && world.now().as_secs_f64() < 1e6 {
        pass(&mut world, 3_600);
    }
    assert!(world.is_done());
    assert_eq!(world.interventions().len(), scenario.interventions.len(), "every intervention was done");
    assert!(world.counts().requeued > 0, "the rack that was cut off gave its jobs back");
    assert_sound(&world);
}

#[test]
fn a_frozen_database_stops_nothing_and_unwritable_storage_stops_new_jobs_only() {
    let text = include_str!("../../../../../traces/scenarios/storage-stall.json");
    let (mut world, _) = World::from_scenario(&Scenario::from_json(text).unwrap(), None).unwrap();
    pass(&mut world, 180);
    assert_eq!((world.unmet(), world.login().refused(), world.interventions().len()), (vec![], 1, 4));
    assert!(world.is_done() && world.accounting_queue() == 0);
    assert_sound(&world);
}

#[test]
fn a_missing_trace_is_reported() {
    let workload = WorkloadSource::Trace { file: "my.swf".into(), as_is: false };
    let scenario = Scenario { workload, ..Scenario::yard(1) };
    let refused = World::from_scenario(&scenario, None).unwrap_err();
    assert_matches!(refused, ScenarioError::NoTrace { .. });
    insta::assert_snapshot!(refused.to_string(), @r#"scenario: the workload trace "my.swf" was not loaded"#);
}

#[test]
fn a_job_without_nodes_is_refused() {
    let text = r#"{"version": 1, "name": "x", "workload": {"jobs": [{"at": 0, "nodes": 0, "runs": 1, "limit": 1}]}}"#;
    assert!(Scenario::from_json(text).unwrap_err().to_string().contains("at least 1 node"));
}
