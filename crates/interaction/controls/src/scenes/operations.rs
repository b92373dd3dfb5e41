//! What really breaks: two long training jobs, and a steady stream of short jobs that share the other nodes.
//!
//! The short jobs end before the reaper's first verdict, and leave CPUs for a test job. Links name this run, so it must
//! not change.

use switchyard_model::{SimDuration, SimTime};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{ListedJob, Scenario, WorkloadSource};

use super::{Definition, Driver, Response, SceneRun, SceneSession};
use crate::page_command::PageCommand;

pub(super) static DEFINITION: Definition = Definition {
    session: Some(|_| Ok(Box::new(FixedRun))),
    display_keys: "speed=20",
    ..Definition::new(
        "operations",
        "What really breaks",
        "Stall the storage, or rotate a key.",
        SceneRun::Custom { opens_at: SimTime::from_secs(120) },
    )
};

/// The timeouts are as long as a real cluster's, so that there is time to see the health checks pass.
const CLUSTER: &str = r#"{"version": 1, "name": "What really breaks", "seed": 1,
"fleet": {"name": "yard", "classes": [
{"name": "n", "count": 32, "node": {"cpus": 64, "gpus": 8, "memory_mib": 1048576}, "nodes_per_rack": 4}]},
"timing": {"tick_micros": 1000000, "suspect_micros": 150000000, "lease_micros": 300000000}}"#;

const TEAMS: [&str; 7] = ["vision", "language", "climate", "genomics", "fluids", "robotics", "speech"];

/// The scene's run, which lasts for 16 hours.
pub fn source() -> Option<RunSource> {
    let job = |secs, nodes, gpus: u32, minutes: u64, team: usize| {
        let mut job = ListedJob::default();
        (job.at, job.nodes, job.gpus, job.cpus) =
            (SimTime::from_secs(secs), nodes, Some(gpus), Some(6 * gpus));
        (job.runs, job.limit) = (SimDuration::from_secs(60 * minutes), SimDuration::from_secs(90 * minutes));
        (job.user, job.account) = (TEAMS[team].into(), TEAMS[team].into());
        job
    };
    let mut jobs = vec![job(40, 4, 8, 9, 2), job(41, 8, 8, 960, 0), job(42, 8, 8, 960, 1)];
    for index in 0..1_440_u64 {
        // The first 20 fill the cluster, as if it had been running for a while.
        let (secs, minutes) = match index.checked_sub(20) {
            None => (43, 2 + index * 7 % 19),
            Some(later) => (85 + 40 * later, 9 + index * 7 % 19),
        };
        jobs.push(job(
            secs,
            1,
            [4, 2, 4, 8, 2, 4, 2, 4][index as usize % 8],
            minutes,
            2 + index as usize % 5,
        ));
    }
    let mut scenario = Scenario::from_json(CLUSTER).ok()?;
    scenario.workload = WorkloadSource::Jobs(jobs);
    Some(RunSource::new(scenario, JobSource::Scenario))
}

/// The scene's whole state is in its run's actions.
#[derive(Debug)]
struct FixedRun;

impl SceneSession for FixedRun {
    fn keys(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    fn handle(&mut self, _: &PageCommand, _: &mut dyn Driver) -> Response {
        Response::Ignored
    }

    fn source(&self) -> Option<RunSource> {
        source()
    }
}
