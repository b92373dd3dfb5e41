//! The inputs and outputs of a [`transition`](super::transition()).

use switchyard_actions::entry::EntryId;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;
use switchyard_runs::run_source::RunSource;
use switchyard_sim::World;

use super::{Display, FormKind, Lesson, Location, Presentation, Tool, Zoom};
use crate::intent::{CutDirection, FullPage, MenuPlace, Tab};
use crate::page_command::PageCommand;
use crate::scenes::Scene;

/// Something that can change the location.
#[derive(Clone, Debug, PartialEq)]
pub enum Navigate {
    OpenScene(Scene),
    GoHome,
    OpenTool(Tool),
    ShowPage(Option<FullPage>),
    ShowBuilder(bool),
    ShowReplayCheck(bool),
    ToggleSlides,
    ToggleBlank,

    OpenDetails(Tab),
    ToggleDetails,
    /// Also closes the tool, which labs and host pages have opened as a tab.
    CloseDetails,

    ShowExport(bool),
    ToggleHelp,
    ShowLegend(bool),
    ShowSettings(bool),
    ShowMenu(Option<MenuPlace>),
    TakePen(Option<CutDirection>),
    ShowForm(Option<FormKind>),

    Select(Option<Thing>),
    SelectAlso(Thing),
    SelectEntry(Option<EntryId>),
    OpenNode(Option<NodeId>),
    ResetCamera,
    FrameSelection,
    Show(Thing),
    ShowPod(u32),
    ShowNextDown,
    /// Glides to an object or to the whole cluster, and opens or closes a node as needed.
    LookAt(Option<Thing>),

    /// Goes to one of the [levels](Location::levels), by its index.
    OpenLevel(usize),
    Dismiss,
    Escape,

    // The rest are sent by the app itself.
    /// A new run is on the page. Loading can fail, so nothing else changes the scene.
    Loaded(Option<Scene>),
    /// A lab or an incident has started or ended.
    LessonChanged(Option<Lesson>),
    /// The run that has just loaded came from a link with these keys.
    Linked(Box<Display>),
    /// Returns to an earlier location in the same place.
    Restore(Box<Location>),
    /// Replaces the location without any effects, such as for the length of an export.
    Swap(Box<Location>),
    /// The camera has moved.
    Zoomed(Option<Zoom>),
    /// The presenter view has opened, moved on or closed.
    Presenting(Option<Presentation>),
    FilesArrived,
    /// The run that has just loaded was started from files. A script's run doesn't open the replay check.
    FilesStarted {
        is_by_visitor: bool,
    },
    /// Changes the selection without counting as the visitor's choice.
    Preselect(Option<Thing>),
    /// Shows the whole cluster, because the subject of an action may be out of view.
    RevealAction,
    /// Forgets everything that refers to the cluster, because another one is in the picture.
    ClearFocus,
}

/// What the app has to do after a transition.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    Load(Destination),
    /// Sends the camera to this view, or to the whole cluster.
    Aim(Option<Zoom>),
    /// The visitor wants to see the whole cluster, whatever the caption is about.
    LookAway,
    /// The visitor picked something, which may be what was selected already.
    Picked {
        replaces_selection: bool,
    },
    /// Brings the visitor's run back after a script's replay.
    EndReplay,
    /// Gives the keyboard back to the host page.
    ReleaseKeyboard,
    Refuse(IntentError),
    Then(PageCommand),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Scene(Scene),
    /// The first screen's run, as the visitor left it.
    Home,
}

/// What a transition, and the [admission](crate::page_command::admit()) of a command, need to know about the rest of the page.
#[derive(Clone, Copy, Debug)]
pub struct Facts<'a> {
    pub world: &'a World,
    pub source: &'a RunSource,
    /// Whether the page is embedded in another one.
    pub is_framed: bool,
    /// Whether the page has its header, and so a way back from another scene.
    pub has_header: bool,
    /// Without any controls, the host page decides what happens and what is selected.
    pub has_controls: bool,
    /// Whether this is the run that the logo leads to.
    pub is_home_run: bool,
    /// Whether the run is made from the visitor's own files.
    pub has_own_files: bool,
    /// Whether Your files or the progress of reading files is shown.
    pub is_importing: bool,
    /// Whether the cluster is large enough to have pods.
    pub is_hall: bool,
    /// Whether a strip below the scene explains an action.
    pub has_strip: bool,
    /// Whether an action has brought up a view that stays until the visitor leaves it.
    pub holds_view: bool,
    /// Whether a scene that covers the cluster has a selection of its own.
    pub has_scene_selection: bool,
    /// Whether a lab's step has a board of Raft replicas.
    pub has_open_board: bool,
    /// Whether the run was rewound to before one of its actions.
    pub has_later_actions: bool,
    /// Whether a restart is the last thing that Undo can take back.
    pub can_undo_restart: bool,
}

impl<'a> Facts<'a> {
    /// The facts of a whole page that has only been watched.
    pub const fn of_run(world: &'a World, source: &'a RunSource) -> Self {
        Facts {
            world,
            source,
            is_framed: false,
            has_header: true,
            has_controls: true,
            is_home_run: true,
            has_own_files: false,
            is_importing: false,
            is_hall: false,
            has_strip: false,
            holds_view: false,
            has_scene_selection: false,
            has_open_board: false,
            has_later_actions: false,
            can_undo_restart: false,
        }
    }
}
