//! What an [`Intent`](crate::intent::Intent) means to the page.
//!
//! Intents are the released JSON format. Each is converted once, into a command that has one owner in the app. [`admit()`]
//! applies the rules of lessons, replays and covered scenes on the way there.

mod admit;
mod convert;

use std::sync::Arc;

use switchyard_actions::resolve::Act;
use switchyard_model::Price;

pub use self::admit::admit;
use crate::intent::{
    CheckIntent, ClusterBuilderIntent, CompareIntent, ExportIntent, FleetChoice, ForecastIntent,
    ImportIntent, LabIntent, LaneOf, PresentIntent, RaftIntent, ScriptIntent, TeachIntent,
};
use crate::location::Navigate;
use switchyard_actions::baseline::Reference;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::events::EventFilter;
use switchyard_actions::operations::Check;
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::saved_run::SavedRun;
use switchyard_actions::timeline::StopCondition;
use switchyard_exercises::job_table::TableIntent;

/// A variant without a comment does what the intent of the same name does.
#[derive(Clone, Debug, PartialEq)]
pub enum PageCommand {
    Navigate(Navigate),
    Playback(PlaybackCommand),
    Run(RunCommand),
    Feature(FeatureCommand),
}

/// Changes which moment of the run is shown, or how fast it passes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum PlaybackCommand {
    PlayPause,
    Play,
    Pause,
    RunTo(StopCondition),
    Seek { secs: f64 },
    GoTo { secs: f64 },
    GoToBusiest,
    GoLive,
    SwitchBranch(usize),
    BoundHistory { mb: u32 },
    SetSpeed(f64),
    Faster,
    Slower,
}

/// Changes the run, or replaces it.
#[derive(Clone, Debug, PartialEq)]
pub enum RunCommand {
    Act(Act),
    Undo,
    /// Returns to the run that Restart has replaced.
    UndoRestart,
    SwapBaseline,
    ReplayOutage,
    SetPrice(Option<Price>),
    SetNodeTimeout {
        secs: u64,
    },
    Restart,
    Start(NewRun),
    EditSetting {
        key: Arc<str>,
        value: Arc<str>,
    },
    /// It only has a meaning in one scene, whose session carries it out.
    Scene(SceneCommand),
    Import(ImportIntent),
    RunImported(FleetChoice),
    CloseImport,
}

#[derive(Clone, Debug, PartialEq)]
pub enum NewRun {
    /// The default scenario.
    Default {
        seed: u64,
        nodes: Option<u32>,
    },
    SameJobsOn {
        seed: u64,
        nodes: u32,
    },
    Again {
        seed: u64,
        backfill: bool,
    },
    Saved(Box<SavedRun>),
    EditService(Arc<str>),
}

#[derive(Clone, Debug, PartialEq)]
pub enum SceneCommand {
    SideBySide(Arc<str>, Arc<str>),
    JobTable(TableIntent),
    Raft(RaftIntent),
}

#[derive(Clone, Debug, PartialEq)]
pub enum FeatureCommand {
    Lab(LabIntent),
    RestartLesson,
    Present(PresentIntent),
    Script(ScriptIntent),
    Teach(TeachIntent),
    Builder(ClusterBuilderIntent),
    ReplayCheck(CheckIntent),
    Compare(CompareIntent),
    Forecast(ForecastIntent),
    Export(ExportIntent),
    Terminal(TerminalCommand),
    View(ViewCommand),
    ColorBy(Coloring),
    ToggleTheme,
    ShowStrip(bool),
    ExplainNext,
    OpenMenu,
    CloseBaseline,
    CompareWithout(Reference),
    OpenFilePicker,
    OpenSampleFiles,
    OpenManual,
    Share,
    ShareEmbed,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TerminalCommand {
    Enter(Arc<str>),
    Complete(Arc<str>),
    ShowCheck(Check),
}

/// Changes an option of a view.
#[derive(Clone, Debug, PartialEq)]
pub enum ViewCommand {
    ToggleCaptions,
    ReadMessage(Option<u64>),
    FilterEvents(EventFilter),
    GanttBy(LaneOf),
    SortQueue(Column),
    FilterQueue(QueueFilter),
    FindJobs(Arc<str>),
}
