//! The levels of a location, which the breadcrumb lists.

use switchyard_model::NodeId;
use switchyard_sim::World;

use super::transition::Step;
use super::{Location, Navigate, Workspace, Zoom};
use crate::intent::FullPage;
use switchyard_actions::entry::EntryId;
use switchyard_actions::intent_error::IntentError;
use switchyard_actions::thing::Thing;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Level {
    /// The whole cluster of the scene or the lesson.
    Place,
    Page(FullPage),
    Workspace(Workspace),
    Zoom(Zoom),
    Node(NodeId),
    Selection(Thing),
    Entry(EntryId),
}

impl Location {
    /// The levels from the outermost to the current one. An open node is listed under its rack, even if the visitor
    /// never looked at that.
    pub fn levels(&self, world: &World) -> Vec<Level> {
        match (self.page(), self.workspace) {
            (Some(FullPage::Glossary), _) => [FullPage::Learn, FullPage::Glossary].map(Level::Page).into(),
            (Some(page), _) => vec![Level::Page(page)],
            (None, Some(Workspace::WhatIf)) => {
                vec![
                    Level::Place,
                    Level::Workspace(Workspace::ReplayCheck),
                    Level::Workspace(Workspace::WhatIf),
                ]
            }
            (None, Some(workspace)) => vec![Level::Place, Level::Workspace(workspace)],
            (None, None) => self.levels_in_cluster(world),
        }
    }

    fn levels_in_cluster(&self, world: &World) -> Vec<Level> {
        let mut levels = vec![Level::Place];
        let innermost = if let Some(node) = self.focus.node.and_then(|node| world.fleet().node(node)) {
            levels.extend([Level::Zoom(Zoom::Thing(Thing::Rack(node.rack))), Level::Node(node.id)]);
            Some(Zoom::Thing(Thing::Node(node.id)))
        } else {
            levels.extend(self.focus.zoom.map(Level::Zoom));
            self.focus.zoom
        };
        levels.extend(
            self.selected().filter(|thing| innermost != Some(Zoom::Thing(*thing))).map(Level::Selection),
        );
        levels.extend(self.entry().map(Level::Entry));
        levels
    }
}

impl Step<'_> {
    pub(super) fn open_level(&mut self, index: usize) -> Result<(), IntentError> {
        // A second click can arrive after the level is gone.
        self.at.levels(self.facts.world).get(index).map_or(Ok(()), |level| self.go_up_to(*level))
    }

    pub(super) fn go_up_to(&mut self, level: Level) -> Result<(), IntentError> {
        match level {
            Level::Place => {
                self.at.workspace = None;
                self.select(None)?;
                self.reset_camera();
            }
            Level::Page(page) => self.apply(Navigate::ShowPage(Some(page)))?,
            Level::Workspace(workspace) => self.at.workspace = Some(workspace),
            Level::Zoom(zoom) => {
                self.at.focus.node = None;
                self.select(None)?;
                self.aim(Some(zoom));
            }
            Level::Node(_) => self.select(None)?,
            Level::Selection(_) => self.apply(Navigate::SelectEntry(None))?,
            Level::Entry(_) => {}
        }
        Ok(())
    }
}
