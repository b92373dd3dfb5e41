//! Which changes of location get an entry in the browser's history.

use super::{Location, Tool};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryChange {
    Push,
    Replace,
}

/// Each new screen gets an entry. So does zooming in, selecting or opening Details, so that Back undoes it. Choosing another object at the
/// same level doesn't, because Back would then take many presses to get anywhere.
pub fn history_change(before: &Location, after: &Location) -> HistoryChange {
    if before.is_same_screen(after) && after.depth() <= before.depth() {
        HistoryChange::Replace
    } else {
        HistoryChange::Push
    }
}

impl Location {
    /// Whether going from one of these to the other with Back would seem to do nothing.
    pub fn is_same_level(&self, other: &Location) -> bool {
        self.is_same_screen(other) && self.depth() == other.depth()
    }

    fn is_same_screen(&self, other: &Location) -> bool {
        if self.page.is_some() || other.page.is_some() {
            return self.page() == other.page();
        }
        // A lesson opens tools and changes its run by itself.
        let is_same_place = self.place.lesson == other.place.lesson
            && (self.is_in_lesson() || (self.place.scene, self.tool) == (other.place.scene, other.tool));
        is_same_place
            && (self.workspace, self.presentation()) == (other.workspace, other.presentation())
            && (!self.follows_focus() || self.focus.node.is_some() == other.focus.node.is_some())
    }

    /// Lessons and slides move the camera by themselves, and a page or a form hides it.
    const fn follows_focus(&self) -> bool {
        !self.is_in_lesson() && !self.has_slides() && self.page.is_none() && self.workspace.is_none()
    }

    fn depth(&self) -> usize {
        // The forecast selects a job by itself.
        let has_selection = self.selected().is_some() && self.tool != Some(Tool::Forecast);
        let levels = [self.zoom().is_some(), has_selection, self.entry().is_some(), self.details().is_some()];
        levels.into_iter().filter(|is_open| *is_open && self.follows_focus()).count()
    }
}
