//! The error for tables that hold something other than jobs.

use thiserror::Error;

use crate::ReadError;

/// Why a demand file or a fault trace can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum TableError {
    /// It isn't a readable table. The message names the file.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// Its columns or values are wrong. The message doesn't name the file.
    #[error("{0}")]
    Invalid(String),
}

impl From<String> for TableError {
    fn from(problem: String) -> TableError {
        TableError::Invalid(problem)
    }
}
