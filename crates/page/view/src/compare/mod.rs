//! The report in Metrics, which is the one that `switchyard compare --html` writes.
//!
//! [`CompareState`] lives in the page and the replays run in a web worker; [`Request`] and [`Reply`] go between them.

pub mod command;
mod messages;
mod setup;
mod state;
mod titles;

use std::sync::Arc;

pub use command::needs_files;
pub use messages::{Reply, Request, Results};
pub use state::{CompareState, Effect};
use switchyard_controls::intent::{CompareIntent, Intent};
pub use titles::titles;

#[derive(Debug, Default)]
pub struct CompareView {
    pub menus: Vec<Menu>,
    /// The stage of the comparison. None until the tab knows the scene's jobs.
    pub stage: Option<Stage>,
    /// Whether running would give other results than those that are shown.
    pub can_run: bool,
    /// The intent that opens Side by side on these jobs.
    pub watch: Option<Intent>,
    /// What a side has that the report leaves out.
    pub omission: Option<&'static str>,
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
    pub save: Menu,
    /// The equivalent command line.
    pub command: String,
    pub remark: Option<&'static str>,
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
