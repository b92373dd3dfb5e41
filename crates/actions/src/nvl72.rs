//! The run of the NVL72 scene: four partly busy racks, and a job that either waits for one of them or starts on two.
//!
//! The jobs are listed in `nvl72.json`, so that waiting pays off at some sizes and not at others. The short ones only steer the
//! rest into their racks. Heartbeats are slower than usual, because each choice replays several hours. Links name this run, so
//! the file must not change.

use std::ops::RangeInclusive;

use switchyard_engine::run_source::{JobSource, RunSource};
use switchyard_model::JobId;
use switchyard_sim::{Scenario, WorkloadSource};

use crate::intent::Intent;

/// The visitor's choices for their job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RackJob {
    pub nodes: u32,
    /// 1 keeps the job in one rack. 2 splits it into segments, each of which Slurm keeps within a rack.
    pub racks: u32,
}

impl RackJob {
    pub const ID: JobId = JobId(15);
    pub const FIRST: RackJob = RackJob { nodes: 16, racks: 1 };
    pub const SIZES: RangeInclusive<u32> = 2..=18;
    /// The keys of the two choices, in links and in [`Intent::EditSetting`].
    pub const NODES_KEY: &str = "job_nodes";
    pub const RACKS_KEY: &str = "job_racks";

    /// The job choices in `source`, if it is a run of the NVL72 scene. Its seed, policy, lease and price may differ.
    pub fn of(source: &RunSource) -> Option<RackJob> {
        let own = &source.scenario;
        let WorkloadSource::DetailedJobs(jobs) = own.jobs() else { return None };
        let last = jobs.last().filter(|job| job.yours && Self::SIZES.contains(&job.nodes))?;
        let job = RackJob { nodes: last.nodes, racks: if last.segment.is_some() { 2 } else { 1 } };
        let mut plain = job.source()?.scenario.with_price(own.price());
        (plain.seed, plain.policy) = (own.seed, own.policy.clone());
        plain.timing.lease_micros = own.timing.lease_micros;
        (plain == *own).then_some(job)
    }

    /// Whether it can be split in two. Segments are equal, so an odd number of nodes is split into single ones instead.
    pub const fn has_halves(self) -> bool {
        self.nodes.is_multiple_of(2)
    }

    /// The scene's run with these choices.
    pub fn source(self) -> Option<RunSource> {
        Some(self.applied_to(Scenario::from_json(include_str!("nvl72.json")).ok()?))
    }

    /// Applies these choices to an NVL72 scenario, and leaves the rest of it unchanged.
    pub fn applied_to(self, mut scenario: Scenario) -> RunSource {
        if let WorkloadSource::DetailedJobs(jobs) = scenario.jobs_mut()
            && let Some(job) = jobs.last_mut()
        {
            let segment = if self.has_halves() { self.nodes / 2 } else { 1 };
            (job.nodes, job.segment) = (self.nodes, (self.racks > 1).then_some(segment));
            // The experts are spread over all of the job's GPUs, but the usual profile has groups of at most 64.
            let profile = if self.nodes > 16 { "mixture-of-experts:group=72" } else { "mixture-of-experts" };
            job.profile = Some(profile.into());
        }
        RunSource::new(scenario, JobSource::Scenario)
    }

    /// Sets one choice by its key.
    ///
    /// # Errors
    /// When the key or the value isn't one of the choices.
    pub fn with(self, key: &str, value: &str) -> Result<RackJob, String> {
        match (key, value.parse()) {
            (Self::NODES_KEY, Ok(nodes)) if Self::SIZES.contains(&nodes) => Ok(RackJob { nodes, ..self }),
            (Self::RACKS_KEY, Ok(racks @ (1 | 2))) => Ok(RackJob { racks, ..self }),
            _ => {
                Err("in this scene, job_nodes must be from 2 to 18, and job_racks must be 1 or 2".to_owned())
            }
        }
    }

    /// Replays the run with another value for one of the choices.
    pub fn edit(key: &str, value: u32) -> Intent {
        Intent::EditSetting { key: key.into(), value: value.to_string().into() }
    }
}
