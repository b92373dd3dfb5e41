//! Small runs whose schedules can be checked by hand.

use serde_json::{Value, json};
use switchyard_sim::{Change, Scenario, World};

use super::{finish, starts, world_of};

/// An instant run on nodes with 8 CPUs and 8 GPUs. Replica A leads. The keys of `rest` replace the others.
fn scenario(policy: &str, nodes: u32, jobs: &[Value], rest: Value) -> Scenario {
    let class = json!({"name": "n", "count": nodes, "nodes_per_rack": nodes, "node": {"cpus": 8, "gpus": 8}});
    let mut file = json!({
        "version": 1, "name": "test", "policy": policy, "instant": true, "replicas": 3,
        "fleet": {"name": "small", "classes": [class]}, "workload": {"jobs": jobs},
    });
    let Value::Object(rest) = rest else { panic!("{rest} isn't an object") };
    file.as_object_mut().unwrap().extend(rest);
    Scenario::from_json(&file.to_string()).unwrap()
}

fn job(account: &str, at: u64, runs: u64, limit: u64, nodes: u32) -> Value {
    let [at, runs, limit] = [at, runs, limit].map(|secs| format!("{secs}s"));
    json!({"account": account, "at": at, "runs": runs, "limit": limit, "nodes": nodes})
}

fn at(secs: u64, command: Value) -> Value {
    Value::from_iter([("at", format!("{secs}s").into()), ("do", command)])
}

fn run(scenario: &Scenario) -> World {
    finish(world_of(scenario))
}

#[test]
fn a_resumed_job_counts_toward_its_queue_after_a_switch_of_policy() {
    let jobs = [job("a", 10, 600, 1_200, 1), job("b", 60, 30, 60, 2), job("a", 200, 60, 120, 1)];
    for policy in ["kai", "volcano"] {
        let rest = json!({
            "queues": {"teams": [{"name": "a", "quota": 8, "borrow": 0}, {"name": "b", "quota": 8}]},
            "interventions": [at(150, json!({"set_policy": policy}))],
        });
        // Job 1 uses all of its team's quota until 640 s, so job 3 has to wait although a node is idle.
        let world = run(&scenario("srtf", 2, &jobs, rest));
        assert_eq!(starts(&world), [(1, 10), (2, 60), (1, 90), (3, 640)], "{policy}");
    }
}

#[test]
fn a_victim_that_reaches_its_limit_within_the_grace_period_is_the_only_one() {
    let jobs = [job("a", 0, 7_000, 9_000, 1), job("a", 1, 3_600, 3_660, 1), job("b", 3_400, 600, 1_200, 1)];
    let teams = json!([{"name": "a", "quota": 0}, {"name": "b", "quota": 16}]);
    let rest = json!({"queues": {"teams": teams, "reclaim": true, "grace_secs": 300}});
    let world = run(&scenario("volcano", 2, &jobs, rest));
    let requeued =
        world.cluster_state().accounting().iter().filter(|record| record.change == Change::Requeued);
    assert_eq!(requeued.map(|record| record.job.0).collect::<Vec<_>>(), [2]);
}
