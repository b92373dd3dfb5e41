//! The error for tables that hold something other than jobs.

use thiserror::Error;

use crate::ReadError;

/// Why a demand file or a fault trace can't be read.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum TableError {
    /// It isn't a readable table. The message names the file.
    #[error(transparent)]
    Read(ReadError),
    /// Its columns or values are wrong. The message doesn't name the file.
    #[error("{0}")]
    Invalid(String),
}

impl From<ReadError> for TableError {
    fn from(error: ReadError) -> TableError {
        match error {
            // Replace the usual message, which lists the formats of job traces.
            ReadError::Empty { .. } => TableError::Invalid("the file is empty".to_owned()),
            error => TableError::Read(error),
        }
    }
}

impl From<String> for TableError {
    fn from(problem: String) -> TableError {
        TableError::Invalid(problem)
    }
}
