//! The formats that a trace can have.

use std::fmt;
use std::str::FromStr;

use thiserror::Error;

/// A trace format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// The Standard Workload Format of the Parallel Workloads Archive.
    Swf,
    /// What `sacct --parsable2` (or `--parsable`) prints.
    Sacct,
    /// Batsim's workloads (JSON).
    Batsim,
    /// A table with a header, one job in each row.
    Csv,
    /// Jobs in Switchyard's own JSON format.
    Json,
}

/// The error for an unknown format name.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("unknown format \"{name}\"; choose one of {}", Format::ALL.map(Format::name).join(", "))]
pub struct UnknownFormat {
    /// The name that was given.
    pub name: String,
}

impl Format {
    /// Every format.
    pub const ALL: [Format; 5] = [Format::Swf, Format::Sacct, Format::Batsim, Format::Csv, Format::Json];

    /// The format's short name.
    pub const fn name(self) -> &'static str {
        match self {
            Format::Swf => "swf",
            Format::Sacct => "sacct",
            Format::Batsim => "batsim",
            Format::Csv => "csv",
            Format::Json => "json",
        }
    }
}

impl FromStr for Format {
    type Err = UnknownFormat;

    fn from_str(name: &str) -> Result<Self, UnknownFormat> {
        let known = Format::ALL.into_iter().find(|format| format.name() == name);
        known.ok_or_else(|| UnknownFormat { name: name.to_owned() })
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Format::Swf => "Standard Workload Format",
            Format::Sacct => "sacct",
            Format::Batsim => "Batsim",
            Format::Csv => "table",
            Format::Json => "jobs in JSON",
        })
    }
}
