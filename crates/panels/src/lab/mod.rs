//! Labs and incidents: the list, a step's buttons in the action bar, and its worksheet.

mod list;
mod steps;
mod worksheet;

pub use list::list_ui;
pub(crate) use steps::{exit_ui, has_many_buttons, steps_ui};
pub(crate) use worksheet::{has_worksheet, worksheet_ui};
