//! The one function that changes a location.

use switchyard_model::NodeId;

use super::{
    Destination, Details, Effect, Facts, Focus, Layers, LessonKind, Location, Navigate, OpenedBy,
    Presentation, Slides, Tool, Workspace, Zoom,
};
use crate::intent::{FullPage, InvestigateIntent, LabIntent, Tab};
use crate::page_command::{FeatureCommand, PageCommand};
use crate::scenes::Scene;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::resolve::known;
use switchyard_actions::selection;
use switchyard_actions::thing::Thing;

/// Returns the location after an event, and what else has to happen. An event that is refused changes nothing.
pub fn transition(from: &Location, event: Navigate, facts: &Facts<'_>) -> (Location, Vec<Effect>) {
    let mut step = Step { at: from.clone(), effects: Vec::new(), facts };
    match step.apply(event) {
        Ok(()) => (step.at, step.effects),
        Err(error) => (from.clone(), vec![Effect::Refuse(error)]),
    }
}

/// A transition that is under way.
pub(super) struct Step<'a> {
    pub(super) at: Location,
    pub(super) effects: Vec<Effect>,
    pub(super) facts: &'a Facts<'a>,
}

impl Step<'_> {
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn apply(&mut self, event: Navigate) -> Result<(), IntentError> {
        let world = self.facts.world;
        let at = &mut self.at;
        match event {
            Navigate::OpenScene(scene) => self.open_scene(scene),
            Navigate::GoHome => self.go_home(),
            Navigate::OpenTool(tool) => self.open_tool(tool),
            Navigate::ShowPage(page) => self.show_page(page),
            Navigate::ShowBuilder(true) => {
                let is_what_if = matches!(at.workspace, Some(Workspace::ReplayCheck | Workspace::WhatIf));
                at.workspace = Some(if is_what_if { Workspace::WhatIf } else { Workspace::Build });
                at.page = None;
            }
            Navigate::ShowBuilder(false) => _ = at.workspace.take_if(|open| *open != Workspace::ReplayCheck),
            Navigate::ShowReplayCheck(true) if !self.facts.source.has_recorded_waits() => {
                return Err(IntentError::NoRecordedWaits);
            }
            Navigate::ShowReplayCheck(true) => at.workspace = Some(Workspace::ReplayCheck),
            Navigate::ShowReplayCheck(false) => {
                _ = at.workspace.take_if(|open| *open == Workspace::ReplayCheck);
            }
            Navigate::ToggleSlides if at.has_slides() => at.slides = None,
            Navigate::ToggleSlides => (at.slides, at.workspace) = (Some(slides(Presentation::Menu)), None),
            Navigate::ToggleBlank => at.slides.iter_mut().for_each(|slides| slides.is_blank ^= true),

            Navigate::OpenDetails(tab) => self.open_details(tab),
            Navigate::ToggleDetails => {
                at.details =
                    Details { is_open: Some(at.details().is_none()), is_inspecting: false, ..at.details };
                at.layers.settings = false;
            }
            Navigate::CloseDetails => self.close_details(),

            Navigate::ShowExport(is_shown) => at.layers.export = is_shown,
            Navigate::ToggleHelp => at.layers.help ^= true,
            Navigate::ShowLegend(is_shown) => at.layers.legend = is_shown,
            Navigate::ShowSettings(is_shown) => at.layers.settings = is_shown,
            Navigate::ShowMenu(place) => at.layers.menu = place,
            Navigate::TakePen(direction) => {
                (at.layers.pen, at.layers.menu) = (direction, None);
                self.effects.extend(direction.map(|_| Effect::LookAway));
            }
            Navigate::ShowForm(kind) => at.layers.form = kind,

            Navigate::Select(thing) => self.select(thing)?,
            Navigate::SelectAlso(thing) => {
                self.set_selection(selection::toggled(world, self.at.selection(), thing)?);
                self.effects.push(Effect::Picked { replaces_selection: false });
            }
            Navigate::SelectEntry(entry) => {
                at.focus.entry = entry;
                self.effects.push(Effect::Picked { replaces_selection: false });
            }
            Navigate::OpenNode(node) => self.open_node(node)?,
            Navigate::ResetCamera => self.reset_camera(),
            Navigate::FrameSelection => self.show(selection::last(self.at.selection())?)?,
            Navigate::Show(thing) => self.show(thing)?,
            Navigate::ShowPod(pod) => self.aim(Some(Zoom::Pod(pod))),
            Navigate::ShowNextDown => {
                if let Some(node) = selection::next_down(world, at.selected()) {
                    self.set_selection(vec![node]);
                    self.aim(Some(Zoom::Thing(node)));
                }
            }
            Navigate::LookAt(thing) => self.look_at(thing)?,

            Navigate::OpenLevel(index) => self.open_level(index)?,
            Navigate::Dismiss => self.dismiss()?,
            Navigate::Escape => self.escape()?,

            Navigate::Loaded(scene) => self.loaded(scene),
            Navigate::LessonChanged(lesson) => at.place.lesson = lesson,
            Navigate::Linked(display) => self.take_link(&display),
            Navigate::Restore(earlier) => self.restore(*earlier),
            Navigate::Swap(other) => {
                *at = *other;
                return Ok(());
            }
            // The camera is inside the node, and the zoom is the view to return to.
            Navigate::Zoomed(_) if at.focus.node.is_some() => {}
            Navigate::Zoomed(zoom) => at.focus.zoom = zoom,
            Navigate::Presenting(presentation) => at.slides = presentation.map(slides),
            Navigate::FilesArrived => self.open_files(),
            Navigate::FilesStarted { .. } if self.facts.source.is_snapshot() => {
                self.open_tool(Tool::Forecast);
            }
            Navigate::FilesStarted { is_by_visitor } => {
                if is_by_visitor && self.facts.source.has_recorded_waits() {
                    at.workspace = Some(Workspace::ReplayCheck);
                }
            }
            Navigate::Preselect(thing) => self.set_selection(selection::only(world, thing)?),
            Navigate::RevealAction => {
                // A job or a part would keep the network in view instead.
                let closed = at.focus.node.take().map(Thing::Node);
                self.keep_selected(|thing| {
                    !matches!(thing, Thing::Job(_) | Thing::Part(_)) && Some(thing) != closed
                });
                self.aim(None);
            }
            Navigate::ClearFocus => {
                self.clear_focus();
                self.aim(None);
            }
        }
        Ok(())
    }

    fn open_scene(&mut self, scene: Scene) {
        // The forecast's sample belongs to that scene, so other scenes don't open on it.
        let is_on_files =
            self.facts.has_own_files || !self.facts.source.is_snapshot() || scene == Scene::Forecast;
        let is_elsewhere = !self.at.is_in_lesson() && self.at.place.scene != Some(scene);
        match (scene.definition().open_on_files)(self.facts.source).filter(|_| is_on_files && is_elsewhere) {
            Some(intent) => {
                self.at.page = None;
                self.close_details();
                self.effects.push(Effect::Then(intent.into()));
            }
            None => self.effects.push(Effect::Load(Destination::Scene(scene))),
        }
    }

    pub(super) fn go_home(&mut self) {
        if !self.facts.is_home_run {
            return self.effects.push(Effect::Load(Destination::Home));
        }
        self.set_tool(None);
        self.close_details();
        self.clear_focus();
        self.reset_camera();
        (self.at.workspace, self.at.page, self.at.slides, self.at.layers) =
            (None, None, None, Layers::default());
    }

    pub(super) fn open_tool(&mut self, tool: Tool) {
        // The cluster behind this scene can't be used, so another one has to start.
        if self.at.is_covered() {
            return self.effects.push(Effect::Load(Destination::Scene(tool.scene())));
        }
        self.at.layers.settings = false;
        if tool == Tool::Forecast && !self.facts.source.is_snapshot() {
            return self.open_files();
        }
        self.set_tool(Some(tool));
        self.at.details = Details { tab: self.at.details.tab, ..Details::CLOSED };
        self.at.page.take_if(|(page, _)| *page == FullPage::Files);
    }

    pub(super) fn set_tool(&mut self, tool: Option<Tool>) {
        let was_in_replay = self.at.is_in_replay();
        self.at.tool = tool;
        if was_in_replay && !self.at.is_in_replay() {
            self.clear_focus();
            self.effects.push(Effect::EndReplay);
        }
    }

    fn show_page(&mut self, page: Option<FullPage>) {
        if self.at.page() != page {
            self.at.page = page.map(|page| (page, OpenedBy::Visitor));
        }
        self.at.layers.settings &= page.is_none();
        // Your files takes a form's place for a while, but the other pages would be behind it.
        self.at.workspace.take_if(|_| page.is_some_and(|page| page != FullPage::Files));
    }

    pub(super) fn open_files(&mut self) {
        if self.at.page() != Some(FullPage::Files) {
            self.at.page = Some((FullPage::Files, OpenedBy::Files));
        }
    }

    fn open_details(&mut self, tab: Tab) {
        self.at.layers.settings = false;
        if tab == Tab::Selected {
            self.at.details.is_inspecting = true;
        } else {
            self.at.details = Details { tab, is_open: Some(true), is_inspecting: false };
        }
    }

    fn close_details(&mut self) {
        let Location { details, tool, layers, .. } = &mut self.at;
        (details.is_open, details.is_inspecting, layers.settings) =
            (details.is_open.map(|_| false), false, false);
        tool.take_if(|tool| *tool != Tool::ScriptReplay);
    }

    pub(super) fn select(&mut self, thing: Option<Thing>) -> Result<(), IntentError> {
        let Facts { world, has_controls, .. } = *self.facts;
        self.set_selection(selection::only(world, thing)?);
        self.at.focus.entry = None;
        self.effects.push(Effect::Picked { replaces_selection: true });
        match (thing, self.at.lesson()) {
            (None, _) | (_, None) => {}
            (_, Some(LessonKind::Incident)) if has_controls && self.at.details().is_none() => {
                let look = LabIntent::Investigate(InvestigateIntent::LookAt(thing));
                self.effects.push(Effect::Then(PageCommand::Feature(FeatureCommand::Lab(look))));
            }
            // The cards beside the scene explain the selected job, and need the room.
            (Some(Thing::Job(_)), _) if world.fabric().is_some() || world.reliability().is_some() => {}
            // A lesson has the caption, so its selection is explained in Details.
            _ => self.open_details(Tab::Selected),
        }
        Ok(())
    }

    pub(super) fn set_selection(&mut self, selection: Vec<Thing>) {
        self.at.details.is_inspecting &= !selection.is_empty() || self.at.focus.selection.is_empty();
        self.at.focus.selection = selection;
    }

    fn keep_selected(&mut self, keeps: impl Fn(Thing) -> bool) {
        self.set_selection(self.at.selection().iter().copied().filter(|thing| keeps(*thing)).collect());
    }

    fn clear_focus(&mut self) {
        self.set_selection(Vec::new());
        self.at.focus = Focus::default();
    }

    pub(super) fn open_node(&mut self, node: Option<NodeId>) -> Result<(), IntentError> {
        let world = self.facts.world;
        if let Some(node) = node {
            known(world, Thing::Node(node))?;
            // The first look is at the whole node, unless the visitor came for one of its jobs or parts.
            let is_on_node = |job| {
                world.cluster_state().job(job).is_some_and(|job| job.placement.nodes().any(|own| own == node))
            };
            self.keep_selected(|thing| match thing {
                Thing::Job(job) => is_on_node(job),
                Thing::Part(_) => thing.node() == Some(node),
                _ => false,
            });
        } else if self.at.focus.node.is_some() {
            // The camera returns to the whole cluster by itself.
            self.at.focus.zoom = None;
        }
        self.at.focus.node = node;
        self.effects.push(Effect::Picked { replaces_selection: false });
        Ok(())
    }

    pub(super) fn reset_camera(&mut self) {
        self.at.focus.node = None;
        self.keep_selected(|thing| !matches!(thing, Thing::Part(_)));
        self.aim(None);
        self.effects.push(Effect::LookAway);
    }

    fn show(&mut self, thing: Thing) -> Result<(), IntentError> {
        self.aim(Some(Zoom::Thing(selection::visible(self.facts.world, thing)?)));
        Ok(())
    }

    pub(super) fn aim(&mut self, zoom: Option<Zoom>) {
        if self.at.focus.node.is_none() {
            self.at.focus.zoom = zoom;
        }
        self.effects.push(Effect::Aim(zoom));
    }

    fn look_at(&mut self, thing: Option<Thing>) -> Result<(), IntentError> {
        let inside = thing.filter(|thing| !matches!(thing, Thing::Node(_))).and_then(Thing::node);
        // A part is drawn, or told apart from its neighbors, only while it is selected.
        let part = thing.filter(|thing| inside.is_some() || thing.part().is_some());
        let was_inspecting = self.at.details.is_inspecting;
        self.reset_camera();
        self.open_node(inside)?;
        self.select(part)?;
        self.at.details.is_inspecting |= was_inspecting && part.is_some();
        thing.filter(|_| part.is_none()).map_or(Ok(()), |thing| self.show(thing))
    }

    /// Closes whatever referred to the previous run.
    fn loaded(&mut self, scene: Option<Scene>) {
        let source = self.facts.source;
        self.set_tool(match self.at.tool {
            Some(Tool::ScriptReplay) => Some(Tool::Script),
            Some(Tool::Forecast) if !source.is_snapshot() => None,
            other => other,
        });
        self.clear_focus();
        let at = &mut self.at;
        (at.place.scene, at.layers.menu) = (scene, None);
        at.page.take_if(|(page, _)| *page == FullPage::Scenes);
        if !source.has_recorded_waits() {
            at.workspace = at.has_builder().then_some(Workspace::Build);
        }
    }

    fn restore(&mut self, earlier: Location) {
        let Facts { world, source, .. } = *self.facts;
        // A replay would have to be computed again.
        self.set_tool(if earlier.is_in_replay() { Some(Tool::Script) } else { earlier.tool });
        // A change to the run's settings may have removed an object since.
        let exists = |thing: &Thing| known(world, *thing).is_ok();
        let mut focus = earlier.focus;
        focus.selection.retain(exists);
        focus.node.take_if(|node| !exists(&Thing::Node(*node)));
        focus.zoom.take_if(|zoom| matches!(zoom, Zoom::Thing(thing) if !exists(thing)));
        let workspace =
            earlier.workspace.filter(|open| *open == Workspace::Build || source.has_recorded_waits());
        let (place, tool) = (std::mem::take(&mut self.at.place), self.at.tool);
        let slides = earlier.slides.map(|earlier| slides(earlier.presentation));
        self.at = Location { place, tool, workspace, focus, slides, layers: Layers::default(), ..earlier };
        self.effects.extend([Effect::Aim(self.at.zoom()), Effect::Picked { replaces_selection: true }]);
    }
}

const fn slides(presentation: Presentation) -> Slides {
    Slides { presentation, is_blank: false }
}

impl Details {
    pub(super) const CLOSED: Details =
        Details { tab: Tab::Queue, is_open: Some(false), is_inspecting: false };
}
