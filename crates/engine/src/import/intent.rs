//! What a visitor can do with opened files.

use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ImportIntent {
    /// Opens the dialog.
    Show,
    PickFolder,
    /// The file of this name counts in place of others of its kind; a scenario or a lab is played.
    Use(String),
    Remove(String),
    Clear,
    /// The real number of nodes of a guessed cluster. Without one, the guess is used.
    SetNodes(Option<u32>),
    /// Stops reading.
    Cancel,
    Run(FleetChoice),
    /// Also has the Compare tab schedule all jobs at once.
    ToEnd(FleetChoice),
}

/// The machines for an imported trace.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FleetChoice {
    /// The machines of the `slurm.conf` that was dropped, with its scheduler.
    Described,
    /// The machine that the trace tells of.
    Derived,
    /// The yard of the first screen; the requests are scaled to it.
    Yard,
    /// The cluster of a snapshot, with its own jobs; a trace is only its history.
    Now,
}
