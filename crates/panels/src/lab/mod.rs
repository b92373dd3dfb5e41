//! Labs and incidents: the list, a step's buttons in the action bar, and its worksheet.

mod list;
mod steps;
mod worksheet;

pub use list::list_ui;
pub(crate) use steps::{answers_fit_in_bar, exit_ui, steps_ui};
pub(crate) use worksheet::{has_worksheet, worksheet_ui};
