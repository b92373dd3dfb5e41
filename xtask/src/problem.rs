//! Task errors, with messages that end by saying what to do.

use std::fmt;

/// An error message for the user.
#[derive(Debug)]
pub(crate) struct Problem(String);

/// The result of a task.
pub(crate) type Outcome<T = ()> = Result<T, Problem>;

impl Problem {
    pub(crate) fn new(sentence: impl Into<String>) -> Self {
        Self(sentence.into())
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// Reports a failure that the task can go on without.
pub(crate) fn warn(outcome: Outcome, consequence: &str) {
    if let Err(problem) = outcome {
        eprintln!("\nwarning: {problem} {consequence}");
    }
}
