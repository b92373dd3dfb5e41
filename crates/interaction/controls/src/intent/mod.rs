//! User requests. Keys, buttons, menus, tests and the host page all send the same set of intents.
//!
//! # Adding an action on the page
//!
//! Add the intent to this file, and convert it to a command in `crates/interaction/controls/src/page_command/`. The compiler then points
//! to the command's owner. Side effects, such as ending the tour, are in `src/input/reactions.rs`.
//! Its button goes in `crates/page/view/src/scenes/controls.rs`, its key in
//! `crates/interaction/controls/src/keymap.rs`, its fact in `crates/page/view/src/situation/lead.rs`, and its caption in
//! `crates/page/view/src/captions/story.rs`. To allow it in labs, edit
//! `crates/interaction/lessons/src/lab/intents.rs`. Then regenerate the manual's tables.

mod display;
mod parts;

use std::sync::Arc;

pub use display::{FullPage, LaneOf, MenuPlace, Tab};
pub use parts::{
    BoardIntent, CheckIntent, ClusterBuilderIntent, CompareIntent, Download, ExportIntent, File,
    ForecastIntent, InvestigateIntent, LabIntent, PresentIntent, ScriptIntent, TeachIntent,
};
use serde::{Deserialize, Serialize};
pub use switchyard_actions::resolve::Cut;
pub use switchyard_actions::your_job::JobIntent;
pub use switchyard_exercises::raft_by_hand::RaftIntent;
use switchyard_model::{NodeId, Price};
pub use switchyard_runs::import::{FleetChoice, ImportIntent};
use switchyard_sim::faults::FaultKind;
use switchyard_sim::{Command, Endpoint, Order, Sabotage};

use crate::scenes::Scene;
use switchyard_actions::baseline::Reference;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::entry::EntryId;
use switchyard_actions::events::EventFilter;
use switchyard_actions::operations::{Check, Failure};
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::saved_run::SavedRun;
use switchyard_actions::thing::Thing;
use switchyard_actions::timeline::StopCondition;
use switchyard_exercises::job_table::TableIntent;
use switchyard_exercises::raft_by_hand::Move;

/// A user request. As JSON: `"kill_leader"`, `{"set_speed": 60.0}`, `{"kill": {"node": 5}}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Intent {
    /// Pause or resume the simulation.
    PlayPause,
    /// Let time pass.
    Play,
    /// Stop time.
    Pause,
    /// Run until the condition is met, then pause.
    RunTo(StopCondition),
    /// Show the run as it was at this simulated time.
    Seek {
        /// In seconds since the start.
        secs: f64,
    },
    /// Like `Seek`, but a moment that has not come yet is simulated, over as many frames as that takes.
    GoTo {
        secs: f64,
    },
    /// Go to the time at which the jobs ask for the most.
    GoToBusiest,
    /// Jump to the end of the timeline.
    GoLive,
    /// Switch to another timeline branch. Branches are numbered from 0 in order of creation.
    SwitchBranch(usize),
    /// Limit the memory used by the run's history.
    BoundHistory {
        mb: u32,
    },
    /// Simulated seconds per second.
    SetSpeed(f64),
    /// Sets the price of a GPU-hour, or removes it. The run continues unchanged.
    SetPrice(Option<Price>),
    /// Switch to the next higher speed.
    Faster,
    /// Switch to the next lower speed.
    Slower,
    /// Kill the selected node or, with no selection, a node of the largest running job.
    KillNode,
    /// Like `KillNode`, but it prefers a node that serves a model.
    KillServingNode,
    /// Start a fault from the catalog, in the node that `KillNode` would pick, or in its job.
    Inject(FaultKind),
    /// Partition the selection from the network. With no selection, cut off the leader.
    PartitionNetwork,
    /// Like `PartitionNetwork`, but the leader is cut off just as it sends its next log entry.
    PartitionDuringWrite,
    /// One of the partitions in the button's menu, whatever is selected.
    CutOff(Cut),
    /// The run goes back to just before the visitor's last action, which stays available as a branch. It also takes back a restart.
    Undo,
    /// Open or close Build a cluster.
    #[serde(rename = "show_new_cluster")]
    ShowClusterBuilder(bool),
    /// An action in Build a cluster.
    #[serde(rename = "planner")]
    ClusterBuilder(ClusterBuilderIntent),
    /// The replay check opens or closes.
    ShowReplayCheck(bool),
    /// An action in the replay check.
    Check(CheckIntent),
    /// The form that submits a job opens or closes.
    ShowSubmitJob(bool),
    /// The form that creates a reservation opens or closes.
    ShowNewReservation(bool),
    /// Restart with the default cluster's jobs on this many nodes.
    SameJobsOn {
        seed: u64,
        nodes: u32,
    },
    /// The same run with a changed service, as in `chat:early=45min`, at the same moment.
    EditService(Arc<str>),
    /// The same run with another value for one of its settings, at the same moment.
    EditSetting {
        key: Arc<str>,
        value: Arc<str>,
    },
    /// The same run with another node timeout, at the same moment.
    SetNodeTimeout {
        secs: u64,
    },
    /// Play the run side by side under two policies, such as `current+backfill=off` and `kueue`.
    SideBySide(Arc<str>, Arc<str>),
    /// An action in the job table of the "Jobs by hand" scene.
    JobTable(TableIntent),
    /// The camera zooms in on this pod of a data hall, counted from 0.
    ShowPod(u32),
    /// Selects the next node that is down, and zooms in on it.
    ShowNextDown,
    /// Kill the Raft leader.
    KillLeader,
    /// Kill a replica, a node or all nodes in a rack.
    Kill(Thing),
    /// Restart a replica, a node or all nodes in a rack.
    Restart(Thing),
    /// Kill the selection, or restart it if it is down.
    KillOrRestartSelected,
    /// Partition the network between these endpoints and all others.
    Partition(Vec<Endpoint>),
    /// Isolate the selection. With no selection, isolate the first rack and a minority that includes the leader.
    CutSelected,
    /// Heal all network partitions.
    Heal,
    /// Repair every fault that can be repaired, as one action.
    RepairAll,
    /// Start one of the failures of What really breaks, or repair it if it is active.
    ToggleFailure(Failure),
    /// Replay the outage of the metrics with the rule for absent evidence switched.
    ReplayOutage,
    /// Open the terminal at a check's output, without changing the run.
    ShowCheck(Check),
    /// Add the job that the page follows, or change it.
    YourJob(JobIntent),
    /// Turn backfill on or off.
    ToggleBackfill,
    /// Switch to the named scheduling policy.
    SetPolicy(Arc<str>),
    /// Issue an operator's order for a job or node.
    Order(Order),
    /// Apply a command to the simulation.
    Do(Command),
    /// Run this line in the terminal.
    Enter(Arc<str>),
    /// Tab-complete this line in the terminal.
    Complete(Arc<str>),
    /// Open or close the settings of the scheduler and the daemons.
    ShowPolicies(bool),
    /// Open a page over the cluster, or return to the cluster.
    ShowPage(Option<FullPage>),
    OpenScene(Scene),
    /// Return to the first screen's run, as it was left.
    GoHome,
    /// Go to a level of the breadcrumb, counted from 0.
    OpenLevel(usize),
    /// Glide to an object, or back to the whole cluster. This opens or closes a node as needed.
    LookAt(Option<Thing>),
    /// Choose what job colors represent.
    ColourBy(Coloring),
    /// Select an object, or clear the selection.
    Select(Option<Thing>),
    /// Add an object to the selection, or remove it if it is already selected.
    SelectAlso(Thing),
    /// Open or close a context menu.
    ShowMenu(Option<MenuPlace>),
    /// Open the context menu for the selection, or for the cluster if nothing is selected.
    OpenMenu,
    /// Activate or deactivate the tool that draws network partitions.
    TakePen(Option<CutDirection>),
    /// Open the browser's file picker.
    OpenFilePicker,
    /// Add a sample job history and its `slurm.conf` to Your files.
    OpenSampleFiles,
    /// Start a run with the imported trace.
    RunImported {
        /// The cluster to run it on.
        fleet: FleetChoice,
    },
    /// Leave Your files.
    CloseImport,
    /// An action in Your files.
    Import(ImportIntent),
    /// Start the default scenario with this seed.
    NewRun {
        /// The random seed.
        seed: u64,
        /// Number of nodes, or `None` for the default size.
        #[serde(default)]
        nodes: Option<u32>,
    },
    /// Restart the run without the user's actions. For a generated workload, a new seed produces different jobs.
    RunAgain {
        seed: u64,
        backfill: bool,
    },
    /// Restore a saved run by replaying it to where it stopped.
    TakeUp(SavedRun),
    /// Fit the whole cluster in view.
    Home,
    /// Move the camera to the selection.
    Frame,
    /// Move the camera to this object.
    Show(Thing),
    /// This node slides out of its rack, and the camera looks into it. Without one, the open node slides back.
    OpenNode(Option<NodeId>),
    /// Show or hide the keyboard shortcuts.
    ToggleHelp,
    /// Open or close the legend.
    ShowLegend(bool),
    /// Switch between the dark and light themes.
    ToggleTheme,
    /// Open the Details panel at this view.
    OpenTab(Tab),
    /// Deliberately break this rule from now on.
    BreakRule(Sabotage),
    /// Restore a broken rule.
    MendRule(Sabotage),
    /// Inspect the message with this number, or stop inspecting.
    ReadMessage(Option<u64>),
    /// Filter the event log.
    FilterEvents(EventFilter),
    /// Choose what the Gantt chart's rows represent.
    GanttBy(LaneOf),
    /// Sort the queue by this column, or reverse the order if it is already sorted by it.
    SortQueue(Column),
    /// Which part of the queue is shown.
    FilterQueue(QueueFilter),
    /// Search the job list by name, team or user.
    FindJobs(Arc<str>),
    /// Select an entry of the Raft log, or clear that selection.
    SelectEntry(Option<EntryId>),
    /// Open or close the Details panel.
    ToggleDock,
    CloseDetails,
    /// Restart the run or lab from its initial state.
    SameStartAgain,
    /// Swap the displayed run with its baseline.
    SwapBaseline,
    /// Stop computing and showing the baseline until the next action.
    CloseBaseline,
    /// Choose the run that the page compares with, until the next action.
    CompareWithout(Reference),
    /// Open or close the strip that explains an action.
    ShowStrip(bool),
    /// Show or hide captions in the scene.
    ToggleCaptions,
    /// Explain the next kind of object in the scene.
    ExplainNext,
    /// Turn the presenter view on or off.
    ToggleProjector,
    /// An action in the presenter view.
    Present(PresentIntent),
    /// Opens one of the tools for teachers.
    Teach(TeachIntent),
    /// An action in the "Raft by hand" scene.
    Raft(RaftIntent),
    Lab(LabIntent),
    Compare(CompareIntent),
    /// An action in Write a scheduler.
    Script(ScriptIntent),
    /// An action in the forecast.
    #[serde(rename = "now")]
    Forecast(ForecastIntent),
    Export(ExportIntent),
    /// Open the dialog with a link to the current view.
    Share,
    /// Open the same dialog at the code that embeds the current view.
    ShareEmbed,
    /// Open the manual in a new tab.
    OpenManual,
    /// Dismiss the topmost item, such as the help, the import report or the selection.
    Dismiss,
    /// Like `Dismiss`, but it goes up one level at a time, then closes Details or the strip, and then leaves the scene.
    /// In a frame, it gives the keyboard back to the host page instead of closing what that page opened.
    Escape,
}

/// The directions in which a network partition blocks messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum CutDirection {
    /// Both ways.
    Both,
    /// Outbound only: the isolated hosts still receive messages.
    Out,
}

impl Intent {
    /// Sets one of a scene's link keys, or a cell of the job table.
    pub fn edit_setting(key: &str, value: &str) -> Intent {
        Intent::EditSetting { key: key.into(), value: value.into() }
    }
}

impl From<Move> for Intent {
    fn from(step: Move) -> Intent {
        Intent::Raft(RaftIntent::Do(step.to_string()))
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::ReplicaId;

    use super::*;

    #[test]
    fn intents_are_written_as_the_host_page_and_the_tests_write_them() {
        let written = |intent: &Intent| serde_json::to_string(intent).unwrap();
        assert_eq!(written(&Intent::KillLeader), r#""kill_leader""#);
        assert_eq!(written(&Intent::SetSpeed(0.5)), r#"{"set_speed":0.5}"#);
        assert_eq!(written(&Intent::Kill(Thing::Node(NodeId(5)))), r#"{"kill":{"node":5}}"#);
        assert_eq!(written(&Intent::Select(None)), r#"{"select":null}"#);
        let side = Intent::Partition(vec![Endpoint::Replica(ReplicaId(0)), Endpoint::Login]);
        assert_eq!(written(&side), r#"{"partition":["A","login"]}"#);
        let run = Intent::RunImported { fleet: FleetChoice::Yard };
        assert_eq!(written(&run), r#"{"run_imported":{"fleet":"yard"}}"#);
        assert_eq!(written(&Intent::SetPolicy("fcfs".into())), r#"{"set_policy":"fcfs"}"#);
        let read: Intent = serde_json::from_str(r#"{"open_tab":"raft"}"#).unwrap();
        assert_eq!(read, Intent::OpenTab(Tab::Raft));
    }
}
