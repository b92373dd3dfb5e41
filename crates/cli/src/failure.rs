//! Everything that can go wrong, each with its sentence and its exit code.

use std::io;
use std::path::PathBuf;

use switchyard_experiment::site_files::SiteError;
use switchyard_model::{FleetError, FleetSpec, JobId};
use switchyard_scheduler::{PartError, ReplayError, SettingError, UnknownPolicy};
use switchyard_sim::ScenarioError;
use switchyard_workload::generate::TooManyJobs;
use switchyard_workload::slurm_conf::SlurmConfError;
use switchyard_workload::{FleetYamlError, InflateError, LimitModelError, ReadError, TransformError};
use thiserror::Error;

use crate::exit::Exit;
use crate::experiment::error::ExperimentError;
use crate::fleet::MachineError;
use crate::sweep::error::TableError;

#[derive(Debug, Error)]
pub(crate) enum Failure {
    #[error("can't read {}: {source}", .path.display())]
    Open { path: PathBuf, source: io::Error },
    #[error("{} is larger than {mebibytes} MiB; no file of this kind is, so give another", .path.display())]
    TooLarge { path: PathBuf, mebibytes: u64 },
    #[error("can't write {}: {source}", .path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("can't write {}: there is no folder {}; make it, or choose another place", .path.display(), .folder.display())]
    NoFolder { path: PathBuf, folder: PathBuf },
    #[error("can't write {}: it is a folder; give {option} the name of a file in it", .path.display())]
    IsFolder { option: &'static str, path: PathBuf },
    #[error("can't write {}: {option} writes {what}; give it such a name", .path.display())]
    Ending { option: &'static str, path: PathBuf, what: &'static str },
    #[error("can't write the result: {0}")]
    Result(#[from] io::Error),
    #[error(transparent)]
    Trace(#[from] ReadError),
    #[error("{source}; correct the row, or leave out all such rows with --skip-damaged")]
    Row { source: ReadError },
    #[error("{file}: {source}")]
    Json { file: String, source: serde_json::Error },
    #[error("{file}: expected one JSON object, which begins with {{; found \"{found}\"")]
    NoObject { file: String, found: String },
    #[error(transparent)]
    FleetYaml(#[from] FleetYamlError),
    #[error(transparent)]
    SlurmConf(#[from] SlurmConfError),
    #[error(
        "there is no fleet \"{}\"; choose one of {}, or a file with a fleet in JSON",
        .name.display(), FleetSpec::NAMES.join(", ")
    )]
    NoFleet { name: PathBuf },
    #[error(transparent)]
    Machines(#[from] MachineError),
    #[error(transparent)]
    Policy(#[from] UnknownPolicy),
    #[error(transparent)]
    Part(#[from] PartError),
    #[error(transparent)]
    Setting(#[from] SettingError),
    #[error("{option} would write over {}, which is read; give another file", .path.display())]
    WritesInput { option: &'static str, path: PathBuf },
    #[error("{option} needs a file of its own: standard output has the result; give it the name of one")]
    OnlyFiles { option: &'static str },
    #[error("{option} would write over what {other} writes to {}; give another file", .path.display())]
    WritesTwice { option: &'static str, other: &'static str, path: PathBuf },
    #[error(transparent)]
    Site(#[from] SiteError),
    #[error("the parameter {key} is given twice; give it once")]
    RepeatedParameter { key: String },
    #[error("there is no job {job} in {workload}; its jobs are {first} to {last}")]
    NoJob { job: String, workload: String, first: JobId, last: JobId },
    #[error(
        "the trace doesn't say when its clock began; give --at in its own seconds, or as +SECS after the first submission"
    )]
    NoDates,
    #[error("{given} is before the first submission, which is at {first}; --at +SECS counts from there")]
    TooEarly { given: String, first: String },
    #[error("{file}: {source}")]
    Scenario { file: String, source: ScenarioError },
    #[error("{file}: {problem}")]
    Lab { file: String, problem: String },
    #[error("{file} is no test of a rule; it needs \"without\" for that, or leave out --without-rule")]
    NoRule { file: String },
    #[error(transparent)]
    Jobs(#[from] TooManyJobs),
    #[error(transparent)]
    Transform(#[from] TransformError),
    #[error(transparent)]
    Demand(#[from] InflateError),
    #[error(transparent)]
    Fleet(#[from] FleetError),
    #[error("{file}: {source}")]
    ConfFleet { file: String, source: FleetError },
    #[error(
        "{workload}: the machines that its jobs ask for are no fleet: {source}; correct the trace, or give a fleet, for example with --procs"
    )]
    Derived { workload: String, source: FleetError },
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error(transparent)]
    Limits(#[from] LimitModelError),
    #[error(transparent)]
    Experiment(#[from] ExperimentError),
    #[error(transparent)]
    Table(#[from] TableError),
    #[error(transparent)]
    Snapshot(#[from] switchyard_experiment::now::NowError),
    #[error(transparent)]
    Kubernetes(#[from] switchyard_workload::kubernetes::KubernetesError),
    #[error("{0}")]
    Question(String),
    #[error("{0}")]
    Incident(String),
}

impl Failure {
    pub(crate) const fn exit(&self) -> Exit {
        match self {
            Failure::Open { .. }
            | Failure::TooLarge { .. }
            | Failure::Trace(_)
            | Failure::Row { .. }
            | Failure::Scenario { .. }
            | Failure::Lab { .. }
            | Failure::Incident(_)
            | Failure::Kubernetes(_)
            | Failure::Json { .. }
            | Failure::NoObject { .. }
            | Failure::ConfFleet { .. }
            | Failure::SlurmConf(_)
            | Failure::FleetYaml(_)
            | Failure::Derived { .. }
            | Failure::Site(_) => Exit::Input,
            Failure::Table(TableError::Foreign { .. } | TableError::Locked { .. }) => Exit::Output,
            Failure::Table(_) | Failure::Snapshot(_) => Exit::Input,
            Failure::Write { .. }
            | Failure::NoFolder { .. }
            | Failure::IsFolder { .. }
            | Failure::Result(_) => Exit::Output,
            Failure::Fleet(_)
            | Failure::Jobs(_)
            | Failure::Demand(_)
            | Failure::Transform(_)
            | Failure::NoFleet { .. }
            | Failure::Machines(_)
            | Failure::Policy(_)
            | Failure::Part(_)
            | Failure::Setting(_)
            | Failure::Limits(_)
            | Failure::Experiment(_)
            | Failure::WritesInput { .. }
            | Failure::WritesTwice { .. }
            | Failure::OnlyFiles { .. }
            | Failure::Ending { .. }
            | Failure::RepeatedParameter { .. }
            | Failure::NoJob { .. }
            | Failure::NoRule { .. }
            | Failure::NoDates
            | Failure::Question(_)
            | Failure::TooEarly { .. } => Exit::Usage,
            Failure::Replay(ReplayError::DuplicateJob { .. }) => Exit::Input,
            Failure::Replay(ReplayError::ImpossiblePlan { .. }) => Exit::Violation,
        }
    }
}
