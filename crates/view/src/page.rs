//! UI state that is separate from the run, such as the open tab, help and filters.

use switchyard_actions::entry::EntryId;
use switchyard_actions::events::EventFilter;
use switchyard_actions::intent::{CutDirection, FullPage, Intent, LaneOf, MenuPlace, PresentIntent, Tab};
use switchyard_actions::queue::QueueFilter;
use switchyard_actions::scenes::Scene;
use switchyard_model::NodeId;

use crate::embed::Controls;
use crate::forms::FormKind;
use crate::jobs::Search;
use crate::queue_table::Sort;

/// Which parts of the page are open, and their settings.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct PageState {
    tab: Tab,
    /// Whether Details is open; nothing until the visitor decides.
    open: Option<bool>,
    /// Whether Details shows the selection. The view behind it comes back when the selection is cleared.
    inspecting: bool,
    /// The tab name of the open scene, if that is one that works on any run. Details hides it without closing it.
    pub scene_tab: Option<Tab>,
    pub new_cluster: bool,
    /// Whether that form was opened to try a change to a checked replay.
    is_what_if: bool,
    pub replay_check: bool,
    /// Whether the settings of the scheduler and the daemons are open.
    pub settings: bool,
    pub legend: bool,
    /// The node that has been pulled out of its rack.
    pub open_node: Option<NodeId>,
    /// The form for a job or a reservation, while one is open.
    pub form: Option<FormKind>,
    /// How much of the page is shown around the scene.
    pub controls: Controls,
    /// Whether the shortcuts are shown.
    pub help: bool,
    captions_off: bool,
    /// Whether the page is enlarged for a projector.
    pub projector: bool,
    /// Whether the presenter has blanked the screen.
    pub is_blank: bool,
    /// Whether the scene follows a job through the replay of a script.
    pub is_following: bool,
    pub full_page: Option<FullPage>,
    /// Whether a dropped file opened Your files, rather than the visitor going there.
    pub is_opened_by_file: bool,
    /// The target and position of the open context menu.
    pub menu: Option<MenuPlace>,
    /// The partition tool's direction, if the tool is active.
    pub pen: Option<CutDirection>,
    /// Which events are shown.
    pub filter: EventFilter,
    /// The number of the message being inspected.
    pub message: Option<u64>,
    /// What the Gantt chart's rows represent.
    pub lanes: LaneOf,
    /// How the queue is sorted.
    pub sort: Sort,
    /// Which part of the queue is shown.
    pub part: QueueFilter,
    pub search: Search,
    entry: Option<EntryId>,
}

impl PageState {
    /// The view that Details shows; nothing while it is closed.
    pub fn open_tab(&self) -> Option<Tab> {
        if self.inspecting { Some(Tab::Selected) } else { (self.open == Some(true)).then_some(self.tab) }
    }

    /// The selected entry of the Raft log, while the log is in view.
    pub fn entry(&self) -> Option<EntryId> {
        self.entry.filter(|_| self.open_tab() == Some(Tab::Raft))
    }

    /// The view for a link: `Some(None)` if Details was closed, and nothing if it was never touched.
    pub fn dock(&self) -> Option<Option<Tab>> {
        if self.settings {
            return Some(Some(Tab::Policy));
        }
        let tab = self.open_tab().or(self.scene_tab);
        (tab.is_some() || self.open.is_some()).then_some(tab)
    }

    /// The scene that the visitor is in, given the one that the run belongs to.
    pub fn scene(&self, of_run: Option<Scene>) -> Option<Scene> {
        self.scene_tab.and_then(Scene::of_tab).or(of_run)
    }

    /// Whether the scene with this tab name is open, and neither Details nor a replay has its room.
    pub fn shows(&self, tab: Tab) -> bool {
        self.scene_tab == Some(tab) && self.open_tab().is_none() && !self.is_following
    }

    /// Whether the run stands still because it is hidden. Scripts that open a file rely on it to keep going.
    pub const fn holds_run(&self) -> bool {
        self.is_blank || self.full_page.is_some() && !self.is_opened_by_file
    }

    const fn leave_files(&mut self) {
        if matches!(self.full_page, Some(FullPage::Files)) {
            self.full_page = None;
        }
    }

    pub fn set_dock(&mut self, dock: Option<Option<Tab>>) {
        self.settings = dock == Some(Some(Tab::Policy));
        let dock = dock.filter(|_| !self.settings);
        if let Some(tab) = dock.flatten().filter(|tab| Scene::of_tab(*tab).is_some()) {
            (self.scene_tab, self.open, self.inspecting) = (Some(tab), Some(false), false);
            return;
        }
        self.inspecting = dock == Some(Some(Tab::Selected));
        let dock = dock.filter(|_| !self.inspecting);
        (self.open, self.tab) = (dock.map(|tab| tab.is_some()), dock.flatten().unwrap_or_default());
    }

    /// The name of the form that fills the page, and the intent that closes it.
    pub const fn workspace(&self) -> Option<(&'static str, Intent)> {
        if self.new_cluster {
            Some((if self.is_what_if { "What if" } else { "Build a cluster" }, Intent::ShowNewCluster(false)))
        } else if self.replay_check {
            Some(("Replay check", Intent::ShowReplayCheck(false)))
        } else {
            None
        }
    }

    /// Whether captions follow the consequences of actions and point at them in the scene.
    pub const fn captions(&self) -> bool {
        !self.captions_off
    }

    /// Applies an intent to the page, and returns whether it was handled.
    pub fn apply(&mut self, intent: &Intent) -> bool {
        // These open something that the settings would cover.
        self.settings &= !matches!(
            intent,
            Intent::OpenTab(_) | Intent::ToggleDock | Intent::CloseDetails | Intent::ShowPage(Some(_))
        );
        match intent {
            Intent::OpenTab(Tab::Policy) => self.settings = true,
            Intent::OpenTab(Tab::Selected) => self.inspecting = true,
            Intent::OpenTab(tab) if Scene::of_tab(*tab).is_some() => {
                self.set_dock(Some(Some(*tab)));
                self.leave_files();
            }
            Intent::OpenTab(tab) => (self.tab, self.open, self.inspecting) = (*tab, Some(true), false),
            Intent::ToggleDock => (self.open, self.inspecting) = (Some(self.open_tab().is_none()), false),
            // Labs and host pages close whatever they have opened as a tab this way.
            Intent::CloseDetails => {
                (self.open, self.inspecting, self.scene_tab) = (self.open.map(|_| false), false, None);
            }
            Intent::ShowNewCluster(show) => {
                (self.new_cluster, self.is_what_if) = (*show, self.replay_check);
                self.replay_check &= !*show;
                if *show {
                    self.leave_files();
                }
            }
            Intent::ShowReplayCheck(show) => {
                self.replay_check = *show;
                self.new_cluster &= !*show;
            }
            Intent::OpenNode(node) => self.open_node = *node,
            Intent::Home => self.open_node = None,
            Intent::ShowSubmitJob(show) => {
                self.form = show.then_some(FormKind::Job);
            }
            Intent::ShowNewReservation(show) => {
                self.form = show.then_some(FormKind::Reservation);
            }
            Intent::Present(PresentIntent::ToggleBlank) => self.is_blank = self.projector && !self.is_blank,
            Intent::ToggleHelp => self.help = !self.help,
            Intent::ToggleCaptions => self.captions_off = !self.captions_off,
            Intent::ToggleProjector => {
                (self.projector, self.is_blank) = (!self.projector, false);
                self.captions_off &= !self.projector;
            }
            Intent::ShowPolicies(show) => self.settings = *show,
            Intent::ShowLegend(show) => self.legend = *show,
            Intent::ShowPage(page) => self.full_page = *page,
            Intent::ShowMenu(place) => self.menu = *place,
            Intent::TakePen(direction) => (self.pen, self.menu) = (*direction, None),
            Intent::Dismiss if self.help => self.help = false,
            Intent::Dismiss if self.legend => self.legend = false,
            Intent::Dismiss if self.settings => self.settings = false,
            Intent::Dismiss if self.full_page.is_some() => self.full_page = None,
            Intent::Dismiss if self.menu.is_some() => self.menu = None,
            Intent::Dismiss if self.pen.is_some() => self.pen = None,
            Intent::Dismiss if self.new_cluster => self.new_cluster = false,
            Intent::Dismiss if self.replay_check => self.replay_check = false,
            Intent::Dismiss if self.form.is_some() => self.form = None,
            Intent::ReadMessage(number) => self.message = *number,
            Intent::FilterEvents(filter) => self.filter = *filter,
            Intent::GanttBy(lane) => self.lanes = *lane,
            Intent::SortQueue(column) => self.sort = self.sort.after(*column),
            Intent::FilterQueue(part) => self.part = *part,
            Intent::FindJobs(text) => self.search = Search::new(text),
            Intent::SelectEntry(entry) => self.entry = *entry,
            _ => return false,
        }
        true
    }

    /// Clears state that refers to the previous run, since account and message numbers change.
    pub const fn forget_run(&mut self) {
        self.is_following = false;
        (self.part, self.message, self.menu, self.open_node) = (QueueFilter::All, None, None, None);
        (self.search, self.entry) = (Search::EMPTY, None);
        if matches!(self.full_page, Some(FullPage::Scenes)) {
            self.full_page = None;
        }
    }

    /// The selection was cleared.
    pub const fn stop_inspecting(&mut self) {
        self.inspecting = false;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn details_starts_closed_and_remembers_its_view() {
        let mut page = PageState::default();
        assert_eq!((page.open_tab(), page.dock()), (None, None));
        page.apply(&Intent::OpenTab(Tab::Gantt));
        page.apply(&Intent::ToggleDock);
        assert_eq!((page.open_tab(), page.dock()), (None, Some(None)));
        page.apply(&Intent::ToggleDock);
        assert_eq!(page.open_tab(), Some(Tab::Gantt));
    }

    #[test]
    fn inspecting_leaves_details_as_it_was() {
        for before in [None, Some(Tab::Terminal)] {
            let mut page = PageState::default();
            page.set_dock(Some(before));
            page.apply(&Intent::OpenTab(Tab::Selected));
            assert_eq!(page.dock(), Some(Some(Tab::Selected)));
            page.stop_inspecting();
            assert_eq!(page.open_tab(), before);
        }
    }

    #[test]
    fn escape_closes_the_help_first() {
        let mut page = PageState::default();
        page.apply(&Intent::ToggleHelp);
        assert!(page.apply(&Intent::Dismiss) && !page.help);
        assert!(!page.apply(&Intent::Dismiss), "now it is for what lies below");
    }

    #[test]
    fn the_policy_tab_of_a_link_opens_the_settings() {
        let mut page = PageState::default();
        page.set_dock(Some(Some(Tab::Policy)));
        assert_eq!((page.settings, page.open_tab(), page.dock()), (true, None, Some(Some(Tab::Policy))));
        page.apply(&Intent::ShowPolicies(false));
        assert_eq!((page.settings, page.dock()), (false, None));
    }
}
