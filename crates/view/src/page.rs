//! What of the page is open, apart from the run: tab, help, filter.

use crate::embed::Controls;
use crate::events::EventFilter;
use crate::gantt::LaneOf;
use crate::intent::{CutDirection, Intent, Tab};
use crate::menu::MenuPlace;
use crate::panel_layout::{LOW, Rect, Width};
use crate::queue::{QueueFilter, Sort};

/// What of the page is open.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PageState {
    tab: Tab,
    /// Whether the dock shows more than its tabs; nothing until the visitor decides.
    open: Option<bool>,
    controls: Controls,
    help: bool,
    captions_off: bool,
    projector: bool,
    policies: bool,
    menu: Option<MenuPlace>,
    pen: Option<CutDirection>,
    filter: EventFilter,
    message: Option<u64>,
    lanes: LaneOf,
    sort: Sort,
    part: QueueFilter,
}

impl PageState {
    /// The tab that is open on a page of this size; nothing while the dock is folded. Low pages keep it folded until
    /// the visitor opens it, and only narrow ones have a tab for the selection.
    pub fn open_tab(&self, page: Rect) -> Option<Tab> {
        if self.controls != Controls::Full {
            return (self.open == Some(true)).then_some(self.tab);
        }
        let narrow = Width::of(page.width()) == Width::Narrow;
        let tab = if self.tab == Tab::Selected && !narrow { Tab::Charts } else { self.tab };
        self.open.unwrap_or(page.height() >= LOW).then_some(tab)
    }

    /// The tab that somebody has opened, even if it is folded now. A figure shows no other.
    pub fn asked_tab(&self) -> Option<Tab> {
        self.open.map(|_| self.tab)
    }

    /// The tab that was chosen: `Some(None)` if the dock was folded, nothing if that is left to the page's size.
    pub fn dock(&self) -> Option<Option<Tab>> {
        self.open.map(|open| open.then_some(self.tab))
    }

    pub fn set_dock(&mut self, dock: Option<Option<Tab>>) {
        (self.open, self.tab) = (dock.map(|tab| tab.is_some()), dock.flatten().unwrap_or_default());
    }

    /// How much of the page is shown around the scene.
    pub const fn controls(&self) -> Controls {
        self.controls
    }

    pub const fn set_controls(&mut self, controls: Controls) {
        self.controls = controls;
    }

    /// Whether keys and marks are shown.
    pub const fn help(&self) -> bool {
        self.help
    }

    /// Whether the scene has captions.
    pub const fn captions(&self) -> bool {
        !self.captions_off
    }

    /// Whether all is drawn large, for a lecture room.
    pub const fn projector(&self) -> bool {
        self.projector
    }

    /// Whether the policies to choose from are shown.
    pub const fn policies(&self) -> bool {
        self.policies
    }

    /// For what the menu of interventions is open, and where.
    pub const fn menu(&self) -> Option<MenuPlace> {
        self.menu
    }

    /// Whether the pen that cuts the network is in hand, and what it cuts.
    pub const fn pen(&self) -> Option<CutDirection> {
        self.pen
    }

    /// Which events are shown.
    pub const fn filter(&self) -> EventFilter {
        self.filter
    }

    /// The number of the message that is read closely.
    pub const fn message(&self) -> Option<u64> {
        self.message
    }

    /// What has a lane in the Gantt chart.
    pub const fn lanes(&self) -> LaneOf {
        self.lanes
    }

    /// How the queue is sorted.
    pub const fn sort(&self) -> Sort {
        self.sort
    }

    /// Which part of the queue is shown.
    pub const fn part(&self) -> QueueFilter {
        self.part
    }

    /// Applies what an intent means for the page; tells whether it means anything.
    pub fn apply(&mut self, intent: &Intent, page: Rect) -> bool {
        match intent {
            Intent::OpenTab(tab) => {
                self.tab = *tab;
                self.open = Some(true);
            }
            Intent::ToggleDock => self.open = Some(self.open_tab(page).is_none()),
            Intent::ToggleHelp => self.help = !self.help,
            Intent::ToggleCaptions => self.captions_off = !self.captions_off,
            Intent::ToggleProjector => {
                self.projector = !self.projector;
                self.captions_off &= !self.projector;
            }
            Intent::ShowPolicies(show) => self.policies = *show,
            Intent::ShowMenu(place) => self.menu = *place,
            Intent::TakePen(direction) => (self.pen, self.menu) = (*direction, None),
            Intent::Dismiss if self.menu.is_some() => self.menu = None,
            Intent::Dismiss if self.pen.is_some() => self.pen = None,
            Intent::Dismiss if self.policies => self.policies = false,
            Intent::Dismiss if self.help => self.help = false,
            Intent::ReadMessage(number) => self.message = *number,
            Intent::FilterEvents(filter) => self.filter = *filter,
            Intent::GanttBy(lane) => self.lanes = *lane,
            Intent::SortQueue(column) => self.sort = self.sort.after(*column),
            Intent::FilterQueue(part) => self.part = *part,
            _ => return false,
        }
        true
    }

    /// Another run has begun: its accounts and messages are numbered anew.
    pub const fn forget_run(&mut self) {
        (self.part, self.message, self.menu) = (QueueFilter::All, None, None);
    }

    /// Something was selected: a narrow page explains it in the sheet, since there is no room beside the scene.
    pub fn selected(&mut self, page: Rect) {
        if self.controls == Controls::Full && Width::of(page.width()) == Width::Narrow {
            self.apply(&Intent::OpenTab(Tab::Selected), page);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PHONE: Rect = Rect { left: 0.0, top: 0.0, right: 390.0, bottom: 844.0 };
    const EMBED: Rect = Rect { left: 0.0, top: 0.0, right: 800.0, bottom: 450.0 };
    const DESK: Rect = Rect { left: 0.0, top: 0.0, right: 1_280.0, bottom: 720.0 };

    #[test]
    fn low_pages_begin_folded_and_open_at_a_tab() {
        let mut page = PageState::default();
        assert_eq!(page.open_tab(EMBED), None);
        assert_eq!(page.open_tab(DESK), Some(Tab::Charts));
        page.apply(&Intent::OpenTab(Tab::Queue), EMBED);
        assert_eq!(page.open_tab(EMBED), Some(Tab::Queue));
        page.apply(&Intent::ToggleDock, EMBED);
        assert_eq!((page.open_tab(EMBED), page.open_tab(DESK)), (None, None));
    }

    #[test]
    fn a_selection_opens_the_sheet_of_a_phone_and_nothing_elsewhere() {
        let mut page = PageState::default();
        page.selected(DESK);
        assert_eq!(page.open_tab(DESK), Some(Tab::Charts));
        page.selected(PHONE);
        assert_eq!(page.open_tab(PHONE), Some(Tab::Selected));
        assert_eq!(page.open_tab(DESK), Some(Tab::Charts), "after turning the phone there is an inspector");
    }

    #[test]
    fn a_figure_has_a_tab_only_when_one_is_asked_for() {
        let mut page = PageState::default();
        page.set_controls(Controls::Minimal);
        page.selected(PHONE);
        assert_eq!((page.open_tab(DESK), page.asked_tab()), (None, None));
        page.apply(&Intent::OpenTab(Tab::Queue), EMBED);
        assert_eq!(page.open_tab(EMBED), Some(Tab::Queue));
        page.apply(&Intent::ToggleDock, EMBED);
        assert_eq!((page.open_tab(EMBED), page.asked_tab()), (None, Some(Tab::Queue)));
    }

    #[test]
    fn escape_takes_the_help_away_first() {
        let mut page = PageState::default();
        page.apply(&Intent::ToggleHelp, DESK);
        assert!(page.apply(&Intent::Dismiss, DESK) && !page.help());
        assert!(!page.apply(&Intent::Dismiss, DESK), "now it is for what lies below");
        page.apply(&Intent::ShowPolicies(true), DESK);
        page.apply(&Intent::ShowPolicies(true), DESK);
        assert!(page.policies() && page.apply(&Intent::Dismiss, DESK) && !page.policies());
    }
}
