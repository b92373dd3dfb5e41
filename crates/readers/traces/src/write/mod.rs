//! Writes jobs in the Standard Workload Format, as a table, or as JSON.
//!
//! A trace includes true runtimes, so this module reads them, although schedulers must not.

mod formula;
mod json;
mod machine;
mod report;
mod table;

use std::str::FromStr;
use std::{fmt, io};

use switchyard_model::{JobSpec, SimDuration};
use switchyard_workload::{LEAST_LIMIT, Recorded, Workload};
use thiserror::Error;

use crate::swf;

pub use formula::{csv_row, text_cell};
pub use json::jobs_json;
pub use report::{Lost, WriteReport};

pub(crate) use json::{FORMAT as JSON_FORMAT, JsonFile, JsonJob};

/// A format that jobs are written in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteFormat {
    /// The Standard Workload Format: what all simulators read. It has processors, but neither nodes nor GPUs.
    Swf,
    /// A table with a header, separated by commas: nodes, GPUs and memory too. [`read`](crate::read) reads it back.
    Csv,
    /// One JSON object, with all that a job holds. [`read`](crate::read) reads it back.
    Json,
}

/// The error for an unknown output format name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown output format \"{name}\"; choose one of swf, csv, json")]
pub struct UnknownWriteFormat {
    /// The name that was given.
    pub name: String,
}

impl WriteFormat {
    /// Every output format.
    pub const ALL: [WriteFormat; 3] = [WriteFormat::Swf, WriteFormat::Csv, WriteFormat::Json];

    /// The format's name, which is also its file extension.
    pub const fn name(self) -> &'static str {
        match self {
            WriteFormat::Swf => "swf",
            WriteFormat::Csv => "csv",
            WriteFormat::Json => "json",
        }
    }
}

impl FromStr for WriteFormat {
    type Err = UnknownWriteFormat;

    fn from_str(name: &str) -> Result<Self, UnknownWriteFormat> {
        let known = WriteFormat::ALL.into_iter().find(|format| format.name() == name);
        known.ok_or_else(|| UnknownWriteFormat { name: name.to_owned() })
    }
}

impl fmt::Display for WriteFormat {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Writes the jobs, and reports what the format couldn't represent.
///
/// # Errors
/// When `out` can't be written to.
pub fn write(workload: &Workload, format: WriteFormat, out: &mut dyn io::Write) -> io::Result<WriteReport> {
    let mut report = match format {
        WriteFormat::Swf => swf::write::write(workload, out)?,
        WriteFormat::Csv => table::write(workload, out)?,
        WriteFormat::Json => json::write(workload, false, out)?,
    };
    out.flush()?;
    report.machine = machine::lost(workload, format);
    Ok(report)
}

/// Whether a file that starts with `head` came from [`write()`], in any format.
pub fn is_written(head: &str) -> bool {
    swf::write::is_written(head) || table::is_written(head) || json::is_written(head)
}

/// A job's time limit in seconds, unless it only stands in for one that the trace doesn't give.
pub(crate) fn given_limit(spec: &JobSpec, recorded: Recorded, runtime: SimDuration) -> Option<String> {
    let is_assumed = recorded.limit_assumed && spec.limit == runtime.max(LEAST_LIMIT);
    (!is_assumed).then(|| seconds(spec.limit.as_micros()))
}

/// Formats microseconds as seconds, without trailing zeros.
pub(crate) fn seconds(micros: u64) -> String {
    let (whole, rest) = (micros / 1_000_000, micros % 1_000_000);
    if rest == 0 {
        return whole.to_string();
    }
    format!("{whole}.{rest:06}").trim_end_matches('0').to_owned()
}
