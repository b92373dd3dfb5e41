//! Requests, states and events on a cluster of four nodes.
#![allow(clippy::unwrap_used)]

use std::assert_matches;

use serde_json::{Value, json};
use switchyard_actions::host::{EventCursor, PageState, State};
use switchyard_actions::testing::{job, pass, world};
use switchyard_actions::thing::Thing;
use switchyard_model::JobId;
use switchyard_sim::World;

use super::*;

fn state(world: Option<&World>, shown: &PageState<'_>) -> Value {
    json!(State::of(world, shown))
}

fn one_runs_one_waits() -> World {
    world(4, vec![job(1, "a", 0, 600, 3), job(2, "b", 20, 300, 4)], 60)
}

#[test]
fn invalid_requests_are_refused_and_redundant_ones_do_nothing() {
    let world = one_runs_one_waits();
    let admit = |line| Request::admit(line, Some(&world));
    for line in [r#"act "heal""#, r#"act {"select":{"job":9}}"#, r#"act {"set_policy":"nonesuch"}"#] {
        assert_eq!(admit(line).unwrap_err().code, "refused", "{line}");
    }
    assert_eq!(admit(r#"act {"set_policy":"\ud800"}"#).unwrap_err().code, "invalid");
    assert_eq!(admit(r#"act {"set_policy":"easy-machine"}"#), Ok(Request::State));
    assert_eq!(admit(r#"act {"do":{"set_backfill":true}}"#), Ok(Request::State));
    assert_matches!(admit(r#"act {"do":{"set_backfill":false}}"#), Ok(Request::Act(_)));
}

#[test]
fn a_private_run_hides_its_state_and_refuses_queries() {
    let shown = PageState { link: "v=1&t=5", speed: 2.0, ..PageState::default() };
    assert_eq!(
        state(None, &shown),
        json!({"private": true, "t": 0.0, "link": "", "playing": false, "speed": 2.0})
    );
    for line in ["seek 5", r#"act {"select":{"job":1}}"#] {
        assert_eq!(Request::admit(line, None).unwrap_err().code, "private");
    }
    assert_eq!(Request::admit("open #v=1", None), Ok(Request::Open("v=1")));
}

#[test]
fn the_state_says_why_a_job_waits_and_then_when_it_started() {
    let mut world = one_runs_one_waits();
    let shown = PageState { selected: Some(Thing::Job(JobId(2))), ..PageState::default() };
    let before = state(Some(&world), &shown);
    assert_eq!((&before["idleNodes"], &before["utilisation"]), (&json!(1), &json!(0.75)));
    assert_eq!(before["queue"], json!([before["selectedJob"]]));
    assert_eq!(before["selectedJob"]["reason"], "Resources");
    pass(&mut world, 600);
    let after = &state(Some(&world), &shown)["selectedJob"];
    assert_eq!((&after["state"], &after["reason"]), (&json!("running"), &Value::Null));
    let late = after["started"].as_f64().unwrap() - before["selectedJob"]["expected"].as_f64().unwrap();
    assert!(late.abs() < 5.0, "{late}");
}

#[test]
fn events_are_reported_once_and_those_over_the_limit_are_counted() {
    let mut world = world(4, (1..=30).map(|id| job(id, "a", 100 + id, 600, 4)).collect(), 60);
    let mut cursor = EventCursor::default();
    cursor.skip(&world);
    pass(&mut world, 100);
    let events: Vec<Value> = cursor.take(&world).iter().map(|event| json!(event)).collect();
    // Thirty were submitted, and one started.
    assert_eq!((events.len(), &events[0]["count"], &events[20]["job"]), (21, &json!(11), &json!(30)));
    assert!(cursor.take(&world).is_empty());
}
