//! How the page's views are set up, wherever the visitor is.

use switchyard_actions::events::EventFilter;
use switchyard_actions::queue::QueueFilter;
use switchyard_controls::intent::LaneOf;
use switchyard_controls::location::Display;
use switchyard_controls::page_command::ViewCommand;

use crate::embed::{Controls, HiddenActions};
use crate::jobs::Search;
use crate::queue_table::Sort;

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ViewOptions {
    /// How much of the page is shown around the scene.
    pub controls: Controls,
    pub hidden_actions: HiddenActions,
    pub hides_captions: bool,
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
}

impl ViewOptions {
    /// Whether captions follow the consequences of actions and point at them in the scene.
    pub const fn captions(&self) -> bool {
        !self.hides_captions
    }

    #[deny(clippy::wildcard_enum_match_arm)]
    pub fn apply(&mut self, command: &ViewCommand) {
        match command {
            ViewCommand::ToggleCaptions => self.hides_captions ^= true,
            ViewCommand::ReadMessage(number) => self.message = *number,
            ViewCommand::FilterEvents(filter) => self.filter = *filter,
            ViewCommand::GanttBy(lanes) => self.lanes = *lanes,
            ViewCommand::SortQueue(column) => self.sort = self.sort.after(*column),
            ViewCommand::FilterQueue(part) => self.part = *part,
            ViewCommand::FindJobs(text) => self.search = Search::new(text),
        }
    }

    /// Clears what refers to the previous run, since account and message numbers change.
    pub const fn forget_run(&mut self) {
        (self.part, self.message, self.search) = (QueueFilter::All, None, Search::EMPTY);
    }

    /// Adds the options that a link stores. A search isn't one of them, because it may name a real user.
    pub fn add_to(&self, display: Display) -> Display {
        Display {
            lanes: Some(self.lanes),
            events: Some(self.filter),
            jobs: Some(self.part),
            sort: Some((self.sort.by, self.sort.falls)),
            ..display
        }
    }

    pub fn take_link(&mut self, display: &Display) {
        self.lanes = display.lanes.unwrap_or(Display::LANES);
        self.filter = display.events.unwrap_or(display.default_events());
        self.part = display.jobs.unwrap_or_default();
        self.sort = display.sort.map(|(by, falls)| Sort { by, falls }).unwrap_or_default();
    }
}
