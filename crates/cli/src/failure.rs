//! The CLI's errors, with their messages and exit codes.

use std::io;
use std::path::{Path, PathBuf};

use switchyard_inputs::{Cause, Error};
use switchyard_model::JobId;

use crate::exit::Exit;
use crate::sweep::error::TableError;

#[derive(Debug, thiserror::Error)]
pub(crate) enum Failure {
    #[error(transparent)]
    Setup(#[from] Error),
    #[error("can't write {}: {source}", .path.display())]
    Write { path: PathBuf, source: io::Error },
    #[error("can't write {}: the directory {} does not exist", .path.display(), .folder.display())]
    NoFolder { path: PathBuf, folder: PathBuf },
    #[error("can't write {}: it is a directory, and {option} needs a file name", .path.display())]
    IsFolder { option: &'static str, path: PathBuf },
    #[error("can't write the result: {0}")]
    Result(#[from] io::Error),
    #[error("{option} would overwrite the input file {}; choose a different file", .path.display())]
    WritesInput { option: &'static str, path: PathBuf },
    #[error("{option} needs a file name, because standard output is used for the results")]
    OnlyFiles { option: &'static str },
    #[error(
        "job {job} not found in {workload}, whose job IDs range from {first} to {last}; a replay leaves out skipped rows, such as jobs that never ran"
    )]
    NoJob { job: String, workload: String, first: JobId, last: JobId },
    #[error(
        "the trace has no dates; specify --at in seconds on the trace's clock, or as +SECS after the first submission"
    )]
    NoDates,
    #[error("{given} is before the first submission at {first}; use --at +SECS for a time relative to it")]
    TooEarly { given: String, first: String },
    #[error(transparent)]
    Table(#[from] TableError),
    #[error(
        "{task} needs the `{feature}` feature, which this build leaves out; \
         run `cargo install --locked --path crates/cli` in the repository to install all features"
    )]
    MissingFeature { task: &'static str, feature: &'static str },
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

/// Lets `?` convert the errors that [`Error`] wraps.
macro_rules! from_setup {
    ($($source:ty),* $(,)?) => {
        $(impl From<$source> for Failure {
            fn from(error: $source) -> Failure {
                Failure::Setup(error.into())
            }
        })*
    };
}

from_setup!(
    switchyard_runs::replay::Error,
    switchyard_inputs::site_files::SiteError,
    switchyard_fabric::HardwareError,
    switchyard_forecast::ForecastError,
    switchyard_model::FleetError,
    switchyard_scheduler::ReplayError,
    switchyard_scheduler::UnknownPolicy,
    switchyard_site::FleetYamlError,
    switchyard_traces::InflateError,
    switchyard_traces::ReadError,
    switchyard_workload::TransformError,
    switchyard_workload::generate::TooManyJobs,
    switchyard_site::kubernetes::KubernetesError,
);

impl Failure {
    /// An error for a problem in the file at `path`.
    pub(crate) fn invalid(path: &Path, problem: &impl ToString) -> Failure {
        Error::invalid(path, problem).into()
    }

    /// An error for a problem in the named file.
    pub(crate) fn in_file(file: &str, problem: String) -> Failure {
        Error::Invalid { file: file.to_owned(), problem }.into()
    }

    pub(crate) const fn exit(&self) -> Exit {
        match self {
            Failure::Setup(error) => match error.cause() {
                Cause::Input => Exit::Input,
                Cause::Usage => Exit::Usage,
                Cause::Bug => Exit::Violation,
                Cause::Interrupted => Exit::Interrupted,
            },
            Failure::Table(TableError::Foreign { .. } | TableError::Locked { .. })
            | Failure::Write { .. }
            | Failure::NoFolder { .. }
            | Failure::IsFolder { .. }
            | Failure::Result(_) => Exit::Output,
            Failure::Table(_) | Failure::Incident(_) => Exit::Input,
            Failure::WritesInput { .. }
            | Failure::OnlyFiles { .. }
            | Failure::NoJob { .. }
            | Failure::NoDates
            | Failure::MissingFeature { .. }
            | Failure::Question(_)
            | Failure::TooEarly { .. } => Exit::Usage,
        }
    }
}
