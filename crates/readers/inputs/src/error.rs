//! Why a run can't be set up or finished.

use std::io;
use std::path::{Path, PathBuf};

use switchyard_fabric::HardwareError;
use switchyard_model::memory::OutOfMemory;
use switchyard_model::{FleetError, ReliabilityError};
use switchyard_scheduler::{PartError, ReplayError, SettingError, UnknownPolicy};
use switchyard_settings::{Setting, table};
use switchyard_site::FleetYamlError;
use switchyard_site::slurm_conf::SlurmConfError;
use switchyard_traces::{InflateError, ReadError};
use switchyard_workload::generate::TooManyJobs;
use switchyard_workload::{LimitModelError, TransformError};

use crate::site_files::SiteError;

#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("can't read {}: {source}", .path.display())]
    Open { path: PathBuf, source: io::Error },
    #[error(transparent)]
    Trace(#[from] ReadError),
    #[error("{source}; fix the row, or use --skip-damaged to skip malformed rows")]
    Row { source: ReadError },
    #[error("{source}. You can also {option}")]
    Layout { source: Box<ReadError>, option: String },
    #[error("{source}; most rows are malformed, so {remedy}")]
    MostRows { source: ReadError, remedy: &'static str },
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
    #[error(transparent)]
    Site(#[from] SiteError),
    #[error("{file}: {problem}")]
    Invalid { file: String, problem: String },
    #[error(transparent)]
    Hardware(#[from] HardwareError),
    #[error(transparent)]
    Jobs(#[from] TooManyJobs),
    #[error(transparent)]
    Memory(#[from] OutOfMemory),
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
    #[error("{0}")]
    Snapshot(String),
    #[error(transparent)]
    Kubernetes(#[from] switchyard_site::kubernetes::KubernetesError),
    /// Another error, with the setting that would fix it.
    #[error("{source}")]
    At { setting: &'static Setting, source: Box<Error> },
    /// A setting's value doesn't fit the rest of the run.
    #[error("--{setting}: {problem}")]
    Value { setting: &'static Setting, problem: String },
    #[error("{} {}", flag_of(.0), .0.problem)]
    Reliability(#[from] ReliabilityError),
    /// The settings don't fit together.
    #[error("{0}")]
    Usage(String),
    /// The scenario can't be run, with the simulation's reason.
    #[error("{0}")]
    Scenario(String),
    /// What a web worker reported, or why it didn't answer.
    #[error("{0}")]
    Worker(String),
    #[error("the run's files haven't been read yet")]
    NotLoaded,
    #[error("this build has no file readers")]
    NoReaders,
    #[error("the run was interrupted")]
    Interrupted,
}

/// Whose fault an error is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A file can't be read, or isn't what it should be.
    Input,
    /// The settings are invalid, or don't fit together.
    Usage,
    /// The simulation broke one of its own rules.
    Bug,
    Interrupted,
}

/// A usage error, written as with `format!`.
#[macro_export]
macro_rules! refuse {
    ($($text:tt)*) => { Err($crate::Error::Usage(format!($($text)*))) };
}

impl Error {
    /// An error for a problem in the file at `path`.
    pub fn invalid(path: &Path, problem: &impl ToString) -> Error {
        Error::Invalid { file: crate::open::name_of(path), problem: problem.to_string() }
    }

    /// The demand file or fault trace at `path` can't be read.
    pub fn in_table(path: &Path, error: switchyard_traces::TableError) -> Error {
        match error {
            switchyard_traces::TableError::Read(error) => Error::Trace(error),
            problem => Error::invalid(path, &problem),
        }
    }

    /// Blames an error on a setting, as in `.map_err(Error::at(&table::NODES))`.
    pub fn at<E: Into<Error>>(setting: &'static Setting) -> impl Fn(E) -> Error {
        move |source| Error::At { setting, source: Box::new(source.into()) }
    }

    /// The setting that would fix it, and the problem as a form shows it next to that setting.
    pub fn blamed(&self) -> Option<(&'static Setting, String)> {
        match self {
            Error::At { setting, source } => Some((setting, source.to_string())),
            Error::Value { setting, problem } => Some((setting, problem.clone())),
            Error::Reliability(error) => Some((setting_of(error), format!("this {}", error.problem))),
            _ => None,
        }
    }

    pub const fn cause(&self) -> Cause {
        match self {
            Error::At { source, .. } => source.cause(),
            Error::Open { .. }
            | Error::Memory(_)
            | Error::Trace(_)
            | Error::Row { .. }
            | Error::Layout { .. }
            | Error::MostRows { .. }
            | Error::Invalid { .. }
            | Error::Kubernetes(_)
            | Error::NoObject { .. }
            | Error::SlurmConf(_)
            | Error::FleetYaml(_)
            | Error::Derived { .. }
            | Error::Site(_)
            | Error::Snapshot(_)
            | Error::Scenario(_)
            | Error::Worker(_)
            | Error::Replay(ReplayError::DuplicateJob { .. }) => Cause::Input,
            Error::Replay(ReplayError::ImpossiblePlan { .. }) | Error::NotLoaded => Cause::Bug,
            Error::Fleet(_)
            | Error::Jobs(_)
            | Error::Demand(_)
            | Error::Transform(_)
            | Error::Policy(_)
            | Error::Part(_)
            | Error::Setting(_)
            | Error::Limits(_)
            | Error::Hardware(_)
            | Error::Usage(_)
            | Error::Value { .. }
            | Error::Reliability(_)
            | Error::NoReaders
            | Error::Replay(_) => Cause::Usage,
            Error::Interrupted => Cause::Interrupted,
        }
    }
}

fn setting_of(error: &ReliabilityError) -> &'static Setting {
    if error.field.starts_with("lemon") {
        return &table::LEMONS;
    }
    Setting::named(error.field.trim_end_matches("_secs")).unwrap_or(&table::FAILURE_RATE)
}

fn flag_of(error: &ReliabilityError) -> String {
    let part = error.field.strip_prefix("lemon_").map(|part| format!("the {part} in "));
    format!("{}--{}", part.unwrap_or_default(), setting_of(error))
}
