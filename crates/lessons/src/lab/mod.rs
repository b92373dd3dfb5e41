//! Labs: short lessons that are data files.
//!
//! A [`Player`] goes through the steps of a [`Lab`] on a world of its own. A [`Session`] has the page's run follow it.

mod expression;
mod figure;
mod file;
mod goal;
mod list;
mod lookahead;
mod player;
mod retrace;
mod session;
#[cfg(test)]
mod tests;
mod tuning;
mod view;

pub use figure::{Figure, Unit};
pub use file::{Lab, Measured};
pub use list::{LabList, ListEntry};
pub use player::Player;
pub use retrace::{Move, Retrace};
pub use session::{Effect, Session};
pub use view::{Control, LabView};
