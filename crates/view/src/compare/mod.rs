//! The Compare tab: policies on the same jobs, computed as `switchyard compare` and `switchyard replay` compute them.
//!
//! [`CompareState`] lives in the page and [`Runner`] in a web worker; [`Request`] and [`Reply`] go between them.

mod checker;
mod command;

mod results;
mod runner;

mod sentences;
mod setup;
mod state;

#[cfg(test)]
mod tests;

use std::sync::Arc;

pub use checker::{Checked, Checker};
pub use results::{Decision, Plot, Results, Table};
pub use runner::{Reply, Request, Runner};
pub use state::{CompareState, Effect};
use switchyard_actions::intent::CompareIntent;

/// What "Run all jobs" does.
pub const TO_END: &str = "Replay the whole workload with the current policy, without simulating the network, \
     Raft or faults. You can then open the scene at any point in time.";

#[derive(Debug, Default)]
pub struct CompareView {
    pub menus: Vec<Menu>,
    /// The stage of the comparison. None until the tab knows the scene's jobs.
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
    /// The variants' names.
    pub names: Vec<String>,
    pub save: Menu,
    /// The equivalent command line.
    pub command: String,
    pub remarks: Vec<String>,
}

#[derive(Debug)]
pub struct Menu {
    pub name: &'static str,
    /// The menu button's label.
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
