//! Runs a scenario's world to its end, and provides the event names used in output.

mod advance;
mod events;

pub use advance::{expects_harm, run_to_end, run_until};
pub use events::event_kind;
