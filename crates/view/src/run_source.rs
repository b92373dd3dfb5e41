//! What a run is made of, in a form from which a web worker can make the same run.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{Fleet, FleetSpec, SimTime};
use switchyard_sim::{Scenario, WorkloadSource, World};
use switchyard_workload::{ReadOptions, Workload, read};

use crate::intent::FleetChoice;
use crate::sizes::{page_scenario, yard_of, yard_scenario};
use crate::slurm_conf::SlurmConfImport;

/// A scenario, and the jobs that it only names.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct RunSource {
    pub scenario: Scenario,
    pub jobs: JobSource,
    /// The moment at which the world begins, if what came before it is replayed by the scheduler alone.
    pub from: Option<SimTime>,
}

/// Where a run's jobs come from.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum JobSource {
    /// The scenario lists or generates them.
    Scenario,
    /// They are those of the yard of so many nodes, or of the usual one.
    Yard { nodes: Option<u32> },
    /// They are read from a trace.
    File(TraceFile),
}

/// A trace as it was dropped.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct TraceFile {
    pub name: Arc<str>,
    /// Too large for JSON: a worker gets them beside it.
    #[serde(skip)]
    pub bytes: Arc<[u8]>,
}

impl TraceFile {
    /// How the page reads traces. A damaged row is no reason to refuse the others; the report counts them.
    pub fn options() -> ReadOptions {
        ReadOptions { skip_damaged: true, ..ReadOptions::default() }
    }
}

impl RunSource {
    pub const fn new(scenario: Scenario, jobs: JobSource) -> Self {
        RunSource { scenario, jobs, from: None }
    }

    /// The yard of so many nodes, or the usual one.
    pub fn yard(nodes: Option<u32>, seed: u64) -> Self {
        Self::new(yard_scenario(nodes, seed), JobSource::Yard { nodes })
    }

    /// A dropped trace on the machines that were chosen for it.
    pub fn imported(
        file: TraceFile,
        fleet: FleetChoice,
        slurm_conf: Option<&SlurmConfImport>,
        seed: u64,
    ) -> Self {
        let slurm_conf = slurm_conf.filter(|_| fleet == FleetChoice::Described);
        let usual = page_scenario(seed);
        let scenario = Scenario {
            fleet: match slurm_conf {
                Some(slurm_conf) => Some(slurm_conf.fleet.clone()),
                None => (fleet == FleetChoice::Yard).then(FleetSpec::yard),
            },
            policy: slurm_conf.map_or(usual.policy, |slurm_conf| Arc::clone(&slurm_conf.policy.name)),
            policies: slurm_conf.map(|slurm_conf| slurm_conf.policy.clone()).into_iter().collect(),
            name: Arc::clone(&file.name),
            workload: WorkloadSource::Trace { file: Arc::clone(&file.name), as_is: slurm_conf.is_some() },
            ..usual
        };
        Self::new(scenario, JobSource::File(file))
    }

    /// The jobs that the scenario names as a trace.
    ///
    /// # Errors
    /// When the file can't be read.
    pub fn trace(&self) -> Result<Option<Workload>, String> {
        match &self.jobs {
            JobSource::Scenario => Ok(None),
            JobSource::Yard { nodes } => Ok(yard_of(*nodes, self.scenario.seed).1),
            JobSource::File(file) => read(&file.name, &file.bytes[..], &TraceFile::options())
                .map(|(workload, _)| Some(workload))
                .map_err(|error| error.to_string()),
        }
    }

    /// The world at its beginning.
    ///
    /// # Errors
    /// When the file can't be read or the scenario makes no sense.
    pub fn world(&self) -> Result<World, String> {
        let made = World::from_scenario(&self.scenario, self.trace()?);
        let begun = made.and_then(|(world, _)| match self.from {
            Some(at) => {
                World::starting_at(&self.scenario, Fleet::clone(world.fleet()), world.jobs().to_vec(), at)
            }
            None => Ok(world),
        });
        begun.map_err(|error| error.to_string())
    }
}
