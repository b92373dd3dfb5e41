//! Why an intent is refused, in one sentence that says what to do instead.

use std::sync::Arc;

use thiserror::Error;

/// Why not.
#[derive(Clone, Debug, PartialEq, Error)]
pub enum IntentError {
    /// Nobody leads, but someone may soon.
    #[error("There is no leader to kill because an election is in progress.")]
    NoLeader,
    /// Nobody leads, and nobody can.
    #[error("There is no leader to kill: {0}.")]
    NoQuorum(String),
    #[error("There is no node left to kill. Restart one first.")]
    NoNodeIsUp,
    #[error("There is nothing to undo.")]
    NothingToUndo,
    /// The intent is about the selection, and there is none.
    #[error("Nothing is selected. Click a node, a rack or a replica first.")]
    NothingSelected,
    /// Not something with a power switch.
    #[error("{thing} can't be killed or restarted. Select a node, a rack, a leaf switch or a replica.")]
    NoPowerSwitch { thing: String },
    /// Not something with a network address.
    #[error("{thing} can't be isolated. Select a node, a rack, a replica or a running job.")]
    NotCuttable { thing: String },
    /// Nothing in the picture stands for it.
    #[error("{thing} is not in the scene because it has ended or has not been submitted yet.")]
    StandsNowhere { thing: String },
    /// All nodes of the rack are dead already.
    #[error("All nodes in rack {rack} are already down. Restart them first.")]
    RackIsDown {
        /// The rack's name.
        rack: String,
    },
    /// All nodes of the rack run.
    #[error("All nodes in rack {rack} are running, so there is nothing to restart.")]
    RackIsUp {
        /// The rack's name.
        rack: String,
    },
    /// The same hosts are cut off already.
    #[error("That partition already exists. Heal the network first (H).")]
    CutStands,
    /// No trace was read.
    #[error("There is no trace to run. Drop a file on the page first.")]
    NothingImported,
    #[error(
        "There is no baseline because you haven't changed anything up to this point. Try killing a node or turning off backfill."
    )]
    NoAct,
    #[error("Can't start this run: {0}.")]
    CannotRun(String),
    #[error(
        "Kubernetes has no backfill setting: it makes no reservations, so any pod that fits can start. Switch to Slurm first."
    )]
    NoBackfill,
    #[error(
        "Your script's schedule function decides which jobs start, so the Backfill switch has no effect."
    )]
    ScriptBackfills,
    /// That policy is in force, or will be.
    #[error("{} is already selected.", crate::policy::policy_title(name))]
    PolicyStands { name: Arc<str> },
    /// Not a number that time can pass at.
    #[error("The speed must be a number greater than 0, not {found}.")]
    Speed {
        /// What stood there.
        found: f64,
    },
    /// Not in this run.
    #[error("There is no such {kind} in this run.")]
    NoSuchThing {
        /// What kind of thing.
        kind: &'static str,
    },
    #[error("You can't change the cluster until you have identified the root cause.")]
    OnlyLooking,
    /// The world refuses.
    #[error(transparent)]
    World(#[from] switchyard_sim::CommandError),
}
