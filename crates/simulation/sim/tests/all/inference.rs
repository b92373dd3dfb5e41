//! Inference services, in a replay and in the simulated cluster.

use std::sync::Arc;

use proptest::prelude::*;
use serde_json::{Value, json};
use switchyard_model::{Job, JobId, Outcome, ReplicaId, SimDuration, SimTime};
use switchyard_scheduler::metrics::{ResourceTime, Serving};
use switchyard_scheduler::{Conditions, Span, StepwiseReplay};
use switchyard_sim::{Agent, Command, JobState, Scenario, World};

const fn minute(minutes: u64) -> SimTime {
    SimTime::from_secs(minutes * 60)
}

/// Four nodes with 8 GPUs each. `more` adds keys or replaces them.
fn scenario(service: &str, jobs: &Value, more: &Value) -> Scenario {
    let mut file = json!({
        "version": 1, "name": "inference", "hardware": "dgx-h100", "nodes": 4, "instant": true, "policy": "kai",
        "workload": {"jobs": jobs}, "services": [service],
    });
    file.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    Scenario::from_json(&file.to_string()).unwrap()
}

/// Jobs of one node each, which are submitted after a minute and then compute for ten hours.
fn training(count: usize) -> Value {
    vec![json!({"at": "60s", "nodes": 1, "runs": "36000s", "limit": "40000s", "account": "training"}); count]
        .into()
}

fn world(scenario: &Scenario) -> World {
    World::from_scenario(scenario, None).unwrap().0
}

fn conditions(scenario: &Scenario) -> Conditions {
    Conditions {
        reliability: scenario.reliability.clone().unwrap_or_default(),
        queues: scenario.queues.clone().unwrap_or_default(),
        services: scenario.services.clone(),
        ..Conditions::default()
    }
}

fn replay_of(world: &World, jobs: &[Job], conditions: &Conditions) -> StepwiseReplay<'static> {
    let (fleet, options) = (Arc::new(world.fleet().clone()), world.environment().replay_options());
    let mut replay = StepwiseReplay::under(fleet, jobs, &world.policy(), options, conditions).unwrap();
    while replay.advance(SimTime::MAX).unwrap() {}
    replay
}

/// The results of the replay and of the world, which must not violate an invariant.
fn both(scenario: &Scenario) -> [Serving; 2] {
    let mut world = world(scenario);
    let replayed = replay_of(&world, world.jobs(), &conditions(scenario)).serving().unwrap();
    world.run_until(world.services().unwrap().end(), u64::MAX);
    assert_eq!(world.violations(), []);
    [replayed, world.serving().unwrap()]
}

fn minutes(time: SimDuration) -> f64 {
    time.as_secs_f64() / 60.0
}

fn assert_near(found: f64, expected: f64, tolerance: f64, what: &str) {
    assert!((found - expected).abs() <= tolerance, "{what}: {found} instead of {expected}");
}

#[test]
fn with_ample_capacity_and_no_load_time_all_demand_is_served() {
    for policy in ["fcfs", "easy-machine", "slurm", "kueue", "volcano", "kai"] {
        let scenario = scenario("chat:gpus=1,max=20,until=10h", &training(1), &json!({"policy": policy}));
        let world = world(&scenario);
        let serving = replay_of(&world, world.jobs(), &conditions(&scenario)).serving().unwrap();
        assert_eq!((serving.time_short, serving.has_waited), (SimDuration::ZERO, false), "{policy}");
        assert_near(serving.served_share(), 1.0, 0.0, policy);
    }
}

/// Demand steps from one replica to three after an hour, when training holds the other three nodes.
fn step(policy: &str, early: &str) -> Scenario {
    let service = format!("chat:gpus=8,max=3,load=25min,early={early},until=3h,demand=0h:1/1h:3");
    let teams = json!([{"name": "chat", "quota": 24}, {"name": "training", "quota": 8}]);
    let more = match policy {
        "slurm" => json!({"policy": "mine", "policies": [{
            "name": "mine", "order": "fifo", "discipline": {"slurm": {}}, "preempt": {"grace": 1_200_000_000},
        }]}),
        _ => json!({"policy": policy, "queues": {"teams": teams, "reclaim": true, "grace_secs": 1_200}}),
    };
    scenario(&service, &training(3), &more)
}

/// The tolerance allows for the periods of the schedulers' cycles, which are a few seconds at most.
#[test]
fn the_shortfall_of_a_step_is_its_size_times_the_eviction_and_load_time() {
    for policy in ["volcano", "kai"] {
        for serving in both(&step(policy, "0")) {
            let chat = &serving.services[0];
            assert_near(minutes(serving.time_short), 45.0, 0.05, policy);
            assert_near(chat.unserved_gpu_hours(), 16.0 * 0.75, 0.02, policy);
            // The demand is 1 + 2 x 3 replica-hours.
            assert_near(serving.served_share(), 1.0 - 1.5 / 7.0, 0.001, policy);
            assert_eq!(
                (serving.evictions, chat.shortfalls[0].replicas, serving.has_waited),
                (2, 2, true),
                "{policy}"
            );
            // Two jobs ran from minute 1 to minute 80 without a checkpoint, on GPUs that a fixed split wouldn't have lent them.
            assert_near(serving.training_lost.as_hours_f64(), 16.0 * 79.0 / 60.0, 0.02, policy);
            assert_near(serving.training_gained.as_hours_f64(), 16.0 * 79.0 / 60.0, 0.02, policy);
            assert_near(serving.gpu_time.evicting.as_hours_f64(), 16.0 / 3.0, 0.02, policy);
            assert_near(serving.gpu_time.loading.as_hours_f64(), 16.0 * 25.0 / 60.0, 0.0001, policy);
        }
    }
}

/// A victim gives up its quota after a second, and the second eviction begins then.
#[test]
fn kueues_grace_periods_overlap() {
    for serving in both(&step("kueue", "0")) {
        assert_near(minutes(serving.time_short), 45.0, 0.1, "time short");
        assert_near(serving.services[0].unserved_gpu_hours(), 16.0 * 0.75, 0.02, "shortfall");
    }
}

/// The main pass preempts for the first replica, and a backfill cycle within 30 s for the second.
#[test]
fn slurms_grace_periods_overlap() {
    for serving in both(&step("slurm", "0")) {
        assert_near(minutes(serving.time_short), 45.25, 0.3, "time short");
        assert_eq!(serving.evictions, 2);
    }
}

#[test]
fn scaling_up_that_much_earlier_serves_everything() {
    for serving in both(&step("kai", "46min")) {
        assert_eq!((serving.time_short.as_micros() / 1_000_000, serving.evictions), (0, 2));
    }
}

#[test]
fn a_job_that_checkpoints_saves_its_work_in_the_grace_period() {
    let reliability = switchyard_model::Reliability {
        checkpoint: Some(SimDuration::from_secs(5 * 3_600)),
        ..switchyard_model::Reliability::default()
    };
    for serving in both(&step("volcano", "0").with_reliability(reliability)) {
        assert_near(serving.training_lost.as_hours_f64(), 16.0 / 3.0, 0.02, "only the grace period");
    }
}

#[test]
fn a_replica_whose_node_dies_is_replaced_and_loads_the_model_again() {
    let mut world =
        world(&scenario("chat:gpus=8,max=1,load=10min,until=1h,demand=0h:1", &training(0), &json!({})));
    world.run_until(minute(20), u64::MAX);
    let node = world.cluster_state().job(JobId(1)).unwrap().placement.nodes().next().unwrap();
    world.apply(Command::CrashNode(node)).unwrap();
    assert_eq!(world.replica_ready_at(JobId(1)), None);
    world.run_until(minute(60), u64::MAX);
    // The leader waits up to one lease of 20 s before it requeues the replica.
    assert_near(minutes(world.serving().unwrap().time_short), 10.3, 0.1, "time short");
    assert_eq!(
        (world.job_name(JobId(1)).as_str(), world.ledger().lost()),
        ("chat-1", ResourceTime::default())
    );
}

#[test]
fn without_a_leader_replicas_keep_serving_and_no_new_ones_start() {
    let jobs = json!([{"at": "60s", "nodes": 1, "gpus": 4, "runs": "36000s", "limit": "40000s"}]);
    let mut world = world(&scenario("chat:gpus=4,max=2,until=1h,demand=0h:1/20min:2", &jobs, &json!({})));
    let node_of =
        |world: &World, job| world.cluster_state().job(JobId(job)).unwrap().placement.nodes().next();
    world.run_until(minute(10), u64::MAX);
    assert_eq!(node_of(&world, 1), node_of(&world, 2), "training shares the replica's node");
    (0..3).for_each(|id| world.apply(Command::CrashReplica(ReplicaId(id))).unwrap());
    world.run_until(minute(40), u64::MAX);
    (0..3).for_each(|id| world.apply(Command::RestartReplica(ReplicaId(id))).unwrap());
    world.run_until(minute(59), u64::MAX);

    let serving = world.serving().unwrap();
    let ready: Vec<u64> =
        serving.services[0].ready.iter().map(|(_, count)| *count).skip_while(|count| *count == 0).collect();
    assert_eq!(ready, [1, 2]);
    assert_near(minutes(serving.time_short), 20.1, 0.15, "from minute 20 until there is a leader");
    let attempts =
        [1, 2].map(|job| world.cluster_state().job(JobId(job)).map(|job| (job.attempt, job.state)));
    assert_eq!(attempts, [Some((2, JobState::Running)), Some((1, JobState::Running))]);
    assert_eq!(world.violations(), []);
}

#[test]
fn a_replica_that_was_given_up_stops_when_its_node_is_back() {
    let mut world = world(&scenario("chat:gpus=8,max=1,until=1h,demand=0h:1", &training(0), &json!({})));
    world.run_until(minute(10), u64::MAX);
    let node = world.cluster_state().job(JobId(1)).unwrap().placement.nodes().next().unwrap();
    let copies = |world: &World| world.agents().iter().flat_map(Agent::running).count();
    let isolate = serde_json::from_value(json!({"partition": [format!("n{}", node.0)]})).unwrap();
    world.apply(isolate).unwrap();
    world.run_until(minute(12), u64::MAX);
    assert_eq!(copies(&world), 2);
    world.apply(Command::Heal).unwrap();
    world.run_until(minute(14), u64::MAX);
    assert_eq!((copies(&world), world.violations()), (1, &[][..]));
}

fn random_jobs() -> impl Strategy<Value = Value> {
    let job = (0_u32..7_000, prop::sample::select(vec![2, 4, 8]), 600_u32..9_000).prop_map(|(at, gpus, runs)| {
        json!({"at": format!("{at}s"), "nodes": 1, "gpus": gpus, "runs": format!("{runs}s"), "limit": "9000s", "account": "training"})
    });
    prop::collection::vec(job, 4..16).prop_map(Value::from)
}

fn shared_cluster(policy: &str, demand: &str, jobs: &Value) -> Scenario {
    let teams = json!([{"name": "chat", "quota": 24}, {"name": "training", "quota": 8}]);
    let more = json!({"policy": policy, "queues": {"teams": teams, "reclaim": true, "grace_secs": 90}});
    scenario(&format!("chat:gpus=4,max=6,load=5min,until=2h,demand={demand}"), jobs, &more)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(switchyard_test_data::scaled(16)))]

    /// While demand only rises, the same pods can be submitted by hand as jobs that outlast the service.
    #[test]
    fn evictions_equal_those_for_the_same_pods_submitted_by_hand(
        jobs in random_jobs(), policy in prop::sample::select(vec!["kueue", "volcano", "kai"])
    ) {
        let scenario = shared_cluster(policy, "0h:1/40min:3/80min:6", &jobs);
        let (world, mut conditions) = (world(&scenario), conditions(&scenario));
        let with_service = replay_of(&world, world.jobs(), &conditions);
        let replicas = world.services().unwrap().replicas().iter().map(|replica| replica.job.clone());
        conditions.services.clear();
        let by_hand = replay_of(&world, &world.jobs().iter().cloned().chain(replicas).collect::<Vec<_>>(), &conditions);
        let evictions = |spans: &[Span]| -> Vec<_> {
            let evicted = spans.iter().filter(|span| span.outcome == Outcome::Preempted && span.end < minute(120));
            evicted.map(|span| (span.job, span.preempted_at, span.placement.clone())).collect()
        };
        prop_assert_eq!(evictions(with_service.spans()), evictions(by_hand.spans()));
    }

    #[test]
    fn the_ledger_sums_to_capacity_and_agrees_with_the_services(
        jobs in random_jobs(), policy in prop::sample::select(vec!["easy-machine", "kueue", "volcano", "kai"])
    ) {
        let scenario = shared_cluster(policy, "0h:1/30min:6/60min:0/80min:4", &jobs);
        let mut world = world(&scenario);
        let replay = replay_of(&world, world.jobs(), &conditions(&scenario));
        world.run_until(minute(110), u64::MAX);
        for (ledger, serving) in [(replay.ledger(), replay.serving()), (world.ledger(), world.serving())] {
            let Serving { gpu_time, period, .. } = serving.unwrap();
            prop_assert_eq!(ledger.parts().into_iter().map(|(_, time)| time).sum::<ResourceTime>(), ledger.capacity);
            prop_assert_eq!(gpu_time.total(), ResourceTime::of(32, period.length()));
            assert_near(ledger.inference.as_secs_f64(), (gpu_time.serving + gpu_time.loading).as_secs_f64(), 1.0, policy);
        }
    }
}
