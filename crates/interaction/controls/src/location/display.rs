//! A location as a link stores it. Only links and intents name tools and the settings as tabs.

use switchyard_actions::camera::Camera;
use switchyard_actions::coloring::Coloring;
use switchyard_actions::entry::EntryId;
use switchyard_actions::events::EventFilter;
use switchyard_actions::queue::{Column, QueueFilter};
use switchyard_actions::resolve::known;
use switchyard_actions::thing::Thing;
use switchyard_model::NodeId;

use super::transition::Step;
use super::{Details, Layers, Location, Tool, Workspace};
use crate::intent::{LaneOf, Tab};

/// How a link's run is shown. A field that is `None` takes its value from the lab, or from the format's default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Display {
    /// `Some(None)` closes Details.
    pub tab: Option<Option<Tab>>,
    /// The tab name of the tool that comes back when `tab` is closed.
    pub behind: Option<Tab>,
    pub selection: Option<Vec<Thing>>,
    /// The node that is pulled out of its rack.
    pub open: Option<NodeId>,
    pub entry: Option<EntryId>,
    pub has_replay_check: bool,
    pub camera: Option<Camera>,
    pub colors: Option<Coloring>,
    pub lanes: Option<LaneOf>,
    pub events: Option<EventFilter>,
    pub jobs: Option<QueueFilter>,
    /// The column that jobs are sorted by, and whether the order is descending.
    pub sort: Option<(Column, bool)>,
}

impl Display {
    pub const COLORS: Coloring = Coloring::Account;
    pub const LANES: LaneOf = LaneOf::Node;

    /// The filter of a link without `events`. One that opens Events shows them all, as it always has.
    pub fn default_events(&self) -> EventFilter {
        if self.tab == Some(Some(Tab::Events)) { EventFilter::All } else { EventFilter::default() }
    }
}

impl Tool {
    pub(crate) const fn of_tab(tab: Tab) -> Option<Tool> {
        match tab {
            Tab::Now => Some(Tool::Forecast),
            Tab::Script => Some(Tool::Script),
            Tab::Automation => Some(Tool::Operations),
            _ => None,
        }
    }

    const fn tab(self) -> Tab {
        match self {
            Tool::Forecast => Tab::Now,
            Tool::Script | Tool::ScriptReplay => Tab::Script,
            Tool::Operations => Tab::Automation,
        }
    }
}

impl Location {
    /// The keys that describe this location. The camera and the views' options are left to the caller.
    pub fn to_display(&self) -> Display {
        let tool = self.tool.map(Tool::tab);
        let tab = self.layers.settings.then_some(Tab::Policy).or(self.details()).or(tool);
        Display {
            tab: (tab.is_some() || self.details.is_open.is_some()).then_some(tab),
            behind: tool.filter(|_| tab != tool),
            selection: Some(self.focus.selection.clone()),
            open: self.focus.node,
            entry: self.entry(),
            has_replay_check: matches!(self.workspace, Some(Workspace::ReplayCheck | Workspace::WhatIf)),
            ..Display::default()
        }
    }
}

impl Step<'_> {
    pub(super) fn take_link(&mut self, display: &Display) {
        let (world, source) = (self.facts.world, self.facts.source);
        let (exists, at) = (|thing: &Thing| known(world, *thing).is_ok(), &mut self.at);
        at.focus.selection = display.selection.iter().flatten().copied().filter(exists).collect();
        at.focus.node = display.open.filter(|node| exists(&Thing::Node(*node)));
        at.focus.entry = display.entry;
        at.workspace =
            (display.has_replay_check && source.has_recorded_waits()).then_some(Workspace::ReplayCheck);
        at.layers = Layers { settings: display.tab == Some(Some(Tab::Policy)), pen: None, ..at.layers };

        let in_front = display.tab.flatten().and_then(Tool::of_tab);
        at.details = match display.tab {
            None | Some(Some(Tab::Policy)) => Details::default(),
            Some(Some(Tab::Selected)) => Details { is_inspecting: true, ..Details::default() },
            Some(Some(tab)) if in_front.is_none() => {
                Details { tab, is_open: Some(true), is_inspecting: false }
            }
            Some(_) => Details::CLOSED,
        };
        // A snapshot has its forecast, unless the link closes it.
        let behind = display.behind.and_then(Tool::of_tab).or(source.is_snapshot().then_some(Tool::Forecast));
        at.tool = in_front.or(behind).filter(|_| display.tab != Some(None));
        if at.tool.take_if(|tool| *tool == Tool::Forecast && !source.is_snapshot()).is_some()
            && in_front.is_some()
        {
            self.open_files();
        }
    }
}
