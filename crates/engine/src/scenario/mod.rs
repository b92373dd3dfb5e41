//! Runs a world to its end, and names its events.

mod advance;
mod events;

pub use advance::{expects_harm, run_to_end, run_until};
pub use events::event_kind;
