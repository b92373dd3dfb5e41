//! What Escape does. Scripts also have `dismiss`, which never closes Details or leaves a scene.

use super::transition::Step;
use super::{Effect, Facts, LessonKind, Level, Location, Navigate, Tool, Workspace, Zoom};
use crate::intent::{FullPage, ScriptIntent};
use crate::page_command::{FeatureCommand, PageCommand, RunCommand};
use crate::scenes::Scene;
use switchyard_actions::intent_error::IntentError;

impl Location {
    /// Closes the topmost layer, page or workspace, if there is one.
    fn close_topmost(&mut self) -> bool {
        let (take, layers) = (std::mem::take, &mut self.layers);
        take(&mut layers.export)
            || take(&mut layers.help)
            || take(&mut layers.legend)
            || take(&mut layers.settings)
            || self.page.take().is_some()
            || layers.menu.take().is_some()
            || layers.pen.take().is_some()
            || self.workspace.take().is_some()
            || layers.form.take().is_some()
    }
}

impl Step<'_> {
    pub(super) fn dismiss(&mut self) -> Result<(), IntentError> {
        let Facts { is_importing, holds_view, is_hall, .. } = *self.facts;
        match (self.at.focus.node, self.at.selected()) {
            _ if self.at.close_topmost() => {}
            _ if is_importing => self.then(PageCommand::Run(RunCommand::CloseImport)),
            _ if self.at.is_in_replay() => self.return_to_script(),
            (Some(_), None) => self.open_node(None)?,
            (None, None) if holds_view || is_hall && self.at.is_close_up() => self.reset_camera(),
            _ => self.select(None)?,
        }
        Ok(())
    }

    pub(super) fn escape(&mut self) -> Result<(), IntentError> {
        let Facts { is_importing, is_framed, has_controls, has_strip, holds_view, .. } = *self.facts;
        let (page, workspace) = (self.at.page(), self.at.workspace);
        if self.at.close_topmost() {
            // These two are one level below another page or workspace.
            if page == Some(FullPage::Glossary) && self.at.page.is_none() {
                self.apply(Navigate::ShowPage(Some(FullPage::Learn)))?;
            } else if workspace == Some(Workspace::WhatIf) && self.at.workspace.is_none() {
                self.at.workspace = Some(Workspace::ReplayCheck);
            }
            return Ok(());
        }
        let focus = &self.at.focus;
        match (focus.node, focus.zoom) {
            _ if is_importing => self.then(PageCommand::Run(RunCommand::CloseImport)),
            (None, _) if is_framed && !has_controls => self.effects.push(Effect::ReleaseKeyboard),
            _ if self.at.entry().is_some() => self.apply(Navigate::SelectEntry(None))?,
            _ if !focus.selection.is_empty() => self.select(None)?,
            (Some(_), Some(visited @ (Zoom::Thing(_) | Zoom::Pod(_)))) => {
                self.go_up_to(Level::Zoom(visited))?;
            }
            (Some(_), _) | (_, Some(_)) => self.go_up_to(Level::Place)?,
            _ if self.at.is_in_replay() => self.return_to_script(),
            _ if is_framed => self.effects.push(Effect::ReleaseKeyboard),
            // A lab's step may depend on its view.
            _ if self.at.details().is_some() && self.at.lesson() != Some(LessonKind::Lab) => {
                self.apply(Navigate::ToggleDetails)?;
            }
            _ if has_strip => self.then(PageCommand::Feature(FeatureCommand::ShowStrip(false))),
            _ if holds_view => self.reset_camera(),
            _ => self.leave_scene()?,
        }
        Ok(())
    }

    /// An embed, a lesson, a talk and the visitor's own cluster stay, because one key too many must not end them.
    fn leave_scene(&mut self) -> Result<(), IntentError> {
        let (Facts { is_framed, has_header, has_own_files, .. }, at) = (*self.facts, &self.at);
        let is_in_other_run = at.place.scene != Some(Scene::HOME);
        match at.tool {
            _ if is_framed || !has_header || at.is_in_lesson() || at.has_slides() => self.select(None)?,
            Some(Tool::Script | Tool::Operations) if is_in_other_run => self.at.tool = None,
            _ if has_own_files || at.is_home() || at.scene().is_none() => self.select(None)?,
            _ => self.go_home(),
        }
        Ok(())
    }

    fn return_to_script(&mut self) {
        self.open_tool(Tool::Script);
        self.then(PageCommand::Feature(FeatureCommand::Script(ScriptIntent::Edit)));
    }

    fn then(&mut self, command: PageCommand) {
        self.effects.push(Effect::Then(command));
    }
}
