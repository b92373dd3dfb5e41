//! Errors for rejected intents. Each message is one sentence that says what to do instead.

use std::sync::Arc;

use thiserror::Error;

/// Why an intent was rejected.
#[derive(Clone, Debug, PartialEq, Error)]
pub enum IntentError {
    /// There is no leader, but one can be elected.
    #[error("There is no leader because an election is in progress.")]
    NoLeader,
    /// There is no leader, and no quorum to elect one.
    #[error("There is no leader: {0}.")]
    NoQuorum(String),
    #[error("There is no node left to kill. Repair one first.")]
    NoNodeIsUp,
    #[error("There is nothing to undo.")]
    NothingToUndo,
    #[error("Undo isn't available in a lab. Use Back or Restart instead.")]
    NoUndoInLab,
    #[error("To check a replay, run a trace that has recorded start times.")]
    NoRecordedWaits,
    #[error("There is nothing to repair.")]
    NothingToRepair,
    #[error("There is no outage to replay. Lose the metrics first.")]
    NoOutage,
    #[error("You have no job to change. Add one first.")]
    NoJobOfYours,
    /// The intent requires a selection.
    #[error("Nothing is selected. Click a node, a rack or a replica first.")]
    NothingSelected,
    /// The object can't be killed or restarted.
    #[error("{thing} can't be killed or restarted. Select a node, a rack, a leaf switch or a replica.")]
    NoPowerSwitch { thing: String },
    /// The object has no network address.
    #[error("{thing} can't be isolated. Select a node, a rack, a replica or a running job.")]
    NotCuttable { thing: String },
    /// The object isn't visible in the scene.
    #[error("{thing} is not in the scene because it has ended or has not been submitted yet.")]
    StandsNowhere { thing: String },
    /// All nodes of the rack are dead already.
    #[error("All nodes in rack {rack} are already down. Repair them first.")]
    RackIsDown {
        /// The rack's name.
        rack: String,
    },
    /// All nodes in the rack are already up.
    #[error("All nodes in rack {rack} are running, so there is nothing to restart.")]
    RackIsUp {
        /// The rack's name.
        rack: String,
    },
    /// The same network partition already exists.
    #[error("That partition already exists. Repair the network first (H).")]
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
    /// The policy is already active or requested.
    #[error("{} is already selected.", crate::policy::policy_title(name))]
    PolicyStands { name: Arc<str> },
    /// The playback speed is invalid.
    #[error("The speed must be a number greater than 0, not {found}.")]
    Speed {
        /// The rejected value.
        found: f64,
    },
    /// The object doesn't exist in this run.
    #[error("There is no such {kind} in this run.")]
    NoSuchThing {
        /// The kind of object, such as "node".
        kind: &'static str,
    },
    #[error("You can't change the cluster until you have identified the root cause.")]
    OnlyLooking,
    /// The simulation rejected the command.
    #[error(transparent)]
    World(#[from] switchyard_sim::CommandError),
}
