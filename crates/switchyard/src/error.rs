//! Why a call failed.

use std::{fmt, io};

use switchyard_inputs::{Cause, Error as SetupError};
use switchyard_scheduler::ReplayError;

use crate::keywords;

/// An error with a message that names its cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    kind: ErrorKind,
    message: String,
}

/// What kind of problem an [`Error`] is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ErrorKind {
    /// A setting is unknown or invalid, or doesn't fit the others.
    Setting,
    /// A file can't be opened or read.
    Io(io::ErrorKind),
    /// A file or table isn't what it should be.
    Input,
    /// A custom scheduler or a script failed.
    Scheduler,
    /// The [stop check](crate::Simulation::stop_if) ended the run.
    Interrupted,
    /// The call needs to read a file or table, but the `readers` feature is off.
    NoReaders,
    /// The simulation broke one of its own rules, which is a bug.
    Internal,
}

impl Error {
    pub(crate) fn new(kind: ErrorKind, message: impl Into<String>) -> Error {
        let message = message.into();
        // A scheduler's message is the user's own text.
        Error {
            kind,
            message: if kind == ErrorKind::Scheduler { message } else { keywords::in_message(&message) },
        }
    }

    pub(crate) fn setting(message: impl Into<String>) -> Error {
        Error::new(ErrorKind::Setting, message)
    }

    /// What kind of problem it is.
    pub const fn kind(&self) -> ErrorKind {
        self.kind
    }
}

#[doc(hidden)]
impl From<SetupError> for Error {
    fn from(error: SetupError) -> Error {
        let kind = match (&error, error.cause()) {
            (SetupError::Open { source, .. }, _) => ErrorKind::Io(source.kind()),
            (SetupError::NoReaders, _) => ErrorKind::NoReaders,
            (SetupError::Replay(ReplayError::Custom(error)), _) if !error.is_built_in => ErrorKind::Scheduler,
            (_, Cause::Input) => ErrorKind::Input,
            (_, Cause::Usage) => ErrorKind::Setting,
            (_, Cause::Interrupted) => ErrorKind::Interrupted,
            (_, Cause::Bug) => ErrorKind::Internal,
        };
        Error::new(kind, error.to_string())
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Error {}
