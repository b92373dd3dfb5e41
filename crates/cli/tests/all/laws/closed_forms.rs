//! The schedulers and the failure model agree with the closed forms of queueing and reliability theory.
//!
//! The queueing formulas are those of Kleinrock, *Queueing Systems*, volume 1. The expected runtime is from Daly, "A higher order
//! estimate of the optimum checkpoint interval for restart dumps" (2006).

use std::sync::Arc;

use rand::RngExt;
use switchyard_model::{FleetSpec, Job, JobId, JobSpec, Resources, Shape, SimDuration, SimTime, Truth};
use switchyard_scheduler::{Policy, ReplayOptions, StepwiseReplay};

use super::case::Case;
use super::{assert_near, check, number};

const JOBS: u32 = 60_000;
const MEAN_RUNTIME: f64 = 100.0;
/// About four standard errors of the mean wait, at these loads and this number of jobs.
const SAMPLING_ERROR: f64 = 0.15;

fn exponential(case: &mut Case) -> f64 {
    -(1.0 - case.random.random::<f64>()).ln()
}

/// The mean wait of one-CPU jobs with Poisson arrivals. `runtime` draws runtimes with a mean of 1.
///
/// It also checks Little's law: the length of the queue, integrated over time, is the sum of all waits.
fn mean_wait(case: &mut Case, servers: u32, load: f64, runtime: fn(&mut Case) -> f64) -> f64 {
    let (mut jobs, mut submit) = (Vec::new(), SimTime::ZERO);
    let secs = |secs: f64| SimDuration::from_secs_f64(secs.max(1e-6)).unwrap();
    for id in 1..=JOBS {
        let (time, shape) =
            (secs(MEAN_RUNTIME * runtime(case)), Shape::Nodes { nodes: 1, per_node: Resources::cpus(1) });
        jobs.push(Job {
            spec: Arc::new(JobSpec::new(JobId(id.into()), submit, time, shape)),
            truth: Truth::new(time),
        });
        submit += secs(exponential(case) * MEAN_RUNTIME / load / f64::from(servers));
    }
    let fleet = Arc::new(FleetSpec::uniform("test", servers, Resources::cpus(1)).build().unwrap());
    let policy = Policy::named(case.one_of(&["fcfs", "easy", "easy-machine"])).unwrap();
    let mut replay = StepwiseReplay::new(fleet, &jobs, &policy, ReplayOptions::default()).unwrap();
    let (mut integral, mut before, mut pending) = (0.0, SimTime::ZERO, 0);
    while replay.advance(SimTime::MAX).unwrap() {
        integral += pending as f64 * replay.now().since(before).as_secs_f64();
        (before, pending) = (replay.now(), replay.cluster().waiting());
    }
    let waits: f64 = replay.spans().iter().map(|span| span.start.since(span.submit).as_secs_f64()).sum();
    assert_near(integral, waits, 1e-9);
    waits / f64::from(JOBS)
}

#[test]
fn waits_on_several_nodes_follow_erlang_c() {
    check("erlang", 2, |case| {
        let (servers, load) = (case.between(1..=4), f64::from(case.between(50..=70)) / 100.0);
        let offered = load * f64::from(servers);
        let erlang_b = (1..=servers)
            .fold(1.0, |blocked, count| offered * blocked / (f64::from(count) + offered * blocked));
        let erlang_c = erlang_b / (1.0 - load * (1.0 - erlang_b));
        let expected = erlang_c * MEAN_RUNTIME / (f64::from(servers) - offered);
        assert_near(mean_wait(case, servers, load, exponential), expected, SAMPLING_ERROR);
        Some(())
    });
}

#[test]
fn waits_on_one_node_follow_pollaczek_khinchine() {
    check("pollaczek-khinchine", 2, |case| {
        let constant: fn(&mut Case) -> f64 = |_| 1.0;
        let (runtime, second_moment) =
            case.one_of(&[(constant, 1.0), (|case| 2.0 * case.random.random::<f64>(), 4.0 / 3.0)]);
        let load = f64::from(case.between(30..=70)) / 100.0;
        let expected = load * MEAN_RUNTIME * second_moment / (2.0 * (1.0 - load));
        assert_near(mean_wait(case, 1, load, runtime), expected, SAMPLING_ERROR);
        Some(())
    });
}

#[test]
fn a_checkpointed_job_takes_as_long_as_daly_says() {
    check("daly", 3, |case| {
        let (nodes, work) = (case.between(8..=32), 200.0 * 86_400.0);
        let [interval, write, restart] =
            [900..=3_600, 0..=300, 0..=600].map(|secs| f64::from(case.between(secs)));
        case.write("jobs.csv", &format!("submit,runtime,nodes,gpus_per_node\n0,{work},{nodes},4\n"));
        case.set("nodes", nodes)
            .set("policy", "fcfs")
            .set("failure-rate", 300)
            .set("repair", 0)
            .draw_hardware();
        case.set("checkpoint", interval).set("checkpoint-write", write).set("restart", restart);
        let time_to_failure = 86_400.0 / 0.3 / f64::from(nodes);
        let per_interval = time_to_failure
            * (restart / time_to_failure).exp()
            * ((interval + write) / time_to_failure).exp_m1();
        assert_near(number(&case.replay().unwrap()["makespan_s"]), per_interval * work / interval, 0.03);
        Some(())
    });
}
