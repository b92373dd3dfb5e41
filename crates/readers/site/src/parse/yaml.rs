//! Reads YAML, and reports errors in one line with their position.

use serde::de::DeserializeOwned;
use switchyard_format::shown;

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
    read_with(text, |text| serde_saphyr::from_str(text))
}

/// The documents that aren't empty.
pub(crate) fn read_documents<T: DeserializeOwned>(text: &str) -> Result<Vec<T>, Fault> {
    read_with(text, |text| serde_saphyr::from_str_multiple(text))
}

fn read_with<T>(text: &str, parse: impl Fn(&str) -> Result<T, serde_saphyr::Error>) -> Result<T, Fault> {
    parse(&text.split_inclusive('\n').map(plain_line).collect::<String>()).map_err(|error| {
        let (line, column) = error.location().map_or((0, 0), |at| (at.line(), at.column()));
        let said = error.to_string();
        let problem = said.lines().next().unwrap_or_default();
        let problem = problem.strip_prefix("error: ").unwrap_or(problem);
        let problem =
            problem.replace("cannot deserialize null into string; use Option<String>", "a value is missing");
        let place = format!("line {line} column {column}: ");
        Fault { line, column, problem: shown(problem.strip_prefix(&place).unwrap_or(&problem)) }
    })
}

/// Replaces tabs and no-break spaces, which YAML rejects, and comments out code fences.
fn plain_line(line: &str) -> String {
    let rest = line.trim_start_matches([' ', '\t', '\u{a0}']);
    let indent = line[..line.len() - rest.len()].replace('\t', "  ").replace('\u{a0}', " ");
    let comment = if rest.starts_with("```") { "#" } else { "" };
    indent + comment + &rest.replace(":\u{a0}", ": ").replace("-\u{a0}", "- ")
}
