//! Changing the arrival rate, which is also the first extended command.

use switchyard_model::SimTime;
use switchyard_sim::{Command, Scenario, World};

/// Jobs arrive at 100, 300, 500 and 700 seconds.
fn scenario(interventions: &str) -> Scenario {
    let jobs = [100, 300, 500, 700]
        .map(|at| format!(r#"{{"at": "{at} s", "nodes": 1, "runs": "10 s", "limit": "1 min"}}"#))
        .join(",");
    let text = format!(
        r#"{{"version": 1, "name": "rate", "seed": 1, "policy": "fcfs", "workload": {{"jobs": [{jobs}]}}, "interventions": [{interventions}]}}"#
    );
    Scenario::from_json(&text).unwrap()
}

fn world(interventions: &str) -> World {
    World::from_scenario(&scenario(interventions), None).unwrap().0
}

#[test]
fn a_late_start_follows_a_rate_that_is_set_at_zero() {
    let plain = world("");
    let start = |intervention| {
        World::starting_at(
            &scenario(intervention),
            plain.fleet().clone(),
            plain.jobs().to_vec(),
            SimTime::from_secs(200),
        )
    };
    let mut world = start(r#"{"at": 0, "do": {"set_arrival_rate": 200}}"#).unwrap();
    world.run_until(SimTime::from_secs(1_000), u64::MAX);
    let starts: Vec<_> =
        world.cluster_state().jobs().values().map(|job| job.started_at.as_micros() / 1_000_000).collect();
    assert_eq!(starts, [50, 150, 250, 350]);
    assert!(world.violations().is_empty() && world.is_done());
    assert!(start(r#"{"at": "1 s", "do": {"set_arrival_rate": 200}}"#).is_err());
}

#[test]
fn only_future_arrivals_move() {
    // At twice the rate, they are due at 250, 350 and 450. A quarter of that rate stretches the remaining 50 and 150 seconds.
    let mut world = world(
        r#"{"at": "200 s", "do": {"set_arrival_rate": 200}}, {"at": "300 s", "do": {"set_arrival_rate": 50}}, {"at": "301 s", "do": {"set_limits": "exact"}}"#,
    );
    world.run_until(SimTime::from_secs(1_000), u64::MAX);
    let starts: Vec<_> =
        world.cluster_state().jobs().values().map(|job| job.started_at.as_micros() / 1_000_000).collect();
    assert_eq!(starts, [100, 250, 500, 900]);
    assert!(world.violations().is_empty() && world.is_done());
}

#[test]
fn it_is_stored_under_its_own_name() {
    let (command, json) = (Command::SetArrivalRate(120), r#"{"set_arrival_rate":120}"#);
    assert_eq!(serde_json::to_string(&command).unwrap(), json);
    assert_eq!(serde_json::from_str::<Command>(json).unwrap(), command);
}

#[test]
fn a_rate_out_of_range_is_refused() {
    let mut world = world("");
    for percent in [0, 9, 1_001] {
        assert!(world.apply(Command::SetArrivalRate(percent)).is_err());
    }
    assert_eq!(world.arrival_rate(), 100);
}
