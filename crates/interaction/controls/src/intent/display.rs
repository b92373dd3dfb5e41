//! How the page shows a run: choices that intents change and that labs and links store.
//!
//! # Adding a view or an object on the page
//!
//! A view in Details needs a variant in this file, its data in `crates/page/view/src/`, its drawing in `crates/page/panels/src/`,
//! and an arm in `crates/page/panels/src/tab.rs`. Name it in `web/shell/messages-requests.mjs`, `web/embed.d.ts`,
//! `docs/messages.schema.json`, `docs/reference/messages.md`, `docs/reference/links.md` and
//! `docs/open/page.md`. If it needs data from outside the world, pass that in `src/views/page.rs`. An object in the
//! scene has its state in `crates/scene/cluster3d/src/scene_state.rs`, its place in `crates/scene/cluster3d/src/layout/`, its shape in
//! `crates/scene/cluster3d/src/shapes/` and its color in `crates/scene/cluster3d/src/palette.rs`. What a screen reader finds is in
//! `crates/page/panels/src/access/`.

use serde::{Deserialize, Serialize};

use switchyard_actions::thing::Thing;

/// What each row of the Gantt chart represents.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum LaneOf {
    /// One row per node.
    #[default]
    Node,
    /// One row per job.
    Job,
}

impl LaneOf {
    pub const ALL: [LaneOf; 2] = [Self::Node, Self::Job];

    pub const fn name(self) -> &'static str {
        match self {
            LaneOf::Node => "By node",
            LaneOf::Job => "By job",
        }
    }
}

/// The position and target of a context menu.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct MenuPlace {
    /// The object under the pointer, or `None` for the floor.
    pub on: Option<Thing>,
    /// Where the pointer was, in logical pixels from the upper left.
    pub at: (f32, f32),
}

/// A view in Details.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Tab {
    /// All fields of what is selected.
    Selected,
    /// Metrics over time.
    Charts,
    /// Where and when jobs ran, and their reservations.
    Gantt,
    /// Pending jobs and their reasons.
    #[default]
    Queue,
    /// The logs of the replicas.
    Raft,
    /// The operator's command line.
    Terminal,
    /// What happened.
    Events,
    /// The rules that must hold.
    Invariants,
    /// Daemons that act on what they measure.
    Automation,
    /// Policies side by side on the same jobs.
    Compare,
    /// A snapshot of a real cluster, played forward.
    #[serde(alias = "forecast")]
    #[cfg_attr(feature = "schemars", schemars(extend("alias" = "forecast")))]
    Now,
    /// The queues and quotas of Kueue, Volcano or KAI.
    Queues,
    /// The editor for a scheduler script, and its scores.
    Script,
    /// One day of the inference services.
    Inference,
    /// The scheduling policies and time limits to choose from.
    Policy,
}

impl Tab {
    pub const fn name(self) -> &'static str {
        match self {
            Tab::Selected => "Selection",
            Tab::Charts => "Metrics",
            Tab::Gantt => "Schedule",
            Tab::Queue => "Jobs",
            Tab::Queues => "Queues",
            Tab::Raft => "Raft",
            Tab::Terminal => "Terminal",
            Tab::Events => "Events",
            Tab::Invariants => "Invariants",
            Tab::Automation => "What really breaks",
            Tab::Compare => "Report",
            Tab::Now => "Forecast",
            Tab::Script => "Script",
            Tab::Inference => "Inference",
            Tab::Policy => "Scheduler",
        }
    }

    /// The tabs of Details.
    pub const ROW: [Tab; 6] = [Tab::Queue, Tab::Gantt, Tab::Raft, Tab::Charts, Tab::Events, Tab::Terminal];

    /// The tab that this view is part of, or else the view itself.
    pub const fn parent(self) -> Tab {
        match self {
            Tab::Queues => Tab::Queue,
            Tab::Invariants => Tab::Raft,
            Tab::Inference | Tab::Compare => Tab::Charts,
            _ => self,
        }
    }
}

/// A page that covers the cluster, and has its own address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FullPage {
    Learn,
    Glossary,
    Scenes,
    Files,
}

impl FullPage {
    pub const fn title(self) -> &'static str {
        match self {
            FullPage::Learn => "Learn",
            FullPage::Glossary => "Glossary",
            FullPage::Scenes => "Scenes",
            FullPage::Files => "Your files",
        }
    }

    pub const fn link(self) -> &'static str {
        match self {
            FullPage::Learn => "v=2&page=learn",
            FullPage::Glossary => "v=2&page=glossary",
            FullPage::Scenes => "v=2&page=scenes",
            FullPage::Files => "v=2&page=files",
        }
    }

    pub const fn lists_labs(self) -> bool {
        matches!(self, FullPage::Learn | FullPage::Glossary)
    }
}
