//! What the page asks the worker of the report, and what it gets back.

use serde::{Deserialize, Serialize};
use switchyard_controls::intent::Download;
use switchyard_engine::compare::Plan;
use switchyard_model::Price;

#[derive(Debug, Serialize, Deserialize)]
pub struct Results {
    /// The finding and its caveats, for screen readers and scripts.
    pub headline: String,
    /// The whole report, as an HTML document.
    pub report: String,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Request {
    Run(Plan),
    /// Runs only the plan's next replay. An embed asks for one at a time, so that the work stops while it is out of view.
    Step(Plan),
    Save(Download),
    /// Changes the price in the results, without running anything again.
    Reprice(Option<Price>),
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Reply {
    /// The plan needs another step.
    Unfinished(Plan),
    Done(Results),
    Repriced(Results),
    File(Download, String),
}
