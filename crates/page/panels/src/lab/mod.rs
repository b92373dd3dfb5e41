//! Labs and incidents: a step's buttons in the action bar, its worksheet and its diagram.

mod answers;
mod board;
mod diagram;

mod experiment;
mod steps;
mod worksheet;

pub(crate) use answers::verdict_ui;
pub(crate) use board::board_ui;
pub(crate) use diagram::diagram_ui;
pub(crate) use steps::{exit, has_many_buttons, steps, tools};
pub(crate) use worksheet::{has_worksheet, worksheet_ui};
