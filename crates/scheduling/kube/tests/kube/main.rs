//! Tests the model against kube-scheduler 1.34.3's recorded behavior in small cases, and against its own
//! invariants.
#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod extended;
mod gangs;
mod other_pods;
mod preemption;
mod queue;

use std::sync::Arc;

use switchyard_kube::{Amounts, Attempt, KubeScheduler, Node, PodSpec};
use switchyard_model::SimTime;

fn at(secs: f64) -> SimTime {
    SimTime::from_secs_f64(secs).unwrap()
}

fn node(name: &str, gpus: u64) -> Node {
    Node::new(name, Amounts { cpu_milli: 96_000, memory_bytes: 1 << 40, gpus })
}

fn spec(gpus: u64, priority: i32) -> PodSpec {
    PodSpec { priority, ..PodSpec::new(Amounts { cpu_milli: 1000, memory_bytes: 1 << 30, gpus }) }
}

fn pod(gpus: u64, priority: i32) -> Arc<PodSpec> {
    Arc::new(spec(gpus, priority))
}

fn attempts_until(scheduler: &mut KubeScheduler, secs: f64) -> Vec<Attempt> {
    std::iter::from_fn(|| scheduler.attempt_before(at(secs))).collect()
}
