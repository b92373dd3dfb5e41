//! Everything that can go wrong, each with its sentence and its exit code.

use std::io;
use std::path::{Path, PathBuf};

use switchyard_experiment::replay;
use switchyard_experiment::site_files::SiteError;
use switchyard_fabric::HardwareError;
use switchyard_model::{FleetError, JobId};
use switchyard_scheduler::{PartError, ReplayError, SettingError, UnknownPolicy};
use switchyard_workload::generate::TooManyJobs;
use switchyard_workload::slurm_conf::SlurmConfError;
use switchyard_workload::{FleetYamlError, InflateError, LimitModelError, ReadError, TransformError};
use thiserror::Error;

use crate::exit::Exit;
use crate::sweep::error::TableError;

#[derive(Debug, Error)]
pub(crate) enum Failure {
    #[error("can't read {}: {source}", .path.display())]
    Open { path: PathBuf, source: io::Error },
    #[error("{} is larger than {mebibytes} MiB, the limit for this kind of file", .path.display())]
    TooLarge { path: PathBuf, mebibytes: u64 },
    #[error("can't write {}: {source}", .path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("can't write {}: the directory {} does not exist", .path.display(), .folder.display())]
    NoFolder { path: PathBuf, folder: PathBuf },
    #[error("can't write {}: it is a directory, and {option} needs a file name", .path.display())]
    IsFolder { option: &'static str, path: PathBuf },
    #[error("can't write the result: {0}")]
    Result(#[from] io::Error),
    #[error(transparent)]
    Trace(#[from] ReadError),
    #[error("{source}; fix the row, or use --skip-damaged to skip malformed rows")]
    Row { source: ReadError },
    #[error("{file}: expected a JSON object starting with {{, found \"{found}\"")]
    NoObject { file: String, found: String },
    #[error(transparent)]
    FleetYaml(#[from] FleetYamlError),
    #[error(transparent)]
    SlurmConf(#[from] SlurmConfError),
    #[error(transparent)]
    Policy(#[from] UnknownPolicy),
    #[error(transparent)]
    Part(#[from] PartError),
    #[error(transparent)]
    Setting(#[from] SettingError),
    #[error("{option} would overwrite the input file {}; choose a different file", .path.display())]
    WritesInput { option: &'static str, path: PathBuf },
    #[error("{option} needs a file name, because standard output is used for the results")]
    OnlyFiles { option: &'static str },
    #[error(transparent)]
    Site(#[from] SiteError),
    #[error("job {job} not found in {workload}, whose job IDs range from {first} to {last}")]
    NoJob { job: String, workload: String, first: JobId, last: JobId },
    #[error(
        "the trace has no dates; specify --at in seconds on the trace's clock, or as +SECS after the first submission"
    )]
    NoDates,
    #[error("{given} is before the first submission at {first}; use --at +SECS for a time relative to it")]
    TooEarly { given: String, first: String },
    #[error("{file}: {problem}")]
    Invalid { file: String, problem: String },
    #[error(transparent)]
    Hardware(#[from] HardwareError),
    #[error(transparent)]
    Jobs(#[from] TooManyJobs),
    #[error(transparent)]
    Transform(#[from] TransformError),
    #[error(transparent)]
    Demand(#[from] InflateError),
    #[error(transparent)]
    Fleet(#[from] FleetError),
    #[error(
        "{workload}: can't size a cluster for these jobs: {source}; fix the trace, or specify a cluster, for example with --procs"
    )]
    Derived { workload: String, source: FleetError },
    #[error(transparent)]
    Replay(#[from] ReplayError),
    #[error(transparent)]
    Limits(#[from] LimitModelError),
    #[error(transparent)]
    Table(#[from] TableError),
    #[error(transparent)]
    Snapshot(#[from] switchyard_forecast::NowError),
    #[error(transparent)]
    Kubernetes(#[from] switchyard_workload::kubernetes::KubernetesError),
    /// A usage error.
    #[error("{0}")]
    Question(String),
    #[error("{0}")]
    Incident(String),
}

/// A usage error, written as with `format!`.
macro_rules! refuse {
    ($($text:tt)*) => { Err($crate::failure::Failure::Question(format!($($text)*))) };
}
pub(crate) use refuse;

impl From<replay::Error> for Failure {
    fn from(error: replay::Error) -> Failure {
        match error {
            replay::Error::Jobs(error) => error.into(),
            replay::Error::Pods(error) => error.into(),
            replay::Error::PartFaultsOfPods { .. } => Failure::Question(error.to_string()),
        }
    }
}

impl Failure {
    /// The file at `path` has this problem.
    pub(crate) fn invalid(path: &Path, problem: &impl ToString) -> Failure {
        Failure::Invalid { file: crate::open::name_of(path), problem: problem.to_string() }
    }

    pub(crate) const fn exit(&self) -> Exit {
        match self {
            Failure::Open { .. }
            | Failure::TooLarge { .. }
            | Failure::Trace(_)
            | Failure::Row { .. }
            | Failure::Invalid { .. }
            | Failure::Incident(_)
            | Failure::Kubernetes(_)
            | Failure::NoObject { .. }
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
            | Failure::Policy(_)
            | Failure::Part(_)
            | Failure::Setting(_)
            | Failure::Limits(_)
            | Failure::WritesInput { .. }
            | Failure::OnlyFiles { .. }
            | Failure::NoJob { .. }
            | Failure::NoDates
            | Failure::Hardware(_)
            | Failure::Question(_)
            | Failure::TooEarly { .. } => Exit::Usage,
            Failure::Replay(ReplayError::DuplicateJob { .. }) => Exit::Input,
            Failure::Replay(ReplayError::ImpossiblePlan { .. }) => Exit::Violation,
            Failure::Replay(_) => Exit::Usage,
        }
    }
}
