//! Slurm's topology plugins, and the other options that jobs can have.

mod by_hand;
mod options;
mod properties;
mod recordings;

use std::sync::Arc;

use switchyard_model::{
    Domains, Fleet, FleetSpec, Job, JobId, JobSpec, NodeClass, Resources, Shape, SimDuration, SimTime, Site,
    Truth,
};
use switchyard_scheduler::{Policy, ReplayOptions, Run, replay};

const NODE: Resources = Resources { cpus: 8, gpus: 4, memory_mib: 0 };

/// Racks that are NVLink domains, under one switch.
fn racks(count: u32, nodes: u32) -> FleetSpec {
    let class = NodeClass {
        nodes_per_rack: nodes,
        domains: Domains::Nodes { nodes },
        ..NodeClass::new("n", count * nodes, NODE)
    };
    FleetSpec::of("test", vec![class])
}

/// A job of whole nodes, submitted at 0.
fn spec(id: u64, nodes: u32, limit_secs: u64) -> JobSpec {
    JobSpec::new(
        JobId(id),
        SimTime::ZERO,
        SimDuration::from_secs(limit_secs),
        Shape::Nodes { nodes, per_node: NODE },
    )
}

/// Replays jobs that run for as long as they ask.
fn run(fleet: Fleet, site: Site, specs: &[JobSpec], policy: &Policy) -> Run {
    let job = |spec: &JobSpec| Job { truth: Truth::new(spec.limit), spec: Arc::new(spec.clone()) };
    let jobs: Vec<Job> = specs.iter().map(job).collect();
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    replay(Arc::new(fleet), &jobs, policy, options).unwrap()
}

/// When a job first starts, in seconds, and on which nodes.
fn start_of(run: &Run, id: u64) -> (u64, String) {
    let span = run.spans.iter().find(|span| span.job == JobId(id)).unwrap();
    (span.start.as_micros() / 1_000_000, span.placement.unpack().to_string())
}
