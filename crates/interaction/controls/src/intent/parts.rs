//! The arguments of intents that concern one part of the page: a lab, the report, a dialog.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_forecast::Change;

/// What a presenter may ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PresentIntent {
    Next,
    Back,
    /// Starts the demonstration with this index.
    Start(usize),
    /// Goes to the first slide of the phase with this index.
    Phase(usize),
    /// Blanks the screen, or shows it again.
    ToggleBlank,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TeachIntent {
    /// Choose labs for an assignment.
    Assign,
    /// Record a lab.
    Record,
    /// Choose a lab to edit.
    Edit,
    /// Edit a copy of the open lab.
    CopyLab,
    /// Turn the state of Raft or Jobs by hand into a step with a goal.
    HandOut,
}

/// What a student may do with an incident's evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum InvestigateIntent {
    /// Pins or unpins a line, given by its card's ID and its index.
    Pin(usize, usize),
    /// Returns to the line of the clue with this index.
    ShowClue(usize),
    /// Turns the picture to this, or to the whole cluster.
    LookAt(Option<switchyard_actions::thing::Thing>),
    /// Opens or closes the list of all checks.
    MoreChecks,
    Hint,
    CloseHint,
    /// Plays the failure again.
    Replay,
}

/// A user request in a lab. Answers, buttons, settings and options are numbered from 0.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LabIntent {
    ShowList,
    CloseList,
    /// Start the built-in lab with this name.
    Open(String),
    /// Start an incident that the user hasn't seen in this session.
    Incident,
    Investigate(InvestigateIntent),
    Leave,
    Answer(usize),
    Press(usize),
    /// A setting of a tuning gets an option, the slider gets a value, or a piece on a board gets a place.
    Set(usize, usize),
    /// Continue without answering, or skip to the end of a running step.
    Next,
    /// Plays on after one of the pauses within a step.
    Continue,
    /// Go back to the last step at which the simulation was paused.
    Back,
    /// Restore the scene to the current step.
    Return,
    /// Opens the lab's further reading with this number in a new tab.
    Read(usize),
    /// Forgets which labs were finished.
    ResetProgress,
    /// This script is the visitor's answer to the step's challenge.
    Script(Arc<str>),
    /// Previews a job on the schedule board.
    Board(BoardIntent),
    /// Selects something or makes a move on a Raft board.
    Raft(super::RaftIntent),
    /// Offers a link to the same round, without the visitor's moves.
    ShareRound,
}

/// How a job is moved on a lab's schedule board. A cell is a column and a row, counted from the bottom left.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BoardIntent {
    /// Picks up the job with this index, or puts it down if it is already held.
    Pick(usize),
    /// The pointer is dragging this job over a cell, or outside the grid.
    Drag(usize, Option<(i32, i32)>),
    MoveTo(i32, i32),
    MoveBy(i32, i32),
    Drop,
    Cancel,
    /// Takes back the last drag of an exercise's handle.
    Undo,
}

/// What a visitor may ask of the script editor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ScriptIntent {
    /// Opens Write a scheduler on the current run, and moves the focus to its editor.
    Edit,
    /// Scores this script, and then lets it schedule the cluster if it had no error.
    Run(Arc<str>),
    /// Runs an earlier attempt again, with the backfill setting that it had.
    Restore { script: Arc<str>, backfill: bool },
    /// Runs the text that is in the editor.
    Submit,
    /// Shows the next hint, or hides them all after the last.
    Hint,
    /// Puts the example with this index into the editor.
    Example(usize),
    /// Stops scoring.
    Cancel,
    /// Puts the last script that worked back into the editor.
    Revert,
    /// Shows the job that waits longest under the last script, in a replay. `Edit` returns from there.
    Follow,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CompareIntent {
    /// Choose a workload by menu index. The scene's workload is first.
    Jobs(usize),
    TogglePolicy(String),
    /// The policy that the others are compared with.
    Against(String),
    /// Toggle a time limit model, in `--limits` syntax.
    ToggleLimits(String),
    /// Set the number of seeds or trace segments.
    Workloads(u32),
    /// Whether a trace with recorded waits is calibrated.
    Calibrate(bool),
    Run,
    /// Run only the scene's policy, on all jobs.
    ToEnd,
    Cancel,
    Save(Download),
    /// Copy the command that gives the numbers in the strip of Side by side.
    CopyCommand,
    /// Compute those numbers again after a failure.
    Retry,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ClusterBuilderIntent {
    /// Enters text in the field that has this link key, as in `["nodes", "64"]`.
    Set(String, String),
    /// Asks a question, spelled as for `compare --what-if`.
    Ask(String),
    /// Stops computing the answer.
    Cancel,
    /// Copies the change that the answer is about into the form.
    Adopt,
    /// Plays the cluster without and with that change.
    SideBySide,
    Start,
    CopyLink,
    CopyCommand,
    /// Downloads the scenario, and the files that it and the command read.
    Save,
}

/// What a visitor may ask of the replay check. Outages and weeks are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckIntent {
    Calibrate(bool),
    /// Excludes an inferred outage, or includes it again.
    ToggleOutage(u32),
    Cancel,
    Retry,
    /// Saves the results as CSV.
    Export,
    /// Plays the replay in the scene.
    Watch,
    /// Plays the replay next to the same jobs under another setting.
    SideBySide,
    /// Shows the start of a week, or of a day of a short trace, in the scene.
    Open(usize),
}

/// A file that results can be saved as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Download {
    Report,
    Charts,
    Metrics,
    /// The job start times of the variant with this index.
    Starts(usize),
    Jobs,
    Fleet,
    /// One of the other files that the command reads.
    Input(usize),
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ForecastIntent {
    /// List the jobs that match this ID, user or name.
    Find(String),
    /// Add a change to the what-if. A policy replaces the previous policy.
    Try(Change),
    /// Remove the change at this index from the what-if.
    Undo(usize),
    /// Raise the forecast's work budget.
    LookFurther,
    OpenExample,
    SaveScript,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ExportIntent {
    Open,
    Close,
    /// Save a file from the open export dialog.
    Save(File),
    CopyCommand,
    /// Opens the settings for a picture of the scene alone.
    Picture,
    /// Opens the settings for a clip of the last action.
    Clip,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum File {
    Starts,
    Metrics,
    ChartsSvg,
    ChartsPng,
    SlideSvg,
    SlidePng,
    Scene,
    Scenario,
    Jobs,
}

impl File {
    /// The button label and media type.
    pub const fn format(self) -> (&'static str, &'static str) {
        match self {
            File::Starts | File::Metrics => ("CSV", "text/csv"),
            File::ChartsSvg | File::SlideSvg => ("SVG", "image/svg+xml"),
            File::ChartsPng | File::SlidePng | File::Scene => ("PNG", "image/png"),
            File::Scenario | File::Jobs => ("JSON", "application/json"),
        }
    }
}
