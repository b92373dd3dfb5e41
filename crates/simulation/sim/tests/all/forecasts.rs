//! With exact limits and no arrivals, every start that the world predicts comes true, under every policy.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{
    FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Truth, stream,
};
use switchyard_scheduler::Family;
use switchyard_sim::{Environment, Scenario, World};

/// All jobs have arrived by second 20; their limits are multiples of `unit` microseconds.
fn world(policy: &str, seed: u64, count: u64, unit: u64, instant: bool) -> World {
    let mut chance = stream(seed, "forecasts");
    let job = |id| {
        let limit =
            SimDuration::from_micros(chance.random_range(30_000_000 / unit..=240_000_000 / unit) * unit);
        let shape = Shape::Tasks { tasks: chance.random_range(1..=16), per_task: Resources::cpus(1) };
        let spec = JobSpec::new(JobId(id), SimTime::from_secs(10 + id * 10 / count), limit, shape);
        Job {
            spec: Arc::new(JobSpec { account: format!("a{}", id % 3).into(), ..spec }),
            truth: Truth::new(limit),
        }
    };
    let jobs = (1..=count).map(job).collect();
    let scenario = Scenario { policy: policy.into(), replicas: 3, ..Scenario::yard(seed) };
    let fleet = FleetSpec::uniform("test", 4, Resources::cpus(4)).build().unwrap();
    let mut world = World::new(
        &Scenario { environment: Environment { instant, ..Environment::default() }, ..scenario },
        fleet,
        jobs,
    )
    .unwrap();
    world.run_until(SimTime::from_secs(21), u64::MAX);
    world
}

/// The largest error in seconds of the forecasts made every 97 s.
fn largest_error(mut world: World) -> f64 {
    let mut told = Vec::new();
    while !world.is_done() {
        told.extend(world.forecast().iter().map(|(job, at)| (*job, *at)));
        world.run_until(world.now() + SimDuration::from_secs(97), u64::MAX);
    }
    assert!(told.len() > 12);
    let started = |job| world.cluster_state().job(job).unwrap().started_at.as_secs_f64();
    told.into_iter().map(|(job, at)| (started(job) - at.as_secs_f64()).abs()).fold(0.0, f64::max)
}

#[test]
fn without_latency_a_start_is_exact_even_where_jobs_end_together() {
    for policy in Family::WholeJobs.names() {
        for seed in switchyard_test_data::seeds(8) {
            let error = largest_error(world(policy, seed, 14, 30_000_000, true));
            assert!(error <= 0.0, "{policy}, seed {seed}: {error} s");
        }
    }
}

#[test]
fn with_latency_a_start_holds_to_the_second() {
    for policy in Family::WholeJobs.names() {
        for seed in switchyard_test_data::seeds(8) {
            let error = largest_error(world(policy, seed, 14, 1, false));
            assert!(error < 0.5, "{policy}, seed {seed}: {error} s");
        }
    }
}

#[test]
fn a_long_queue_is_worked_out_in_steps() {
    let world = world("easy", 0, 400, 1, true);
    assert!(!world.continue_forecast(), "nobody has asked");
    let first = world.quick_forecast();
    while world.continue_forecast() {}
    let all = world.quick_forecast();
    assert!(!first.is_empty() && first.len() < all.len() && first.iter().all(|(job, at)| all[job] == *at));
    assert_eq!(all.len(), world.pending_queue().len());
}
