//! Labs: short lessons that are data files.
//!
//! A [`Player`] goes through the steps of a [`Lab`] on a world of its own. A [`Session`] has the page's run follow it.

mod expression;
mod figure;
mod file;
mod list;
mod lookahead;
mod player;
mod retrace;
mod session;
#[cfg(test)]
pub(crate) mod tests;
mod tuning;
mod view;

use serde::{Deserialize, Serialize};

pub use figure::{Figure, Unit};
pub use file::{Lab, Measured};
pub use list::{LabList, ListEntry};
pub use player::Player;
pub use retrace::Move;
pub(crate) use retrace::Retrace;
pub use session::{Effect, Session};
pub use view::{Control, LabView};

/// What a visitor may ask of labs. Answers, buttons, settings and options are counted from 0.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LabIntent {
    ShowList,
    CloseList,
    /// The site's lab of this name begins.
    Open(String),
    /// An incident begins that this visit has not had.
    Incident,
    Leave,
    Answer(usize),
    Press(usize),
    /// A setting of a tuning gets an option.
    Set(usize, usize),
    /// On without an answer, or to the end of a step that runs.
    Next,
    /// To the last step at which the clock stood.
    Back,
    /// The scene shows this step again.
    Return,
}
