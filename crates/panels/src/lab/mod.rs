//! Labs: the card of the one that is played, and the list of all.

mod card;
mod list;

pub use card::lab_ui;
pub use list::list_ui;
