//! What a visitor may ask for: a closed list that keys, buttons, menus, tests and the host page all send.
//!
//! # Adding an action on the page
//!
//! Add the intent to this file, turn it into commands in `crates/actions/src/resolve/`, and route it in
//! `src/intents/mod.rs` and `src/driver/decide.rs`. Side effects, such as ending the tour, are in
//! `src/intents/reactions.rs`. Its button goes in `crates/panels/src/action_bar.rs`, its key in
//! `crates/actions/src/keymap.rs`, its fact in `crates/view/src/situation/lead.rs`, and its caption in
//! `crates/view/src/captions/story.rs`. To allow it in labs, edit `crates/lessons/src/lab/file.rs` and
//! `docs/lab.schema.json`. Then regenerate the manual's tables.

mod display;
mod parts;

use std::sync::Arc;

pub use display::{Colouring, FullPage, LaneOf, MenuPlace, Palette, Tab};
pub use parts::{
    BoardIntent, CheckIntent, CompareIntent, Download, ExportIntent, File, InvestigateIntent, LabIntent,
    NowIntent, PlannerIntent, PresentIntent, ScriptIntent, TeachIntent,
};
use serde::{Deserialize, Serialize};
pub use switchyard_engine::import::{FleetChoice, ImportIntent};
use switchyard_model::{NodeId, Price};
use switchyard_sim::{Command, Endpoint, Order, Sabotage};

use crate::events::EventFilter;
use crate::kept_run::KeptRun;
use crate::queue::{Column, QueueFilter};
use crate::scenes::Scene;
use crate::thing::Thing;
use crate::timeline::StopCondition;

/// An intent, in the visitor's terms. As JSON: `"kill_leader"`, `{"set_speed": 60.0}`, `{"kill": {"node": 5}}`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Intent {
    /// Let time pass, or stop it.
    PlayPause,
    /// Let time pass.
    Play,
    /// Stop time.
    Pause,
    /// Go on to the next moment of a kind, and stop time there.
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
    /// Show the newest moment.
    GoLive,
    /// Show another course of events; they are counted from 0 in the order in which they began.
    SwitchBranch(usize),
    /// The past of the run may take so much memory.
    BoundHistory {
        mb: u32,
    },
    /// Simulated seconds per second.
    SetSpeed(f64),
    /// Sets the price of a GPU-hour, or removes it. The run continues unchanged.
    SetPrice(Option<Price>),
    /// One step up the speeds.
    Faster,
    /// One step down the speeds.
    Slower,
    /// The selected node dies. Without one, a node of the largest running job does.
    KillNode,
    /// What is selected is cut off. Without a selection, each press replaces the partition with one that teaches the next idea.
    PartitionNetwork,
    /// The same, but when it is the replicas' turn, the leader is cut off just as it sends its next log entry.
    PartitionDuringWrite,
    /// The run goes back to just before the visitor's last action, which stays available as a branch.
    Undo,
    /// The dialog for a new cluster appears or goes away.
    ShowNewCluster(bool),
    /// Concerns the New cluster form.
    Planner(PlannerIntent),
    /// The replay check opens or closes.
    ShowReplayCheck(bool),
    /// Concerns the replay check.
    Check(CheckIntent),
    /// The form that submits a job opens or closes.
    ShowSubmitJob(bool),
    /// The form that creates a reservation opens or closes.
    ShowNewReservation(bool),
    /// The jobs of the default cluster, from the start, on this many nodes.
    SameJobsOn {
        seed: u64,
        nodes: u32,
    },
    /// A new run on the 16,384 GPUs that trained Llama 3.
    Llama3Cluster,
    /// A new run in which an inference service shares the cluster with training.
    InferenceExample,
    /// The same run with a changed service, as in `chat:early=45min`, at the same moment.
    EditService(Arc<str>),
    /// The camera zooms in on this pod of a data hall, counted from 0.
    ShowPod(u32),
    /// Selects the next node that is down, and zooms in on it.
    ShowNextDown,
    /// The replica that leads dies.
    KillLeader,
    /// A replica, a node or all nodes of a rack lose power.
    Kill(Thing),
    /// A replica, a node or all nodes of a rack come back.
    Restart(Thing),
    /// What is selected loses power, or comes back if it has none.
    KillOrRestartSelected,
    /// The network splits: these on one side, all others on the other.
    Partition(Vec<Endpoint>),
    /// What is selected is cut off; without a selection, the leader with a minority and the first rack.
    CutSelected,
    /// All cuts are mended.
    Heal,
    /// Backfill goes on or off.
    ToggleBackfill,
    /// Schedule by the policy of this name.
    SetPolicy(Arc<str>),
    /// The operator orders this about one job or node.
    Order(Order),
    /// This is done to the world.
    Do(Command),
    /// This line is entered in the terminal.
    Enter(Arc<str>),
    /// This line is completed in the terminal.
    Complete(Arc<str>),
    /// Open or close the Scheduler view.
    ShowPolicies(bool),
    /// Open a page over the cluster, or return to the cluster.
    ShowPage(Option<FullPage>),
    OpenScene(Scene),
    /// Glide to an object, or back to the whole cluster. This opens or closes a node as needed.
    LookAt(Option<Thing>),
    /// The colours of jobs stand for this.
    ColourBy(Colouring),
    /// Look at this, or at nothing.
    Select(Option<Thing>),
    /// Add this to what is selected, or take it out.
    SelectAlso(Thing),
    /// What can be done to a thing appears beside it, or goes away.
    ShowMenu(Option<MenuPlace>),
    /// The same for what is selected, or for the whole yard.
    OpenMenu,
    /// The pen that cuts the network is taken up, or put away.
    TakePen(Option<CutDirection>),
    /// The browser asks for a trace file.
    OpenFilePicker,
    /// A new run with the trace that was read.
    RunImported {
        /// On which machines.
        fleet: FleetChoice,
    },
    /// Put the import report away.
    CloseImport,
    /// Something in the dialog of the visitor's files.
    Import(ImportIntent),
    /// The first screen's scenario from the start, with this seed.
    NewRun {
        /// The seed of all chance.
        seed: u64,
        /// On a yard of so many nodes; of the usual size if that isn't said.
        #[serde(default)]
        nodes: Option<u32>,
    },
    /// The current yard or trace from the start, without what was done to it. On a yard another seed draws other jobs.
    RunAgain {
        seed: u64,
        backfill: bool,
    },
    /// A run of before is taken up again, from its start to where it stood.
    TakeUp(KeptRun),
    /// The camera shows the whole yard.
    Home,
    /// The camera shows what is selected.
    Frame,
    /// The camera shows this.
    Show(Thing),
    /// This node slides out of its rack, and the camera looks into it. Without one, the open node slides back.
    OpenNode(Option<NodeId>),
    /// The list of keys appears or goes away.
    ToggleHelp,
    /// Dark or light.
    ToggleTheme,
    /// Details opens at this view.
    OpenTab(Tab),
    /// This rule is broken on purpose from now on.
    BreakRule(Sabotage),
    /// This rule is kept again.
    MendRule(Sabotage),
    /// The message of this number is read closely, or none is.
    ReadMessage(Option<u64>),
    /// Which events the tab of events shows.
    FilterEvents(EventFilter),
    /// The Gantt chart has a lane for each of these.
    GanttBy(LaneOf),
    /// The queue is sorted by this column; asked again, the other way round.
    SortQueue(Column),
    /// Which part of the queue is shown.
    FilterQueue(QueueFilter),
    /// Details opens or closes.
    ToggleDock,
    CloseDetails,
    /// The run, or the lab, begins again as it began.
    SameStartAgain,
    /// The run that is shown and its baseline change places.
    SwapBaseline,
    /// The baseline is no longer computed or shown, until the next act.
    CloseBaseline,
    /// Captions in the scene go on or off.
    ToggleCaptions,
    /// The scene explains its next kind of object.
    ExplainNext,
    /// Present goes on or off.
    ToggleProjector,
    /// Concerns Present.
    Present(PresentIntent),
    /// Opens one of the tools for teachers.
    Teach(TeachIntent),
    /// Concerns the labs.
    Lab(LabIntent),
    /// Concerns the Compare tab.
    Compare(CompareIntent),
    /// Concerns the Script view.
    Script(ScriptIntent),
    /// Concerns the Forecast view.
    Now(NowIntent),
    /// Concerns what is saved to a file.
    Export(ExportIntent),
    /// The dialog with the link to what is shown.
    Share,
    /// The site's manual opens in a new tab.
    OpenManual,
    /// The essay that is published with the manual opens in a new tab.
    OpenEssay,
    /// Whatever is on top goes away: help, import report, selection.
    Dismiss,
}

/// Which ways a cut stops messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CutDirection {
    /// Both ways.
    Both,
    /// One way: those who are cut off hear the others, and nobody hears them.
    Out,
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
