//! Why the files of a cluster can't be used.

use std::fmt::Display;

use switchyard_site::slurm_conf::SlurmConfError;
use switchyard_traces::ReadError;
use thiserror::Error;

/// The first error in a cluster's files, with its file name and line.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{message}")]
pub struct SiteError {
    pub(super) message: String,
    /// The included files that weren't provided. Adding them fixes this error.
    pub missing: Vec<String>,
}

impl SiteError {
    pub(super) fn new(place: &dyn Display, problem: &dyn Display) -> SiteError {
        SiteError { message: format!("{place}: {problem}"), missing: Vec::new() }
    }
}

impl From<SlurmConfError> for SiteError {
    fn from(error: SlurmConfError) -> SiteError {
        SiteError { message: error.to_string(), missing: Vec::new() }
    }
}

impl From<ReadError> for SiteError {
    fn from(error: ReadError) -> SiteError {
        SiteError { message: error.to_string(), missing: Vec::new() }
    }
}
