//! The Compare tab: policies on the same jobs, computed as `switchyard compare` and `switchyard replay` compute them.
//!
//! [`CompareState`] lives in the page and [`Runner`] in a web worker; [`Request`] and [`Reply`] go between them.

mod command;
mod plan;
mod results;
mod runner;
mod sentences;
mod setup;
mod state;
mod subject;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use serde::{Deserialize, Serialize};
pub use switchyard_experiment::chart::axis;
pub use switchyard_experiment::chart::theme::curve as curve_colours;
use switchyard_model::JobId;

pub use plan::Plan;
pub use results::{Decision, Plot, Results, Table};
pub use runner::{Reply, Request, Runner};
pub use state::{CompareState, Effect};
pub use subject::Subject;

/// What "Run all jobs" does.
pub const TO_END: &str = "Replay the whole workload with the current policy, without simulating the network, \
     Raft or faults. You can then open the scene at any point in time.";

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CompareIntent {
    /// The jobs at this place of their menu; the scene's come first.
    Jobs(usize),
    TogglePolicy(String),
    /// The policy that the others are compared with.
    Against(String),
    /// A limit model, as `--limits` spells it.
    ToggleLimits(String),
    /// How many seeds, or parts of a trace.
    Workloads(u32),
    Run,
    /// The scene's policy alone, on all jobs.
    ToEnd,
    Cancel,
    /// Shows a moment of the first workload in the scene, perhaps with a job selected.
    Open {
        variant: usize,
        micros: u64,
        job: Option<JobId>,
    },
    Save(Download),
}

/// A file that results can be saved as.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Download {
    Report,
    Charts,
    Metrics,
    /// Of this variant.
    Starts(usize),
    Jobs,
    Fleet,
}

#[derive(Debug, Default)]
pub struct CompareView {
    pub menus: Vec<Menu>,
    /// None until the tab knows the scene's jobs.
    pub stage: Option<Stage>,
}

#[derive(Debug)]
pub enum Stage {
    Idle { headline: String, about: String },
    Running { share: f32, words: String },
    Done(Finished),
}

#[derive(Debug)]
pub struct Finished {
    pub results: Arc<Results>,
    /// Of the variants.
    pub names: Vec<String>,
    pub save: Menu,
    /// The command line that gives the same, and what there is to know about it.
    pub command: String,
    pub remarks: Vec<String>,
}

#[derive(Debug)]
pub struct Menu {
    pub name: &'static str,
    /// What its button says.
    pub label: String,
    pub about: &'static str,
    /// Whether several items can be chosen.
    pub multiple: bool,
    pub items: Vec<MenuItem>,
}

#[derive(Debug)]
pub struct MenuItem {
    pub words: String,
    pub about: String,
    pub chosen: bool,
    pub intent: CompareIntent,
}

impl MenuItem {
    fn new(words: &str, about: &str, chosen: bool, intent: CompareIntent) -> MenuItem {
        MenuItem { words: words.to_owned(), about: about.to_owned(), chosen, intent }
    }
}
