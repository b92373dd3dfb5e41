//! The first screen's four actions, each followed from the intent until the cluster has recovered.

use serde_json::{Value, json};
use switchyard_actions::thing::Thing;
use switchyard_controls::intent::Intent;
use switchyard_model::NodeId;

use super::TestApp;
use crate::host::exports::{switchyard_seek, switchyard_stop_at};

const MINUTE: u64 = 60;
const HOUR: u64 = 60 * MINUTE;

/// Simulates this many seconds, checks the invariants, and returns the paused state.
#[track_caller]
fn advance(app: &mut TestApp, secs: u64) -> Value {
    let end = app.simulation().world().now().as_micros() + secs * 1_000_000;
    switchyard_stop_at(end as f64);
    switchyard_seek(end as f64);
    app.act([Intent::Play]);
    app.run_until(|state| state["now_micros"] == end && state["playing"] == false);
    let state = app.state();
    assert_eq!(state["violations"], json!([]));
    state
}

fn commit_index(state: &Value, name: &Value) -> u64 {
    let replica = state["replicas"].as_array().unwrap().iter().find(|replica| replica["name"] == *name);
    replica.unwrap()["commit"].as_u64().unwrap()
}

#[test]
fn killing_a_node_requeues_its_jobs_once_its_lease_ends() {
    let mut app = TestApp::paused();
    let jobs = app.state()["nodes"][5]["running"].as_u64().unwrap();
    assert!(jobs > 0);
    let node = Thing::Node(NodeId(5));

    app.act([Intent::Select(Some(node)), Intent::KillNode]);
    let silent = advance(&mut app, 1);
    assert_eq!(silent["nodes"][5]["up"], false);
    assert_eq!(silent["requeued"], 0);

    let down = advance(&mut app, 10 * MINUTE);
    assert_eq!(down["nodes"][5]["state"], "down");
    assert_eq!(down["requeued"], jobs);

    app.act([Intent::Restart(node)]);
    assert_eq!(advance(&mut app, 10 * MINUTE)["nodes"][5]["state"], "up");
}

#[test]
fn killing_the_leader_interrupts_no_job() {
    let mut app = TestApp::paused();
    let before = app.state();

    app.act([Intent::KillLeader]);
    assert_eq!(app.state()["busy"], before["busy"]);

    let after = advance(&mut app, HOUR);
    assert_ne!(after["leader"], before["leader"]);
    assert!(after["term"].as_u64() > before["term"].as_u64());
    assert!(after["finished"].as_u64() > before["finished"].as_u64());
    assert_eq!(after["requeued"], 0);
}

#[test]
fn a_partitioned_leader_commits_nothing_until_the_network_heals() {
    let mut app = TestApp::paused();
    let before = app.state();
    let old_leader = &before["leader"];

    app.act([Intent::PartitionDuringWrite]);
    let apart = advance(&mut app, 10 * MINUTE);
    assert_eq!(apart["partitions"], 1);
    assert_eq!(commit_index(&apart, old_leader), commit_index(&before, old_leader));
    assert!(commit_index(&apart, &apart["leader"]) > commit_index(&apart, old_leader));

    app.act([Intent::Heal]);
    let healed = advance(&mut app, 10 * MINUTE);
    assert_eq!(healed["partitions"], 0);
    assert!(commit_index(&healed, old_leader) >= commit_index(&apart, &apart["leader"]));
}

#[test]
fn jobs_skip_ahead_only_while_backfill_is_on() {
    let mut app = TestApp::paused();
    app.act([Intent::ToggleBackfill]);
    let off = advance(&mut app, 1);
    assert_eq!(off["backfill"], false);
    assert_eq!(advance(&mut app, HOUR)["backfilled"], off["backfilled"]);

    app.act([Intent::ToggleBackfill]);
    let on = advance(&mut app, HOUR);
    assert_eq!(on["backfill"], true);
    assert!(on["backfilled"].as_u64() > off["backfilled"].as_u64());
}
