//! Simulations that are small enough to run within one frame, apart from the lab's own run.

use std::sync::Arc;

use switchyard_model::{Job, JobId, JobSpec, Shape, SimDuration, SimTime, Truth};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_scheduler::{Policy, ReplayOptions, Span, replay};
use switchyard_sim::{Scenario, World};

/// A scenario with one replica, this many 8-GPU nodes, and the JSON members in `keys`.
pub(super) fn scenario(nodes: u32, keys: &str) -> Result<Scenario, String> {
    let text = format!(
        r#"{{"version": 1, "name": "Exercise", "seed": 1, "replicas": 1, {keys}, "fleet": {{"name": "small",
        "classes": [{{"name": "n", "count": {nodes}, "nodes_per_rack": 4, "node": {{"cpus": 96, "gpus": 8, "memory_mib": 1048576}}}}]}}}}"#
    );
    serde_json::from_str(&text).map_err(|error| error.to_string())
}

/// The start of that scenario.
pub(super) fn world(nodes: u32, keys: &str) -> Result<World, String> {
    RunSource::new(scenario(nodes, keys)?, JobSource::Scenario)
        .loaded_world()
        .map_err(|error| error.to_string())
}

pub(super) fn duration(minutes: u32) -> SimDuration {
    SimDuration::from_secs(60 * u64::from(minutes))
}

/// A job on whole nodes, with its times in minutes.
#[derive(Clone, Copy)]
pub(super) struct SmallJob {
    pub account: &'static str,
    pub submit: u32,
    pub nodes: u32,
    pub runs: u32,
    pub limit: u32,
}

impl SmallJob {
    pub(super) const fn new(submit: u32, nodes: u32, runs: u32) -> Self {
        SmallJob { account: "other", submit, nodes, runs, limit: runs }
    }
}

/// Replays jobs, and returns the last attempt of each.
pub(super) fn schedule(nodes: u32, policy: &Policy, jobs: &[SmallJob]) -> Result<Vec<Span>, String> {
    let fleet = scenario(nodes, r#""policy": "fcfs""#)?.fleet.ok_or("the scenario has no fleet")?;
    let fleet = fleet.build().map_err(|error| error.to_string())?;
    let job = |(job, id): (&SmallJob, u64)| {
        let shape = Shape::Nodes { nodes: job.nodes, per_node: fleet.nodes()[0].capacity };
        let mut spec =
            JobSpec::new(JobId(id), SimTime::ZERO + duration(job.submit), duration(job.limit), shape);
        (spec.account, spec.user) = (job.account.into(), job.account.into());
        Job { spec: Arc::new(spec), truth: Truth::new(duration(job.runs)) }
    };
    let jobs: Vec<Job> = jobs.iter().zip(1..).map(job).collect();
    let run = replay(Arc::new(fleet), &jobs, policy, ReplayOptions::default())
        .map_err(|error| error.to_string())?;
    let span = |job: &Job| run.spans.iter().rfind(|span| span.job == job.spec.id).cloned();
    jobs.iter().map(|job| span(job).ok_or_else(|| "a job never started".to_owned())).collect()
}
