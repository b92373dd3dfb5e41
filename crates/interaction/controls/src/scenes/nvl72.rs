//! The NVL72 scene: four partly busy racks, and a job that either waits for one of them or starts on two.
//!
//! The jobs are listed in `nvl72.json`, so that waiting pays off at some sizes and not at others. The short ones only steer the
//! rest into their racks. Heartbeats are slower than usual, because each choice replays several hours. Links name this run, so
//! the file must not change.

use std::ops::RangeInclusive;

use switchyard_actions::intent_error::IntentError;
use switchyard_model::{JobId, SimTime};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::{Scenario, WorkloadSource};

use super::{
    Definition, Driver, JobPalette, KeyError, KeyLookup, OpenScene, Response, Scene, SceneRun, SceneSession,
};
use crate::intent::Intent;
use crate::page_command::{PageCommand, RunCommand};

pub(super) static DEFINITION: Definition = Definition {
    session: Some(read),
    palette: JobPalette::Highlight(RackJob::ID),
    ..Definition::new(
        "nvl72",
        "NVL72 racks",
        "Wait for one rack, or start on two?",
        SceneRun::Custom { opens_at: SimTime::from_secs(600) },
    )
};

fn read(keys: KeyLookup<'_, '_>) -> Result<Box<dyn SceneSession>, KeyError> {
    let mut job = RackJob::FIRST;
    for key in [RackJob::NODES_KEY, RackJob::RACKS_KEY] {
        job = keys(key).map_or(Ok(job), |value| job.with(key, value))?;
    }
    Ok(Box::new(job))
}

/// Opens the scene for a scenario that was saved from it. Its seed, policy, lease and price may differ.
pub fn recognize(source: &RunSource) -> Option<OpenScene> {
    let own = &source.scenario;
    let WorkloadSource::Jobs(jobs) = &own.workload else { return None };
    let last = jobs.last().filter(|job| job.yours && RackJob::SIZES.contains(&job.nodes))?;
    let job = RackJob { nodes: last.nodes, racks: if last.segment.is_some() { 2 } else { 1 } };
    let mut plain = Scenario { price: own.price, ..job.source()?.scenario };
    (plain.seed, plain.policy) = (own.seed, own.policy.clone());
    plain.timing.lease_micros = own.timing.lease_micros;
    (plain == *own).then(|| OpenScene { id: Scene::Nvl72, session: Some(Box::new(job)) })
}

/// The visitor's choices for their job.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RackJob {
    pub nodes: u32,
    /// 1 keeps the job in one rack. 2 splits it into segments, each of which Slurm keeps within a rack.
    pub racks: u32,
}

impl RackJob {
    pub const ID: JobId = JobId(15);
    const FIRST: RackJob = RackJob { nodes: 16, racks: 1 };
    pub const SIZES: RangeInclusive<u32> = 2..=18;
    /// The keys of the two choices, in links and in [`Intent::EditSetting`].
    pub const NODES_KEY: &str = "job_nodes";
    pub const RACKS_KEY: &str = "job_racks";

    /// Whether it can be split in two. Segments are equal, so an odd number of nodes is split into single ones instead.
    pub const fn has_halves(self) -> bool {
        self.nodes.is_multiple_of(2)
    }

    /// Applies these choices to an NVL72 scenario, and leaves the rest of it unchanged.
    pub fn applied_to(self, mut scenario: Scenario) -> RunSource {
        if let WorkloadSource::Jobs(jobs) = &mut scenario.workload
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
    fn with(self, key: &str, value: &str) -> Result<RackJob, String> {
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

impl SceneSession for RackJob {
    fn keys(&self) -> Vec<(&'static str, String)> {
        vec![(Self::NODES_KEY, self.nodes.to_string()), (Self::RACKS_KEY, self.racks.to_string())]
    }

    fn handle(&mut self, command: &PageCommand, driver: &mut dyn Driver) -> Response {
        let PageCommand::Run(RunCommand::EditSetting { key, value }) = command else {
            return Response::Ignored;
        };
        let result = self.with(key, value).map_err(IntentError::CannotRun).and_then(|job| {
            driver.rerun(job.applied_to(driver.source().scenario.clone()))?;
            *self = job;
            Ok(())
        });
        Response::Handled(result.err().map(|error| error.to_string()))
    }

    fn source(&self) -> Option<RunSource> {
        Some(self.applied_to(Scenario::from_json(include_str!("nvl72.json")).ok()?))
    }
}
