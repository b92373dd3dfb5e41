//! Hand-checked paths through the page.
#![allow(clippy::unwrap_used)]

use std::rc::Rc;

use switchyard_actions::testing::{job, scenario, world};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{NodeId, RackId};
use switchyard_runs::run_source::{JobSource, RunSource};
use switchyard_sim::World;

use super::*;
use crate::intent::Intent;
use crate::page_command::{PageCommand, admit};

/// Stands in for the app. Its run is a trace with recorded waits, and every load succeeds at once.
#[derive(Clone)]
pub(super) struct Visitor {
    pub(super) at: Location,
    pub(super) run: Rc<(World, RunSource)>,
    pub(super) is_framed: bool,
    pub(super) has_own_files: bool,
}

impl Visitor {
    pub(super) fn new() -> Self {
        Self::of(world(4, vec![job(1, "a", 0, 600, 3)], 60))
    }

    pub(super) fn of(world: World) -> Self {
        let trace = InputFile { has_waits: true, ..InputFile::new("jobs.txt", b"") };
        let run = Rc::new((world, RunSource::new(scenario(), JobSource::File(trace))));
        Visitor { at: Location::home(), run, is_framed: false, has_own_files: false }
    }

    pub(super) fn facts(&self) -> Facts<'_> {
        Facts {
            is_framed: self.is_framed,
            has_own_files: self.has_own_files,
            is_home_run: self.at.place == Location::home().place,
            ..Facts::of_run(&self.run.0, &self.run.1)
        }
    }

    pub(super) fn levels(&self) -> Vec<Level> {
        self.at.levels(&self.run.0)
    }

    pub(super) fn send(&mut self, intent: Intent) -> &mut Self {
        for command in admit(intent.into(), &self.at, &self.facts()).unwrap() {
            if let PageCommand::Navigate(event) = command {
                self.go(event);
            }
        }
        self
    }

    pub(super) fn go(&mut self, event: Navigate) -> &mut Self {
        let (next, effects) = transition(&self.at, event, &self.facts());
        self.at = next;
        for effect in effects {
            match effect {
                Effect::Load(Destination::Scene(scene)) => {
                    self.go(Navigate::Loaded(Some(scene))).go(Navigate::Linked(Box::default()));
                }
                Effect::Load(Destination::Home) => {
                    self.go(Navigate::Loaded(Some(Scene::HOME)))
                        .go(Navigate::Restore(Box::new(Location::home())));
                }
                _ => {}
            }
        }
        self
    }
}

const NODE: Intent = Intent::OpenNode(Some(NodeId(1)));
const RACK: Thing = Thing::Rack(RackId(0));

#[test]
fn escape_returns_to_a_rack_only_if_the_visitor_came_from_it() {
    assert_eq!(Visitor::new().send(NODE).send(Intent::Escape).levels(), [Level::Place]);
    let from_rack = Visitor::new().send(Intent::Show(RACK)).send(NODE).send(Intent::Escape).levels();
    assert_eq!(from_rack, [Level::Place, Level::Zoom(Zoom::Thing(RACK))]);
}

#[test]
fn escape_leads_from_what_if_to_the_replay_check_but_dismiss_closes_both() {
    for (intent, workspace) in [(Intent::Escape, Some(Workspace::ReplayCheck)), (Intent::Dismiss, None)] {
        let mut visitor = Visitor::new();
        visitor.send(Intent::ShowReplayCheck(true)).send(Intent::ShowClusterBuilder(true));
        assert_eq!(visitor.at.workspace(), Some(Workspace::WhatIf));
        assert_eq!(visitor.send(intent).at.workspace(), workspace);
    }
}

#[test]
fn escape_closes_a_tool_on_the_visitors_files_and_then_stays() {
    let mut visitor = Visitor { has_own_files: true, ..Visitor::new() };
    visitor.go(Navigate::Loaded(None)).send(Intent::OpenTab(Tab::Automation));
    for _ in 0..2 {
        assert_eq!(visitor.send(Intent::Escape).at.scene(), None);
    }
}

#[test]
fn details_starts_untouched_and_remembers_its_view() {
    let mut visitor = Visitor::new();
    assert_eq!(visitor.at.to_display().tab, None);
    visitor.send(Intent::OpenTab(Tab::Gantt)).send(Intent::ToggleDock);
    assert_eq!(visitor.at.to_display().tab, Some(None));
    visitor.send(Intent::ToggleDock).send(Intent::Select(Some(RACK))).send(Intent::OpenTab(Tab::Selected));
    assert_eq!(visitor.at.details(), Some(Tab::Selected));
    assert_eq!(visitor.send(Intent::Select(None)).at.details(), Some(Tab::Gantt));
}

#[test]
fn screens_and_deeper_levels_get_history_entries() {
    use HistoryChange::{Push, Replace};
    let mut visitor = Visitor::new();
    for (intent, change) in [
        (Intent::ToggleHelp, Replace),
        (Intent::ToggleDock, Push),
        (Intent::Select(Some(RACK)), Push),
        (Intent::Select(Some(Thing::Signal)), Replace),
        (Intent::Select(None), Replace),
        (NODE, Push),
        (Intent::OpenNode(Some(NodeId(2))), Replace),
        (Intent::Home, Push),
        (Intent::ShowReplayCheck(true), Push),
        (Intent::ShowPage(Some(FullPage::Scenes)), Push),
    ] {
        let before = visitor.at.clone();
        assert_eq!(history_change(&before, &visitor.send(intent.clone()).at), change, "{intent:?}");
    }
}

#[test]
fn in_a_frame_escape_leaves_details_open() {
    let mut visitor = Visitor { is_framed: true, ..Visitor::new() };
    assert!(visitor.send(Intent::ToggleDock).send(Intent::Escape).at.details().is_some());
}
