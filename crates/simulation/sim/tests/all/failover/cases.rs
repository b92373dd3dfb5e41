//! Small runs whose schedules can be checked by hand.

use serde_json::{Value, json};
use switchyard_model::SimDuration;
use switchyard_scheduler::{Order, Policy};
use switchyard_sim::{Change, Scenario, World};

use super::{finish, starts, world_of};
use crate::harness::pass;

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

fn kill_leader(secs: u64) -> Value {
    json!({"interventions": [at(secs, json!({"crash_replica": "A"}))]})
}

/// The jobs in the order in which they start.
fn order(scenario: &Scenario) -> Vec<u64> {
    starts(&run(scenario)).into_iter().map(|(job, _)| job).collect()
}

fn without_last_intervention(scenario: &Scenario) -> Scenario {
    let mut calm = scenario.clone();
    calm.interventions.pop();
    calm
}

#[test]
fn a_new_leader_charges_requeued_attempts() {
    let jobs = [
        job("a", 10, 4_000, 8_000, 1),
        job("b", 20, 600, 1_200, 1),
        job("a", 3_700, 60, 120, 1),
        job("b", 3_710, 60, 120, 1),
    ];
    let interventions = [
        at(6, json!({"transfer": "A"})),
        at(3_500, json!({"order": {"requeue": 1}})),
        at(3_600, json!({"order": {"cancel": 1}})),
        at(3_800, json!({"crash_replica": "A"})),
    ];
    let failover =
        scenario("multifactor-strict", 1, &jobs, json!({"instant": false, "interventions": interventions}));
    // Account a has used the node for an hour, and account b for ten minutes.
    assert_eq!(order(&failover), [1, 2, 4, 3]);
}

#[test]
fn a_new_leader_decays_usage_while_the_jobs_ran() {
    let jobs = [
        job("a", 10, 3_600, 7_200, 1),
        job("b", 20, 1_200, 2_400, 1),
        job("c", 30, 600, 1_200, 1),
        job("b", 4_900, 60, 120, 1),
        job("a", 4_910, 60, 120, 1),
    ];
    let mut policy = Policy { name: "decay".into(), ..Policy::named("multifactor-strict").unwrap() };
    let Order::Multifactor(rules) = &mut policy.order else { panic!("it has no priorities") };
    rules.half_life = SimDuration::from_secs(1_200);
    let failover = scenario("fcfs", 1, &jobs, kill_leader(5_002));
    let failover = Scenario { policy: "decay".into(), policies: vec![policy], ..failover };
    // With a half-life of 20 minutes, the hour that account a used counts for less than the later 20 minutes of b.
    assert_eq!(order(&failover), [1, 2, 3, 5, 4]);
}

#[test]
fn a_new_leader_recalculates_priorities_at_the_same_times() {
    let jobs = [
        job("b", 10, 480, 1_440, 2),
        job("b", 120, 180, 540, 1),
        job("b", 230, 480, 1_440, 2),
        job("a", 340, 720, 720, 2),
        job("b", 450, 660, 660, 1),
        job("a", 560, 180, 540, 1),
    ];
    let failover = scenario("multifactor-strict", 2, &jobs, kill_leader(1_322));
    assert_eq!(starts(&run(&failover)), starts(&run(&without_last_intervention(&failover))));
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

#[test]
fn a_new_leader_keeps_conservative_reservations() {
    let jobs = [
        job("a", 10, 100, 1_000, 1),
        job("a", 10, 300, 300, 2),
        job("a", 20, 600, 600, 3),
        job("a", 30, 600, 600, 2),
    ];
    let next_month = json!({"name": "later", "nodes": ["n1"], "start": "720 h", "end": "721 h"});
    let changes =
        [kill_leader(202), json!({"interventions": [at(202, json!({"create_reservation": next_month}))]})];
    for (policy, change) in ["conservative", "conservative-machine"]
        .into_iter()
        .flat_map(|policy| changes.iter().map(move |change| (policy, change)))
    {
        // Job 4 got the gap at 310 s while job 1 was expected to run longer. Planning from scratch would put job 3 there.
        let world = run(&scenario(policy, 3, &jobs, change.clone()));
        assert_eq!(starts(&world), [(1, 10), (2, 10), (4, 310), (3, 910)], "{policy}, {change}");
    }
}

#[test]
fn a_new_leader_keeps_the_order_of_turns() {
    let jobs = [
        job("a", 10, 120, 360, 2),
        job("a", 20, 1_500, 1_500, 1),
        job("a", 30, 720, 720, 1),
        job("a", 60, 720, 2_160, 1),
    ];
    let failover = scenario("rr", 2, &jobs, kill_leader(542));
    // Both turns end at 730 s. Job 2 is ahead of job 3, so it keeps running beside job 4.
    assert_eq!(starts(&run(&failover))[..4], [(1, 10), (2, 130), (3, 130), (4, 730)]);
    assert_eq!(starts(&run(&failover)), starts(&run(&without_last_intervention(&failover))));
}

#[test]
fn a_new_leader_knows_of_turns_that_were_renewed_without_an_entry() {
    let jobs = [job("a", 0, 2_000, 2_000, 1), job("a", 1_300, 100, 100, 1)];
    // The turns of job 1 end at 600, 1,200 and 1,800 s.
    assert_eq!(starts(&run(&scenario("rr", 1, &jobs, kill_leader(700)))), [(1, 0), (2, 1_800), (1, 1_900)]);
}

/// Jobs that take these tenths of a GPU, on one node with two GPUs. The shortest time limits are first and third.
fn fractions(policy: &str, tenths: &[u64], mut rest: Value) -> Scenario {
    let jobs = tenths.iter().zip([300, 500, 400, 600, 100]).zip(10..).map(|((tenths, runs), at)| {
        let mut job = job("a", at, runs, 2 * runs, 1);
        (job["gpus"], job["cpus"], job["resources"]) = (0.into(), 1.into(), json!({"shard": tenths}));
        job
    });
    let class = json!({"name": "n", "count": 1, "nodes_per_rack": 1, "node": {"cpus": 8, "gpus": 2}, "resources": {"shard": 20}});
    rest["fleet"] = json!({"name": "small", "classes": [class]});
    scenario(policy, 1, &jobs.collect::<Vec<_>>(), rest)
}

#[test]
fn a_new_leader_knows_which_gpus_are_shared() {
    // Each GPU has 0.4 and 0.6. When job 1 leaves, the 0.4 that it frees is enough for job 5.
    let world = run(&fractions("kai", &[4, 6, 4, 6, 4], kill_leader(60)));
    assert_eq!(starts(&world), [(1, 10), (2, 11), (3, 12), (4, 13), (5, 310)]);
}

#[test]
fn kai_takes_over_fractions_that_fill_a_node_but_fit_on_no_single_gpu() {
    let switch = json!({"interventions": [at(60, json!({"set_policy": "kai"}))]});
    // kube-scheduler pools the shards of a node.
    let world = run(&fractions("kubernetes", &[7, 7, 6, 3], switch));
    assert_eq!(starts(&world), [(1, 10), (2, 11), (3, 12), (4, 310)]);
}

#[test]
fn choosing_the_current_policy_keeps_the_deadlines_of_gangs() {
    let jobs = [
        job("a", 10, 280, 840, 1),
        job("a", 20, 20, 60, 2),
        job("a", 30, 160, 480, 1),
        job("a", 40, 160, 480, 2),
    ];
    let again = scenario(
        "kubernetes",
        2,
        &jobs,
        json!({"interventions": [at(142, json!({"set_policy": "kubernetes"}))]}),
    );
    assert!(starts(&run(&again)).contains(&(2, 450)));
    assert_eq!(starts(&run(&again)), starts(&run(&without_last_intervention(&again))));
}

#[test]
fn conservative_reservations_wake_no_other_policy() {
    // Shards make the reservations name their GPUs. Job 3 has one at 610 s, when job 1 reaches its limit.
    let switch = json!({"interventions": [at(60, json!({"set_policy": "kubernetes"}))]});
    let mut world = world_of(&fractions("conservative", &[10, 10, 10], switch));
    pass(&mut world, 70);
    let controller = world.leader().unwrap().0.controller().unwrap();
    assert_eq!(controller.scheduler().wake_at(controller.cluster().unwrap(), world.now()), None);
}

#[test]
fn a_new_scheduler_keeps_kueues_backoff() {
    // The quota admits job 2 although the only node is busy, so it times out at 1,820 s and at 3,680 s. The first backoff
    // takes 60 s, and the second 120 s.
    let jobs = [job("a", 10, 3_690, 7_200, 1), job("a", 20, 60, 120, 1)];
    let queues = |quota: u32| json!({"teams": [{"name": "a", "quota": quota}]});
    for interventions in [
        vec![at(2_500, json!({"crash_replica": "A"}))],
        vec![at(3_690, json!({"crash_replica": "A"}))],
        vec![at(3_690, json!({"set_queues": queues(24)}))],
        // The transfer can't succeed, but Raft refuses the eviction while it is in progress.
        vec![at(1_800, json!({"partition": ["B"]})), at(3_679, json!({"transfer": "B"}))],
    ] {
        let rest = json!({"queues": queues(16), "interventions": interventions});
        let scenario = scenario("kueue", 1, &jobs, rest);
        assert_eq!(starts(&run(&scenario)), [(1, 10), (2, 3_800)], "{interventions:?}");
    }
}
