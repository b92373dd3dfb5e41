//! What a visitor can do with opened files.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ImportIntent {
    /// Opens Your files.
    Show,
    PickFolder,
    /// Selects the named file over others of its kind. A scenario or lab starts playing.
    Use(String),
    Remove(String),
    Clear,
    /// The real number of nodes of a guessed cluster. Without one, the guess is used.
    SetNodes(Option<u32>),
    /// Stops reading.
    Cancel,
    Run(FleetChoice),
    /// Starts the run, and also replays all of its jobs for the table in Metrics.
    ToEnd(FleetChoice),
}

/// The cluster to run an imported trace on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FleetChoice {
    /// The nodes and scheduler of the imported `slurm.conf`.
    Described,
    /// A cluster derived from the trace.
    Derived,
    /// The sample cluster. Job requests are scaled to fit it.
    Yard,
    /// A snapshot's cluster and jobs. A trace only serves as its job history.
    Now,
}
