//! Reads YAML, and tells a mistake in it with its place and in a line.

use serde::de::DeserializeOwned;

use crate::error::shown;

/// What is wrong in a text, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Fault {
    /// The line, from 1; 0 when it isn't known.
    pub(crate) line: u64,
    /// The column, from 1; 0 when it isn't known.
    pub(crate) column: u64,
    pub(crate) problem: String,
}

pub(crate) fn read<T: DeserializeOwned>(text: &str) -> Result<T, Fault> {
    // A code fence becomes a comment.
    let text = format!("\n{text}").replace("\n```", "\n#");
    serde_saphyr::from_str(&text[1..]).map_err(|error| {
        let (line, column) = error.location().map_or((0, 0), |at| (at.line(), at.column()));
        let said = error.to_string();
        let problem = said.lines().next().unwrap_or_default();
        let problem = problem.strip_prefix("error: ").unwrap_or(problem);
        let place = format!("line {line} column {column}: ");
        Fault { line, column, problem: shown(problem.strip_prefix(&place).unwrap_or(problem)) }
    })
}
