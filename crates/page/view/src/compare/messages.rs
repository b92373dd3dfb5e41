//! What the page asks the worker of the full comparison, and what it gets back.

use serde::{Deserialize, Serialize};
use switchyard_controls::intent::Download;
use switchyard_engine::compare::Plan;
use switchyard_model::Price;

use super::Results;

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
    Done(Box<Results>),
    Repriced(Box<Results>),
    File(Download, String),
}
