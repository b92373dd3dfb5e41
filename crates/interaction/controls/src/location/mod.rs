//! Where the visitor is. The breadcrumb, Escape, Back, links and the layout all derive from one [`Location`].
//!
//! Its fields are private, and only [`transition()`] changes them.

mod display;
mod escape;
mod history;
#[cfg(test)]
mod laws;
mod levels;
mod navigate;
mod presentation;
#[cfg(test)]
mod tests;
mod transition;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::NodeId;

pub use self::display::Display;
pub use self::history::{HistoryChange, history_change};
pub use self::levels::Level;
pub use self::navigate::{Destination, Effect, Facts, Navigate};
pub use self::presentation::Presentation;
pub use self::transition::transition;
use crate::intent::{CutDirection, FullPage, MenuPlace, Tab};
use crate::scenes::{Scene, SceneRun};
use switchyard_actions::entry::EntryId;
use switchyard_actions::thing::Thing;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Location {
    place: Place,
    tool: Option<Tool>,
    workspace: Option<Workspace>,
    page: Option<(FullPage, OpenedBy)>,
    focus: Focus,
    details: Details,
    slides: Option<Slides>,
    #[serde(skip)]
    layers: Layers,
}

/// What the run belongs to. The visitor's own cluster has neither a scene nor a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    pub scene: Option<Scene>,
    pub lesson: Option<Lesson>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Lesson {
    pub kind: LessonKind,
    pub title: Arc<str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum LessonKind {
    Lab,
    Incident,
}

/// A scene that works on whichever run is open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tool {
    Forecast,
    Script,
    /// The replay that follows a script's longest-waiting job, in place of the visitor's run.
    ScriptReplay,
    Operations,
}

impl Tool {
    pub const fn scene(self) -> Scene {
        match self {
            Tool::Forecast => Scene::Forecast,
            Tool::Script | Tool::ScriptReplay => Scene::Scheduler,
            Tool::Operations => Scene::Operations,
        }
    }
}

/// A form that fills the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Workspace {
    Build,
    /// The same form as `Build`, opened from the replay check.
    WhatIf,
    ReplayCheck,
}

impl Workspace {
    pub const fn title(self) -> &'static str {
        match self {
            Workspace::Build => "Build a cluster",
            Workspace::WhatIf => "What if",
            Workspace::ReplayCheck => "Replay check",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum OpenedBy {
    Visitor,
    /// A dropped file, or a forecast that needs one. Scripts rely on the run to keep going behind the page.
    Files,
}

/// What the visitor is looking at within the cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Focus {
    /// While a node is open, this is the view that it was opened from.
    zoom: Option<Zoom>,
    /// The node that has been pulled out of its rack.
    node: Option<NodeId>,
    selection: Vec<Thing>,
    entry: Option<EntryId>,
}

/// What the camera has zoomed in on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Zoom {
    Thing(Thing),
    /// A pod of the data hall, counted from 0.
    Pod(u32),
    /// The visitor zoomed in by hand.
    Free,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Details {
    tab: Tab,
    /// This is `None` until the visitor decides, because a lab's link then leaves the choice to the lab.
    is_open: Option<bool>,
    /// Whether Details shows the selection. The view behind it comes back when the selection is cleared.
    is_inspecting: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
struct Slides {
    presentation: Presentation,
    is_blank: bool,
}

/// The dialogs, menus and tools that lie over the page. Back closes the dialogs and menus, and never brings them back.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Layers {
    pub export: bool,
    pub help: bool,
    pub legend: bool,
    /// The settings of the scheduler and the daemons.
    pub settings: bool,
    pub menu: Option<MenuPlace>,
    /// The partition tool's direction.
    pub pen: Option<CutDirection>,
    pub form: Option<FormKind>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FormKind {
    Job,
    Reservation,
}

impl Location {
    /// The whole cluster of the first scene.
    pub fn home() -> Self {
        Location { place: Place { scene: Some(Scene::HOME), lesson: None }, ..Location::default() }
    }

    /// The same run without any panels, as an exported picture shows it.
    #[must_use]
    pub fn bare(&self, node: Option<NodeId>, selection: &[Thing]) -> Self {
        let focus = Focus { node, selection: selection.to_vec(), ..Focus::default() };
        Location { place: self.place.clone(), focus, ..Location::default() }
    }

    pub const fn place(&self) -> &Place {
        &self.place
    }

    /// Whether this is the first screen's run, even if a page or a form covers it.
    pub fn is_home(&self) -> bool {
        self.place == Location::home().place && self.tool.is_none()
    }

    /// The scene that the visitor is in.
    pub fn scene(&self) -> Option<Scene> {
        self.tool.map(Tool::scene).or(self.place.scene)
    }

    /// Whether the scene covers the cluster, which then can't be pointed at.
    pub fn is_covered(&self) -> bool {
        self.place.scene.is_some_and(|scene| matches!(scene.definition().run, SceneRun::Covered))
    }

    /// The name of the lesson or the scene, even while a page covers it.
    pub fn run_name(&self) -> &str {
        match &self.place.lesson {
            Some(lesson) => &lesson.title,
            None => self.scene().map_or("Your cluster", Scene::title),
        }
    }

    pub fn lesson(&self) -> Option<LessonKind> {
        self.place.lesson.as_ref().map(|lesson| lesson.kind)
    }

    pub const fn is_in_lesson(&self) -> bool {
        self.place.lesson.is_some()
    }

    pub const fn tool(&self) -> Option<Tool> {
        self.tool
    }

    /// Whether this tool is open, and Details hasn't taken its room.
    pub fn shows(&self, tool: Tool) -> bool {
        self.tool == Some(tool) && self.details().is_none()
    }

    pub const fn is_in_replay(&self) -> bool {
        matches!(self.tool, Some(Tool::ScriptReplay))
    }

    pub const fn workspace(&self) -> Option<Workspace> {
        self.workspace
    }

    /// Whether the form of Build a cluster and What if is open.
    pub const fn has_builder(&self) -> bool {
        matches!(self.workspace, Some(Workspace::Build | Workspace::WhatIf))
    }

    pub fn page(&self) -> Option<FullPage> {
        self.page.map(|(page, _)| page)
    }

    /// Whether the run stands still because it is hidden.
    pub fn holds_run(&self) -> bool {
        self.is_blank() || matches!(self.page, Some((_, OpenedBy::Visitor)))
    }

    /// What the camera has zoomed in on, outside a node.
    pub fn zoom(&self) -> Option<Zoom> {
        self.focus.zoom.filter(|_| self.focus.node.is_none())
    }

    pub const fn open_node(&self) -> Option<NodeId> {
        self.focus.node
    }

    pub fn selection(&self) -> &[Thing] {
        &self.focus.selection
    }

    /// The most recently selected object.
    pub fn selected(&self) -> Option<Thing> {
        self.focus.selection.last().copied()
    }

    /// The selected entry of the Raft log, while the log is in view.
    pub fn entry(&self) -> Option<EntryId> {
        self.focus.entry.filter(|_| self.details() == Some(Tab::Raft))
    }

    /// Whether only a part of the cluster is in view.
    pub fn is_close_up(&self) -> bool {
        self.focus.zoom.is_some()
            || self.focus.node.is_some()
            || self.selected().is_some_and(|thing| thing.part().is_some())
    }

    /// The view that Details shows, or `None` while it is closed.
    pub fn details(&self) -> Option<Tab> {
        let Details { tab, is_open, is_inspecting } = self.details;
        if is_inspecting { Some(Tab::Selected) } else { (is_open == Some(true)).then_some(tab) }
    }

    /// Whether the page is enlarged for a projector.
    pub const fn has_slides(&self) -> bool {
        self.slides.is_some()
    }

    /// What the presenter view shows. A lesson is only enlarged, so it has none.
    pub fn presentation(&self) -> Option<Presentation> {
        self.slides.filter(|_| !self.is_in_lesson()).map(|slides| slides.presentation)
    }

    /// Whether the presenter has blanked the screen.
    pub fn is_blank(&self) -> bool {
        self.slides.is_some_and(|slides| slides.is_blank)
    }

    pub const fn layers(&self) -> &Layers {
        &self.layers
    }

    /// Whether a dialog or a menu is open.
    pub fn has_dialog(&self) -> bool {
        Layers { pen: None, ..self.layers } != Layers::default()
    }

    #[must_use]
    pub fn without_dialogs(&self) -> Location {
        Location { layers: Layers { pen: self.layers.pen, ..Layers::default() }, ..self.clone() }
    }

    /// Whether a layer, a page or a workspace is in front of the scene.
    pub fn is_obscured(&self) -> bool {
        self.layers != Layers::default() || self.page.is_some() || self.workspace.is_some()
    }
}
